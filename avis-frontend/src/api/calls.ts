import { parseExactly } from "../model/exactJson";
import { storedLanguage, wordsOf } from "../words";
import { addressOf, isWorkerPath } from "./address";
import { refreshVisitor, authHeaders, handleUnauthorized } from "./session";
import type { Explanation, FoundKanban, FoundLines, KanbanDetail, LoggedKanban, LogLag, Parked, ParkedQueue, Service, LogSection, Trace, LogWriter } from "./records";

/** A failed request. The message is AION's own explanation, if the response has one. */
export class RequestError extends Error {
  constructor(
    message: string,
    readonly status: number,
    /** The response body, if it is JSON. */
    readonly answer: unknown = null,
  ) {
    super(message);
  }
}

/** Returns a readable message for any caught value. */
export const errorMessage = (reason: unknown) => (reason instanceof Error ? reason.message : String(reason));

/** A `catch` handler that turns a 404 into null. */
export function nullIfNotFound(failure: unknown): null {
  if (failure instanceof RequestError && failure.status === 404) return null;
  throw failure;
}

/** The default request timeout. It is longer than any of AION's own timeouts. */
const TIMEOUT = 20_000;

/**
 * Sends a request to the device being shown, which may be a worker that is reached through its master. Throws a `RequestError` on failure,
 * with status 0 if AION is unreachable.
 */
export async function call(path: string, options: RequestInit = {}): Promise<Response> {
  let response: Response;
  try {
    response = await fetch(addressOf(path), { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT), ...options });
  } catch (reason) {
    // Replace the browser's error message, which does not help users.
    const words = wordsOf(storedLanguage());
    const timedOut = reason instanceof DOMException && reason.name === "TimeoutError";
    // Report the expiry of a caller's own, longer timeout as 408, because callers retry status 0.
    throw new RequestError(timedOut ? words.noAnswer : words.unreachable(location.host), timedOut && options.signal ? 408 : 0);
  }
  if (response.ok) return response;
  if (response.status === 401) handleUnauthorized((options.method ?? "GET") !== "GET");
  const answer = await jsonOf(response);
  throw new RequestError(problemMessage(answer) ?? `${response.status} ${response.statusText}`.trim(), response.status, answer);
}

/** Parses the body if it is JSON. Ignores other bodies, such as a proxy's error page. */
async function jsonOf(response: Response): Promise<unknown> {
  if (!(response.headers.get("content-type") ?? "").includes("json")) return null;
  return response.json().catch(() => null);
}

/** Extracts the message from an RFC 9457 problem. */
function problemMessage(answer: unknown): string | undefined {
  const { detail, title } = (answer ?? {}) as { detail?: unknown; title?: unknown };
  return [detail, title].find((text) => typeof text === "string");
}

/**
 * Sends a modifying request with the user's credentials.
 *
 * @param extra extra headers, and an abort signal that replaces the default timeout
 */
export async function change(
  path: string,
  method: "POST" | "PUT" | "DELETE",
  body?: string,
  type = "application/json",
  extra: { signal?: AbortSignal; headers?: Record<string, string> } = {},
): Promise<Response> {
  const sentHeaders = authHeaders();
  const attempt = () =>
    call(path, {
      method,
      ...(extra.signal && { signal: extra.signal }),
      headers: { "Aion-Client": "page", ...extra.headers, ...authHeaders(), ...(body !== undefined && { "Content-Type": type }) },
      ...(body !== undefined && { body }),
    });
  try {
    return await attempt();
  } catch (failure) {
    if (!(failure instanceof RequestError) || failure.status !== 403) throw failure;
    // A sign-in in another tab may have changed the CSRF token. If so, retry with the new one.
    await refreshVisitor();
    if (JSON.stringify(authHeaders()) === JSON.stringify(sentHeaders)) throw failure;
    return attempt();
  }
}

const encode = encodeURIComponent;

/** Fetches JSON. */
export const read = async <T>(path: string, options?: RequestInit) => (await (await call(path, options)).json()) as T;

/** Fetches JSON that contains kanban metadata, without rounding large integers. */
export const readKanban = async (path: string) => parseExactly(await (await call(path)).text());

export const services = () => read<Service[]>("api/services");

export const explain = (service: string) =>
  read<Explanation>(`api/services/${encode(service)}/explain`);

/** Restarts an instance, skipping any back-off delay. */
export const restart = (service: string, number: number): Promise<unknown> => change(`api/services/${encode(service)}/restart?number=${number}`, "POST");

/** Returns how far the log store lags behind in milliseconds, or 0. */
async function logLag(): Promise<number> {
  const { behind, seconds } = await read<LogLag>("api/kanban/lag");
  return behind ? seconds * 1_000 : 0;
}

export const output = async (service: string, number: number, lines: number) =>
  (await call(outputAddress(service, number, lines))).text();

export const outputAddress = (service: string, number: number, lines: number) =>
  addressOf(`api/services/${encode(service)}/${number}/log?lines=${lines}`);

export const file = async () => (await call("api/file")).text();

/** Fetches a service's latest output kanban. */
export const latestOutput = async (service: string, limit: number) =>
  ((await readKanban(`api/kanban?service=${encode(service)}&limit=${limit}`)) as { kanban: LoggedKanban[] }).kanban;

/** Searches the kanban log. `query` holds the conditions and, to continue a search, the cursor `next` of the previous page. */
export const search = async (query: string) => (await readKanban(`api/kanban?${query}`)) as FoundKanban;

/** Searches the log lines. `query` holds the conditions and, to continue a search, the previous page's cursor in the parameter `page`. */
export const lines = (query: string) => read<FoundLines>(`api/logs?${query}`);

/**
 * Fetches the same service's lines before and after a line.
 *
 * @param page the `older` or `newer` token of a previous result, to continue from there
 */
export const linesAround = (id: string, page = "") =>
  read<LogSection>(`api/logs/${encode(id)}?lines=100${page && `&page=${encode(page)}`}`);

/** Fetches the services that have stored log lines. */
export const writers = () => read<LogWriter[]>("api/logs/services");

/**
 * Fetches a kanban with links to its files.
 *
 * @param device the device whose log has it, if that is not the device being shown
 * @param flow the flow id, if known, which speeds up finding an old kanban
 */
export async function kanban(id: string, device?: string, flow?: string): Promise<KanbanDetail> {
  const path = `api/kanban/${encode(id)}${flow ? `?flow=${encode(flow)}` : ""}`;
  const detail = (await readKanban(addressOf(path, device))) as KanbanDetail;
  // Make the links relative, so that they work under a reverse proxy's path prefix.
  return { ...detail, files: detail.files.map(({ name, link }) => ({ name, link: addressOf(link.replace(/^\//, ""), device) })) };
}

/** Fetches a flow's trace, or null if the log has none of its kanban yet. */
export async function trace(flow: string): Promise<Trace | null> {
  try {
    return (await readKanban(`api/trace/${encode(flow)}`)) as Trace;
  } catch (failure) {
    if (await isMissing(failure)) return null;
    throw failure;
  }
}

/** Returns whether a request failed only because the log lacks the item. A lagging log responds with 503 instead of 404. */
export const isMissing = async (failure: unknown) =>
  failure instanceof RequestError && (failure.status === 404 || (failure.status === 503 && (await logLag()) > 0));

/** Fetches a file's type and size. The size is null for a worker's file, because the master does not forward it. */
export async function fileInfo(address: string): Promise<{ type: string; bytes: number | null }> {
  const head = await fetch(address, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(TIMEOUT) });
  // A HEAD response has no body, so repeat the request as GET to throw AION's error message.
  if (!head.ok) await call(address);
  return { type: head.headers.get("content-type") ?? "", bytes: isWorkerPath(address) ? null : Number(head.headers.get("content-length") ?? 0) };
}

/**
 * Sends a kanban, which starts a new flow.
 *
 * @param metadata the JSON as typed, because parsing it here would round large numbers
 */
export async function send(service: string, number: number, key: string, metadata: string): Promise<{ id: string; flow: string }> {
  const kanban = `{"connectionKey":${JSON.stringify(key)},"metadata":${metadata}}`;
  return (await change(`api/services/${encode(service)}/${number}/kanban`, "POST", kanban)).json() as Promise<{ id: string; flow: string }>;
}

/** Fetches the dead letters: kanban that failed (`dead`) or matched no route (`unrouted`). */
export const parked = async (queue: ParkedQueue) => (await readKanban(`api/dead?queue=${queue}`)) as Parked[];

export const resend = (id: string): Promise<unknown> => change(`api/dead/${encode(id)}/resend`, "POST");

export const drop = (id: string): Promise<unknown> => change(`api/dead/${encode(id)}`, "DELETE");

/** Deletes all kanban in the queue, including unlisted ones, and returns their number. */
export const dropAll = async (queue: ParkedQueue) => ((await (await change(`api/dead?queue=${queue}`, "DELETE")).json()) as { count: number }).count;
