import type * as Api from "./schemas";
import type { View } from "./view";

/**
 * The response types of AION's API, reduced to the fields that the page reads. The Java records document the fields. `View<T, Keys,
 * Overrides>` takes the fields `Keys` from the generated type `T` unchanged, and gives the fields in `Overrides` more precise types.
 */

export type Instance = View<Api.InstanceView, "number" | "copy" | "reason" | "since" | "restarts" | "failures" | "nextTry" | "waiting", {
  mode: "always" | "on-demand" | "interval" | "startup";
  state: "running" | "starting" | "waiting" | "stopped" | "backing-off" | "draining" | "no-command" | "failed";
  /** Set if the instance runs but handles nothing. `flow` is that of its current kanban, or empty if unknown. */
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

/** One instance's live counters. `in` counts input kanban, and `out` output kanban. */
export type BoardLine = View<Api.BoardStateLine, "service" | "number" | "in" | "out" | "inRate" | "outRate" | "hopP50Ms" | "waiting" | "growth" | "growingSince" | "unreported", {
  lastIn: { id: string; flow: string; at: string } | null;
  lastOut: { id: string; flow: string; key: string; toDevice: string; at: string } | null;
  progress: { done: number; text: string; at: string } | null;
}>;

export type CycleDelays = Api.CycleStateDelays;

/** One instance's cycle statistics for the last 60 steps of `stepSeconds`. `goal` and `onTime` are percentages. */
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
   * While RabbitMQ's management API is unreachable (since `uncountedSince`), `dead` and `unrouted` are null, and `waiting` and `lost` are
   * unreliable. `lostAt` is when `lost` last increased.
   */
  totals: { kanban: number; lost: number; lostAt?: string | null; waiting: number; uncountedSince?: string | null; dead: number | null; unrouted: number | null };
}>;

/** AION's diagnosis of a service. For each cause, `what` describes the problem and `todo` the remedy. */
export type Explanation = View<Api.Explanation, "name", {
  instances: { number: number; copy: number; state: string; causes: { code: string; what: string; todo: string }[] }[];
}>;

export type LoggedKanban = Pick<Api.KanbanView, "id" | "flow" | "service" | "number" | "key" | "at" | "toDevice" | "fileList" | "metadata" | "size" | "bad">;

/** How far the log store lags behind the live traffic. */
export type LogLag = Pick<Api.LogLag, "behind" | "seconds">;

/**
 * A page of search results from the kanban log. `next` is the cursor for older results, and `reached` the time back to which AION searched.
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

/** A page of search results from the log lines, newest first. */
export type LineResults = View<Api.LineViewPage, "next" | "reached", {
  lines: LogLine[];
}>;

/** A section of one service's log, oldest first, with the tokens for the adjacent sections. */
export type LogSection = View<Api.LineViewAround, "older" | "newer", {
  lines: LogLine[];
}>;

/** A service that has stored log lines. */
export type LogWriter = Pick<Api.LineViewShare, "service" | "lines" | "oldest" | "newest">;

/** A pick: a group of similar, important log lines. */
export type LogPick = View<Api.PickView, "id" | "group" | "service" | "number" | "numbers" | "count" | "first" | "last" | "pattern" | "text" | "counts" | "acknowledged" | "muted" | "mutedUntil" | "merged", {
  severity: "error" | "warning" | "notice";
  reason: PickReason;
  context: { id: string; time: string; text: string; marked: boolean }[];
  /** Set if a user created this group by splitting another at the word `position` of its pattern. Otherwise null. */
  split: { group: string; pattern: string; position: number } | null;
}>;

/** The reason why AION picked a group of log lines. */
export type PickReason = View<Api.PickViewWhy, "code", {
  values: { times?: number; code?: number | null; since?: string; factor?: number; rule?: string; text?: string; onTime?: number; goal?: number; cause?: string };
}>;

export type Picks = View<Api.PickViewPage, "since" | "until" | "lines" | "other", {
  picks: LogPick[];
}>;

export type RuleFault = Api.PickRulesLine;

/** A kanban with links to the first files that it names. */
export type KanbanDetail = View<Api.KanbanViewDetail, never, {
  kanban: LoggedKanban;
  files: { name: string; link: string }[];
}>;

/** One step of a flow: the output kanban of a microservice. */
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
  trail: { id: string; flow: string };
  kanban: { metadata: Record<string, unknown>; fileList: string[] } | null;
}> & {
  /** Only in a flow across devices. Empty for the master. */
  device?: string;
};

/** A health alert. Older workers send only the required fields. */
export type DeviceTrouble = Pick<Api.DeviceTrouble, "code" | "worker" | "subject" | "text" | "reason"> & Partial<Api.DeviceTrouble>;
