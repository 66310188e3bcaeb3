import { useCallback, useEffect, useRef, useState } from "react";
import { errorMessage } from "../api/calls";
import * as api from "../api/picks";
import type { Picks } from "../api/records";
import { watchPicks } from "../api/watch";
import { deviceNow } from "../words/plantTime";
import { useTabVisible } from "./useTabVisible";

interface PicksState {
  value: Picks | null;
  /** When `value` arrived, by the device's clock. */
  receivedAt: number;
  /** The error message if the last request failed, otherwise empty. */
  failure: string;
}

/** The server signals changes to the picks, but not to the total line count, so the list is also polled. */
const POLL_INTERVAL_MS = 30_000;
/** Delay between a change signal and the reload. It limits how often the list changes. */
const RELOAD_DELAY_MS = 1_000;

/** Loads the active or muted picks (important log lines) and keeps them up to date. */
export function usePicks(showsMuted: boolean): PicksState & { reload: () => void } {
  const [state, setState] = useState<PicksState>({ value: null, receivedAt: 0, failure: "" });
  const isTabVisible = useTabVisible();
  const reloadRef = useRef(() => {});
  useEffect(() => {
    if (!isTabVisible) return;
    let isCancelled = false;
    let pendingLoad: Promise<void> | null = null;
    let timer = 0;
    const load = async () => {
      try {
        const value = await (showsMuted ? api.fetchMutedPicks() : api.fetchPicks());
        if (!isCancelled) setState({ value, receivedAt: deviceNow(), failure: "" });
      } catch (error) {
        const failure = errorMessage(error);
        if (!isCancelled) setState((previous) => ({ ...previous, failure }));
        throw error;
      } finally {
        pendingLoad = null;
      }
    };
    const loadOnce = () => (pendingLoad ??= load());
    let nextReloadAt = Infinity;
    // Schedules a reload, unless an earlier one is already due.
    const reloadWithin = (delayMs: number) => {
      const at = performance.now() + delayMs;
      if (at >= nextReloadAt) return;
      nextReloadAt = at;
      window.clearTimeout(timer);
      timer = window.setTimeout(() => {
        nextReloadAt = Infinity;
        reloadWithin(POLL_INTERVAL_MS);
        loadOnce().catch(() => {});
      }, delayMs);
    };
    reloadRef.current = () => reloadWithin(0);
    const unsubscribe = watchPicks(loadOnce, () => reloadWithin(RELOAD_DELAY_MS));
    reloadWithin(0);
    return () => {
      isCancelled = true;
      window.clearTimeout(timer);
      unsubscribe();
    };
  }, [showsMuted, isTabVisible]);
  return { ...state, reload: useCallback(() => reloadRef.current(), []) };
}
