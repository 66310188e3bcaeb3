import type { AlarmEvent, ShowCalls } from "@aion/page";
import { useEffect, useEffectEvent, useMemo, useState } from "react";
import { errorMessage } from "../api/calls";
import { pastAlarms, type PastAlarm } from "../model/pastAlarms";
import { fieldsOf, rangeIn, toTrend, type TrendAddress } from "../model/trend";
import { nextPart, withPart, type TrendLine } from "../model/trendLine";
import { deviceNow } from "../words/plantTime";

/** The requests that read the kanban log. They are passed in, because screens and AION's own page use different URLs. */
export type LogCalls = Pick<ShowCalls, "trend" | "tags" | "alarms">;

const POLL_MS = 3_000;
/**
 * The browser keeps alarm events in memory, so older events are loaded only up to this number. New events may bring the total to twice as
 * many.
 */
const MAX_EVENTS = 30_000;

/**
 * Runs the page's log requests one at a time. Aborting a request does not stop the device's work, so quick clicks would otherwise pile up
 * requests on the device.
 */
let queue = Promise.resolve();

/**
 * Calls `loadPart` repeatedly until the value is complete, and then refreshes the value periodically. After `key` changes, returns the old
 * value with `isCurrent` false, until the first new part has arrived.
 *
 * @param loadPart loads one part. `previous` is the value so far for this key, and `isActive` returns whether the key is still current.
 *     `displayed` is the value on the screen, which may belong to the previous key.
 */
function useLogParts<T extends { complete: boolean }>(key: string, next: (before: T | undefined, active: () => boolean, shown: T | undefined) => Promise<T>) {
  const [state, setState] = useState<{ key: string; value?: T | undefined; failure?: string }>({ key });
  const read = useEffectEvent((before: T | undefined, active: () => boolean) => next(before, active, state.value));
  useEffect(() => {
    let [active, failures] = [true, 0];
    let value: T | undefined;
    const loadNext = async () => {
      if (!active) return;
      try {
        if (!document.hidden) value = await read(value, () => active);
        failures = 0;
        if (active) setState({ key, value });
      } catch (reason) {
        // The first failure may only mean that the log was busy.
        if (active && ++failures > 1) setState({ key, value, failure: errorMessage(reason) });
      }
      window.setTimeout(enqueue, value?.complete || failures > 1 || document.hidden ? POLL_MS : 0);
    };
    const enqueue = () => void (queue = queue.then(loadNext));
    enqueue();
    return () => void (active = false);
  }, [key]);
  return { ...state, current: state.key === key };
}

/** Loads the history of each field in a trend chart, from the newest values to the oldest. */
export function useTrendLines(address: TrendAddress, calls: LogCalls) {
  return useLogParts<{ lines: TrendLine[]; complete: boolean }>(toTrend(address), async (before, active) => {
    const { service, by, thing } = address;
    const range = rangeIn(address, deviceNow());
    const lines: TrendLine[] = [];
    for (const [index, field] of fieldsOf(address).entries()) {
      const line = before?.lines[index];
      const part = active() && nextPart(line, range, deviceNow());
      if (part) lines.push(withPart(line, field, await calls.trend({ service, by, thing, field, ...part }), range));
      else if (line) lines.push(line);
    }
    return { lines, complete: lines.every(({ from, reached }) => reached <= from) };
  });
}

/**
 * Loads the alarm history backwards to `from`, or until `hasEnough` returns true. Loading always starts at the present, because only later
 * events show whether an alarm was acknowledged and cleared.
 */
export function usePastAlarms(calls: LogCalls, thing: string, from: number, enough: (alarms: PastAlarm[]) => boolean = () => false, reloadKey = "") {
  // The events of a `thing` (such as a machine) are loaded from `newest` back to `reached`. `oldest` is the start of the log.
  type History = { thing: string; events: AlarmEvent[]; reached: number; newest: number; oldest: number; complete: boolean };
  const isComplete = ({ events, reached, oldest }: Omit<History, "complete">) => reached <= Math.max(from, oldest) || events.length >= MAX_EVENTS || enough(pastAlarms(events));
  const { value, failure } = useLogParts<History>(`${thing} ${reloadKey}`, async (loaded, _wanted, shown): Promise<History> => {
    const before = loaded ?? (shown?.thing === thing ? shown : undefined);
    // Page backwards while the history is incomplete. Otherwise fetch new events, with a minute of overlap; `to: 0` means now.
    const older = before && !isComplete(before);
    const part = await calls.alarms({ thing, from: before && !older ? before.newest - 60_000 : from, to: older ? before.reached : 0 });
    const events = [...new Map([...part.events, ...(before?.events ?? [])].map((one) => [one.id, one])).values()].slice(0, 2 * MAX_EVENTS);
    // In an alarm flood, the new part may not reach back to the known events. The following requests then fill the gap.
    const reached = before && !older && part.reached <= before.newest ? before.reached : part.reached;
    const history = { thing, events, reached, newest: older ? before.newest : part.now, oldest: part.oldest };
    return { ...history, complete: isComplete(history) };
  });
  const alarms = useMemo(() => pastAlarms(value?.events ?? []), [value]);
  return { alarms, failure, complete: Boolean(value?.complete), reached: value && Math.max(value.reached, value.oldest) };
}
