/** The answers of AION's calls, as far as the page reads them. The records in the Java services say what each field means. */

export interface Instance {
  number: number;
  copy: number;
  mode: "always" | "on-demand" | "interval" | "startup";
  state: "running" | "starting" | "waiting" | "stopped" | "backing-off" | "draining" | "no-command" | "failed";
  reason: string;
  since: string | null;
  restarts: number;
  /** Runs in a row that failed. */
  failures: number;
  /** It runs and handles nothing. `flow` is that of the kanban it holds; empty if that is not known. */
  stuck: { since: string; flow: string; outage?: string } | null;
  lastExit: { code: number | null; at: string; how: string } | null;
  nextTry: string | null;
  waiting: number | null;
}

export interface Service {
  name: string;
  instances: Instance[];
  /** Connection key to names; `name@device` on another device. */
  nextService: Record<string, string[]>;
  /** services.yml no longer has it. */
  removed?: boolean;
  /** The ready-made microservice whose settings it has. */
  readyMade?: string | null;
}

export interface Line {
  service: string;
  number: number;
  in: number;
  out: number;
  inRate: number;
  outRate: number;
  lastIn: { id: string; flow: string; at: string } | null;
  lastOut: { id: string; flow: string; key: string; toDevice: string; at: string } | null;
  hopP50Ms: number | null;
  waiting: number | null;
  /** How many more wait each second. */
  growth: number;
  growingSince: string | null;
  progress: { done: number; text: string; at: string } | null;
}

export interface CycleDelays {
  p50Ms: number;
  p99Ms: number;
  p999Ms: number;
  longestMs: number;
  longestAt: string;
  /** Null if even that cycle was on time. */
  longestCause: string | null;
  /** When the kanban around it were done, counted from the beginning of that cycle. */
  nearbyMs: number[];
}

/** How one instance has kept its cycle in the last 60 steps. Shares are in percent. */
export interface Cycle {
  service: string;
  number: number;
  /** It sends by its own timer; otherwise each kanban to it is a cycle. */
  source: boolean;
  cycleMs: number;
  goal: number;
  onTime: number | null;
  belowGoal: boolean;
  /** For how long it was measured. */
  seconds: number;
  late: number;
  /** The most frequent first. */
  causes: { cause: string; late: number }[];
  /** The busiest other program when it had no core. */
  rival: string;
  processSeen: boolean;
  delays: CycleDelays | null;
  stepSeconds: number;
  lateByStep: number[];
  clockJumpedAt: string | null;
}

export interface Board {
  at: string;
  services: Line[];
  cycles?: Cycle[];
  /**
   * `dead` and `unrouted` are null while RabbitMQ's management does not answer. Nobody knows then what waits, nor what is lost.
   * `uncountedSince` says since when. `lostAt` is when the lost ones last became more.
   */
  totals: { kanban: number; lost: number; lostAt?: string | null; waiting: number; uncountedSince?: string | null; dead: number | null; unrouted: number | null };
}

export interface Explanation {
  name: string;
  instances: { number: number; copy: number; state: string; causes: { code: string; what: string; todo: string }[] }[];
}

export interface LoggedKanban {
  id: string;
  flow: string;
  service: string;
  number: number;
  key: string;
  at: string | null;
  toDevice: string;
  fileList: string[];
  metadata: Record<string, unknown>;
  size: number;
  bad: string;
}

/** How far the log is behind what is being sent. */
export interface LogLag {
  behind: boolean;
  seconds: number;
}

/** A page of the log. */
export interface Found {
  kanban: LoggedKanban[];
  /** Gives the older ones; null where there are none. */
  next: string | null;
  /** How far back it was searched; null: to the end. */
  reached: string | null;
  /** When the oldest kanban of the log was sent. An earlier AION on a worker does not say. */
  oldest?: string | null;
}

/** A line that a microservice has written. */
export interface WrittenLine {
  id: string;
  at: string;
  service: string;
  number: number;
  stream: string;
  /** Empty where the line does not say. */
  level: "error" | "warning" | "info" | "debug" | "";
  text: string;
}

/** A page of a search in them, newest first. */
export interface FoundLines {
  lines: WrittenLine[];
  next: string | null;
  reached: string | null;
}

/** A stretch of one service's log, oldest first, with what gives the stretches beside it. */
export interface Stretch {
  lines: WrittenLine[];
  older: string | null;
  newer: string | null;
}

/** Who has lines in the log. */
export interface Writer {
  service: string;
  lines: number;
  oldest: string;
  newest: string;
}

/** A group of lines that matter: alike, and for one reason. */
export interface LogPick {
  /** Stays the same while the group grows. */
  id: string;
  group: string;
  service: string;
  /** Null where several instances said it. */
  number: number | null;
  /** All instances that said it; none where no microservice of AION did. */
  numbers: number[];
  severity: "error" | "warning" | "notice";
  count: number;
  first: string;
  last: string;
  reason: Reason;
  /** The text with `<*>` for what varies. */
  pattern: string;
  text: string;
  context: { id: string; time: string; text: string; marked: boolean }[];
  /** How many in each of the equal parts of the time that was looked at. */
  counts: number[];
  acknowledged: boolean;
  muted: boolean;
  /** Null where it is not muted, or for ever. */
  mutedUntil: string | null;
  /** Patterns of what somebody has merged to this one; none where nobody has. */
  merged: string[];
  /** The group that somebody has split, and the word by which it was; null where nobody has. */
  split: { group: string; pattern: string; position: number } | null;
}

export interface Reason {
  code: string;
  values: { times?: number; code?: number | null; since?: string; factor?: number; rule?: string; text?: string; onTime?: number; goal?: number; cause?: string };
}

export interface Picks {
  since: string;
  until: string;
  lines: number;
  other: number;
  picks: LogPick[];
}

export interface RuleFault {
  line: number;
  message: string;
}

/** A kanban with links to the first files that it names. */
export interface KanbanDetail {
  kanban: LoggedKanban;
  files: { name: string; link: string }[];
}

/** A kanban of a flow, as the microservice left it that made it. */
export interface Hop {
  id: string;
  flow: string;
  parents: string[];
  service: string;
  number: number;
  /** Empty where a microservice had nothing to hand on. */
  key: string;
  toDevice: string;
  sent: string | null;
  entered: string | null;
  left: string | null;
  hopMs: number | null;
  workMs: number | null;
  metadata: Record<string, unknown>;
  files: number;
  /** Only in a flow across devices. */
  device?: string;
}

export interface Trace {
  flow: string;
  hops: Hop[];
  complete: boolean;
}

export type ParkedQueue = "dead" | "unrouted";

export interface Parked {
  id: string;
  queue: string;
  reason: string;
  from: string;
  service: string;
  number: number;
  at: string | null;
  bytes: number;
  trail: { id: string; flow: string };
  kanban: { metadata: Record<string, unknown>; fileList: string[] } | null;
  text: string;
  /** Only in a flow across devices. Empty for the master. */
  device?: string;
}
