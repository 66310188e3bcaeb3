import { call } from "./calls";
import type { DeviceTrouble, HealthDeviceHealth as DeviceHealth, PodHealth } from "./schemas";

export type { DeviceHealth, DeviceTrouble, PodHealth };

export const health = async () => (await (await call("api/health")).json()) as DeviceHealth;

/** Empty outside Kubernetes. */
export const pods = async () => (await (await call("api/pods")).json()) as PodHealth[];
