import { useCallback, useEffect, useRef, useState } from "react";
import { errorMessage } from "../api/calls";
import * as calls from "../api/picks";
import type { Picks } from "../api/records";
import { watchPicks } from "../api/watch";
import { deviceNow } from "../words/plantTime";
import { useTabVisible } from "./useTabVisible";

interface PicksState {
  value: Picks | null;
  /** When `value` arrived, by the device's clock. */
  heard: number;
  /** The error message if the last request failed, otherwise empty. */
  failure: string;
}

/** The server signals changes to the picks, but not to the total line count, so the list is also polled. */
const POLL_MS = 30_000;
/** Delay between a change signal and the reload. It limits how often the list changes. */
const RELOAD_DELAY = 1_000;

/** Loads the active or muted picks (important log lines) and keeps them up to date. `again` reloads immediately. */
export function usePicks(muted: boolean): PicksState & { again: () => void } {
  const [state, store] = useState<PicksState>({ value: null, heard: 0, failure: "" });
  const visible = useTabVisible();
  const reload = useRef(() => {});
  useEffect(() => {
    if (!visible) return;
    let ended = false;
    let pending: Promise<void> | null = null;
    let timer = 0;
    const load = async () => {
      try {
        const value = await (muted ? calls.mutedPicks() : calls.picks());
        if (!ended) store({ value, heard: deviceNow(), failure: "" });
      } catch (reason) {
        const failure = errorMessage(reason);
        if (!ended) store((before) => ({ ...before, failure }));
        throw reason;
      } finally {
        pending = null;
      }
    };
    const loadOnce = () => (pending ??= load());
    let due = Infinity;
    // Schedules a reload, unless an earlier one is already due.
    const reloadWithin = (milliseconds: number) => {
      const at = performance.now() + milliseconds;
      if (at >= due) return;
      due = at;
      window.clearTimeout(timer);
      timer = window.setTimeout(() => {
        due = Infinity;
        reloadWithin(POLL_MS);
        loadOnce().catch(() => {});
      }, milliseconds);
    };
    reload.current = () => reloadWithin(0);
    const unsubscribe = watchPicks(loadOnce, () => reloadWithin(RELOAD_DELAY));
    reloadWithin(0);
    return () => {
      ended = true;
      window.clearTimeout(timer);
      unsubscribe();
    };
  }, [muted, visible]);
  return { ...state, again: useCallback(() => reload.current(), []) };
}
