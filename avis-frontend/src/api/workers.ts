import { nullIfNotFound, fetchJson, fetchExactJson } from "./calls";
import type { Parked, Service, Trace } from "./records";
import type * as Api from "./schemas";
import type { View } from "./view";

/** A worker's health report. `WorkerHealth` in common-spring documents the fields. */
export type WorkerHealth = Pick<Api.WorkerHealth, "trouble" | "service" | "reason" | "troubleMs" | "waiting" | "dead" | "lost">;

export type WorkerStatus = View<Api.WorkerStatus, "name" | "state" | "why" | "ageMs", {
  health: WorkerHealth | null;
}>;

export const fetchWorkers = () => fetchJson<WorkerStatus[]>("api/workers");

/** A flow across the master and all workers. Each hop and each dead letter names its device. */
export interface FleetTrace extends Trace {
  parked: Parked[];
  /** The devices that did not respond. */
  missing: { device: string }[];
}

/** Fetches a flow from all devices, or null if none has any of its kanban yet. */
export const fetchFleetTrace = async (flow: string) => (await fetchExactJson(`api/workers/trace/${encodeURIComponent(flow)}`).catch(nullIfNotFound)) as FleetTrace | null;

export type DeviceServices = View<Api.DeviceCallsDeviceAnswer, "device" | "status", {
  body: Service[] | null;
}>;

/** Fetches the microservices of the master, followed by those of each worker. */
export const fetchFleetServices = () => fetchJson<DeviceServices[]>("api/workers/*/api/services");
