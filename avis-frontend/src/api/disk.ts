import { change, nullIfNotFound, read } from "./calls";
import type * as Api from "./schemas";
import type { View } from "./view";

/** The calls of the data-sweeper. The records in its Java code say what each field means. */
export type DiskState = Api.DiskWatchDisk;

export type Disks = View<Api.DiskWatchDisks, "fullPercent" | "enoughPercent", {
  disks: DiskState[];
}>;

export type PlanLine = Api.SweepPlanLine;

export type SweepPlan = View<Api.SweepPlan, "faults" | "troubles" | "note", {
  files: PlanLine[];
}>;

export type Swept = Pick<Api.Swept, "at" | "cause" | "files" | "bytes" | "failed" | "troubles">;

/** A million files take a while, and AION says meanwhile that it is at work. */
const PATIENCE = 600_000;
const patient = () => AbortSignal.timeout(PATIENCE);

/** Null where an older data-sweeper does not say. */
export const disks = () => read<Disks>("api/sweeps/disk").catch(nullIfNotFound);

/** Looks at all files. */
export const plan = () => read<SweepPlan>("api/sweeps/plan", { signal: patient() });

export const sweeps = () => read<Swept[]>("api/sweeps");

export const kept = () => read<string[]>("api/sweeps/kept");

export const sweepNow = async () => (await (await change("api/sweeps", "POST", undefined, undefined, { signal: patient() })).json()) as Swept;

const pathOf = (path: string) => `api/sweeps/kept?path=${encodeURIComponent(path)}`;

export const keep = (path: string): Promise<unknown> => change(pathOf(path), "PUT");
export const release = (path: string): Promise<unknown> => change(pathOf(path), "DELETE");
