import { useEffect, useEffectEvent, useState } from "react";
import { RequestError, errorMessage } from "../api/calls";
import { deviceNow } from "../words/plantTime";
import { useTabVisible } from "./useTabVisible";

export interface Polled<T> {
  value?: T | undefined;
  /** The error message if the last request failed. */
  failure?: string | undefined;
  /** When the value arrived, by the device's clock. */
  heard?: number | undefined;
}

/** Delay before retrying after a transient failure. */
const RETRY = 5_000;
/** Returns whether a failure may be transient. Status 0 means that AION is unreachable. */
const isTransient = (reason: unknown) => !(reason instanceof RequestError) || reason.status === 0 || reason.status >= 500;

/**
 * Loads a value whenever `key` changes, and then polls at the given interval. With an interval of 0, it stops after the first success. The
 * loading function receives the previous value.
 */
export function usePolled<T>(key: string, load: (before: T | undefined) => Promise<T>, interval: number): Polled<T> {
  const [state, setState] = useState<Polled<T> & { key: string }>({ key: "" });
  const loadLatest = useEffectEvent(() => load(state.key === key ? state.value : undefined));
  // A hidden tab still makes one-time requests, but does not retry them. Endless retries would keep an unattended session alive.
  const failed = state.key === key && state.failure !== undefined;
  const active = useTabVisible() || (interval === 0 && !failed);
  useEffect(() => {
    if (!active) return;
    let stopped = false;
    let timer = 0;
    const poll = async () => {
      let pause = interval;
      try {
        const value = await loadLatest();
        if (!stopped) setState({ key, value, heard: deviceNow() });
      } catch (reason) {
        const failure = errorMessage(reason);
        if (isTransient(reason)) pause = interval === 0 ? RETRY : Math.min(interval, RETRY);
        if (!stopped) setState((old) => ({ ...(old.key === key && old), key, failure }));
      }
      if (!stopped && pause > 0) timer = window.setTimeout(poll, pause);
    };
    void poll();
    return () => {
      stopped = true;
      window.clearTimeout(timer);
    };
  }, [key, interval, active]);
  return state.key === key ? state : {};
}
