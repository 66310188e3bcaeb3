/** Kinds for which the catalogues have a word each. This file imports nothing, because the models import the catalogues' types. */

/** What is known of another device. */
export type PeerState = "connected" | "crossing" | "waiting" | "paused" | "away" | "strange" | "unknown";

/** What a change of services.yml does to a microservice or an edge. */
export type Mark = "added" | "removed" | "changed" | "same";

/** What a change does to what runs, beyond what it says. */
export type Effect = "restarts" | "restartsPods" | "restartsAll" | "moves" | "ends" | "endsNumbers" | "pauses";

/** What is wrong with a worker: by its own report, by its connection, or with its part of services.yml. */
export type WorkerTrouble = "gives-up" | "lost" | "blocked" | "read-only" | "full" | "down" | "cant-judge" | "crashing" | "stuck" | "outage" | "disk" | "behind" | "unknown" | "away" | "refused" | "held" | "removed";

/** What a roll-out is judged by. */
export type Figure = "givenUp" | "rate" | "time" | "restarts" | "errors";
export type RolloutStepName = "one" | "tenth" | "all";
export type RolloutStepState = "waiting" | "running" | "passed" | "skipped" | "stopped";

/** Why a trial says nothing about a microservice. */
export type UntriedReason = "READY_MADE" | "SOURCE" | "PROGRAM" | "NO_KANBAN" | "SHORT_SPAN" | "UNKNOWN_SENDER";
