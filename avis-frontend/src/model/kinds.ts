/** Enumerations that the translation catalogues cover. This file has no imports, which avoids a cycle between models and catalogues. */

/** The state of another device. `crossing` means transferring, `away` unreachable, and `strange` not joined. */
export type PeerState = "connected" | "crossing" | "waiting" | "paused" | "away" | "strange" | "unknown";

/** What a change of services.yml does to a microservice or an edge. */
export type ChangeMark = "added" | "removed" | "changed" | "same";

/** A side effect of a change on running microservices. `moves` results from a rename, and `endsNumbers` from a lower `scale`. */
export type ChangeEffect = "restarts" | "restartsPods" | "restartsAll" | "moves" | "ends" | "endsNumbers" | "pauses";

/** A worker's problem: from its health report, its connection, or the services.yml that the master generates for it. */
export type WorkerTrouble = "gives-up" | "lost" | "blocked" | "read-only" | "full" | "down" | "cant-judge" | "crashing" | "stuck" | "outage" | "disk" | "behind" | "unknown" | "away" | "refused" | "held" | "removed";

/** The metrics by which a roll-out is evaluated. */
export type RolloutMetric = "givenUp" | "rate" | "time" | "restarts" | "errors";
export type RolloutStepName = "one" | "tenth" | "all";
export type RolloutStepState = "waiting" | "running" | "passed" | "skipped" | "stopped";

/** The reasons why a dry run is inconclusive for a microservice. */
export type UntriedReason = "READY_MADE" | "SOURCE" | "PROGRAM" | "NO_KANBAN" | "SHORT_SPAN" | "UNKNOWN_SENDER";
