import type { Service } from "../api/records";
import type { DeviceServices, WorkerStatus } from "../api/workers";
import type { Words } from "../words/words";
import type { StatusLine, Tone } from "./answer";
import type { WorkerTrouble } from "./kinds";

/** The display level of each problem that a master's worker device can have, most severe first. `away` means unreachable. */
export const LEVELS: Record<WorkerTrouble, "bad" | "warn" | "away"> = {
  "gives-up": "bad",
  lost: "bad",
  blocked: "bad",
  "read-only": "bad",
  full: "bad",
  down: "bad",
  "cant-judge": "bad",
  crashing: "warn",
  stuck: "warn",
  outage: "warn",
  disk: "warn",
  behind: "warn",
  unknown: "warn",
  away: "away",
  refused: "warn",
  held: "warn",
  removed: "warn",
};
const ORDER = Object.keys(LEVELS) as WorkerTrouble[];

/** The age at which a health report is ignored. A connected worker reports every 2 s. */
const MAX_REPORT_AGE = 60_000;

/**
 * Returns whether a worker can't get the services.yml that the master generates for it. Either the worker has refused the file, or the
 * master holds the file back, or the worker was removed.
 */
export const isDeploymentProblem = (state: string): state is "refused" | "held" | "removed" => ["refused", "held", "removed"].includes(state);

/** Returns a worker's main problem, or null if it is healthy. */
export function troubleOf({ state, health, ageMs }: WorkerStatus): WorkerTrouble | null {
  if (state === "away") return state;
  // Empty if the worker reports that it is healthy, and null without a recent report.
  const reported = health && (ageMs ?? 0) < MAX_REPORT_AGE ? health.trouble : null;
  // A newer worker may name a trouble that this page does not know.
  if (reported) return ORDER.find((one) => one === reported) ?? "unknown";
  if (isDeploymentProblem(state)) return state;
  return reported === null ? "unknown" : null;
}

/** Workers with the same problem, sorted by name. They are shown in one box. */
export interface SharedTrouble {
  trouble: WorkerTrouble;
  /** The affected microservice, or empty. */
  service: string;
  workers: [WorkerStatus, ...WorkerStatus[]];
}

const byName = new Intl.Collator("en", { numeric: true });
const sorted = (workers: readonly WorkerStatus[]) => [...workers].sort((one, other) => byName.compare(one.name, other.name));

/** Up to this many unreachable workers get a box each, because their outage times and queues differ. */
const MAX_SEPARATE_BOXES = 3;

/** Groups the workers by problem: most severe first, then longest outage. No fluctuating number affects the order, so boxes stay put. */
export function troublesOf(workers: readonly WorkerStatus[]): SharedTrouble[] {
  const separate = workers.filter((worker) => troubleOf(worker) === "away").length <= MAX_SEPARATE_BOXES;
  const shared = new Map<string, SharedTrouble>();
  for (const worker of sorted(workers)) {
    const trouble = troubleOf(worker);
    if (!trouble) continue;
    const service = worker.health?.trouble === trouble ? worker.health.service : "";
    const key = `${trouble} ${trouble === "away" && separate ? worker.name : service}`;
    const known = shared.get(key);
    if (known) known.workers.push(worker);
    else shared.set(key, { trouble, service, workers: [worker] });
  }
  const awayFor = ({ trouble, workers: [first] }: SharedTrouble) => (trouble === "away" ? (first.ageMs ?? Number.MAX_SAFE_INTEGER) : 0);
  return [...shared.values()].sort((one, other) => ORDER.indexOf(one.trouble) - ORDER.indexOf(other.trouble) || awayFor(other) - awayFor(one));
}

/**
 * Workers whose names differ only in a trailing number: `line-1` and `line-2` form the group `line`, with the labels 1 and 2. All others
 * form a final group with an empty name.
 */
export interface WorkerGroup {
  name: string;
  members: { label: string; worker: WorkerStatus }[];
}

export function workerGroupsOf(workers: readonly WorkerStatus[]): WorkerGroup[] {
  const parts = sorted(workers).map((worker) => {
    const [, name = "", label = ""] = /^(.*?\D)(\d+)$/.exec(worker.name) ?? [];
    return { name, label, worker };
  });
  const groups = new Map<string, WorkerGroup["members"]>();
  const others: WorkerGroup["members"] = [];
  for (const { name, label, worker } of parts) {
    if (name && parts.some((other) => other.name === name && other.worker !== worker)) groups.set(name, [...(groups.get(name) ?? []), { label, worker }]);
    else others.push({ label: worker.name, worker });
  }
  return [...[...groups].map(([name, members]) => ({ name: name.replace(/(?<=.)[-_.]$/, ""), members })), ...(others.length > 0 ? [{ name: "", members: others }] : [])];
}

/** Builds the headline for the workers, which names their two most severe problems. */
function workersHeadline(workers: readonly WorkerStatus[], { fleet: words, well: allWell }: Words): StatusLine {
  const having = (trouble: WorkerTrouble | null) => sorted(workers).filter((worker) => troubleOf(worker) === trouble);
  const present = ORDER.filter((trouble) => having(trouble).length > 0);
  const notAway = present.filter((trouble) => trouble !== "away");
  const named = (notAway.length > 0 ? notAway : present).slice(0, 2);
  const [worst] = named;
  if (!worst) return { tone: "ok", strong: allWell, quiet: words.allConnected(workers.length), about: null };
  const clauses = named.map((trouble) => words.has(having(trouble).map(({ name }) => name), trouble));
  const more = notAway.slice(2).flatMap(having).length;
  return {
    tone: LEVELS[worst] === "bad" ? "bad" : worst === "away" ? "stale" : "note",
    strong: words.sentence(clauses),
    quiet: words.rest(more, worst === "away" ? 0 : having("away").length, having(null).length),
    about: "fleet",
  };
}

const WEIGHT: Record<Tone, number> = { bad: 3, warn: 2, note: 2, stale: 1, ok: 0, rest: 0 };

/** Builds a master's headline from its own status and its workers' status. The more severe one comes first. */
export function masterHeadline(own: StatusLine, workers: readonly WorkerStatus[], words: Words): StatusLine {
  if (workers.length === 0) return own;
  const fleet = workersHeadline(workers, words);
  if (fleet.tone === "ok") return WEIGHT[own.tone] > 0 || own.about ? own : fleet;
  // The link to the dead letters (`parked`) belongs to the secondary text (`quiet`), so remove it when replacing that text.
  if (WEIGHT[own.tone] >= WEIGHT[fleet.tone]) return { ...own, quiet: fleet.strong, about: own.about === "parked" ? null : own.about };
  return WEIGHT[own.tone] > 0 ? { ...fleet, quiet: own.strong } : fleet;
}

/** Merges the microservices of all devices into one pipeline, by removing `@device` from targets within the fleet. */
export function joinedServices(devices: readonly DeviceServices[]): Service[] {
  const known = new Set(devices.map(({ device }) => device));
  const withoutDevice = (next: string) => {
    const [name = "", device = ""] = next.split("@");
    return known.has(device) ? name : next;
  };
  return devices
    .flatMap(({ status, body }) => (status === 200 && body) || [])
    .map((service) => ({ ...service, nextService: Object.fromEntries(Object.entries(service.nextService).map(([key, to]) => [key, [...new Set(to.map(withoutDevice))]])) }));
}
