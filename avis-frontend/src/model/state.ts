import type { DeviceTrouble, Instance, Service } from "../api/records";

/**
 * The states that have their own icon. `asleep` is an idle on-demand service. `retry` covers backing off and every `InstanceTrouble`.
 * `away` is a service on another device, whose state is unknown.
 */
export type StateKind = "running" | "starting" | "waiting" | "asleep" | "retry" | "failed" | "draining" | "ended" | "away" | "stale";

/**
 * The problems of an instance other than being down.
 *
 * - `crashing`: it keeps exiting.
 * - `stuck`: it runs but handles nothing.
 * - `outage`: it can't reach its remote system.
 * - `cant-judge`: it can't evaluate its rule.
 * - `removed`: it was removed while kanban were still queued.
 */
export type InstanceTrouble = "crashing" | "stuck" | "outage" | "cant-judge" | "removed";

/** A state, with the details that are shown next to its icon. */
export interface DisplayState {
  kind: StateKind;
  /** The time of the next attempt or run, or of the last state change, in epoch milliseconds. */
  at: number | null;
  /** Whether `at` is the next attempt or the last state change. */
  timeKind: "next" | "since" | null;
  /** AION's explanation, or empty. */
  reason: string;
  trouble?: InstanceTrouble | undefined;
}

const INSTANCE_ALERT_CODES = new Set(["down", "crashing", "outage", "cant-judge"]);

const parseTime = (iso: string | null | undefined) => (iso ? Date.parse(iso) : null);

/** Maps an instance's reported state, without regard to health alerts. */
function reportedState(instance: Instance): DisplayState {
  const { state, mode, reason, failures, stuck } = instance;
  const since = parseTime(instance.since);
  const nextTryAt = parseTime(instance.nextTry);
  const exitedAt = parseTime(instance.lastExit?.at);
  const toState = (kind: StateKind, at: number | null = since, timeKind: "next" | "since" = "since"): DisplayState => ({
    kind,
    at,
    timeKind: at === null ? null : timeKind,
    reason,
  });
  switch (state) {
    case "failed":
    case "no-command":
      return toState("failed", since ?? exitedAt);
    case "backing-off":
      return toState("retry", nextTryAt, "next");
    case "draining":
      // The instance was removed from services.yml. Without a start time, nothing runs that could empty its queue.
      return since === null ? { ...toState("retry"), trouble: "removed" } : toState("draining");
    case "stopped":
      return toState("ended");
    case "waiting":
      if (mode === "on-demand") return toState("asleep");
      if (mode === "interval" && failures > 0) return toState("retry", nextTryAt, "next");
      return nextTryAt === null ? toState("waiting") : toState("waiting", nextTryAt, "next");
    case "starting":
    case "running":
      return stuck ? { ...toState("retry", parseTime(stuck.since)), trouble: "stuck" } : toState(state);
  }
}

/**
 * Returns an instance's state, refined by the device's health alerts (`troubles`). An alert that affects only some of a service's instances
 * names just the worst one, so only that instance's state is refined.
 */
export function stateOfInstance(service: Service, instance: Instance, troubles: readonly DeviceTrouble[] | null): DisplayState {
  const state = reportedState(instance);
  const trouble = troubles?.find(({ worker, subject, code }) => !worker && subject === service.name && INSTANCE_ALERT_CODES.has(code));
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

/** The states, most important first. */
const STATES_BY_SEVERITY: StateKind[] = ["failed", "retry", "starting", "draining", "running", "waiting", "ended", "asleep", "away", "stale"];

export interface ServiceState extends DisplayState {
  /** The number of instances, including concurrent copies. */
  instanceCount: number;
}

/** Returns a service's state, which is the worst state of its instances. */
export function stateOfService(service: Service, troubles: readonly DeviceTrouble[] | null): ServiceState {
  const states = service.instances.map((instance) => stateOfInstance(service, instance, troubles));
  const [worst] = [...states].sort((a, b) => STATES_BY_SEVERITY.indexOf(a.kind) - STATES_BY_SEVERITY.indexOf(b.kind));
  return { ...(worst ?? { kind: "waiting", at: null, timeKind: null, reason: "" }), instanceCount: states.length };
}

export const isInTrouble = (kind: StateKind) => kind === "failed" || kind === "retry";

/** Returns whether a service has an input queue. Without one, its instances report no queue length. */
export const hasInputQueue = ({ instances }: Service) => instances.some(({ waiting }) => waiting !== null);
