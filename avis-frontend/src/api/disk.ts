import { sendChange, nullIfNotFound, fetchJson } from "./calls";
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

/** The result of a sweep, which is one run of the deletion rules. */
export type SweepResult = Pick<Api.Swept, "at" | "cause" | "files" | "bytes" | "failed" | "troubles">;

/** A long timeout, because scanning a million files takes minutes. */
const SCAN_TIMEOUT_MS = 600_000;
const scanTimeout = () => AbortSignal.timeout(SCAN_TIMEOUT_MS);

/** Fetches the disk usage, or null if the data-sweeper is too old to report it. */
export const fetchDisks = () => fetchJson<Disks>("api/sweeps/disk").catch(nullIfNotFound);

/** Fetches what a sweep would delete. This scans all files. */
export const fetchSweepPlan = () => fetchJson<SweepPlan>("api/sweeps/plan", { signal: scanTimeout() });

export const fetchSweeps = () => fetchJson<SweepResult[]>("api/sweeps");

/** Fetches the paths that are protected from deletion. */
export const fetchProtectedPaths = () => fetchJson<string[]>("api/sweeps/kept");

export const sweepNow = async () => (await (await sendChange("api/sweeps", "POST", undefined, undefined, { signal: scanTimeout() })).json()) as SweepResult;

const protectedPathUrl = (path: string) => `api/sweeps/kept?path=${encodeURIComponent(path)}`;

export const protectPath = (path: string): Promise<unknown> => sendChange(protectedPathUrl(path), "PUT");
export const unprotectPath = (path: string): Promise<unknown> => sendChange(protectedPathUrl(path), "DELETE");
