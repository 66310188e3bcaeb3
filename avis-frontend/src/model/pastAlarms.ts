import type { AlarmEvent } from "@aion/page";
import type { TimeRange } from "./trend";

/**
 * An alarm from the history. It has one property for each of its events, such as `raised` or `cleared`. `since` and `until` are the times
 * of the readings that raised and cleared it, so that they match the trend chart. `until` is Infinity if no `cleared` event is known.
 */
export type PastAlarm = Pick<AlarmEvent, "id" | "text" | "by" | "since" | "trend"> & Partial<Record<AlarmEvent["state"], AlarmEvent>> & { until: number; value: string };

/** Joins the events of each alarm. The newest alarm comes first. */
export function toPastAlarms(events: readonly AlarmEvent[]): PastAlarm[] {
  const alarms = new Map<string, PastAlarm>();
  for (const event of [...events].sort((a, b) => a.at - b.at || Number(b.state === "raised") - Number(a.state === "raised"))) {
    const { service, by, since, text, trend, state, at } = event;
    const id = JSON.stringify([service, by, since]);
    // Despite its name, `trend.raised` is the time of the reading that caused this event, even if the event is "cleared".
    //
    // If that time is missing, `measuredAt` falls back to the alarm's start. The start can't serve as the end, so `until` uses the event's
    // time instead.
    const measuredAt = trend?.raised ?? since;
    // `value` is the value that raised the alarm. It stays empty if the first known event is "cleared", whose value ended the alarm.
    const alarm = alarms.get(id) ?? { id, text, by, trend, since: measuredAt, until: Infinity, value: state === "cleared" ? "" : (trend?.value ?? "") };
    alarms.set(id, { ...alarm, [state]: event, ...(state === "cleared" && { until: measuredAt === since ? at : measuredAt }) });
  }
  return [...alarms.values()].sort((a, b) => b.since - a.since);
}

export const isDuring = ({ since, until }: PastAlarm, { from, to }: TimeRange) => since <= to && until >= from;
