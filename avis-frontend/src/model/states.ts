import type { CurvePoint, Trend } from "@aion/page";
import type { TimeRange } from "./trend";
import { endOf, runsOf, timeWithin } from "./trendLine";

/** The milliseconds of each state. The key null stands for the states that AION left out of a step with very many. */
type StateTimes = Map<string | null, number>;

/** A stretch of a state lane, with the states that occur in it. */
export interface StateBar extends TimeRange {
  times: StateTimes;
}

function addTimes(times: StateTimes, { state = null, states, duration = 0 }: CurvePoint, fraction = 1) {
  const entries: [string | null, number][] = states ? Object.entries(states) : [[state, duration]];
  const rest = duration - entries.reduce((sum, [, time]) => sum + time, 0);
  if (rest > 0) entries.push([null, rest]);
  for (const [name, time] of entries) times.set(name, (times.get(name) ?? 0) + time * fraction);
  return times;
}

function toShares(times: StateTimes, whole = 0) {
  const total = [...times.values()].reduce((sum, time) => sum + time, 0);
  return [...times].map(([state, time]) => ({ state, share: total > 0 ? time / Math.max(total, whole) : null }));
}

const isVisible = (point: CurvePoint, { from }: TimeRange) => point.at >= from || endOf(point) > from;

/** Returns the states in the order of their appearance, each with its share of the whole range. Single readings between gaps have no share. */
export const sharesOf = ({ points }: Pick<Trend, "points">, range: TimeRange) =>
  toShares(points.filter((point) => isVisible(point, range)).reduce<StateTimes>((times, point) => addTimes(times, point, timeWithin(point, range) / (point.duration || 1)), new Map()), range.to - range.from);

/**
 * Returns the bars of a state lane. A state that lasts `minWidth` milliseconds or more has a bar of its own. Shorter ones share bars of that
 * width, which come last so that no other bar covers them.
 */
export function barsOf(line: Trend, range: TimeRange, minWidth: number) {
  const stretches: StateBar[] = [];
  for (const run of runsOf(line).map((points) => points.filter((point) => isVisible(point, range)))) {
    for (const [index, point] of run.entries()) {
      const previous = run[index - 1];
      const isSame = previous && !previous.states && !point.states && previous.state === point.state;
      const stretch: StateBar = (isSame && stretches.pop()) || { from: Math.max(range.from, point.at), to: 0, times: new Map() };
      stretches.push({ ...stretch, to: run[index + 1]?.at ?? endOf(point), times: addTimes(stretch.times, point) });
    }
  }
  const narrow = new Map<number, StateBar>();
  for (const { from, times } of stretches.filter((stretch) => stretch.to - stretch.from < minWidth)) {
    // A fixed grid keeps the bars from flickering while a live trend moves.
    const column = Math.floor(from / minWidth);
    const bar: StateBar = narrow.get(column) ?? { from: Math.max(range.from, column * minWidth), to: (column + 1) * minWidth, times: new Map() };
    times.forEach((time, state) => bar.times.set(state, (bar.times.get(state) ?? 0) + time));
    narrow.set(column, bar);
  }
  return [...stretches.filter(({ from, to }) => to - from >= minWidth), ...narrow.values()];
}

/** Stacks a bar's states by name. `top` and `height` are fractions of the lane. They follow the shares, but the shortest state stays visible. */
export function stripesOf({ times }: StateBar) {
  const evenPart = Math.min(1, times.size / 8);
  let bottom = 0;
  return toShares(times).sort((a, b) => ((a.state ?? "") < (b.state ?? "") ? -1 : 1)).map(({ state, share }) => {
    const height = evenPart / times.size + (1 - evenPart) * (share ?? 1 / times.size);
    bottom += height;
    return { state, top: bottom - height, height };
  });
}

export const STATE_COLOUR_COUNT = 12;

export const hashOf = (state: string) => Array.from(state).reduce((hash, character) => (hash * 31 + (character.codePointAt(0) ?? 0)) >>> 0, 0);

/**
 * Gives new states a colour. A state gets the colour that follows from its name, unless another state has it. If no colour is free, the
 * state takes that of a state which is not shown.
 *
 * @param owners for each colour, the hash of the state that has it, or null
 */
export function withColours(owners: readonly (number | null)[], states: readonly string[]) {
  const result = Array.from({ length: STATE_COLOUR_COUNT }, (_, colour) => owners[colour] ?? null);
  const shown = new Set([...states].sort().map(hashOf));
  for (const hash of shown) {
    const colours = result.map((_, offset) => (hash + offset) % STATE_COLOUR_COUNT);
    const free = colours.find((colour) => result[colour] === null) ?? colours.find((colour) => !shown.has(result[colour] ?? 0));
    if (free !== undefined && !result.includes(hash)) result[free] = hash;
  }
  return result;
}
