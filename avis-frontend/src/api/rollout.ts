import type { RolloutMetric, RolloutStepName, RolloutStepState } from "../model/kinds";
import { sendChange, fetchJson } from "./calls";
import type * as Api from "./schemas";
import type { View } from "./view";

export type RolloutStep = View<Api.RolloutViewStepView, "size" | "devices" | "note", {
  name: RolloutStepName;
  state: RolloutStepState;
}>;

/**
 * Compares one metric of a microservice during a roll-out.
 *
 * @property figure the name of the metric
 * @property now the current value on the devices that run the change
 * @property before the value on the same devices before the change, or null if unknown
 * @property others the current value on the unchanged devices, or null if unknown
 * @property worse whether the metric shows a regression, which stops the roll-out
 */
export type Evidence = View<Api.Evidence, "microservice" | "devices" | "worse" | "now" | "before" | "others" | "text" | "reason", {
  figure: RolloutMetric;
}>;

/**
 * The latest roll-out, which deploys a changed services.yml in steps to the workers (the managed devices).
 *
 * @property givenUp the number of dead-lettered kanban since the change, by device
 * @property away the unavailable workers, which are disconnected, are upgrading or report no metrics
 * @property held the pinned workers, which keep their current configuration
 * @property untried whether the current step has exceeded its maximum duration without receiving any kanban
 */
export type Rollout = View<Api.RolloutView, "summary" | "revision" | "startedAt" | "endedAt" | "secondsLeft" | "givenUp" | "away" | "held" | "untried", {
  state: "none" | "running" | "paused" | "done" | "stopped" | "undone";
  steps: RolloutStep[];
  evidence: Evidence[];
  /** The dry run's status text, or empty if there is none. A dry run tests a step that receives no live kanban. */
  trial?: string;
}>;

export const fetchRollout = () => fetchJson<Rollout>("api/rollout");

/** Controls the roll-out. `promote` skips the remaining steps, and `resume` also restarts a reverted roll-out. */
export const controlRollout = (action: "pause" | "resume" | "undo" | "promote"): Promise<unknown> => sendChange(`api/rollout/${action}`, "POST");
