import type { Curve } from "@aion/page";
import type { LoggedKanban } from "../api/records";

export const HOUR = 3_600_000;
/** How far back a curve may reach. */
export const SPANS = [HOUR, 8 * HOUR, 24 * HOUR, 7 * 24 * HOUR];

type Column = (number | null)[];

/** Times, most, least and mean, as uPlot takes them: a null breaks a line. */
export function columnsOf({ points }: Curve): [number[], Column, Column, Column] {
  const rows = points.flatMap((point) => (point.gap ? [{ at: point.at - 1, min: null, mean: null, max: null }, point] : [point]));
  return [rows.map(({ at }) => at), rows.map(({ max }) => max), rows.map(({ min }) => min), rows.map(({ mean }) => mean)];
}

/** The times without values between two points. */
export const gapsOf = ({ points, step }: Curve) => points.flatMap(({ at, gap }, place) => (gap ? [{ from: (points[place - 1]?.at ?? at) + step, to: at }] : []));

/** Null for a curve without values. */
export const extremesOf = ({ points }: Curve) =>
  points.length === 0 ? null : { min: Math.min(...points.map(({ min }) => min)), max: Math.max(...points.map(({ max }) => max)) };

/** Round ends of the axis, which hold all values and the limit. */
export function rangeOf(curve: Curve, limit: number | undefined): [number, number] {
  const { min, max } = extremesOf(curve) ?? { min: 0, max: 0 };
  const [low, high] = [Math.min(min, limit ?? min), Math.max(max, limit ?? max)];
  const spread = high - low || Math.abs(high) / 10 || 1;
  const unit = 10 ** Math.floor(Math.log10(spread / 2));
  // Room below the line for the words about a gap, but no negative numbers for what has none.
  const bottom = Math.floor((low - spread / 5) / unit) * unit;
  return [low >= 0 ? Math.max(0, bottom) : bottom, Math.ceil((high + spread / 20) / unit) * unit];
}

/** A pause is a gap when it is so many times as long as the usual one. */
const PAUSES = 3;
/** Kanban may come in bursts, and a shorter pause is no outage. */
const SHORTEST_GAP = 5_000;

/**
 * The curve of one number in kanban of the log.
 *
 * @param keys lead to the number within the metadata
 */
export function curveOfKanban(kanban: readonly Pick<LoggedKanban, "at" | "metadata">[], keys: readonly string[]): Curve {
  const values = kanban
    .flatMap(({ at, metadata }) => {
      const value = keys.reduce<unknown>((within, key) => (within as Record<string, unknown> | null | undefined)?.[key], metadata);
      return at && typeof value === "number" ? [{ at: Date.parse(at), value }] : [];
    })
    .sort((one, other) => one.at - other.at);
  const pauses = values.map(({ at }, place) => at - (values[place - 1]?.at ?? at));
  const usual = pauses.slice(1).sort((one, other) => one - other)[(pauses.length - 1) >> 1] ?? 0;
  const points = values.map(({ at, value }, place) => ({ at, min: value, mean: value, max: value, gap: (pauses[place] ?? 0) > Math.max(PAUSES * usual, SHORTEST_GAP) }));
  const to = points.at(-1)?.at ?? 0;
  return { from: Math.min(points[0]?.at ?? 0, to - 1_000), to, step: 0, points };
}
