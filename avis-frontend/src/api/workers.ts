import { call, CallFailed, readKanban } from "./calls";
import type { Parked, Service, Trace } from "./records";

/** How a worker says it is. `WorkerHealth` in common-spring says what each field means. */
export interface WorkerHealth {
  /** The worst one; empty while it is well. */
  trouble: string;
  /** The microservice that the trouble is about; may be empty. */
  service: string;
  reason: string;
  troubleMs: number;
  waiting: number;
  dead: number;
  lost: number;
}

export interface WorkerStatus {
  name: string;
  /** Of its part, or `away`. */
  state: string;
  why: string;
  /** Both are null if the master has heard nothing since it started. */
  ageMs: number | null;
  health: WorkerHealth | null;
}

export const workers = async () => (await (await call("api/workers")).json()) as WorkerStatus[];

/** A flow on the master and all workers. Each hop and each parked kanban names its device. */
export interface FleetTrace extends Trace {
  parked: Parked[];
  /** Devices that could not be asked. */
  missing: { device: string }[];
}

/** Null where no device has anything of the flow (yet). */
export async function fleetTrace(flow: string): Promise<FleetTrace | null> {
  try {
    return (await readKanban(`api/workers/trace/${encodeURIComponent(flow)}`)) as FleetTrace;
  } catch (failure) {
    if (failure instanceof CallFailed && failure.status === 404) return null;
    throw failure;
  }
}

export interface DeviceServices {
  device: string;
  status: number;
  body: Service[] | null;
}

/** The microservices of the master, then those of each worker. */
export const fleetServices = async () => (await (await call("api/workers/*/api/services")).json()) as DeviceServices[];
