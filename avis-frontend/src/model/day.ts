import type { LastDay, ServiceDay } from "../api/history";

/** Returns the start of a period, in epoch milliseconds. */
export const periodStart = ({ from, periodSeconds }: LastDay, period: number) => Date.parse(from) + period * periodSeconds * 1_000;

/** The chart's length is a multiple of this many periods, so that its axis labels stay round. */
const PERIOD_MULTIPLE = 12;

/** Removes the periods before AION's first record. Otherwise the first day's chart would be a sliver at the right. */
export function trimUnrecorded(day: LastDay): LastDay {
  // `watched` says for each period whether AION was running.
  const firstRecorded = day.watched.includes(true) ? day.watched.indexOf(true) : 0;
  const skipCount = Math.floor(firstRecorded / PERIOD_MULTIPLE) * PERIOD_MULTIPLE;
  const trim = <T>(values: T[]) => values.slice(skipCount);
  const services = day.services.map(({ name, handled, finished, waiting }) => ({ name, handled: trim(handled), finished: trim(finished), waiting: trim(waiting) }));
  return { ...day, from: new Date(periodStart(day, skipCount)).toISOString(), watched: trim(day.watched), services };
}

/** Returns a microservice's input rates (`handled`), or its output rates (`finished`) if it has had no input. */
export const throughputOf = ({ handled, finished }: ServiceDay) => (handled.some(Boolean) ? handled : finished);

/** Sums a value over all microservices, for each period. */
export const totalOf = ({ watched, services }: LastDay, metric: "finished" | "waiting") =>
  watched.map((_, period) => services.reduce((sum, service) => sum + (service[metric][period] ?? 0), 0));

/** The smallest real backlog. A single waiting kanban may just be the one in progress. */
const MIN_BACKLOG = 2;

/** Returns the day's longest queue and the first period in which it peaked, or null if there was no backlog. */
export function longestQueue({ services }: LastDay): { service: string; period: number; waiting: number } | null {
  const peaks = services.map(({ name, waiting }) => ({ service: name, period: waiting.indexOf(Math.max(...waiting)), waiting: Math.max(...waiting) }));
  return peaks.filter(({ waiting }) => waiting >= MIN_BACKLOG).sort((a, b) => b.waiting - a.waiting)[0] ?? null;
}

/**
 * Returns an SVG path of bars, one unit apart. Any value above 0 gets a visible minimum height.
 *
 * @param height the height of a bar with the value `max`; if it is negative, the bars point up
 */
export const barsPath = (values: readonly number[], max: number, height: number) =>
  values.map((value, index) => (value > 0 ? `M${index} 0v${(height * Math.max(0.04, value / max)).toFixed(1)}h.8V0z` : "")).join("");
