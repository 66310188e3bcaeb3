import { worstCycleOf } from "../model/cycle";
import { deadLetterAlerts } from "../model/headline";
import type { LiveState, LiveNode } from "../model/live";
import { isInTrouble, type DisplayState } from "../model/state";
import type { Words } from "../words/words";

/** Uptime is shown in steps of 10 s. Otherwise every box would change every second after a start. */
const UPTIME_STEP_MS = 10_000;

/** Returns the status line of a service's box: the state and its relevant time. */
export function stateText({ kind, at, timeKind, trouble }: DisplayState, now: number, words: Words): string {
  const { roughDuration, timeOrDate } = words.format;
  if (trouble) return words.trouble[trouble];
  if (at !== null) {
    switch (kind) {
      case "running":
        return now - at < UPTIME_STEP_MS ? words.state.running : words.runsFor(roughDuration(Math.floor((now - at) / UPTIME_STEP_MS) * UPTIME_STEP_MS));
      case "starting":
        return words.startsFor(roughDuration(now - at));
      case "waiting":
        return timeKind === "next" ? words.nextRun(timeOrDate(at, now)) : words.state.waiting;
      case "asleep":
        return words.asleepSince(timeOrDate(at, now));
      case "failed":
      case "retry":
        return timeKind === "next" ? words.nextTry(roughDuration(at - now)) : kind === "failed" ? words.failedAt(timeOrDate(at, now)) : words.state.retry;
      case "ended":
        return words.endedAt(timeOrDate(at, now));
      default:
    }
  }
  return words.state[kind];
}

/** Like `stateText`, but prefers the number of kanban left for a removed service, and the share of on-time cycles for a running one. */
export function nodeText(node: LiveNode, now: number, words: Words): string {
  if (node.state.kind === "draining" && node.counts.waiting !== null) return words.remaining(words.format.count(node.counts.waiting));
  const onTime = node.state.kind === "running" ? worstCycleOf(node.cycles)?.onTime : null;
  return typeof onTime === "number" ? words.cycle.onTimeShort(onTime) : stateText(node.state, now, words);
}

/** Returns the status line that counts a service's raised alarms, or an empty string if the service has none or is not running. */
export function alarmsText({ facts, nodes }: LiveState, service: string, words: Words): string {
  const count = facts.raisedAlarms?.filter((alarm) => alarm.service === service).length ?? 0;
  return count > 0 && nodes.get(service)?.state.kind === "running" ? words.alarms.alarmCount(count) : "";
}

/** Returns the status line that counts a service's dead letters, or an empty string if it has none or its own state is a problem. */
export function deadLettersText({ facts, nodes }: LiveState, service: string, words: Words): string {
  const alert = deadLetterAlerts(facts).find(({ subject }) => subject === service);
  if (!alert || isInTrouble(nodes.get(service)?.state.kind ?? "waiting")) return "";
  // Older workers send no count.
  return words.deadLetters(alert.figures?.count ? words.format.count(alert.figures.count) : null);
}

/** Returns whether a service is running but misses its goal for on-time cycles. */
export const missesCycles = (node: LiveNode | undefined) => node?.state.kind === "running" && node.cycles.some(({ belowGoal }) => belowGoal);

/** Formats the number of kanban in a service's queue, including those being processed. */
export const waitingText = ({ counts }: LiveNode, words: Words) =>
  counts.waiting === null ? words.state.stale : words.format.count(counts.waiting);
