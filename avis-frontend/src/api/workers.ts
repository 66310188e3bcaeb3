import { nullIfNotFound, read, readKanban } from "./calls";
import type { Parked, Service, Trace } from "./records";
import type * as Api from "./schemas";
import type { View } from "./view";

/** How a worker says it is. `WorkerHealth` in common-spring says what each field means. */
export type WorkerHealth = Pick<Api.WorkerHealth, "trouble" | "service" | "reason" | "troubleMs" | "waiting" | "dead" | "lost">;

export type WorkerStatus = View<Api.WorkerStatus, "name" | "state" | "why" | "ageMs", {
  health: WorkerHealth | null;
}>;

export const workers = () => read<WorkerStatus[]>("api/workers");

/** A flow on the master and all workers. Each hop and each parked kanban names its device. */
export interface FleetTrace extends Trace {
  parked: Parked[];
  /** Devices that could not be asked. */
  missing: { device: string }[];
}

/** Null where no device has anything of the flow (yet). */
export const fleetTrace = async (flow: string) => (await readKanban(`api/workers/trace/${encodeURIComponent(flow)}`).catch(nullIfNotFound)) as FleetTrace | null;

export type DeviceServices = View<Api.DeviceCallsDeviceAnswer, "device" | "status", {
  body: Service[] | null;
}>;

/** The microservices of the master, then those of each worker. */
export const fleetServices = () => read<DeviceServices[]>("api/workers/*/api/services");
