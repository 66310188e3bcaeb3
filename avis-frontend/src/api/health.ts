import { call } from "./calls";
import type { DeviceTrouble as Trouble, HealthDeviceHealth as DeviceHealth, PodHealth } from "./schemas";

export type { DeviceHealth, PodHealth };

/** A worker of an older version has only these fields. */
export type DeviceTrouble = Pick<Trouble, "code" | "worker" | "subject" | "text" | "reason"> & Partial<Trouble>;

export const health = async () => (await (await call("api/health")).json()) as DeviceHealth;

/** Empty outside Kubernetes. */
export const pods = async () => (await (await call("api/pods")).json()) as PodHealth[];
