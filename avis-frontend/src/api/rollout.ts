import type { RolloutMetric, RolloutStepName, RolloutStepState } from "../model/kinds";
import { sendChange, fetchJson } from "./calls";
import type * as Api from "./schemas";
import type { View } from "./view";

export type RolloutStep = View<Api.RolloutViewStepView, "size" | "devices" | "note", {
  name: RolloutStepName;
  state: RolloutStepState;
}>;

/** One metric of a microservice: on the changed devices now, on them before the change, and on the other devices. Null means unknown. */
export type Evidence = View<Api.Evidence, "microservice" | "devices" | "worse" | "now" | "before" | "others" | "text" | "reason", {
  figure: RolloutMetric;
}>;

/** The latest roll-out. `RolloutView` in the service broker documents the fields. */
export type Rollout = View<Api.RolloutView, "summary" | "revision" | "startedAt" | "endedAt" | "secondsLeft" | "givenUp" | "away" | "held" | "untried", {
  state: "none" | "running" | "paused" | "done" | "stopped" | "undone";
  steps: RolloutStep[];
  evidence: Evidence[];
  /** The status of the dry run for a step that receives no kanban, or empty. */
  trial?: string;
}>;

export const fetchRollout = () => fetchJson<Rollout>("api/rollout");

/** Controls the roll-out. `resume` also restarts a reverted one. */
export const controlRollout = (action: "pause" | "resume" | "undo" | "promote"): Promise<unknown> => sendChange(`api/rollout/${action}`, "POST");
