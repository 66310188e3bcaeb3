import type { Figure, RolloutStepName, RolloutStepState } from "../model/kinds";
import { change, read } from "./calls";
import type * as Api from "./schemas";
import type { View } from "./view";

export type RolloutStep = View<Api.RolloutViewStepView, "size" | "devices" | "note", {
  name: RolloutStepName;
  state: RolloutStepState;
}>;

/** One figure of one microservice: on the changed devices, on the same ones before, and on those not changed. Null where unknown. */
export type Evidence = View<Api.Evidence, "microservice" | "devices" | "worse" | "now" | "before" | "others" | "text" | "reason", {
  figure: Figure;
}>;

/** The newest roll-out. `RolloutView` in the service broker says what each field means. */
export type Rollout = View<Api.RolloutView, "summary" | "revision" | "startedAt" | "endedAt" | "secondsLeft" | "givenUp" | "away" | "held" | "untried", {
  state: "none" | "running" | "paused" | "done" | "stopped" | "undone";
  steps: RolloutStep[];
  evidence: Evidence[];
  /** How the trial of such a step stands; empty without one. */
  trial?: string;
}>;

export const rollout = () => read<Rollout>("api/rollout");

/** `resume` also begins one anew that was taken back. */
export const steer = (action: "pause" | "resume" | "undo" | "promote"): Promise<unknown> => change(`api/rollout/${action}`, "POST");
