import { sendRequest, RequestError, sendChange, nullIfNotFound, fetchJson } from "./calls";
import { authHeaders } from "./session";
import type * as Api from "./schemas";
import type { View } from "./view";

const YAML_TYPE = "application/yaml";

export interface StoredFile {
  text: string;
  /** The ETag of this text. Null if its secrets are masked, in which case the text must not be saved. */
  version: string | null;
}

export type FileFault = Pick<Api.Fault, "severity" | "line" | "message" | "hint">;

export type FileChange = View<Api.Change, "kind" | "name" | "key" | "before" | "after", {
  subject: "file" | "device" | "microservice" | "edge" | "page";
}>;

export type PipelineEntry = Api.PipelineEntry;

/** The result of comparing or applying a new services.yml. `faults` are its errors and warnings. */
export type Difference = View<Api.Applied, "changed", {
  faults: FileFault[];
  /**
   * The changes on this device. For each entry of `workers`, the list also has a marker entry with the key `part`, which only says that the
   * worker's services.yml changes.
   */
  changes: FileChange[];
  workers?: { name: string; changes: FileChange[] }[];
  pipelineBefore: PipelineEntry[];
  pipelineAfter: PipelineEntry[];
  /** Whether the change stops every running microservice. */
  endsEverything?: boolean;
}>;

export type Revision = View<Api.Revision, "id" | "at" | "bytes", {
  /** Both fields are empty if the author is unknown. */
  author: { name: string; via: string };
}>;

/** Adds the credentials, so that users who may edit the file receive its secrets. */
const withCredentials = (): RequestInit => ({ headers: authHeaders() });

/** Decodes the body but keeps a byte order mark, which `text()` would remove. */
const textOf = async (response: Response) => new TextDecoder("utf-8", { ignoreBOM: true }).decode(await response.arrayBuffer());

/** Fetches the file as it is on disk, even with errors. Read-only users get the last valid file, with masked secrets. */
export async function fetchStoredFile(): Promise<StoredFile> {
  const response = await sendRequest("api/file?written=true", withCredentials());
  return { text: await textOf(response), version: response.headers.get("etag") };
}

/** Fetches the errors and warnings of the file on disk. */
export const fetchStoredFaults = () => fetchJson<FileFault[]>("api/file/faults");

/** Treats a 422 response, which lists the file's errors, as a normal result. */
async function differenceOf(request: Promise<Response>): Promise<Difference> {
  try {
    return (await (await request).json()) as Difference;
  } catch (error) {
    if (error instanceof RequestError && error.status === 422) return error.responseBody as Difference;
    throw error;
  }
}

/**
 * Returns the query string that marks a rollback. In a rollback, workers also return to the program versions of the earlier revision.
 * Otherwise they get the current versions.
 */
const rollbackQuery = (isRollback: boolean) => (isRollback ? "?rollback=true" : "");

export const compareFile = (text: string, isRollback = false) => differenceOf(sendChange(`api/file/diff${rollbackQuery(isRollback)}`, "POST", text, YAML_TYPE));

/** Returns whether saving failed because somebody else has changed the file. */
export const isEditConflict = (error: unknown) => error instanceof RequestError && error.status === 412;

/** Builds the request option that makes a change depend on a version. A worker on an earlier release sends no version. */
export const ifMatch = (version?: string | null) => ({ headers: { "If-Match": version ?? "*" } });

/** Applies the text, provided that the stored file still has this version. */
export const applyFile = (text: string, version: string, isRollback = false) =>
  differenceOf(sendChange(`api/file${rollbackQuery(isRollback)}`, "PUT", text, YAML_TYPE, ifMatch(version)));

/** Fetches the revisions, newest first. The first is the one in effect. */
export const fetchRevisions = () => fetchJson<Revision[]>("api/file/revisions");

export const fetchRevision = async (id: string) => textOf(await sendRequest(`api/file/revisions/${encodeURIComponent(id)}`, withCredentials()));

/** Fetches a revision's changes, or null if its predecessor has been deleted. */
export const fetchRevisionChanges = (id: string) => fetchJson<FileChange[]>(`api/file/revisions/${encodeURIComponent(id)}/changes`).catch(nullIfNotFound);
