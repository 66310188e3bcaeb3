import { nullIfNotFound, fetchJson, fetchExactJson } from "./calls";
import type { Parked, Service, Trace } from "./records";
import type * as Api from "./schemas";
import type { View } from "./view";

/**
 * The health report of a worker, which is a device that this device (its master) manages.
 *
 * @property trouble the code of the most severe health alert, or empty
 * @property troubleMs how long that alert has lasted
 * @property waiting the number of queued kanban
 * @property dead the number of dead letters
 */
export type WorkerHealth = Pick<Api.WorkerHealth, "trouble" | "service" | "reason" | "troubleMs" | "waiting" | "dead" | "lost">;

/** A worker's status. `why` is the explanation of its `state`, and `ageMs` is the age of its health report. */
export type WorkerStatus = View<Api.WorkerStatus, "name" | "state" | "why" | "ageMs", {
  health: WorkerHealth | null;
}>;

export const fetchWorkers = () => fetchJson<WorkerStatus[]>("api/workers");

/** A flow across the master and all workers. Each hop and each dead letter names its device. */
export interface FleetTrace extends Trace {
  /** The flow's dead letters. */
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
