import { call, CallFailed, change } from "./calls";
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
export async function disks(): Promise<Disks | null> {
  try {
    return (await (await call("api/sweeps/disk")).json()) as Disks;
  } catch (failure) {
    if (failure instanceof CallFailed && failure.status === 404) return null;
    throw failure;
  }
}

/** Looks at all files. */
export const plan = async () => (await (await call("api/sweeps/plan", { signal: patient() })).json()) as SweepPlan;

export const sweeps = async () => (await (await call("api/sweeps")).json()) as Swept[];

export const kept = async () => (await (await call("api/sweeps/kept")).json()) as string[];

export const sweepNow = async () => (await (await change("api/sweeps", "POST", undefined, undefined, { signal: patient() })).json()) as Swept;

const pathOf = (path: string) => `api/sweeps/kept?path=${encodeURIComponent(path)}`;

export const keep = (path: string): Promise<unknown> => change(pathOf(path), "PUT");
export const release = (path: string): Promise<unknown> => change(pathOf(path), "DELETE");
