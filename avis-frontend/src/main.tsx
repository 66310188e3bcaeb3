import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { currentSnapshot, onSnapshot } from "./api/snapshot";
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
import { importOtherPages } from "./view/otherPages";

/** The delay before preloading, which leaves time to render the first data. */
const PRELOAD_DELAY_MS = 1_000;
const RETRY_DELAY_MS = 15_000;

// Run this first, so that a sign-in code does not stay in the URL.
watchSignInCodes();
// Start fetching before the first render. Afterwards, preload the other pages, so that they still open after AION is upgraded.
const unsubscribe = onSnapshot(() => {
  if (currentSnapshot().phase === "asking") return;
  unsubscribe();
  window.setTimeout(preloadOtherPages, PRELOAD_DELAY_MS);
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
function preloadOtherPages() {
  const retry = () => window.setTimeout(preloadOtherPages, RETRY_DELAY_MS);
  if (document.visibilityState === "hidden") retry();
  else importOtherPages().catch(retry);
}
