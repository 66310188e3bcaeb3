import type { Instance, Service } from "../api/records";

/** The states that have a mark of their own. `away` is a service of another device, of which this one knows nothing. */
export type StateKind = "running" | "starting" | "waiting" | "asleep" | "retry" | "failed" | "draining" | "ended" | "away" | "stale";

/** What is wrong with an instance that is not simply down: it keeps ending, handles nothing, waits for its counterpart, is a rule that can't judge, or was removed and has left kanban. */
export type Trouble = "crashing" | "stuck" | "outage" | "cant-judge" | "removed";

/** What is said beside the mark. */
export interface State {
  kind: StateKind;
  /** The time that belongs to it, in milliseconds: its next try or run, or since when it is so. */
  at: number | null;
  /** What of it `at` is. */
  time: "next" | "since" | null;
  /** AION's own words on what a person should know; empty where there is nothing. */
  reason: string;
  trouble?: Trouble | undefined;
}

/** From the third failure in a row on it is not a mishap any more. The pause is then 4 s: it begins with 1 s and doubles. */
const AGAIN_AND_AGAIN = 4_000;
/** A restarted instance has to live this long to count as running again, so that its box does not flicker with each try. */
const PROBATION = 10_000;

const time = (iso: string | null | undefined) => (iso ? Date.parse(iso) : null);

/** The state of one instance at `now`, which is the time of the device. */
export function stateOf(instance: Instance, now: number): State {
  const { state, mode, reason, failures, stuck } = instance;
  const since = time(instance.since);
  const next = time(instance.nextTry);
  const ended = time(instance.lastExit?.at);
  const told = (kind: StateKind, at: number | null = since, of: "next" | "since" = "since"): State => ({
    kind,
    at,
    time: at === null ? null : of,
    reason,
  });
  const crashing = (): State => ({ ...told(failures > 2 ? "failed" : "retry", null), trouble: "crashing" });
  switch (state) {
    case "failed":
    case "no-command":
      return told("failed", since ?? ended);
    case "backing-off":
      if (next !== null && ended !== null && next - ended >= AGAIN_AND_AGAIN) return told("failed", next, "next");
      // One that handles kanban between its failures has only short pauses.
      return failures > 2 ? crashing() : told("retry", next, "next");
    case "draining":
      return since === null ? { ...told("retry"), trouble: "removed" } : told("draining");
    case "stopped":
      return told("ended");
    case "waiting":
      if (mode === "on-demand") return told("asleep");
      if (mode === "interval" && failures > 0) return failures > 1 ? crashing() : told("retry", next, "next");
      return next === null ? told("waiting") : told("waiting", next, "next");
    case "starting":
    case "running": {
      const onProbation = instance.restarts > 0 && since !== null && ended !== null && ended <= since && now - since < PROBATION;
      if (onProbation && since - ended >= AGAIN_AND_AGAIN) return told("failed", since);
      if (stuck) return { ...told("retry", time(stuck.since)), trouble: stuck.outage?.startsWith("can't judge") ? "cant-judge" : stuck.outage ? "outage" : "stuck" };
      return failures > 1 ? crashing() : told(state);
    }
  }
}

/** What matters most comes first. */
const WEIGHT: StateKind[] = ["failed", "retry", "starting", "draining", "running", "waiting", "ended", "asleep", "away", "stale"];

export interface ServiceState extends State {
  /** Numbers and copies. */
  instances: number;
  /** Those that are as `kind` says. */
  alike: number;
}

/** The state of a service is the worst of its instances. */
export function stateOfService(service: Service, now: number): ServiceState {
  const states = service.instances.map((instance) => stateOf(instance, now));
  const [worst] = [...states].sort((one, other) => WEIGHT.indexOf(one.kind) - WEIGHT.indexOf(other.kind));
  if (!worst) return { kind: "waiting", at: null, time: null, reason: "", instances: 0, alike: 0 };
  return { ...worst, instances: states.length, alike: states.filter(({ kind, trouble }) => kind === worst.kind && trouble === worst.trouble).length };
}

export const inTrouble = (kind: StateKind) => kind === "failed" || kind === "retry";

/** Whether it has a queue: others have no number of waiting kanban. */
export const takesKanban = ({ instances }: Service) => instances.some(({ waiting }) => waiting !== null);
