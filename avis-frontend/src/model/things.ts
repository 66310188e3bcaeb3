import type { Show, ShowItem, ShowReading, ShowRepeat, ShowThing } from "@aion/page";
import { acknowledgingSince, byUrgency, isActive, urgencyOf } from "./alarms";

type ScreenEntry = Show["items"][number];

/** Returns whether a dashboard entry repeats its items as one tile or row per "thing", such as a machine. */
export const isRepeat = (item: ScreenEntry): item is ShowRepeat => item.kind === "tiles" || item.kind === "rows";
export const isReading = (item: ScreenEntry): item is ShowReading => item.kind === "value" || item.kind === "curve";

/** Combines the items of a `tiles` or `rows` entry with the values of one tile or row. */
export const itemsOf = ({ items }: ShowRepeat, { states }: ShowThing): ShowItem[] => items.map((item, index) => ({ ...item, ...states[index] }));

/**
 * Returns the time of a tile's newest value if that value is overdue, and otherwise null. Older values are ignored, because a rarely sent
 * value, such as a total per shift, does not mean that the machine is silent.
 */
export function silentSince({ states, tags = [] }: ShowThing): number | null {
  const values = [...states, ...tags].flatMap(({ latest }) => latest ?? []);
  const newest = Math.max(...values.map(({ at }) => at));
  // `old` is set if a value is overdue.
  return values.length > 0 && values.every(({ at, old }) => old || at < newest) ? newest : null;
}

/** Returns whether an alarm rule can't check a thing that still sends. A rule may prefix a machine's name with its connector. */
export const isBlind = (thing: ShowThing, coverage: Show["coverage"] = []) =>
  coverage.some(({ blind }) => blind.some(({ machine }) => machine === thing.name || machine.slice(machine.indexOf("/") + 1) === thing.name)) && silentSince(thing) === null;

/**
 * Returns a tile's style.
 *
 * - `raised`: filled, for an unacknowledged alarm.
 * - `seen`: outlined, for an acknowledged or low-priority alarm.
 * - `old`: the dashboard is offline, or the tile's values are overdue.
 * - `well`: normal.
 */
export function styleOf(thing: ShowThing, isOnline: boolean): "raised" | "seen" | "old" | "well" {
  if (!isOnline) return "old";
  const activeAlarms = thing.alarms.filter(isActive);
  if (activeAlarms.length > 0) return activeAlarms.some(({ seen, priority }) => !seen && priority !== "low") ? "raised" : "seen";
  return silentSince(thing) === null ? "well" : "old";
}

const nameCollator = new Intl.Collator("en", { numeric: true });
export const byName = (a: string, b: string) => nameCollator.compare(a, b);

/** Sorts tiles by name (m2 before m10), so that they keep their place. Sorts rows by their most urgent alarm, then the blind, then the silent. */
export function sortThings({ kind, things }: ShowRepeat, now: number, coverage: Show["coverage"] = []) {
  // Ignore the most recent acknowledgements, so that no row moves under the user's finger.
  const frozenSince = acknowledgingSince(things.flatMap(({ alarms }) => alarms), now);
  const rankOf = (thing: ShowThing) => Math.min(Number.MAX_SAFE_INTEGER - (isBlind(thing, coverage) ? 2 : Number(silentSince(thing) !== null)), ...thing.alarms.map((alarm) => urgencyOf(alarm, frozenSince)));
  const ranked = things.map((thing) => ({ thing, rank: kind === "rows" ? rankOf(thing) : 0 }));
  return ranked.sort((a, b) => a.rank - b.rank || byName(a.thing.name, b.thing.name)).map(({ thing }) => thing);
}

/** Returns the most urgent alarm of a tile or row. */
export function mostUrgentAlarm({ alarms }: ShowThing, now: number) {
  const frozenSince = acknowledgingSince(alarms, now);
  // Break ties by id, because the server's order changes immediately with an acknowledgement.
  return [...alarms].sort((a, b) => byUrgency(a, b, frozenSince) || byName(a.id, b.id))[0];
}

/**
 * Returns the ids of a screen's alarms that are neither acknowledged nor shelved (temporarily suppressed). Includes the alarms that belong
 * to no tile or row. Adds those of `openedThing`, or of all tiles and rows if none is open.
 */
export function unacknowledgedIds({ alarms = [], inactive = [], items }: Show, openedThing?: ShowThing): string[] {
  const things = openedThing ? [openedThing] : items.filter(isRepeat).flatMap(({ things }) => things);
  const shownAlarms = [...[...alarms, ...inactive].filter(({ thing }) => !thing), ...things.flatMap((thing) => thing.alarms)];
  return [...new Set(shownAlarms.filter(({ seen, shelved }) => !seen && !shelved).map(({ id }) => id))];
}

/** Returns the URL fragment that opens one tile or row of the entry at `index`. */
export const thingUrl = (index: number, name: string) => `#${new URLSearchParams({ [index]: name })}`;

/** Parses a fragment from `thingUrl`. Returns null if the screen has no such tile or row. */
export function findOpenedThing(hash: string, items: readonly ScreenEntry[]) {
  const [[indexText, name] = []] = new URLSearchParams(hash.slice(1));
  const index = Number(indexText);
  const repeat = items[index];
  if (!repeat || !isRepeat(repeat)) return null;
  const thing = repeat.things.find((candidate) => candidate.name === name);
  return thing ? { index, repeat, thing } : null;
}
