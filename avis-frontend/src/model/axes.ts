import { instantsOf, offsetAt } from "../words/plantTime";
import { HOUR } from "./curve";
import type { TimeRange } from "./trend";

/** The number of intervals on every value axis, so that the axes share one grid. */
export const INTERVALS = 5;

const TIME_STEPS = [...[1_000, 60_000].flatMap((unit) => [1, 2, 5, 10, 15, 30].map((factor) => factor * unit)), ...[1, 2, 3, 6, 12, 24, 48, 168].map((factor) => factor * HOUR)];

/** Returns ticks for a time axis, at round times in the plant's time zone. `maxTicks` is an approximate limit. */
export function timeTicks({ from, to }: TimeRange, maxTicks: number) {
  // Fall back to a step of two weeks.
  const step = TIME_STEPS.find((size) => (to - from) / size <= maxTicks) ?? 336 * HOUR;
  // Round wall-clock times, for the UTC offsets at both ends, because daylight saving time may change within the range.
  const localTimes = [offsetAt(from), offsetAt(to)].flatMap((offset) => Array.from({ length: (to - from) / step + 1 }, (_, index) => (Math.ceil((from + offset) / step) + index) * step));
  // A wall-clock time occurs twice when the clocks go back. Steps of up to an hour show both.
  const ticks = [...new Set(localTimes)].flatMap((local) => instantsOf(local).slice(0, step > HOUR ? 1 : 2));
  return { step, ticks: ticks.filter((at) => at >= from && at <= to).sort((size, other) => size - other) };
}

/** Returns an axis with round steps that covers the values: its labels from the bottom up, and a function that maps a value to 0..1. */
export function valueAxis(values: readonly number[], language: string) {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const size = Math.max(-low, high);
  // The smallest usable step: 2 % of a constant value, or else a share of the range that floating point can still resolve. Divide before
  // subtracting, to avoid an overflow.
  const minStep = low === high ? size / 50 || 0.2 : Math.max(high / INTERVALS - low / INTERVALS, size * 1e-13, 1e-300);
  const unit = 10 ** Math.floor(Math.log10(minStep));
  const step = [1, 2, 2.5, 4, 5, 10].map((factor) => factor * unit).find((size) => Math.ceil(high / size) - Math.floor(low / size) <= INTERVALS) ?? 20 * unit;
  // The lowest label, in steps, if the unused intervals are shared between top and bottom.
  const centred = Math.floor(low / step) - Math.floor((INTERVALS - Math.ceil(high / step) + Math.floor(low / step)) / 2);
  const first = low >= 0 ? Math.max(0, centred) : centred;
  const numbers = new Intl.NumberFormat(language, { maximumSignificantDigits: 15, notation: step >= 1e7 || step < 1e-6 ? "scientific" : "standard" });
  return { labels: Array.from({ length: INTERVALS + 1 }, (_, index) => numbers.format((first + index) * step)), placeOf: (value: number) => (value / step - first) / INTERVALS };
}
