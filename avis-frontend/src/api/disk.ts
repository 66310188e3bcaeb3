import { change, nullIfNotFound, read } from "./calls";
import type * as Api from "./schemas";
import type { View } from "./view";

/** The API of the data-sweeper, the service that deletes old files. Its Java records document the fields. */
export type DiskState = Api.DiskWatchDisk;

export type Disks = View<Api.DiskWatchDisks, "fullPercent" | "enoughPercent", {
  disks: DiskState[];
}>;

export type PlanLine = Api.SweepPlanLine;

export type SweepPlan = View<Api.SweepPlan, "faults" | "troubles" | "note", {
  files: PlanLine[];
}>;

export type SweepResult = Pick<Api.Swept, "at" | "cause" | "files" | "bytes" | "failed" | "troubles">;

/** A long timeout, because scanning a million files takes minutes. */
const SCAN_TIMEOUT = 600_000;
const scanTimeout = () => AbortSignal.timeout(SCAN_TIMEOUT);

/** Fetches the disk usage, or null if the data-sweeper is too old to report it. */
export const disks = () => read<Disks>("api/sweeps/disk").catch(nullIfNotFound);

/** Fetches what a sweep would delete. This scans all files. */
export const plan = () => read<SweepPlan>("api/sweeps/plan", { signal: scanTimeout() });

export const sweeps = () => read<SweepResult[]>("api/sweeps");

/** Fetches the paths that are protected from deletion. */
export const keptPaths = () => read<string[]>("api/sweeps/kept");

export const sweepNow = async () => (await (await change("api/sweeps", "POST", undefined, undefined, { signal: scanTimeout() })).json()) as SweepResult;

const keptUrl = (path: string) => `api/sweeps/kept?path=${encodeURIComponent(path)}`;

export const keep = (path: string): Promise<unknown> => change(keptUrl(path), "PUT");
export const release = (path: string): Promise<unknown> => change(keptUrl(path), "DELETE");
