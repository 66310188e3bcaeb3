import { useSyncExternalStore } from "react";

function onVisibilityChange(listener: () => void) {
  document.addEventListener("visibilitychange", listener);
  return () => document.removeEventListener("visibilitychange", listener);
}

/** Returns whether the tab is visible. Callers use this to stop polling while it is hidden. */
export const useTabVisible = () => useSyncExternalStore(onVisibilityChange, () => document.visibilityState !== "hidden");
