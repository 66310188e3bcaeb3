import type { Cycle } from "../api/records";

/**
 * Returns the statistics of the least punctual instance.
 *
 * A cycle is the period within which an instance must send or handle each kanban. `onTime` is the percentage of cycles that were on time.
 * Instances below their required percentage (`belowGoal`) rank worst. After that, a lower `onTime` ranks worse. An unmeasured instance
 * counts as 101 %, so it ranks best.
 */
export const worstCycleOf = (cycles: readonly Cycle[]): Cycle | undefined =>
  [...cycles].sort((a, b) => Number(b.belowGoal) - Number(a.belowGoal) || (a.onTime ?? 101) - (b.onTime ?? 101))[0];

/** Returns 100 % minus a percentage, without floating-point noise. */
export const complementOf = (percent: number) => Math.round((100 - percent) * 1_000) / 1_000;

/**
 * The diagram of an instance's longest delay, which is the time from the start of a cycle until its kanban is done. Positions are fractions
 * of the diagram's width, from 0 to 1. The delay spans `from` to `to`.
 */
export interface DelayDiagram {
  from: number;
  to: number;
  /** `ms` counts from the beginning of the delayed cycle. */
  ticks: { position: number; ms: number }[];
  /** One marker per kanban. `isLate` is set for the delayed kanban and the burst that follows it. */
  markers: { position: number; isLate: boolean }[];
}

/** The number of cycles shown on each side: as many as AION records, plus a margin. */
const SIDE_CYCLES = 4.5;
const MAX_TICKS = 8;

/** Lays out the diagram. `nearbyMs` holds the times of the neighbouring kanban, counted from the start of the delay. */
export function delayDiagram(cycleMs: number, longestMs: number, nearbyMs: readonly number[]): DelayDiagram {
  const [startMs, endMs] = [-SIDE_CYCLES * cycleMs, longestMs + SIDE_CYCLES * cycleMs];
  const positionOf = (ms: number) => (ms - startMs) / (endMs - startMs);
  const minStep = Math.max(1, (endMs - startMs) / cycleMs / MAX_TICKS);
  const power = 10 ** Math.floor(Math.log10(minStep));
  const step = cycleMs * power * ([1, 2, 5].find((factor) => factor * power >= minStep) ?? 10);
  const ticks = [];
  for (let count = Math.ceil(startMs / step); count * step <= endMs; count++) ticks.push({ position: positionOf(count * step), ms: count * step });
  // A burst starts with the delayed kanban, and lasts while kanban follow within half a cycle.
  let isInBurst = false;
  const markers = nearbyMs.map((ms, index) => {
    isInBurst = longestMs > cycleMs && (ms === longestMs || (isInBurst && ms - (nearbyMs[index - 1] ?? 0) < cycleMs / 2));
    return { position: positionOf(ms), isLate: isInBurst };
  });
  return { from: positionOf(0), to: positionOf(longestMs), ticks, markers };
}
