import { call } from "./calls";
import type { HealthDeviceHealth as DeviceHealth, PodHealth } from "./schemas";

export type { DeviceHealth, PodHealth };

export const health = async () => (await (await call("api/health")).json()) as DeviceHealth;

/** Empty outside Kubernetes. */
export const pods = async () => (await (await call("api/pods")).json()) as PodHealth[];
