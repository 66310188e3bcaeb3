import type { DeviceTrouble } from "../api/records";
import type { RaisedAlarm } from "../api/pages";
import type { Words } from "../words/words";
import { byUrgency, toShowAlarm, alarmText } from "./alarms";
import { escapeHidden } from "./safeText";
import type { StateKind, InstanceTrouble } from "./state";

/** The input for the headline at the top of the page. The device assesses its health; the page only adds wording and counts. */
export interface DeviceFacts {
  /** The health alerts, most severe first. Null until the device has responded. */
  troubles: readonly DeviceTrouble[] | null;
  services: readonly { name: string; kind: StateKind; trouble?: InstanceTrouble | undefined; instances: number; waiting: number }[];
  /** Output kanban per second. */
  rate: number;
  /** The total backlog, excluding kanban that are merely in progress. */
  waiting: number;
  /** Whether the numbers of waiting and lost kanban are known. */
  hasQueueCounts: boolean;
  /** The kanban that were sent, but are neither queued nor handled. */
  lost: number;
  /** The number of kanban in the dead-letter queue. */
  dead: number;
  /** The number of kanban that matched no route. */
  unrouted: number;
  /** How far the log is behind; 0 while it is current. */
  logLagMs: number;
  /** The plant alarms, which the user's rules have raised. */
  raisedAlarms?: readonly RaisedAlarm[];
}

/**
 * The headline's severity. `note` means that nothing is down, but something needs attention. `rest` is neutral, and `stale` means that
 * current data is missing.
 */
export type Tone = "ok" | "bad" | "warn" | "note" | "rest" | "stale";

export interface Headline {
  tone: Tone;
  /** The main statement, which answers "is all well?" */
  title: string;
  /** The secondary text after the title. */
  detail: string;
  /** The target of the headline's link. `parked` is the page for lost, dead and unrouted kanban. */
  link: { service: string; cycle?: true } | "alarms" | "parked" | "disk" | "health" | "fleet" | null;
  /** Whether the text changes every few seconds, in which case a screen reader announces it only once. */
  isVolatile?: boolean | undefined;
}

/**
 * Returns the title with its numbers and times replaced by 0 (digits in names stay), or an empty string if the headline is volatile. A
 * screen reader announces the headline only when this key changes.
 */
export const announcementKeyOf = ({ title, isVolatile }: Headline) => (isVolatile ? "" : title.replace(/(?<![\w-])\d[\d.,:]*/g, "0"));

/** Builds the headline from the most severe problem. A plant alarm takes precedence over AION's own health alerts. */
export function headlineOf(facts: DeviceFacts, words: Words): Headline {
  const device = deviceHeadline(facts, words);
  const raisedAlarms = facts.raisedAlarms ?? [];
  const [mostUrgent] = raisedAlarms.map(toShowAlarm).sort(byUrgency);
  if (!mostUrgent) return device;
  const title = words.screen.alarm(alarmText(mostUrgent, words), raisedAlarms.length - 1);
  // After the alarm, report AION's own state: its dead letters, that all services run, or its main problem.
  return { tone: "bad", title, detail: device.tone === "ok" && device.link ? device.detail : device.tone === "ok" ? words.servicesHealthy : device.title, link: "alarms" };
}

/** Returns this device's alerts about dead letters. Their subject is the service that failed, or that sent the unrouted kanban. */
export const deadLetterAlerts = ({ troubles }: DeviceFacts) => troubles?.filter(({ worker, code }) => !worker && code === "dead") ?? [];

/** Builds the headline from the two most severe health alerts. Without alerts, it reports the dead letters or the throughput. */
function deviceHeadline(facts: DeviceFacts, words: Words): Headline {
  if (!facts.troubles) return headline("rest", words.connecting);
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
    const similarAlerts = ["down", "crashing", "page"].includes(worst.code) ? alerts.filter(({ code }) => code === worst.code) : [worst];
    const first = describeAlert(worst, similarAlerts, facts, words);
    if (worst.code === "lost") return first;
    const nextAlert = alerts.find((alert) => !similarAlerts.includes(alert) && alert.code !== "lost");
    const second = nextAlert && describeAlert(nextAlert, [nextAlert], facts, words);
    const detail = [first.detail, second?.title, nextAlert?.code === "page" && second?.detail, facts.hasQueueCounts ? undeliveredText : words.queuesUnknown].filter(Boolean).join(" ");
    const healthyCount = facts.services.filter(({ name }) => !similarAlerts.some(({ subject }) => subject === name)).length;
    // Say that the other services are well only if there is nothing else to report, and their health is known.
    if (detail || healthyCount === 0 || worst.code === "unknown") return { ...first, detail };
    // With more than 25 services, also say how many are well.
    return { ...first, detail: healthyCount === facts.services.length ? words.servicesHealthy : facts.services.length > 25 ? words.othersHealthy(healthyCount) : words.restHealthy };
  }
  if (facts.services.length === 0) return headline("rest", words.nothingRuns, words.startHint);
  if (!facts.hasQueueCounts) return headline("stale", words.queuesUnknown, words.managementUnreachable);
  const [owner, ...otherOwners] = deadLetterAlerts(facts).map(({ subject }) => escapeHidden(subject));
  if (undeliveredText && owner !== undefined) return headline("note", undeliveredText, owner && words.deadLettersFrom(owner, otherOwners.length), "parked");
  if (undeliveredText) return headline("ok", words.servicesHealthy, undeliveredText, "parked");
  const waiting = facts.waiting > 0 ? count(facts.waiting) : null;
  return headline("ok", words.allHealthy, facts.rate === 0 ? words.idle(waiting) : words.throughput(words.format.rate(facts.rate).replace("/s", ""), waiting));
}

const HOUR_MS = 3_600_000;

/** Describes a health alert in the user's language. `similarAlerts` holds all alerts that the sentence summarizes. */
function describeAlert(trouble: DeviceTrouble, similarAlerts: readonly DeviceTrouble[], facts: DeviceFacts, words: Words): Headline {
  const { code, subject, reason, figures } = trouble;
  // `affected` of the service's `instances` have the problem. Each kind of alert sends only some of these figures.
  const { affected = 1, instances = 1, onTime = 0, goal = 0, percent, hours } = figures ?? {};
  const services = facts.services.filter(({ name }) => similarAlerts.some((alert) => alert.subject === name));
  const queueLength = services.reduce((sum, { waiting }) => sum + waiting, 0);
  const queueText = words.format.count(queueLength);
  const waiting = queueLength > 0 ? queueText : null;
  const otherCount = similarAlerts.length - 1;
  const affectsOnlySome = otherCount === 0 && affected < instances;
  const serviceHeadline = (tone: Tone, title: string) => headline(tone, title, "", { service: subject });
  const heading = escapeHidden(words.health.heading(trouble));
  const isEnglish = words.language === "en";
  // AION's own English text is a phrase, not a sentence.
  const fallback = isEnglish && heading === escapeHidden(trouble.text) ? toSentence(heading) : heading;
  // A reason is in English, so a Japanese headline leads to the health page instead.
  const withReason = (tone: Tone, title: string, text: string, link: Headline["link"] = null) => (isEnglish ? headline(tone, title, toSentence(escapeHidden(text)), link) : headline(tone, title, words.seeWhatToDo, "health"));
  switch (code) {
    case "lost":
      return headline("bad", words.lost(words.format.count(facts.lost)), words.seeWhatToDo, "parked");
    case "read-only":
      return headline("bad", fallback, words.seeWhatToDo, "health");
    case "blocked":
      // Remove the reason's prefix, up to the first colon.
      return withReason("bad", words.brokerBlocked, reason.replace(/^[^:]*: /, ""));
    case "full":
      return withReason("bad", fallback, reason, "health");
    case "down":
      return serviceHeadline("bad", affectsOnlySome ? words.partlyDown(subject, affected, instances, waiting) : words.down(subject, otherCount, waiting));
    case "cant-judge":
      return serviceHeadline("bad", fallback);
    case "crashing":
      return serviceHeadline("warn", words.keepsCrashing(subject, otherCount, waiting));
    case "stuck":
      if (services[0]?.trouble === "removed") return serviceHeadline("warn", words.removed(subject, affectsOnlySome, queueText));
      return serviceHeadline("warn", affectsOnlySome ? words.partlyStuck(subject, affected, instances, queueText) : words.stuck(subject, queueText));
    case "outage":
      return serviceHeadline("warn", words.outage(subject, waiting));
    case "behind":
      return serviceHeadline("warn", words.fallsBehind(subject, queueText));
    case "disk":
      return headline("warn", percent ? words.disk.staysFull(percent) : fallback, "", "disk");
    case "disk-fills":
      return headline("note", hours ? words.disk.fullIn(words.format.roughDuration(hours * HOUR_MS)) : fallback, "", "disk");
    case "cycle":
      return headline("note", goal ? words.cycle.onTime(subject, onTime) : fallback, goal ? words.cycle.goal(goal) : "", { service: subject, cycle: true });
    case "page":
      return withReason("note", words.screen.notServed(subject.replace("page ", ""), otherCount), reason);
    case "log-behind":
      return headline("note", facts.logLagMs ? words.logBehind(words.format.roughDuration(facts.logLagMs)) : fallback);
    default:
      return headline(code === "unknown" || code === "no-routes" ? "warn" : "note", fallback, "", "health");
  }
}

const headline = (tone: Tone, title: string, detail = "", link: Headline["link"] = null): Headline => ({ tone, title, detail, link });

/** Capitalizes a reason, and adds a full stop. */
function toSentence(reason: string): string {
  const text = reason.charAt(0).toUpperCase() + reason.slice(1);
  return /[.!?]$/.test(text) ? text : `${text}.`;
}
