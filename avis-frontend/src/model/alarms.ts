import type { ShowAlarm } from "@aion/page";
import type { ListedAlarm } from "../api/alarms";
import type { Words } from "../words/words";
import { escapeHidden } from "./safeText";
import { formatValue } from "./screen";

/** The most urgent first. */
export const PRIORITIES: readonly ShowAlarm["priority"][] = ["high", "normal", "low"];

/** Returns whether an alarm is raised and not shelved (temporarily suppressed). */
export const isActive = ({ cleared, shelved }: ShowAlarm) => !cleared && !shelved;

/**
 * Returns an alarm's text, followed by its subject (`by`), such as a machine's name. Omits the subject if the text already starts with it.
 * A match elsewhere in the text does not count, because a subject such as "80" could match a limit.
 */
export function alarmText({ text, by }: Pick<ShowAlarm, "text" | "by">, { alarms }: Words) {
  // An alarm for a limit's second ("trip") level has a `by` such as "press1, temp, trip". Ignore the level when comparing.
  const subject = by.replace(/, trip$/, "");
  if (by && text.startsWith(`${subject} `)) return escapeHidden(subject + alarms.defaultText(text.slice(subject.length)));
  return escapeHidden(alarms.defaultText(text) + (by && ` (${by})`));
}

/** Converts an alarm from AION's API to `ShowAlarm`, the form that dashboards use. */
export function toShowAlarm({ device, service, number, state, priority = "normal", text, since, by, seen, shelved, sender, value, measured }: ListedAlarm): ShowAlarm {
  // The first entry of `by` other than `tag` and `level` identifies the source. For `machine: "press1"`, `field` is "machine" and `thing`
  // is "press1".
  const [field = "", thing = ""] = Object.entries(by).find(([name]) => name !== "tag" && name !== "level") ?? [];
  return {
    id: JSON.stringify([device, service, number, since, by]),
    service,
    text,
    priority,
    by: Object.values(by).map((value) => (typeof value === "string" ? value : JSON.stringify(value))).join(", "),
    since: Date.parse(since),
    cleared: state === "cleared",
    ...(sender && typeof by.tag === "string" && { trend: { service: sender, by: field, thing: String(thing), field: by.tag, raised: measured ?? Date.parse(since) } }),
    ...(typeof value === "number" && { value: `${value}` }),
    ...(seen && { seen: { at: Date.parse(seen.at), user: seen.user } }),
    ...(shelved && { shelved: { to: Date.parse(shelved.until), user: shelved.user, reason: shelved.reason } }),
  };
}

/** Reordering waits this long after the last acknowledgement, so that no button moves under the user's finger. */
const REORDER_DELAY_MS = 3_000;

/**
 * Returns when the user began the current series of acknowledgements, or Infinity if no series is in progress. A pause of
 * `REORDER_DELAY_MS` ends a series. Pass the result to `urgencyOf` as `frozenSince`.
 */
export const acknowledgingSince = (alarms: readonly ShowAlarm[], now: number) =>
  alarms
    // Ignore acknowledgements that lie far in the future. Then walk back from the newest one until there is a pause.
    .flatMap(({ seen }) => (seen && seen.at < now + REORDER_DELAY_MS ? seen.at : []))
    .sort((a, b) => b - a)
    .reduce((since, at) => (Math.min(since, now) - at < REORDER_DELAY_MS ? at : since), Infinity);

/**
 * Returns a sort key: active alarms first, then unacknowledged ones, then by priority. An acknowledgement (`seen`) made at or after
 * `frozenSince` is ignored.
 */
export function urgencyOf(alarm: ShowAlarm, frozenSince = Infinity) {
  const isAcknowledged = alarm.seen !== undefined && alarm.seen.at < frozenSince;
  // Each criterion outweighs all later ones. A lower key is more urgent.
  return (2 * Number(!isActive(alarm)) + Number(isAcknowledged)) * PRIORITIES.length + PRIORITIES.indexOf(alarm.priority);
}

/** Compares by `urgencyOf`, and then newest first. */
export const byUrgency = (a: ShowAlarm, b: ShowAlarm, frozenSince = Infinity) => urgencyOf(a, frozenSince) - urgencyOf(b, frozenSince) || b.since - a.since;

export const alarmValueText = ({ value, unit = "" }: Pick<ShowAlarm, "value"> & { unit?: string }, words: Words) =>
  value ? words.alarms.measured(`${formatValue(value, undefined, words) ?? ""} ${escapeHidden(unit)}`.trim()) : "";

/** Describes when an alarm was raised, its current state, and the value that raised it. */
export const describeAlarm = (alarm: ShowAlarm, now: number, words: Words) => `${describeState(alarm, now, words)} ${alarmValueText(alarm, words)}`.trim();

function describeState({ since: evaluatedAt, trend, seen, cleared, shelved }: ShowAlarm, now: number, { screen, alarms, format }: Words) {
  // Prefer the time of the reading, so that a late reading shows the same time here as in its trend.
  const since = trend?.raised ?? evaluatedAt;
  if (shelved) return alarms.shelved(format.timeOrDate(shelved.to, now), escapeHidden(shelved.user), escapeHidden(shelved.reason));
  if (cleared) return alarms.cleared(format.timeOrDate(since, now));
  const raisedText = screen.activeSince(format.timeOrDate(since, now), format.duration(now - since));
  return seen ? `${raisedText} ${screen.acknowledgedAt(format.timeOrDate(seen.at, now), escapeHidden(seen.user))}` : raisedText;
}
