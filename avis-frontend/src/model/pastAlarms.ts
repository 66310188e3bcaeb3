import type { AlarmEvent, ShowAlarm } from "@aion/page";
import { toPlantIso } from "../words/plantTime";
import { csvCell, type TimeRange } from "./trend";

/**
 * An alarm from the history. It has one property for each of its events, such as `raised` or `cleared`. `since` and `until` are the times
 * of the readings that raised and cleared it, so that they match the trend chart. `until` is Infinity if no `cleared` event is known.
 */
export interface PastAlarm extends Pick<AlarmEvent, "id" | "service" | "text" | "by" | "since" | "trend">, Partial<Record<AlarmEvent["state"], AlarmEvent>> {
  until: number;
  value: string;
  /** The limit that the value violated, such as `HH 95`, or empty. */
  limit: string;
  unit: string;
  machine: string;
  priority: ShowAlarm["priority"];
  /** How the alarm ended. Without a `cleared` event, it counts as `raised` only if the list of raised alarms confirms that. */
  status: "raised" | "cleared" | "unchecked" | "shelved" | "unknown";
}

const idOf = ({ service, by, since }: AlarmEvent) => JSON.stringify([service, by, since]);
const byTime = (events: readonly AlarmEvent[]) => [...events].sort((a, b) => a.at - b.at || Number(b.state === "raised") - Number(a.state === "raised"));

/** Joins the logged events of each alarm with those of the alarms that are `raised` now. The newest alarm comes first. */
export function toPastAlarms(events: readonly AlarmEvent[], raised: readonly AlarmEvent[] = []): PastAlarm[] {
  const alarms = new Map<string, Omit<PastAlarm, "status">>();
  for (const event of byTime([...events, ...raised])) {
    const { service, by, since, text, trend, state, at, machine = "", priority = "normal", unit = "" } = event;
    const id = idOf(event);
    // Despite its name, `trend.raised` is the time of the reading that caused this event, even if the event is "cleared".
    //
    // If that time is missing, `measuredAt` falls back to the alarm's start. The start can't serve as the end, so `until` uses the event's
    // time instead.
    const measuredAt = trend?.raised ?? since;
    const { seen, ...alarm }: Omit<PastAlarm, "status"> = alarms.get(id) ?? { id, service, text, by, machine, priority, trend, limit: "", unit, since: measuredAt, until: Infinity, value: "" };
    // An alarm that rings again after its shelving needs a new acknowledgement.
    const staysSeen = seen && !(state === "raised" && alarm.shelved);
    alarms.set(id, { ...alarm, ...(staysSeen && { seen }), [state]: event, ...(state === "cleared" && { until: measuredAt === since ? at : measuredAt }) });
  }
  // The first logged event knows best what raised an alarm. The value of "cleared" is the one that ended it.
  for (const event of [...byTime(events), ...raised].filter(({ state, trend }) => state !== "cleared" && trend).reverse()) {
    Object.assign(alarms.get(idOf(event)) ?? {}, { trend: event.trend, value: event.trend?.value, limit: event.limit ?? "", unit: event.unit ?? "" });
  }
  const raisedIds = new Set(raised.map(idOf));
  const statusOf = ({ id, cleared, shelved, unshelved }: Omit<PastAlarm, "status">) => {
    if (cleared) return cleared.reason ? "unchecked" : "cleared";
    return raisedIds.has(id) ? "raised" : (shelved?.at ?? 0) > (unshelved?.at ?? 0) ? "shelved" : "unknown";
  };
  return [...alarms.values()].map((alarm) => ({ ...alarm, status: statusOf(alarm) }) as const).sort((a, b) => b.since - a.since);
}

export const isDuring = ({ since, until }: PastAlarm, { from, to }: TimeRange) => since <= to && until >= from;

/**
 * Returns the time back to which the log must be read for a range that starts at `from`. An alarm that lasts into the range may have been
 * raised and acknowledged before it.
 */
export const neededFrom = (alarms: readonly PastAlarm[], from: number) =>
  alarms.reduce((earliest, { raised, cleared, since, until }) => (raised || until < from ? earliest : Math.min(earliest, cleared?.since ?? since)), from);

/** Returns how long an alarm has lasted in milliseconds, or null if its end is unknown. */
export const durationOf = ({ since, until, status }: PastAlarm, now: number) => (status === "raised" ? Math.max(0, now - since) : until < Infinity ? until - since : null);

export const ALARM_CSV_HEADER = "\uFEFFpriority,machine,text,alarm,rule,value,raised,cleared,state,seconds,seen,user,limit,limitType";

export function alarmCsvRow(alarm: PastAlarm, now: number) {
  const { priority, machine, text, by, service, value, since, until, status, seen } = alarm;
  const [limitType = "", limit = ""] = alarm.limit.split(" ");
  const duration = durationOf(alarm, now);
  const times = [toPlantIso(since), until < Infinity ? toPlantIso(until) : "", status, duration === null ? "" : duration / 1_000, seen ? toPlantIso(seen.at) : ""];
  return [...[priority, machine, text, by, service].map(csvCell), value, ...times, csvCell(seen?.user ?? ""), limit, limitType].join();
}
