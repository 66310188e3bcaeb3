import type { DeviceTrouble } from "../api/health";
import type { RaisedAlarm, UserPage } from "../api/pages";
import type { Cycle } from "../api/records";
import type { Words } from "../words/words";
import { byUrgency, shownAlarm, textOf } from "./alarms";
import { worstOf } from "./cycle";
import { sayAlert, type DiskAlert } from "./disk";
import { visible } from "./readable";
import type { StateKind, Trouble } from "./state";

/** What the sentence at the top is made of. */
export interface Facts {
  services: readonly {
    name: string;
    kind: StateKind;
    trouble?: Trouble | undefined;
    instances: number;
    alike: number;
    waiting: number;
    /** More and more kanban wait for it, though it runs. */
    fallsBehind: boolean;
    /** Of the instance that keeps it worst. */
    cycle?: Cycle | undefined;
  }[];
  /** Why RabbitMQ takes no kanban; empty while it does. */
  alarm: string;
  /** Kanban finished a second. */
  rate: number;
  /** All that really wait. */
  waiting: number;
  /** Whether anybody knows how many wait, and are lost. */
  counted: boolean;
  /** RabbitMQ has not answered for a while, and nothing flows. */
  silent: boolean;
  /** Those that have left a service and are nowhere. */
  lost: number;
  /** Whether they have become more lately. */
  lostLately: boolean;
  dead: number;
  unrouted: number;
  /** What to know before the disk is full; null while there is room. */
  disk: DiskAlert | null;
  /** How far the log is behind, in milliseconds; 0 while it is current. */
  logLag: number;
  /** The alarms that rules have raised. */
  raised?: readonly RaisedAlarm[];
  pages?: readonly UserPage[];
  /** All that the device finds wrong with itself, the worst first. */
  troubles?: readonly DeviceTrouble[];
}

/** `note`: nothing is down, but something wants to be read. */
export type Tone = "ok" | "bad" | "warn" | "note" | "rest" | "stale";

export interface Answer {
  tone: Tone;
  /** Answers "is all well?" */
  strong: string;
  quiet: string;
  /** The service that it names first, `parked` where it is about lost, dead or unrouted kanban, `alarms`, `disk`, `health` or `fleet`: the sentence leads there. */
  about: { service: string; cycle?: true } | "alarms" | "parked" | "disk" | "health" | "fleet" | null;
  /** It tells of something else every few seconds, so that a screen reader says it only once. */
  changing?: boolean | undefined;
}

/** What stays the same while a screen reader has nothing new to say: numbers and times change all the time. */
export const gistOf = ({ strong, changing }: Answer) => (changing ? "" : strong.replace(/(?<![\w-])\d[\d.,:]*/g, "0"));

/** The answer to "is all well?": the worst that there is, in one sentence. An alarm of the plant comes before any trouble of AION. */
export function answerOf(facts: Facts, words: Words): Answer {
  const own = withDevice(withPages(answerOfPipeline(facts, words), facts.pages ?? [], words), facts.troubles ?? [], words);
  const raised = facts.raised ?? [];
  const [first] = raised.map(shownAlarm).sort(byUrgency);
  if (!first) return own;
  const strong = words.screen.alarm(textOf(first), raised.length - 1);
  return { tone: "bad", strong, quiet: own.tone === "ok" && own.about ? own.quiet : own.tone === "ok" ? words.allRun : own.strong, about: "alarms" };
}

/** Trouble that the board does not show. A read-only disk is the cause of all else; the others yield to the pipeline's. */
function withDevice(pipeline: Answer, troubles: readonly DeviceTrouble[], words: Words): Answer {
  const first = troubles.find(({ code, worker }) => !worker && words.health.headlines[code]);
  const strong = first && words.health.headlines[first.code]?.(visible(first.subject));
  if (!first || !strong) return pipeline;
  if (first.code === "read-only") return { tone: "bad", strong, quiet: words.seeWhatToDo, about: "health" };
  if (pipeline.tone !== "ok" && pipeline.tone !== "rest") return pipeline;
  return { tone: "note", strong, quiet: pipeline.about ? pipeline.quiet : pipeline.tone === "ok" ? words.allRun : pipeline.strong, about: "health" };
}

function withPages(pipeline: Answer, pages: readonly UserPage[], words: Words): Answer {
  const broken = pages.filter(({ problem }) => problem);
  const [first] = broken;
  if (!first) return pipeline;
  const strong = words.screen.notServed(first.name, broken.length - 1);
  const reason = sentence(visible(first.problem));
  if (pipeline.tone === "ok" || pipeline.tone === "rest") return { tone: "note", strong, quiet: pipeline.about ? `${reason} ${pipeline.quiet}` : reason, about: null };
  const allElseWell = pipeline.quiet === words.everythingElse || pipeline.quiet === words.allRun;
  return { ...pipeline, quiet: `${allElseWell ? "" : pipeline.quiet} ${strong} ${reason}`.trim() };
}

function answerOfPipeline(facts: Facts, words: Words): Answer {
  const { count } = words.format;
  const { services } = facts;
  const answer = (tone: Tone, strong: string, quiet = "", about: Answer["about"] = null): Answer => ({ tone, strong, quiet, about });
  if (services.length === 0) return answer("rest", words.nothingRuns, words.oneCommand);
  if (facts.alarm) return answer("bad", words.takesNothing, sentence(facts.alarm.replace(/^[^:]*: /, "")));

  const those = (are: (service: Facts["services"][number]) => boolean) => services.filter(are).sort((one, other) => other.waiting - one.waiting);
  const down = those(({ kind, trouble }) => kind === "failed" && !trouble);
  const again = those(({ kind, trouble }) => kind === "retry" && !trouble);
  const crashing = those(({ trouble }) => trouble === "crashing");
  const stuck = those(({ trouble }) => trouble === "stuck");
  const outages = those(({ trouble }) => trouble === "outage");
  const blind = those(({ trouble }) => trouble === "cant-judge");
  const removed = those(({ trouble }) => trouble === "removed");
  const behind = those(({ fallsBehind }) => fallsBehind);
  const offCycle = those(({ cycle }) => cycle?.belowGoal ?? false);
  const troubled = new Set([...down, ...again, ...crashing, ...stuck, ...outages, ...blind, ...removed, ...behind, ...offCycle]).size;
  const well = services.length - troubled;
  const disk = facts.disk && sayAlert(facts.disk, words);
  const late = facts.logLag > 0 ? words.logBehind(words.format.span(facts.logLag)) : "";
  const parked = [
    ...(facts.lost > 0 ? [words.lost(count(facts.lost))] : []),
    ...(facts.dead > 0 ? [words.givenUp(count(facts.dead))] : []),
    ...(facts.unrouted > 0 ? [words.unrouted(count(facts.unrouted))] : []),
  ].join(" ");
  const others = (said: number) => {
    // What is down comes first, but nothing else is well then.
    if (facts.silent) return words.rabbitSilent;
    if (disk && !facts.lostLately) return `${disk.strong} ${parked}`.trim();
    if (!facts.counted && !facts.lostLately) return words.notCounted;
    if (parked || late) return parked || late;
    if (troubled > said || well === 0) return "";
    return services.length > 25 ? words.othersWell(well) : words.everythingElse;
  };

  const [worst] = down;
  if (worst) {
    const queue = down.reduce((sum, { waiting }) => sum + waiting, 0);
    const waiting = queue > 0 ? count(queue) : null;
    return answer(
      "bad",
      down.length === 1 && worst.alike < worst.instances
        ? words.partlyDown(worst.name, worst.alike, worst.instances, waiting)
        : words.down(worst.name, down.length - 1, waiting),
      others(down.length),
      { service: worst.name },
    );
  }
  const [rule] = blind;
  if (rule) return answer("bad", words.health.cantJudge(rule.name), others(1), { service: rule.name });
  const [loops] = crashing;
  if (loops) {
    const strong = words.keepsEnding(loops.name, crashing.length - 1, loops.waiting > 0 ? count(loops.waiting) : null);
    return answer(loops.kind === "failed" ? "bad" : "warn", strong, others(crashing.length), { service: loops.name });
  }
  if (facts.silent) return answer("warn", words.rabbitSilent, words.notCounted);
  if (facts.lostLately) return answer("bad", words.lost(count(facts.lost)), words.seeWhatToDo, "parked");
  const [first] = again;
  if (first) return answer("warn", words.startsAgain(first.name, again.length - 1), others(again.length), { service: first.name });
  const [hung] = stuck;
  if (hung) {
    const { name, alike, instances } = hung;
    const waiting = count(hung.waiting);
    const strong = alike < instances ? words.partlyStuck(name, alike, instances, waiting) : words.stuck(name, waiting);
    return answer("warn", strong, others(1), { service: name });
  }
  const [cut] = outages;
  if (cut) return answer("warn", words.outage(cut.name, cut.waiting > 0 ? count(cut.waiting) : null), others(1), { service: cut.name });
  const [gone] = removed;
  if (gone) return answer("warn", words.removed(gone.name, gone.alike < gone.instances, count(gone.waiting)), others(1), { service: gone.name });
  const missed = worstOf(offCycle.flatMap(({ cycle }) => cycle ?? []));
  if (missed) {
    const quiet = [words.cycle.goal(missed.goal), disk?.strong, parked].filter(Boolean).join(" ");
    return answer("note", words.cycle.onTime(missed.service, missed.onTime ?? 0), quiet, { service: missed.service, cycle: true });
  }
  const [slowest] = behind;
  if (slowest) return answer("warn", words.fallsBehind(slowest.name, count(slowest.waiting)), others(1), { service: slowest.name });

  if (disk) return answer("note", disk.strong, parked || disk.quiet || (facts.counted ? words.allRun : words.notCounted), "disk");
  if (!facts.counted) return answer("stale", words.notCounted, words.managementSilent);

  if (late) return answer("note", late, parked || words.allRun, parked ? "parked" : null);
  if (parked) return answer("ok", words.allRun, parked, "parked");
  const waiting = facts.waiting > 0 ? count(facts.waiting) : null;
  if (facts.rate === 0) return answer("ok", words.well, words.resting(waiting));
  return answer("ok", words.well, words.flowing(words.format.rate(facts.rate).replace("/s", ""), waiting));
}

/** A reason of AION as a sentence of its own. */
function sentence(reason: string): string {
  const text = reason.charAt(0).toUpperCase() + reason.slice(1);
  return /[.!?]$/.test(text) ? text : `${text}.`;
}
