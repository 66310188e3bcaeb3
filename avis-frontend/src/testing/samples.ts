import type { Board, Cycle, DeviceTrouble, Instance, BoardLine, Service } from "../api/records";
import type { Evidence, Rollout } from "../api/rollout";
import type { WorkerHealth, WorkerStatus } from "../api/workers";

/** Sample API responses for tests. Each function supplies defaults for the fields that a test does not set. */

export const instance = (of: Partial<Instance> = {}): Instance => ({
  number: 1,
  copy: 1,
  mode: "always",
  state: "running",
  reason: "",
  since: "2026-01-31T10:00:00Z",
  restarts: 0,
  failures: 0,
  stuck: null,
  lastExit: null,
  nextTry: null,
  waiting: 0,
  ...of,
});

/** Creates a service. `service("a", "b c")` sends to `b` and `c` with the key `default`. */
export const service = (name: string, next: string | Record<string, string[]> = "", ...instances: Partial<Instance>[]): Service => ({
  name,
  instances: (instances.length === 0 ? [{}] : instances).map(instance),
  nextService: typeof next !== "string" ? next : next ? { default: next.split(" ") } : {},
});

export const line = (name: string, of: Partial<BoardLine> = {}): BoardLine => ({
  service: name,
  number: 1,
  in: 0,
  out: 0,
  inRate: 0,
  outRate: 0,
  lastIn: null,
  lastOut: null,
  hopP50Ms: null,
  waiting: 0,
  growth: 0,
  growingSince: null,
  unreported: 0,
  progress: null,
  ...of,
});

export const board = (services: BoardLine[], at = "2026-01-31T12:00:00Z"): Board => ({
  at,
  services,
  totals: { kanban: 0, lost: 0, waiting: 0, dead: 0, unrouted: 0 },
});

export const trouble = (code: string, subject = "", of: Partial<DeviceTrouble> = {}): DeviceTrouble => ({ code, worker: "", subject, text: "", reason: "", ...of });

export const cycle = (of: Partial<Cycle>): Cycle => ({
  service: "control",
  number: 1,
  source: false,
  cycleMs: 1,
  goal: 99.9,
  onTime: 100,
  belowGoal: false,
  seconds: 60,
  late: 0,
  causes: [],
  rival: "",
  processSeen: true,
  delays: null,
  stepSeconds: 60,
  lateByStep: [],
  clockJumpedAt: null,
  ...of,
});

export const worker = (name: string, health: Partial<WorkerHealth> = {}, of: Partial<WorkerStatus> = {}): WorkerStatus => ({
  name,
  state: "current",
  why: "",
  ageMs: 2_000,
  health: { trouble: "", service: "", reason: "", troubleMs: 0, waiting: 0, dead: 0, lost: 0, ...health },
  ...of,
});

/** Creates sixty workers, which are healthy except for the given ones. */
export const plant = (...unwell: WorkerStatus[]): WorkerStatus[] =>
  Object.entries({ press: 30, gate: 20, shop: 10 })
    .flatMap(([group, size]) => Array.from({ length: size }, (_, index) => `${group}-${`${index + 1}`.padStart(2, "0")}`))
    .map((name) => unwell.find((one) => one.name === name) ?? worker(name));

export const evidence = (figure: Evidence["figure"], now: number, before: number | null, others: number | null, of: Partial<Evidence> = {}): Evidence => ({
  figure,
  microservice: "surface-inspection",
  devices: ["press-01"],
  worse: false,
  now,
  before,
  others,
  text: "",
  reason: "",
  ...of,
});

/** Creates a roll-out to sixty workers, whose three steps have the given states. */
export const rollout = (state: Rollout["state"], steps: Rollout["steps"][number]["state"][], of: Partial<Rollout> = {}): Rollout => ({
  state,
  summary: "",
  revision: "43",
  startedAt: "2026-01-31T13:43:00Z",
  endedAt: null,
  untried: false,
  held: [],
  secondsLeft: 0,
  steps: (["one", "tenth", "all"] as const).map((name, index) => {
    const [from, to] = [[0, 1, 7][index] ?? 0, [1, 7, 60][index] ?? 0];
    const reached = steps[index] ?? "waiting";
    const devices = reached === "waiting" ? [] : plant().slice(from, to);
    return { name, state: reached, size: to - from, devices: devices.map((one) => one.name), note: "" };
  }),
  evidence: [],
  givenUp: {},
  away: [],
  ...of,
});

/** The pipeline that the screenshots show. */
export const pressLine: Service[] = [
  service("camera", "detector"),
  service("detector", "counter label-reader"),
  service("counter", "uploader recorder"),
  service("uploader"),
  service("label-reader", "recorder"),
  service("recorder"),
  service("vibration", "smoother"),
  service("smoother", "wear-watch"),
  service("wear-watch", { default: ["recorder"], alert: ["alert"] }),
  service("alert"),
  service("clean-up"),
];
