import { instantsOf, offsetAt } from "../words/plantTime";
import { HOUR_MS } from "./curve";
import type { TimeRange } from "./trend";

/** The number of intervals on every value axis, so that the axes share one grid. */
export const AXIS_INTERVALS = 5;

const TIME_STEPS_MS = [...[1_000, 60_000].flatMap((unit) => [1, 2, 5, 10, 15, 30].map((factor) => factor * unit)), ...[1, 2, 3, 6, 12, 24, 48, 168].map((factor) => factor * HOUR_MS)];

/** Returns ticks for a time axis, at round times in the plant's time zone. `maxTicks` is an approximate limit. */
export function timeTicks({ from, to }: TimeRange, maxTicks: number) {
  // Fall back to a step of two weeks.
  const step = TIME_STEPS_MS.find((size) => (to - from) / size <= maxTicks) ?? 336 * HOUR_MS;
  // Round wall-clock times, for the UTC offsets at both ends, because daylight saving time may change within the range.
  const localTimes = [offsetAt(from), offsetAt(to)].flatMap((offset) => Array.from({ length: (to - from) / step + 1 }, (_, index) => (Math.ceil((from + offset) / step) + index) * step));
  // A wall-clock time occurs twice when the clocks go back. If the step is an hour or less, both occurrences get a tick.
  const ticks = [...new Set(localTimes)].flatMap((local) => instantsOf(local).slice(0, step > HOUR_MS ? 1 : 2));
  return { step, ticks: ticks.filter((at) => at >= from && at <= to).sort((a, b) => a - b) };
}

/** Returns an axis with round steps that covers the values: its labels from the bottom up, and a function that maps a value to 0..1. */
export function valueAxis(values: readonly number[], language: string) {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const magnitude = Math.max(-low, high);
  // Find the smallest usable step. For a constant value, the step is 2 % of that value, or 0.2 if the value is 0. Otherwise the step is the
  // range per interval, but no less than floating point can resolve. Dividing before subtracting avoids an overflow.
  const minStep = low === high ? magnitude / 50 || 0.2 : Math.max(high / AXIS_INTERVALS - low / AXIS_INTERVALS, magnitude * 1e-13, 1e-300);
  const unit = 10 ** Math.floor(Math.log10(minStep));
  const step = [1, 2, 2.5, 4, 5, 10].map((factor) => factor * unit).find((size) => Math.ceil(high / size) - Math.floor(low / size) <= AXIS_INTERVALS) ?? 20 * unit;
  // The lowest label, in steps, if the unused intervals are shared between top and bottom.
  const centredFirstStep = Math.floor(low / step) - Math.floor((AXIS_INTERVALS - Math.ceil(high / step) + Math.floor(low / step)) / 2);
  const firstStep = low >= 0 ? Math.max(0, centredFirstStep) : centredFirstStep;
  const numberFormat = new Intl.NumberFormat(language, { maximumSignificantDigits: 15, notation: step >= 1e7 || step < 1e-6 ? "scientific" : "standard" });
  return { labels: Array.from({ length: AXIS_INTERVALS + 1 }, (_, index) => numberFormat.format((firstStep + index) * step)), fractionOf: (value: number) => (value / step - firstStep) / AXIS_INTERVALS };
}

const LABEL_HEIGHT_PX = 16;

/**
 * Places the label of each limit at the height of its line. A label that would cover the previous one moves to its right. The lines must
 * start beyond the `right` of all labels.
 *
 * @param limits the limits, the highest first
 * @param yOf converts a value to pixels from the top
 */
export function placeLabels(limits: readonly { value: number; label: string }[], yOf: (value: number) => number, charWidth: number) {
  let previous = { y: -Infinity, right: 0 };
  return limits.map(({ value, label }) => {
    const y = yOf(value) + 5;
    const x = 8 + (y - previous.y < LABEL_HEIGHT_PX ? previous.right : 0);
    previous = { y, right: x + label.length * charWidth };
    return { value, label, x, y, right: previous.right };
  });
}
