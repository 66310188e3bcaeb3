import { call, CallFailed, change, nullIfNotFound, read } from "./calls";
import { proof } from "./session";
import type * as Api from "./schemas";
import type { View } from "./view";

const YAML = "application/yaml";

export interface StoredFile {
  text: string;
  /** Of this text. Null where AION hides its secrets: such a text must not be saved. */
  version: string | null;
}

export type FileFault = Pick<Api.Fault, "severity" | "line" | "message" | "hint">;

export type FileChange = View<Api.Change, "kind" | "name" | "key" | "before" | "after", {
  subject: "file" | "device" | "microservice" | "edge" | "page";
}>;

export type PipelineEntry = Api.PipelineEntry;

/** What a file would change, or has changed. */
export type Difference = View<Api.Applied, "changed", {
  faults: FileFault[];
  /** Those of this device, and one with the key `part` for each of `workers`. */
  changes: FileChange[];
  workers?: { name: string; changes: FileChange[] }[];
  pipelineBefore: PipelineEntry[];
  pipelineAfter: PipelineEntry[];
  /** None of the microservices that run now would remain. */
  endsEverything?: boolean;
}>;

export type Revision = View<Api.Revision, "id" | "at" | "bytes", {
  /** Both are empty where AION does not know. */
  author: { name: string; via: string };
}>;

/** Who may change the file reads it with its secrets. */
const shown = (): RequestInit => ({ headers: proof() });

/** With a byte order mark, where the file has one: `text()` would take it away. */
const textOf = async (response: Response) => new TextDecoder("utf-8", { ignoreBOM: true }).decode(await response.arrayBuffer());

/** The file as it lies there, also with errors. Who may only look gets the last valid one, without its secrets. */
export async function storedFile(): Promise<StoredFile> {
  const response = await call("api/file?written=true", shown());
  return { text: await textOf(response), version: response.headers.get("etag") };
}

/** What is to be said of the file as it lies there. */
export const storedFaults = () => read<FileFault[]>("api/file/faults");

/** A file with errors is an answer as well. */
async function differenceOf(asked: Promise<Response>): Promise<Difference> {
  try {
    return (await (await asked).json()) as Difference;
  } catch (failure) {
    if (failure instanceof CallFailed && failure.status === 422) return failure.answer as Difference;
    throw failure;
  }
}

/** A revision names the programs of its workers. Any other text takes them as they are now. */
const query = (rollback: boolean) => (rollback ? "?rollback=true" : "");

export const compare = (text: string, rollback = false) => differenceOf(change(`api/file/diff${query(rollback)}`, "POST", text, YAML));

/** Somebody else has changed the file since it was read. */
export const changedMeanwhile = (failure: unknown) => failure instanceof CallFailed && failure.status === 412;

/** Replaces this version and no other. */
export const apply = (text: string, version: string, rollback = false) =>
  differenceOf(change(`api/file${query(rollback)}`, "PUT", text, YAML, { headers: { "If-Match": version } }));

/** Newest first; the first is the valid file of today. */
export const revisions = () => read<Revision[]>("api/file/revisions");

export const revision = async (id: string) => textOf(await call(`api/file/revisions/${encodeURIComponent(id)}`, shown()));

/** What a revision changed; null where the one before it is no longer kept. */
export const revisionChanges = (id: string) => read<FileChange[]>(`api/file/revisions/${encodeURIComponent(id)}/changes`).catch(nullIfNotFound);
