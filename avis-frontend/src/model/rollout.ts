import type { Evidence, Rollout } from "../api/rollout";
import type { Words } from "../words/words";
import type { Headline } from "./headline";

/** Counts the devices that the roll-out has reached, and all its target devices. */
export function deviceCountsOf({ steps }: Rollout): { changed: number; total: number } {
  const sum = (selectedSteps: Rollout["steps"]) => selectedSteps.reduce((count, { size }) => count + size, 0);
  return { changed: sum(steps.filter(({ state }) => state !== "waiting")), total: sum(steps) };
}

export const isUnderWay = ({ state }: Rollout) => state === "running" || state === "paused";

/** Builds the headline for the roll-out. */
export function rolloutHeadline(rollout: Rollout, { rollout: words, format }: Words): Headline {
  const { changed, total } = deviceCountsOf(rollout);
  const headline = (tone: Headline["tone"], title: string, detail = ""): Headline => ({ tone, title, detail, link: null });
  const unaffectedText = total > changed ? words.unaffectedCount(total - changed) : "";
  switch (rollout.state) {
    case "none":
      return headline("rest", words.none);
    case "running":
      // `untried` means that the current step has timed out without enough kanban for a verdict.
      if (rollout.untried) return headline("note", words.untried, words.waitsAt(changed, total));
      return headline(
        rollout.evidence.length > 0 ? "ok" : "rest",
        words.reached(changed, total),
        rollout.secondsLeft > 0 ? words.stepEndsIn(format.roughDuration(rollout.secondsLeft * 1_000)) : words.awaitingEvidence,
      );
    case "paused":
      return headline("note", words.pausedAt(changed, total), words.stillMonitored);
    case "done": {
      const wasPromoted = rollout.steps.some(({ state }) => state === "skipped");
      // The change has reached all steps, but its metrics are still being evaluated.
      const isMonitoring = rollout.endedAt === null;
      // `away` lists the unavailable workers, which get the change later.
      const awayText = rollout.away.length > 0 ? words.awayCount(rollout.away.length) : "";
      return headline(wasPromoted || isMonitoring ? "rest" : "ok", wasPromoted ? words.promoted : words.done, awayText || (isMonitoring ? words.stillMonitored : ""));
    }
    case "stopped": {
      const cause = rollout.evidence.find(({ worse }) => worse);
      return headline("bad", cause ? words.revertReasons[cause.figure] : words.stopped, unaffectedText);
    }
    case "undone":
      return headline("rest", words.undone, unaffectedText);
  }
}

/** Formats a metric's value with its unit. */
export function metricText(metric: Evidence["figure"], value: number | null, { rollout: words, format }: Words): string {
  if (value === null) return "–";
  switch (metric) {
    // The share of dead-lettered kanban.
    case "givenUp":
      return `${format.amount(value * 100)} %`;
    case "rate":
      return `${format.amount(value)}/s`;
    case "time":
      return format.shortDuration(value);
    case "restarts":
    case "errors":
      return words.perMinute(format.amount(value));
  }
}

const METRIC_ORDER: Evidence["figure"][] = ["givenUp", "rate", "time", "restarts", "errors"];

/**
 * Groups the metrics (`evidence`) by microservice, with degraded microservices first. `figure` is a metric's name. The metrics have a fixed
 * order, so that rows stay in place.
 */
export function groupByMicroservice(evidence: readonly Evidence[]): { name: string; rows: Evidence[] }[] {
  const degradedRank = ({ rows }: { rows: Evidence[] }) => Number(rows.some(({ worse }) => worse));
  return [...new Set(evidence.map(({ microservice }) => microservice))]
    .sort()
    .map((name) => ({ name, rows: METRIC_ORDER.flatMap((metric) => evidence.filter(({ microservice, figure }) => microservice === name && figure === metric)) }))
    .sort((a, b) => degradedRank(b) - degradedRank(a));
}
