import { deviceNow, isRepeated, offsetText, timeZone } from "./plantTime";

/** Formats numbers and times for display. */
export interface Format {
  count: (value: number) => string;
  /** Formats a count compactly: 9,999 or 12K. */
  short: (value: number) => string;
  /** Formats a figure for comparison with another: 0.012, 9.9 or 120. */
  amount: (value: number) => string;
  /** Formats a sensor value with 5 significant digits, but keeps all integer digits: 190.24, 0.000012 or 123,457. */
  measure: (value: number) => string;
  /** Formats kanban per second, rounded coarsely so that the display does not flicker. */
  rate: (value: number) => string;
  /** Formats a time within 20 hours of `now` as 14:07, and any other time as only its date, so that it fits in a box. */
  clock: (at: number, now: number) => string;
  day: (at: number) => string;
  /** Formats the date and time. */
  moment: (at: number) => string;
  /** Formats a time as 14:07:32. */
  seconds: (at: number) => string;
  /** Formats a time as 14:07:32, and adds the date unless the time is within 20 hours of now. */
  when: (at: number, now?: number) => string;
  /** Formats a time as 14:07:32.123. */
  exact: (at: number) => string;
  /** Formats the date and time, with seconds. */
  stamp: (at: number) => string;
  /** Like `stamp`, but includes the year. Used for long-term records. */
  dated: (at: number) => string;
  /** Formats an age or an estimate, rounded down: 40 s, 3 min, 2 h or 5 d. */
  span: (milliseconds: number) => string;
  /** Formats a measured duration: 40 s, 2 min 30 s, 14 min or 2 h 5 min. */
  lasting: (milliseconds: number) => string;
  /** Formats a short duration: 0.06 ms, 142 ms or 1.4 s. Longer ones are formatted as by `lasting`. */
  time: (milliseconds: number) => string;
  bytes: (value: number) => string;
}

const UNITS = ["kB", "MB", "GB", "TB"];

/** Within this time of now, a time of day is unambiguous without its date. */
const DATELESS_SPAN = 20 * 3_600_000;

/** Creates a value on first use. Each Intl formatter takes milliseconds to build, and a page needs only those of one language. */
function once<T>(make: () => T): () => T {
  let cached: T | undefined;
  return () => (cached ??= make());
}

export function formatOf(language: string, units: { ms: string; s: string; min: string; h: string; d: string }): Format {
  const numbers = (parts: Intl.NumberFormatOptions) => {
    const formatter = once(() => new Intl.NumberFormat(language, parts));
    return { format: (value: number) => formatter().format(value) };
  };
  const whole = numbers({ maximumFractionDigits: 0 });
  const coarse = numbers({ maximumFractionDigits: 1 });
  const fine = numbers({ maximumFractionDigits: 2 });
  const twoDigits = numbers({ maximumSignificantDigits: 2 });
  const fiveDigits = numbers({ maximumSignificantDigits: 5 });
  const scientific = numbers({ notation: "scientific", maximumSignificantDigits: 5 });
  const compact = numbers({ notation: "compact", maximumFractionDigits: 0 });
  /**
   * Creates a date formatter that returns "?" for an invalid date, so that bad data from a sender can't crash the page. It appends the UTC
   * offset to a time that occurs twice, at the end of daylight saving time.
   */
  const dates = (parts: Intl.DateTimeFormatOptions) => {
    const byZone: Record<string, Intl.DateTimeFormat> = {};
    const formatter = () => (byZone[timeZone() ?? ""] ??= new Intl.DateTimeFormat(language, { ...parts, timeZone: timeZone() }));
    return { format: (at: number) => (Number.isNaN(new Date(at).getTime()) ? "?" : formatter().format(at) + (parts.hour && isRepeated(at) ? ` ${offsetText(at)}` : "")) };
  };
  const clock = dates({ hour: "2-digit", minute: "2-digit", hourCycle: "h23" });
  const seconds = dates({ hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23" });
  const exact = dates({ hour: "2-digit", minute: "2-digit", second: "2-digit", fractionalSecondDigits: 3, hourCycle: "h23" });
  const day = dates({ month: "short", day: "numeric" });
  const date = dates({ dateStyle: "medium" });
  const span = (milliseconds: number, withRest = false) => {
    const total = Math.max(0, Math.round(milliseconds / 1_000));
    /** Formats "2 min 30 s", but just "14 min": from 10 of the larger unit on, the remainder is less than a tenth of the total. */
    const inUnits = (amount: number, per: number, unit: string, smaller: string) => {
      const [major, rest] = [Math.floor(amount / per), Math.floor(amount % per)];
      return withRest && major < 10 && rest > 0 ? `${major} ${unit} ${rest} ${smaller}` : `${major} ${unit}`;
    };
    if (total < 120) return `${total} ${units.s}`;
    if (total < 120 * 60) return inUnits(total, 60, units.min, units.s);
    if (total < 48 * 3_600) return inUnits(total / 60, 60, units.h, units.min);
    return inUnits(total / 3_600, 24, units.d, units.h);
  };
  return {
    count: (value) => whole.format(value),
    short: (value) => (value < 10_000 ? whole : compact).format(value),
    amount: (value) => (value < 1 ? twoDigits : value < 100 ? coarse : whole).format(value),
    measure: (value) => (Math.abs(value) < 10_000 ? fiveDigits : Math.abs(value) < 1e15 ? whole : scientific).format(value),
    rate: (value) => (value < 3 ? coarse.format(value) : whole.format(value)) + "/s",
    clock: (at, now) => (Math.abs(now - at) < DATELESS_SPAN ? clock : day).format(at),
    day: (at) => day.format(at),
    moment: (at) => `${day.format(at)} ${clock.format(at)}`,
    seconds: (at) => seconds.format(at),
    exact: (at) => exact.format(at),
    when: (at, now = deviceNow()) => (Math.abs(now - at) < DATELESS_SPAN ? "" : `${day.format(at)} `) + seconds.format(at),
    stamp: (at) => `${day.format(at)} ${seconds.format(at)}`,
    dated: (at) => `${date.format(at)} ${seconds.format(at)}`,
    span: (milliseconds) => span(milliseconds),
    lasting: (milliseconds) => span(milliseconds, true),
    // The thresholds lie just below 0.1, 10, 1,000 and 10,000, so that a value is formatted by its size after rounding.
    time: (milliseconds) => {
      if (milliseconds < 0.095) return `${fine.format(milliseconds)} ${units.ms}`;
      if (milliseconds < 999.5) return `${(milliseconds < 9.95 ? coarse : whole).format(milliseconds)} ${units.ms}`;
      return milliseconds < 9_950 ? `${coarse.format(milliseconds / 1_000)} ${units.s}` : span(milliseconds, true);
    },
    bytes: (value) => {
      if (value < 1_000) return `${value} B`;
      const power = Math.min(UNITS.length, Math.floor(Math.log10(value) / 3));
      return `${coarse.format(value / 1_000 ** power)} ${UNITS[power - 1]}`;
    },
  };
}
