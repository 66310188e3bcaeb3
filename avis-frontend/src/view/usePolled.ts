import { useEffect, useEffectEvent, useState } from "react";
import { RequestError, errorMessage } from "../api/calls";
import { deviceNow } from "../words/plantTime";
import { useTabVisible } from "./useTabVisible";

export interface Polled<T> {
  value?: T | undefined;
  /** The error message if the last request failed. */
  failure?: string | undefined;
  /** When the value arrived, by the device's clock. */
  receivedAt?: number | undefined;
}

/** Delay before retrying after a transient failure. */
const RETRY_DELAY_MS = 5_000;
/** Returns whether a failure may be transient. Status 0 means that AION is unreachable. */
const isTransient = (error: unknown) => !(error instanceof RequestError) || error.status === 0 || error.status >= 500;

/**
 * Loads a value whenever `key` changes, and then polls at the given interval. With an interval of 0, it loads only once, and retries only
 * after a transient failure. `load` receives the previous value.
 */
export function usePolled<T>(key: string, load: (previous: T | undefined) => Promise<T>, intervalMs: number): Polled<T> {
  const [state, setState] = useState<Polled<T> & { key: string }>({ key: "" });
  const loadLatest = useEffectEvent(() => load(state.key === key ? state.value : undefined));
  // A hidden tab still makes one-time requests, but does not retry them. Endless retries would keep an unattended session alive.
  const hasFailed = state.key === key && state.failure !== undefined;
  const isActive = useTabVisible() || (intervalMs === 0 && !hasFailed);
  useEffect(() => {
    if (!isActive) return;
    let stopped = false;
    let timer = 0;
    const poll = async () => {
      let delayMs = intervalMs;
      try {
        const value = await loadLatest();
        if (!stopped) setState({ key, value, receivedAt: deviceNow() });
      } catch (error) {
        const failure = errorMessage(error);
        if (isTransient(error)) delayMs = intervalMs === 0 ? RETRY_DELAY_MS : Math.min(intervalMs, RETRY_DELAY_MS);
        if (!stopped) setState((previous) => ({ ...(previous.key === key && previous), key, failure }));
      }
      if (!stopped && delayMs > 0) timer = window.setTimeout(poll, delayMs);
    };
    void poll();
    return () => {
      stopped = true;
      window.clearTimeout(timer);
    };
  }, [key, intervalMs, isActive]);
  return state.key === key ? state : {};
}
