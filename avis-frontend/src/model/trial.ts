import type { Difference } from "../api/file";
import type { TrialEvent, TrialPeriod, TrialRequest, TrialResult, TriedService } from "../api/trial";
import type { Words } from "../words/words";
import type { Headline } from "./headline";
import { plansOf } from "./difference";

/**
 * A dry run, which replays logged kanban through a changed services.yml. `event` is its latest progress report, result or failure, and is
 * null while it starts.
 */
export interface Trial {
  request: TrialRequest;
  event: TrialEvent | null;
}

export const resultOf = ({ event }: Trial) => (event && "result" in event ? event.result : null);
export const hasEnded = ({ event }: Trial) => event !== null && !("percent" in event);

/** Returns the number of kanban that a service would dead-letter with the change. `givenUp` lists them, grouped by reason. */
export const deadLetterCount = ({ givenUp }: Pick<TriedService, "givenUp">) => givenUp.reduce((sum, { count }) => sum + count, 0);

/**
 * Returns the first microservice that would dead-letter more kanban with the change than without it (`gaveUpBefore`). `ran` lists the
 * services that the dry run executed. `watched` lists those for which it only compared the input.
 */
export const firstDegraded = ({ ran, watched }: TrialResult) => [...ran, ...watched].find((service) => deadLetterCount(service) > service.gaveUpBefore);

/** Returns the names of the changed programs that did not run because the user has not allowed it. */
export const untriedPrograms = ({ watched }: TrialResult) => watched.filter(({ changedProgram }) => changedProgram).map(({ name }) => name);

/** Builds the headline for a dry run. New dead letters take precedence over other differences. */
export function trialHeadline(trial: Trial, { trial: words, format: { count } }: Words): Headline {
  const headline = (tone: Headline["tone"], title: string): Headline => ({ tone, title, detail: words.nothingApplied, link: null });
  const result = resultOf(trial);
  if (!result) return hasEnded(trial) ? headline("note", words.failed) : headline("rest", words.running);
  const degraded = firstDegraded(result);
  if (degraded) return headline("bad", words.wouldGiveUp(degraded.name, count(deadLetterCount(degraded))));
  const changedServices = result.ran.filter(({ differences }) => differences.length > 0);
  // `finished` and `wouldFinish` count a service's outputs without and with the change. `got` and `wouldGet` count its inputs.
  const serviceWithChangedCount = changedServices.find(({ finished, wouldFinish }) => finished !== wouldFinish);
  if (serviceWithChangedCount) return headline("rest", words.wouldFinish(serviceWithChangedCount.name, count(serviceWithChangedCount.wouldFinish), count(serviceWithChangedCount.finished)));
  if (changedServices[0]) return headline("rest", words.otherValues(changedServices[0].name));
  const receiver = result.watched.find(({ got, wouldGet }) => got !== wouldGet);
  if (receiver) return headline("rest", words.wouldGet(receiver.name, count(receiver.wouldGet), count(receiver.got)));
  if (result.differs) return headline("rest", words.fewerGivenUp);
  if (result.untried.length > 0) return headline("note", words.notAllTried(result.untried.map(({ name }) => name).join(", ")));
  if (result.kanban === 0 && result.ran.every(({ finished }) => finished === 0)) return headline("note", words.nothingRan);
  return headline("ok", words.noDifference);
}

/** Returns the position and width of one period of the dry run's timeline, as percentages of the whole time range. */
export function extentOf({ first, last }: TrialPeriod, { from, to }: Pick<TrialResult, "from" | "to">): { left: number; width: number } {
  const length = Math.max(1, Date.parse(to) - Date.parse(from));
  const toPercent = (time: string) => Math.min(100, Math.max(0, ((Date.parse(time) - Date.parse(from)) / length) * 100));
  return { left: toPercent(first), width: toPercent(last) - toPercent(first) };
}

/** Returns the equivalent aionctl command. */
export const commandOf = ({ since, device, run }: TrialRequest) =>
  [`aionctl try -f new.yml --since ${since}`, device && `--device ${device}`, ...run.map((name) => `--run ${name}`)].filter(Boolean).join(" ");

/** Returns the devices that a change affects. An empty name stands for this device. */
export function affectedDevices(difference: Pick<Difference, "changes" | "workers">): string[] {
  return plansOf(difference).flatMap(({ workers }) => (workers.length > 0 ? workers : [""]));
}
