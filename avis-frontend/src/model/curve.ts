import type { Curve } from "@aion/page";

export const HOUR_MS = 3_600_000;
/** The selectable time ranges of a chart. */
export const CHART_SPANS_MS = [HOUR_MS, 8 * HOUR_MS, 24 * HOUR_MS, 7 * 24 * HOUR_MS];

type Column = (number | null)[];

/** Converts a curve to uPlot's columns: time, maximum, minimum and mean. A null interrupts the line. */
export function columnsOf({ points }: Curve): [number[], Column, Column, Column] {
  const rows = points.flatMap((point) => (point.gap ? [{ at: point.at - 1, min: null, mean: null, max: null }, point] : [point]));
  return [rows.map(({ at }) => at), rows.map(({ max }) => max), rows.map(({ min }) => min), rows.map(({ mean }) => mean)];
}

/** Returns the time ranges in which values are missing. */
export const gapsOf = ({ points, step }: Curve) => points.flatMap(({ at, gap }, index) => (gap ? [{ from: (points[index - 1]?.at ?? at) + Math.max(step, points[index - 1]?.duration ?? 0), to: at }] : []));

/** Returns a curve's minimum and maximum, or null if it is empty. */
export const extremesOf = ({ points }: Curve) =>
  points.length === 0 ? null : { min: Math.min(...points.map(({ min }) => min)), max: Math.max(...points.map(({ max }) => max)) };

/** Returns rounded axis bounds that include all values and limits. */
export function rangeOf(curve: Curve, ...limits: number[]): [number, number] {
  const { min, max } = extremesOf(curve) ?? { min: 0, max: 0 };
  const [low, high] = [Math.min(min, ...limits), Math.max(max, ...limits)];
  // For a constant value, use a tenth of it as the spread, or 1 if it is 0.
  const spread = high - low || Math.abs(high) / 10 || 1;
  const unit = 10 ** Math.floor(Math.log10(spread / 2));
  // Leave space below the line for the labels of gaps, but keep the axis non-negative for non-negative data.
  const bottom = Math.floor((low - spread / 5) / unit) * unit;
  return [low >= 0 ? Math.max(0, bottom) : bottom, Math.ceil((high + spread / 20) / unit) * unit];
}
