import type { DeviceTrouble, Instance, Service } from "../api/records";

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

const OF_INSTANCES = new Set(["down", "crashing", "outage", "cant-judge"]);

const time = (iso: string | null | undefined) => (iso ? Date.parse(iso) : null);

/** What an instance does, without any judgement. */
function observed(instance: Instance): State {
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
  switch (state) {
    case "failed":
    case "no-command":
      return told("failed", since ?? ended);
    case "backing-off":
      return told("retry", next, "next");
    case "draining":
      return since === null ? { ...told("retry"), trouble: "removed" } : told("draining");
    case "stopped":
      return told("ended");
    case "waiting":
      if (mode === "on-demand") return told("asleep");
      if (mode === "interval" && failures > 0) return told("retry", next, "next");
      return next === null ? told("waiting") : told("waiting", next, "next");
    case "starting":
    case "running":
      return stuck ? { ...told("retry", time(stuck.since)), trouble: "stuck" } : told(state);
  }
}

/** The state of one instance. The device judges, and its trouble names either all instances or the worst one. */
export function stateOf(service: Service, instance: Instance, troubles: readonly DeviceTrouble[] | null): State {
  const state = observed(instance);
  const trouble = troubles?.find(({ worker, subject, code }) => !worker && subject === service.name && OF_INSTANCES.has(code));
  const { number, affected = 1, instances = service.instances.length } = trouble?.figures ?? {};
  if (affected < instances && number !== instance.number) return state;
  switch (trouble?.code) {
    case "down":
      return { ...state, kind: "failed", trouble: undefined };
    case "crashing":
    case "outage":
    case "cant-judge":
      return { ...state, kind: "retry", trouble: trouble.code };
    default:
      return state;
  }
}

/** What matters most comes first. */
const WEIGHT: StateKind[] = ["failed", "retry", "starting", "draining", "running", "waiting", "ended", "asleep", "away", "stale"];

export interface ServiceState extends State {
  /** Numbers and copies. */
  instances: number;
}

/** The state of a service is the worst of its instances. */
export function stateOfService(service: Service, troubles: readonly DeviceTrouble[] | null): ServiceState {
  const states = service.instances.map((instance) => stateOf(service, instance, troubles));
  const [worst] = [...states].sort((one, other) => WEIGHT.indexOf(one.kind) - WEIGHT.indexOf(other.kind));
  return { ...(worst ?? { kind: "waiting", at: null, time: null, reason: "" }), instances: states.length };
}

export const inTrouble = (kind: StateKind) => kind === "failed" || kind === "retry";

/** Whether it has a queue: others have no number of waiting kanban. */
export const takesKanban = ({ instances }: Service) => instances.some(({ waiting }) => waiting !== null);
