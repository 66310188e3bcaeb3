import { fetchJson } from "./calls";
import type { HealthDeviceHealth as DeviceHealth, PodHealth } from "./schemas";

export type { DeviceHealth, PodHealth };

export const fetchHealth = () => fetchJson<DeviceHealth>("api/health");

/** Fetches the health of AION's own pods. The list is empty outside Kubernetes. */
export const fetchPods = () => fetchJson<PodHealth[]>("api/pods");
