import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { currentPulse, onPulse } from "./api/pulse";
import { watchSignInCodes } from "./api/session";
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

/** The delay before preloading, which leaves time to render the first data. */
const PRELOAD_DELAY = 1_000;
const RETRY = 15_000;

// Run this first, so that a sign-in code does not stay in the URL.
watchSignInCodes();
// Start fetching before the first render. Afterwards, preload the other pages, so that they still open after AION is upgraded.
const unsubscribe = onPulse(() => {
  if (currentPulse().phase === "asking") return;
  unsubscribe();
  window.setTimeout(loadOtherPages, PRELOAD_DELAY);
});
const page = document.getElementById("page");
if (page) {
  createRoot(page).render(
    <StrictMode>
      <App />
    </StrictMode>,
  );
}

/** Preloads the other pages' code, retrying until it succeeds. Waits while the tab is hidden. */
function loadOtherPages() {
  const retry = () => window.setTimeout(loadOtherPages, RETRY);
  if (document.visibilityState === "hidden") retry();
  else otherPages().catch(retry);
}
