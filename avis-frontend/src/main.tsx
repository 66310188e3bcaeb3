import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { currentPulse, onPulse } from "./api/pulse";
import { followAddress } from "./api/session";
import "./base.css";
import "./aion.css";
import "./kanban.css";
import "./video.css";
import "./logs.css";
import "./picks.css";
import "./devices.css";
import "./disk.css";
import "./file.css";
import "./trial.css";
import "./signin.css";
import "./queue.css";
import "./history.css";
import "./cycle.css";
import "./fleet.css";
import "./rollout.css";
import { App } from "./view/App";
import { otherPages } from "./view/otherPages";

/** For drawing the first answer, in milliseconds. */
const REST = 1_000;
/** After a failure, in milliseconds. */
const RETRY = 15_000;

// First of all: the code must not stay in the address.
followAddress();
// Asks before anything is drawn. With the first answer there is time for the other pages: who opens one later still has it after an upgrade.
const end = onPulse(() => {
  if (currentPulse().phase === "asking") return;
  end();
  window.setTimeout(loadOtherPages, REST);
});
const page = document.getElementById("page");
if (page) {
  createRoot(page).render(
    <StrictMode>
      <App />
    </StrictMode>,
  );
}

/** Until they are there. A page that nobody sees asks for nothing. */
function loadOtherPages() {
  const again = () => window.setTimeout(loadOtherPages, RETRY);
  if (document.visibilityState === "hidden") again();
  else otherPages().catch(again);
}
