import { sendChange, nullIfNotFound, fetchJson } from "./calls";
import type * as Api from "./schemas";
import type { View } from "./view";

/** The API of the data-sweeper, the service that deletes old files. Its Java records document the fields. */
export type DiskState = Api.DiskWatchDisk;

/** The usage of all disks. The data-sweeper starts to free space above `fullPercent`, and stops at `enoughPercent`. */
export type Disks = View<Api.DiskWatchDisks, "fullPercent" | "enoughPercent", {
  disks: DiskState[];
}>;

/** A group of files with the same rule and outcome. `goes` is whether a sweep would delete the files. */
export type PlanLine = Api.SweepPlanLine;

/**
 * A preview of a sweep, which is one run of the deletion rules.
 *
 * @property faults the errors and warnings in data-sweeper.yml
 * @property troubles the folders that cannot be swept, with the reasons
 */
export type SweepPlan = View<Api.SweepPlan, "faults" | "troubles" | "note", {
  files: PlanLine[];
}>;

/**
 * The result of a sweep.
 *
 * @property at the start time
 * @property failed the number of files and folders that could not be deleted or read
 * @property troubles the error messages for some of those failures
 */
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
