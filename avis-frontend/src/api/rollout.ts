import type { Figure, RolloutStepName, RolloutStepState } from "../model/kinds";
import { call, change } from "./calls";

export interface RolloutStep {
  name: RolloutStepName;
  state: RolloutStepState;
  /** How many devices it adds. */
  size: number;
  /** Empty until it begins. */
  devices: string[];
  note: string;
}

/** One figure of one microservice: on the changed devices, on the same ones before, and on those not changed. Null where unknown. */
export interface Evidence {
  figure: Figure;
  microservice: string;
  devices: string[];
  worse: boolean;
  now: number;
  before: number | null;
  others: number | null;
  text: string;
  /** The last reason that the device gave for this microservice; may be empty. */
  reason: string;
}

/** The newest roll-out. `RolloutView` in the service broker says what each field means. */
export interface Rollout {
  state: "none" | "running" | "paused" | "done" | "stopped" | "undone";
  summary: string;
  revision: string;
  startedAt: string | null;
  /** Null while AION judges it, which may outlast `done`. */
  endedAt: string | null;
  /** Until the step ends at the earliest; 0 while it waits for more kanban. */
  secondsLeft: number;
  steps: RolloutStep[];
  evidence: Evidence[];
  /** Kanban given up since the change, by device. */
  givenUp: Record<string, number>;
  away: string[];
  /** Workers that keep what they run, whatever the roll-out does. */
  held: string[];
  /** Whether the step has waited for kanban for minutes. */
  untried: boolean;
  /** How the trial of such a step stands; empty without one. */
  trial?: string;
}

export const rollout = async () => (await (await call("api/rollout")).json()) as Rollout;

/** `resume` also begins one anew that was taken back. */
export const steer = (action: "pause" | "resume" | "undo" | "promote"): Promise<unknown> => change(`api/rollout/${action}`, "POST");
