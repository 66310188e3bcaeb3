/** Tracks the device's clock and the plant's time zone. The browser's clock and zone apply until AION has sent its own. */

const [MINUTE_MS, DAY_MS] = [60_000, 86_400_000];

let clockOffsetMs = 0;
let zone: string | undefined;
let zoneFormat: Intl.DateTimeFormat | undefined;
const offsetCache = new Map<number, number>();

export const deviceNow = () => Date.now() + clockOffsetMs;
export const setDeviceNow = (now: number) => void (clockOffsetMs = now - Date.now());

const zoneFormatFor = (timeZone: string | undefined) => new Intl.DateTimeFormat("en", { timeZone, timeZoneName: "longOffset" });

/** Returns the plant's time zone, or undefined while the browser's zone applies. */
export const timeZone = () => zone;
export const zoneName = () => zone ?? (zoneFormat ??= zoneFormatFor(zone)).resolvedOptions().timeZone;

export function setTimeZone(name: string | undefined) {
  if ((name || undefined) === zone) return;
  try {
    zoneFormat = zoneFormatFor(name || undefined);
    zone = name || undefined;
    offsetCache.clear();
  } catch {
    // An old browser may not know the zone, so keep the current one. Trend views show which zone they use.
  }
}

/** Returns how far the plant's time is ahead of UTC, in milliseconds. */
export function offsetAt(at: number) {
  // Cache by quarter of an hour, because Intl is slow and offsets change only at those times.
  const quarterHour = Math.floor(at / (15 * MINUTE_MS));
  if (!offsetCache.has(quarterHour) && !Number.isNaN(new Date(at).getTime())) {
    if (offsetCache.size > 10_000) offsetCache.clear();
    const [, sign, hours = 0, minutes = 0] = /GMT(.)(\d+):(\d+)/.exec((zoneFormat ??= zoneFormatFor(zone)).format(at)) ?? [];
    offsetCache.set(quarterHour, (sign === "+" ? 1 : -1) * (Number(hours) * 60 + Number(minutes)) * MINUTE_MS);
  }
  return offsetCache.get(quarterHour) ?? 0;
}

/** Returns the offset as in `+09:00`. */
export const offsetText = (at: number) => (offsetAt(at) < 0 ? "-" : "+") + new Date(Math.abs(offsetAt(at))).toISOString().slice(11, 16);

/** Returns ISO 8601 with the plant's offset. */
export const toPlantIso = (at: number) => new Date(at + offsetAt(at)).toISOString().replace("Z", offsetText(at));

/**
 * Returns the instants at which the plant's clocks show `localTime`, which is a local time encoded as if it were UTC. There is normally
 * one. When daylight saving time changes, a repeated hour has two instants, and a skipped hour has none.
 */
export const instantsOf = (localTime: number) => [...new Set([localTime - offsetAt(localTime - DAY_MS), localTime - offsetAt(localTime + DAY_MS)])].filter((at) => at + offsetAt(at) === localTime);

export const isInRepeatedHour = (at: number) => instantsOf(at + offsetAt(at)).length > 1;

/** Parses the value of a `datetime-local` input; NaN if it is empty. In a repeated hour, the end of a range is the later instant. */
export function parseLocalInput(input: string, isEnd = false) {
  const localTime = Date.parse(`${input}Z`);
  // In a skipped hour, use the offset from before the change.
  return instantsOf(localTime).at(isEnd ? -1 : 0) ?? localTime - offsetAt(localTime - DAY_MS);
}
