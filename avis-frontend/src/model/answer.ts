import type { DeviceTrouble } from "../api/records";
import type { RaisedAlarm } from "../api/pages";
import type { Words } from "../words/words";
import { byUrgency, shownAlarm, textOf } from "./alarms";
import { visible } from "./readable";
import type { StateKind, Trouble } from "./state";

/** The input for the headline at the top of the page. The device assesses its health; the page only adds wording and counts. */
export interface Facts {
  /** The health alerts, most severe first. Null until the device has responded. */
  troubles: readonly DeviceTrouble[] | null;
  services: readonly { name: string; kind: StateKind; trouble?: Trouble | undefined; instances: number; waiting: number }[];
  /** Output kanban per second. */
  rate: number;
  /** The total backlog, excluding kanban that are merely in progress. */
  waiting: number;
  /** Whether the numbers of waiting and lost kanban are known. */
  counted: boolean;
  /** The kanban that were sent, but are neither queued nor handled. */
  lost: number;
  dead: number;
  unrouted: number;
  /** How far the log is behind; 0 while it is current. */
  logLag: number;
  /** The alarms that rules have raised. */
  raised?: readonly RaisedAlarm[];
}

/**
 * The headline's severity. `note` means that nothing is down, but something needs attention. `rest` is neutral, and `stale` means that
 * current data is missing.
 */
export type Tone = "ok" | "bad" | "warn" | "note" | "rest" | "stale";

export interface StatusLine {
  tone: Tone;
  /** The main statement, which answers "is all well?" */
  strong: string;
  /** The secondary text after the title. */
  quiet: string;
  /** The target of the headline's link. `parked` is the page for lost, dead and unrouted kanban. */
  about: { service: string; cycle?: true } | "alarms" | "parked" | "disk" | "health" | "fleet" | null;
  /** Whether the text changes every few seconds, in which case a screen reader announces it only once. */
  changing?: boolean | undefined;
}

/**
 * Returns the title with every number and time replaced by 0, or an empty string if the headline is volatile. A screen reader announces the
 * headline only when this key changes.
 */
export const gistOf = ({ strong, changing }: StatusLine) => (changing ? "" : strong.replace(/(?<![\w-])\d[\d.,:]*/g, "0"));

/** Builds the headline from the most severe problem. A plant alarm takes precedence over AION's own health alerts. */
export function headlineOf(facts: Facts, words: Words): StatusLine {
  const device = deviceHeadline(facts, words);
  const raised = facts.raised ?? [];
  const [first] = raised.map(shownAlarm).sort(byUrgency);
  if (!first) return device;
  const strong = words.screen.alarm(textOf(first, words), raised.length - 1);
  // After the alarm, report AION's own state: its dead letters, that all services run, or its main problem.
  return { tone: "bad", strong, quiet: device.tone === "ok" && device.about ? device.quiet : device.tone === "ok" ? words.allRun : device.strong, about: "alarms" };
}

/** Builds the headline from the two most severe health alerts. Without alerts, it reports the dead letters or the throughput. */
function deviceHeadline(facts: Facts, words: Words): StatusLine {
  if (!facts.troubles) return headline("rest", words.asking);
  const { count } = words.format;
  const undeliveredText = [
    ...(facts.lost > 0 ? [words.lost(count(facts.lost))] : []),
    ...(facts.dead > 0 ? [words.givenUp(count(facts.dead))] : []),
    ...(facts.unrouted > 0 ? [words.unrouted(count(facts.unrouted))] : []),
  ].join(" ");
  // Skip two kinds of alert. Workers' alerts get their own sentence, and `undeliveredText` already counts the dead letters.
  const alerts = facts.troubles.filter(({ worker, code }) => !worker && code !== "dead");
  const [worst] = alerts;
  if (worst) {
    // These kinds of alert share one sentence, as in "camera and 2 more are down".
    const alike = ["down", "crashing", "page"].includes(worst.code) ? alerts.filter(({ code }) => code === worst.code) : [worst];
    const first = describeAlert(worst, alike, facts, words);
    if (worst.code === "lost") return first;
    const next = alerts.find((one) => !alike.includes(one) && one.code !== "lost");
    const second = next && describeAlert(next, [next], facts, words);
    const rest = [first.quiet, second?.strong, next?.code === "page" && second?.quiet, facts.counted ? undeliveredText : words.notCounted].filter(Boolean).join(" ");
    const healthy = facts.services.filter(({ name }) => !alike.some(({ subject }) => subject === name)).length;
    // Say that the other services are well only if there is nothing else to report, and their health is known.
    if (rest || healthy === 0 || worst.code === "unknown") return { ...first, quiet: rest };
    return { ...first, quiet: healthy === facts.services.length ? words.allRun : facts.services.length > 25 ? words.othersWell(healthy) : words.everythingElse };
  }
  if (facts.services.length === 0) return headline("rest", words.nothingRuns, words.oneCommand);
  if (!facts.counted) return headline("stale", words.notCounted, words.managementSilent);
  if (undeliveredText && facts.troubles.some(({ worker, code }) => !worker && code === "dead")) return headline("note", undeliveredText, words.allRun, "parked");
  if (undeliveredText) return headline("ok", words.allRun, undeliveredText, "parked");
  const waiting = facts.waiting > 0 ? count(facts.waiting) : null;
  return headline("ok", words.well, facts.rate === 0 ? words.resting(waiting) : words.flowing(words.format.rate(facts.rate).replace("/s", ""), waiting));
}

const HOUR = 3_600_000;

/** Describes a health alert in the user's language. `alike` holds all alerts that the sentence summarizes. */
function describeAlert({ code, subject, text, reason, figures }: DeviceTrouble, alike: readonly DeviceTrouble[], facts: Facts, words: Words): StatusLine {
  const { affected = 1, instances = 1, onTime = 0, goal = 0, percent, hours } = figures ?? {};
  const services = facts.services.filter(({ name }) => alike.some((one) => one.subject === name));
  const queue = services.reduce((sum, { waiting }) => sum + waiting, 0);
  const count = words.format.count(queue);
  const waiting = queue > 0 ? count : null;
  const more = alike.length - 1;
  const partly = more === 0 && affected < instances;
  const aboutService = (tone: Tone, strong: string) => headline(tone, strong, "", { service: subject });
  const fallback = words.health.headlines[code]?.(visible(subject)) ?? sentence(visible(text));
  switch (code) {
    case "lost":
      return headline("bad", words.lost(words.format.count(facts.lost)), words.seeWhatToDo, "parked");
    case "read-only":
      return headline("bad", fallback, words.seeWhatToDo, "health");
    case "blocked":
      return headline("bad", words.takesNothing, sentence(reason.replace(/^[^:]*: /, "")));
    case "full":
      return headline("bad", fallback, sentence(visible(reason)), "health");
    case "down":
      return aboutService("bad", partly ? words.partlyDown(subject, affected, instances, waiting) : words.down(subject, more, waiting));
    case "cant-judge":
      return aboutService("bad", words.health.cantJudge(subject));
    case "crashing":
      return aboutService("warn", words.keepsEnding(subject, more, waiting));
    case "stuck":
      if (services[0]?.trouble === "removed") return aboutService("warn", words.removed(subject, partly, count));
      return aboutService("warn", partly ? words.partlyStuck(subject, affected, instances, count) : words.stuck(subject, count));
    case "outage":
      return aboutService("warn", words.outage(subject, waiting));
    case "behind":
      return aboutService("warn", words.fallsBehind(subject, count));
    case "disk":
      return headline("warn", percent ? words.disk.staysFull(percent) : fallback, "", "disk");
    case "disk-fills":
      return headline("note", hours ? words.disk.fullIn(words.format.span(hours * HOUR)) : fallback, "", "disk");
    case "cycle":
      return headline("note", goal ? words.cycle.onTime(subject, onTime) : fallback, goal ? words.cycle.goal(goal) : "", { service: subject, cycle: true });
    case "page":
      return headline("note", words.screen.notServed(subject.replace("page ", ""), more), sentence(visible(reason)));
    case "log-behind":
      return headline("note", facts.logLag ? words.logBehind(words.format.span(facts.logLag)) : fallback);
    default:
      return headline(code === "unknown" ? "warn" : "note", fallback, "", "health");
  }
}

const headline = (tone: Tone, strong: string, quiet = "", about: StatusLine["about"] = null): StatusLine => ({ tone, strong, quiet, about });

/** Capitalizes a reason, and adds a full stop. */
function sentence(reason: string): string {
  const text = reason.charAt(0).toUpperCase() + reason.slice(1);
  return /[.!?]$/.test(text) ? text : `${text}.`;
}
