import type { Cycle } from "../api/records";

/**
 * Returns the statistics of the least punctual instance. A cycle is the period within which an instance must send or handle each kanban,
 * and its goal is the percentage of cycles that must be on time. Instances below their goal rank worst, then those with the lowest
 * percentage. Unmeasured instances count as 101 %, so they rank best.
 */
export const worstOf = (cycles: readonly Cycle[]): Cycle | undefined =>
  [...cycles].sort((one, other) => Number(other.belowGoal) - Number(one.belowGoal) || (one.onTime ?? 101) - (other.onTime ?? 101))[0];

/** Returns 100 % minus a percentage, without floating-point noise. */
export const complementOf = (percent: number) => Math.round((100 - percent) * 1_000) / 1_000;

/** The diagram of the longest delay. Positions are fractions of its width, from 0 to 1. The delay spans `from` to `to`. */
export interface DelayDiagram {
  from: number;
  to: number;
  /** `ms` counts from the beginning of the delayed cycle. */
  ticks: { place: number; ms: number }[];
  /** One marker per kanban. `isLate` is set for the delayed kanban and the burst that follows it. */
  cards: { place: number; late: boolean }[];
}

/** The number of cycles shown on each side: as many as AION records, plus a margin. */
const SIDE_CYCLES = 4.5;
const MAX_TICKS = 8;

/** Lays out the diagram. `nearbyMs` holds the times of the neighbouring kanban, counted from the start of the delay. */
export function delayDiagram(cycleMs: number, longestMs: number, nearbyMs: readonly number[]): DelayDiagram {
  const [first, last] = [-SIDE_CYCLES * cycleMs, longestMs + SIDE_CYCLES * cycleMs];
  const placeOf = (ms: number) => (ms - first) / (last - first);
  const minStep = Math.max(1, (last - first) / cycleMs / MAX_TICKS);
  const power = 10 ** Math.floor(Math.log10(minStep));
  const step = cycleMs * power * ([1, 2, 5].find((times) => times * power >= minStep) ?? 10);
  const ticks = [];
  for (let count = Math.ceil(first / step); count * step <= last; count++) ticks.push({ place: placeOf(count * step), ms: count * step });
  // A burst starts with the delayed kanban, and lasts while kanban follow within half a cycle.
  let burst = false;
  const cards = nearbyMs.map((ms, index) => {
    burst = longestMs > cycleMs && (ms === longestMs || (burst && ms - (nearbyMs[index - 1] ?? 0) < cycleMs / 2));
    return { place: placeOf(ms), late: burst };
  });
  return { from: placeOf(0), to: placeOf(longestMs), ticks, cards };
}
