import type { CurvePoint, Trend } from "@aion/page";
import type { TimeRange } from "./trend";

/**
 * The history of one tag, which is a measured field of a machine. The visible range is fetched in parts, from newest to oldest. Fetching
 * the whole range once is called a "pass".
 *
 * @property from the start of the most recently requested part; `to` is its end
 * @property reached the earliest time that the response for that part covers
 * @property held whether each value applies until the next one, so that the line is drawn as steps
 */
export interface TrendLine extends Trend {
  field: string;
  /** The line is complete between these times. */
  loadedRange: TimeRange;
  /** When the last pass over the whole range started. */
  lastPassAt: number;
}

/** The resolution of a chart, which is about the pixel width of a display. */
const MAX_POINTS = 2_000;
/** A longer range gets steps of whole minutes, which AION reads from its summaries. */
const SUMMARY_SPAN_MS = 2 * 3_600_000;
/** Readings reach the log within this time, unless there is a backlog. */
const LOG_DELAY_MS = 60_000;

/** Returns the part to read next: the rest of a pass, a new pass that finds late readings, or the newest values. Null if nothing is due. */
export function nextPart(line: TrendLine | undefined, range: TimeRange, now: number) {
  const span = range.to - range.from;
  const unit = span > SUMMARY_SPAN_MS ? 60_000 : 1;
  const step = Math.ceil(span / MAX_POINTS / unit) * unit;
  if (line && line.reached > line.from) return { from: line.from, to: line.reached, step };
  // Repeat the pass after a thirtieth of the range, but at most once per `LOG_DELAY_MS`.
  if (!line || Math.abs(now - line.lastPassAt) > Math.max(LOG_DELAY_MS, span / 30)) return { ...range, step };
  // The range had ended more than `LOG_DELAY_MS` before the last fetch, so no new readings are expected.
  if (line.now > range.to + LOG_DELAY_MS) return null;
  return { from: Math.max(range.from, Math.floor((Math.min(line.loadedRange.to, range.to) - LOG_DELAY_MS) / step) * step), to: range.to, step };
}

export const endOf = ({ at, duration = 0 }: CurvePoint) => at + duration;

/** Returns how long a point lasts within the range. */
export const timeWithin = (point: CurvePoint, { from, to }: TimeRange) => Math.max(0, Math.min(endOf(point), to) - Math.max(point.at, from));

/** Merges a fetched part into the line: replaces the points in the part's time range, and drops those before the visible range. */
export function withPart(line: TrendLine | undefined, field: string, part: Trend, range: TimeRange): TrendLine {
  const oldPoints = line?.points ?? [];
  const firstVisibleIndex = oldPoints.filter(({ at }) => at < range.from).length;
  // Keep the last point before the range, because its value may still apply within the range.
  const earlierPoints = oldPoints.slice(Math.max(0, firstVisibleIndex - 1)).filter(({ at }) => at < part.reached);
  // The part has the rest of a value that lasts into it, and that time must not count twice.
  const points = [...earlierPoints.map((point) => (endOf(point) > part.reached ? { ...point, duration: part.reached - point.at } : point)), ...part.points, ...oldPoints.filter(({ at }) => at >= part.to && at < range.to)];
  const loadedRange = { from: Math.min(line?.loadedRange.from ?? Infinity, part.reached), to: Math.max(line?.loadedRange.to ?? 0, part.to) };
  return { ...part, field, points, loadedRange, held: part.held || Boolean(line?.held), lastPassAt: !line || part.from <= range.from ? part.now : line.lastPassAt };
}

const isState = ({ state }: CurvePoint) => typeof state === "string";

/** Returns whether all values are texts, which are drawn as states. In a numeric tag, a text is drawn as a gap. */
export const hasStates = ({ points }: Trend) => points.length > 0 && points.every(isState);

/** Splits the line at its gaps into continuous runs. */
export function runsOf(line: Trend) {
  const runs: CurvePoint[][] = [[]];
  const isStateLine = hasStates(line);
  for (const point of line.points) {
    if (point.gap || isState(point) !== isStateLine) runs.push([]);
    if (isState(point) === isStateLine) runs.at(-1)?.push(point);
  }
  return runs.filter((run) => run.length > 0);
}

/** Returns minimum, mean and maximum, or null without numbers. If values apply until the next one (`held`), the mean is time-weighted. */
export function statisticsOf(line: Trend, range: TimeRange) {
  const points = line.points.filter((point) => !isState(point) && (point.at >= range.from || (line.held && endOf(point) > range.from)));
  if (points.length === 0) return null;
  // Single readings between gaps have no duration. If there are only such readings, each counts once.
  const isByTime = line.held && points.some((point) => timeWithin(point, range) > 0);
  const weightOf = (point: CurvePoint) => (isByTime ? timeWithin(point, range) : point.count || 1);
  const total = points.reduce((sum, point) => sum + weightOf(point), 0);
  return { min: Math.min(...points.map(({ min }) => min)), mean: points.reduce((sum, point) => sum + point.mean * (weightOf(point) / total), 0), max: Math.max(...points.map(({ max }) => max)) };
}

/** Returns the point that the cursor shows at a time. In a gap there is none, unless one is within the tolerance. */
export function pointAt(line: Trend, time: number, tolerance: number) {
  const nextIndex = line.points.filter(({ at }) => at <= time).length;
  const [before, after] = [line.points[nextIndex - 1], line.points[nextIndex]];
  if (before && (line.held || isState(before)) && time < endOf(before)) return before;
  if (!before || !after || after.gap) return [before, after].find((point) => point && Math.abs(point.at - time) <= tolerance);
  return line.held || isState(before) || time - before.at < after.at - time ? before : after;
}
