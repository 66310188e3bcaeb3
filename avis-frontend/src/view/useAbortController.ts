import { useEffect, useState } from "react";

/** Holds the AbortController of a cancellable operation, or null when idle. Aborts on unmount, because the cancel button is then gone. */
export function useAbortController() {
  const state = useState<AbortController | null>(null);
  const [controller] = state;
  useEffect(() => () => controller?.abort(), [controller]);
  return state;
}
