import type * as Api from "./schemas";
import type { View } from "./view";

/**
 * The response types of AION's API, reduced to the fields that the page reads. The Java records document the fields. `View<T, Keys,
 * Overrides>` takes the fields `Keys` from the generated type `T` unchanged, and gives the fields in `Overrides` more precise types.
 */

/**
 * The state of one instance of a microservice.
 *
 * @property number the instance number, from 1
 * @property copy the number of this process among the instance's concurrent copies, from 1
 * @property waiting the queue length, or null if it is unknown or the instance has no queue
 */
export type Instance = View<Api.InstanceView, "number" | "copy" | "reason" | "since" | "restarts" | "failures" | "nextTry" | "waiting", {
  mode: "always" | "on-demand" | "interval" | "startup";
  state: "running" | "starting" | "waiting" | "stopped" | "backing-off" | "draining" | "no-command" | "failed";
  /** Set if the instance runs but handles nothing. `flow` is the flow id of its current kanban, or empty if unknown. */
  stuck: { since: string; flow: string } | null;
  lastExit: { code: number | null; at: string; how: string } | null;
}>;

export type Service = View<Api.ServiceView, "name" | "nextService", {
  instances: Instance[];
  /** For each queue that the service writes to according to its `env`, the services that read it. Older workers omit this field. */
  nextByQueue?: Record<string, string[]>;
  /** Whether the service has been removed from services.yml. */
  removed?: boolean;
  /** The name of the built-in connector or rule that the service runs, if any. */
  readyMade?: string | null;
}>;

/**
 * One instance's live counters.
 *
 * @property in the number of input kanban
 * @property out the number of output kanban
 * @property hopP50Ms the median delivery time of the last 512 input kanban
 * @property waiting the queue length
 * @property growth the change of the queue length per second
 * @property unreported the number of kanban consumed by an instance that does not report its work
 */
export type BoardLine = View<Api.BoardStateLine, "service" | "number" | "in" | "out" | "inRate" | "outRate" | "hopP50Ms" | "waiting" | "growth" | "growingSince" | "unreported", {
  lastIn: { id: string; flow: string; at: string } | null;
  lastOut: { id: string; flow: string; key: string; toDevice: string; at: string } | null;
  progress: { done: number; text: string; at: string } | null;
}>;

export type CycleDelays = Api.CycleStateDelays;

/**
 * One instance's cycle statistics for the last 60 steps of `stepSeconds`. A cycle is the period within which the instance must send or
 * handle each kanban.
 *
 * @property source whether the instance sends on its own timer
 * @property onTime the percentage of cycles that were on time
 * @property goal the required percentage
 * @property rival the busiest other program when the instance last waited for a CPU core, or empty
 * @property processSeen whether AION can monitor the instance's process
 */
export type Cycle = View<Api.CycleState, "service" | "number" | "source" | "cycleMs" | "goal" | "onTime" | "belowGoal" | "seconds" | "late" | "rival" | "processSeen" | "stepSeconds" | "lateByStep" | "clockJumpedAt", {
  /** The causes of late cycles, most frequent first. */
  causes: { cause: string; late: number }[];
  delays: CycleDelays | null;
}>;

/** The live status of all instances. */
export type Board = View<Api.BoardState, "at", {
  services: BoardLine[];
  cycles?: Cycle[];
  /**
   * While RabbitMQ's management API is unreachable (since `uncountedSince`), the dead-letter counts `dead` and `unrouted` are null, and
   * `waiting` and `lost` are unreliable. `lostAt` is when `lost` last increased.
   */
  totals: { kanban: number; lost: number; lostAt?: string | null; waiting: number; uncountedSince?: string | null; dead: number | null; unrouted: number | null };
}>;

/** AION's diagnosis of a service. For each cause, `what` describes the problem and `todo` the remedy. */
export type Explanation = View<Api.Explanation, "name", {
  instances: { number: number; copy: number; state: string; causes: { code: string; what: string; todo: string }[] }[];
}>;

/** A kanban from the log. `bad` is the reason why the log lacks its body, or empty. */
export type LoggedKanban = Pick<Api.KanbanView, "id" | "flow" | "service" | "number" | "key" | "at" | "toDevice" | "fileList" | "metadata" | "size" | "bad">;

/** How far the log store lags behind the live traffic. */
export type LogLag = Pick<Api.LogLag, "behind" | "seconds">;

/**
 * A page of search results from the kanban log.
 *
 * @property next the cursor for older results, or null at the end
 * @property reached the time back to which AION has searched, or null if the search is complete
 */
export type KanbanResults = View<Api.KanbanViewPage, "next" | "reached", {
  kanban: LoggedKanban[];
  /** The send time of the oldest kanban in the log. Older workers omit it. */
  oldest?: string | null;
}>;

/** A line that a microservice has written. */
export type LogLine = View<Api.LineView, "id" | "at" | "service" | "number" | "stream" | "text", {
  /** Empty if the line has no level. */
  level: "error" | "warning" | "info" | "debug" | "";
}>;

/** A page of search results from the log lines, newest first. `next` and `reached` are as in `KanbanResults`. */
export type LineResults = View<Api.LineViewPage, "next" | "reached", {
  lines: LogLine[];
}>;

/** A section of one service's log, oldest first, with the tokens for the adjacent sections. */
export type LogSection = View<Api.LineViewAround, "older" | "newer", {
  lines: LogLine[];
}>;

/** A service that has stored log lines. */
export type LogWriter = Pick<Api.LineViewShare, "service" | "lines" | "oldest" | "newest">;

/**
 * A pick: a group of similar, important log lines.
 *
 * @property numbers the instances that wrote the lines; `number` is set if there is exactly one
 * @property counts the occurrences in each of 60 equal intervals of the time range
 * @property merged the patterns of the groups that a user has merged into this one
 */
export type LogPick = View<Api.PickView, "id" | "group" | "service" | "number" | "numbers" | "count" | "first" | "last" | "pattern" | "text" | "counts" | "acknowledged" | "muted" | "mutedUntil" | "merged", {
  severity: "error" | "warning" | "notice";
  reason: PickReason;
  context: { id: string; time: string; text: string; marked: boolean }[];
  /** Set if a user created this group by splitting another at the word `position` of its pattern. Otherwise null. */
  split: { group: string; pattern: string; position: number } | null;
}>;

/** The reason why AION picked a group of log lines. */
export type PickReason = View<Api.PickViewWhy, "code", {
  values: { times?: number; code?: number | null; since?: string; factor?: number; rule?: string; text?: string; onTime?: number; goal?: number; cause?: string; trouble?: string; subject?: string };
}>;

/** The picks of a time range. `lines` is the total number of log lines, and `other` is the number that belong to no pick. */
export type Picks = View<Api.PickViewPage, "since" | "until" | "lines" | "other", {
  picks: LogPick[];
}>;

export type RuleFault = Api.PickRulesLine;

/** A kanban with links to the first files that it names. */
export type KanbanDetail = View<Api.KanbanViewDetail, never, {
  kanban: LoggedKanban;
  files: { name: string; link: string }[];
}>;

/**
 * One step of a flow: the output kanban of a microservice.
 *
 * @property entered the time at which the handler started
 * @property left the time at which the handler returned
 * @property hopMs the time from sending the input kanban until the handler started
 */
export type Hop = Pick<Api.TraceHop, "id" | "flow" | "parents" | "service" | "number" | "key" | "toDevice" | "sent" | "entered" | "left" | "hopMs" | "workMs" | "metadata" | "files"> & {
  /** Only in a flow across devices. */
  device?: string;
};

export type Trace = View<Api.Trace, "flow" | "complete", {
  hops: Hop[];
}>;

export type ParkedQueue = "dead" | "unrouted";

/** A dead letter: a kanban that failed or matched no route. */
export type Parked = View<Api.Parked, "id" | "queue" | "reason" | "from" | "service" | "number" | "at" | "bytes" | "text", {
  /** The code that a rule or connector has recorded, or empty. Older workers omit this field. */
  cause?: string;
  trail: { id: string; flow: string; service: string };
  kanban: { metadata: Record<string, unknown>; fileList: string[] } | null;
}> & {
  /** Only in a flow across devices. Empty for the master. */
  device?: string;
};

/** A health alert. Older workers send only the required fields. */
export type DeviceTrouble = Pick<Api.DeviceTrouble, "code" | "worker" | "subject" | "text" | "reason"> & Partial<Api.DeviceTrouble>;
