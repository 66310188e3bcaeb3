import { parseExactly } from "../model/exactJson";
import { serviceOf, type ParkedCounts } from "../model/parked";
import { storedLanguage, wordsOf } from "../words";
import { deviceUrl, isWorkerPath } from "./address";
import { refreshUser, authHeaders, handleUnauthorized } from "./session";
import type { Explanation, KanbanResults, LineResults, KanbanDetail, LoggedKanban, LogLag, Parked, ParkedQueue, Service, LogSection, Trace, LogWriter } from "./records";

/** A failed request. The message is AION's own explanation, if the response has one. */
export class RequestError extends Error {
  constructor(
    message: string,
    readonly status: number,
    /** The response body, if it is JSON. */
    readonly responseBody: unknown = null,
  ) {
    super(message);
  }
}

/** Returns a readable message for any caught value. */
export const errorMessage = (error: unknown) => (error instanceof Error ? error.message : String(error));

/** A `catch` handler that turns a 404 into null. */
export function nullIfNotFound(error: unknown): null {
  if (error instanceof RequestError && error.status === 404) return null;
  throw error;
}

/** The default request timeout. It is longer than any of AION's own timeouts. */
const TIMEOUT_MS = 20_000;

/**
 * Sends a request to the device being shown, which may be a worker that is reached through its master. Throws a `RequestError` on failure,
 * with status 0 if AION is unreachable.
 */
export async function sendRequest(path: string, options: RequestInit = {}): Promise<Response> {
  let response: Response;
  try {
    response = await fetch(deviceUrl(path), { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS), ...options });
  } catch (error) {
    // Replace the browser's error message, which does not help users.
    const words = wordsOf(storedLanguage());
    const timedOut = error instanceof DOMException && error.name === "TimeoutError";
    // Report the expiry of a caller's own, longer timeout as 408, because callers retry status 0.
    throw new RequestError(timedOut ? words.noAnswer : words.unreachable(location.host), timedOut && options.signal ? 408 : 0);
  }
  if (response.ok) return response;
  if (response.status === 401) handleUnauthorized((options.method ?? "GET") !== "GET");
  const responseBody = await jsonOf(response);
  throw new RequestError(problemMessage(responseBody) ?? `${response.status} ${response.statusText}`.trim(), response.status, responseBody);
}

/** Parses the body if it is JSON. Ignores other bodies, such as a proxy's error page. */
async function jsonOf(response: Response): Promise<unknown> {
  if (!(response.headers.get("content-type") ?? "").includes("json")) return null;
  return response.json().catch(() => null);
}

/** Extracts the message from an RFC 9457 problem. */
function problemMessage(responseBody: unknown): string | undefined {
  const { detail, title } = (responseBody ?? {}) as { detail?: unknown; title?: unknown };
  return [detail, title].find((text) => typeof text === "string");
}

/**
 * Sends a modifying request with the user's credentials.
 *
 * @param extra extra headers, and an abort signal that replaces the default timeout
 */
export async function sendChange(
  path: string,
  method: "POST" | "PUT" | "DELETE",
  body?: string,
  contentType = "application/json",
  extra: { signal?: AbortSignal; headers?: Record<string, string> } = {},
): Promise<Response> {
  const sentHeaders = authHeaders();
  const attempt = () =>
    sendRequest(path, {
      method,
      ...(extra.signal && { signal: extra.signal }),
      headers: { "Aion-Client": "page", ...extra.headers, ...authHeaders(), ...(body !== undefined && { "Content-Type": contentType }) },
      ...(body !== undefined && { body }),
    });
  try {
    return await attempt();
  } catch (error) {
    if (!(error instanceof RequestError) || error.status !== 403) throw error;
    // A sign-in in another tab may have changed the CSRF token. If so, retry with the new one.
    await refreshUser();
    if (JSON.stringify(authHeaders()) === JSON.stringify(sentHeaders)) throw error;
    return attempt();
  }
}

const encode = encodeURIComponent;

/** Fetches JSON. */
export const fetchJson = async <T>(path: string, options?: RequestInit) => (await (await sendRequest(path, options)).json()) as T;

/** Fetches JSON that contains kanban metadata, without rounding large integers. */
export const fetchExactJson = async (path: string) => parseExactly(await (await sendRequest(path)).text());

export const fetchServices = () => fetchJson<Service[]>("api/services");

export const fetchExplanation = (service: string) =>
  fetchJson<Explanation>(`api/services/${encode(service)}/explain`);

/** Restarts an instance, skipping any back-off delay. */
export const restartInstance = (service: string, instanceNumber: number): Promise<unknown> => sendChange(`api/services/${encode(service)}/restart?number=${instanceNumber}`, "POST");

/** Returns how far the log store lags behind in milliseconds, or 0. */
async function fetchLogLagMs(): Promise<number> {
  const { behind, seconds } = await fetchJson<LogLag>("api/kanban/lag");
  return behind ? seconds * 1_000 : 0;
}

export const fetchOutput = async (service: string, instanceNumber: number, lineCount: number) =>
  (await sendRequest(outputUrl(service, instanceNumber, lineCount))).text();

export const outputUrl = (service: string, instanceNumber: number, lineCount: number) =>
  deviceUrl(`api/services/${encode(service)}/${instanceNumber}/log?lines=${lineCount}`);

export const fetchServicesYml = async () => (await sendRequest("api/file")).text();

/** Fetches a service's latest output kanban. */
export const fetchLatestKanban = async (service: string, limit: number) =>
  ((await fetchExactJson(`api/kanban?service=${encode(service)}&limit=${limit}`)) as { kanban: LoggedKanban[] }).kanban;

/** Searches the kanban log. `query` holds the conditions and, to continue a search, the cursor `next` of the previous page. */
export const searchKanban = async (query: string) => (await fetchExactJson(`api/kanban?${query}`)) as KanbanResults;

/** Searches the log lines. `query` holds the conditions and, to continue a search, the previous page's cursor in the parameter `page`. */
export const searchLines = (query: string) => fetchJson<LineResults>(`api/logs?${query}`);

/**
 * Fetches the same service's lines before and after a line.
 *
 * @param page the `older` or `newer` token of a previous result, to continue from there
 */
export const fetchLinesAround = (id: string, page = "", lines = 100) =>
  fetchJson<LogSection>(`api/logs/${encode(id)}?lines=${lines}${page && `&page=${encode(page)}`}`);

/** Fetches the services that have stored log lines. */
export const fetchLogWriters = () => fetchJson<LogWriter[]>("api/logs/services");

/**
 * Fetches a kanban with links to its files.
 *
 * @param device the device that logged the kanban; by default, the device being shown
 * @param flow the flow id, if known, which speeds up finding an old kanban
 */
export async function fetchKanban(id: string, device?: string, flow?: string): Promise<KanbanDetail> {
  const path = `api/kanban/${encode(id)}${flow ? `?flow=${encode(flow)}` : ""}`;
  const detail = (await fetchExactJson(deviceUrl(path, device))) as KanbanDetail;
  // Make the links relative, so that they work under a reverse proxy's path prefix.
  return { ...detail, files: detail.files.map(({ name, link }) => ({ name, link: deviceUrl(link.replace(/^\//, ""), device) })) };
}

/** Fetches a flow's trace, or null if the log has none of its kanban yet. */
export async function fetchTrace(flow: string): Promise<Trace | null> {
  try {
    return (await fetchExactJson(`api/trace/${encode(flow)}`)) as Trace;
  } catch (error) {
    if (await isMissingFromLog(error)) return null;
    throw error;
  }
}

/** Returns whether a request failed only because the log lacks the item. A lagging log responds with 503 instead of 404. */
export const isMissingFromLog = async (error: unknown) =>
  error instanceof RequestError && (error.status === 404 || (error.status === 503 && (await fetchLogLagMs()) > 0));

/** Fetches a file's type and size. The size is null for a worker's file, because the master does not forward it. */
export async function fetchFileInfo(url: string): Promise<{ type: string; bytes: number | null }> {
  const head = await fetch(url, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) });
  // A HEAD response has no body, so repeat the request as GET to throw AION's error message.
  if (!head.ok) await sendRequest(url);
  return { type: head.headers.get("content-type") ?? "", bytes: isWorkerPath(url) ? null : Number(head.headers.get("content-length") ?? 0) };
}

/**
 * Sends a kanban, which starts a new flow.
 *
 * @param metadata the JSON as typed, because parsing it here would round large numbers
 */
export async function sendKanban(service: string, instanceNumber: number, connectionKey: string, metadata: string): Promise<{ id: string; flow: string }> {
  const body = `{"connectionKey":${JSON.stringify(connectionKey)},"metadata":${metadata}}`;
  return (await sendChange(`api/services/${encode(service)}/${instanceNumber}/kanban`, "POST", body)).json() as Promise<{ id: string; flow: string }>;
}

/** Fetches the oldest dead letters, or with `newest` the newest: kanban that failed (`dead`) or matched no route (`unrouted`). */
export async function fetchParked(queue: ParkedQueue | "unrouted,dead", filter: { service?: string; flow?: string; newest?: "true" } = {}) {
  const parked = (await fetchExactJson(`api/dead?${new URLSearchParams({ ...filter, queue })}`)) as Parked[];
  // A worker with release 0.2.0 ignores `service`.
  return parked.filter((kanban) => (filter.service ?? serviceOf(kanban)) === serviceOf(kanban) && (filter.flow ?? kanban.trail.flow) === kanban.trail.flow);
}

/** Counts all dead letters of a queue by microservice. */
export const countParked = async (queue: ParkedQueue) => (await fetchExactJson(`api/dead/by/service?queue=${queue}`)) as ParkedCounts;

export const resendParked = (id: string): Promise<unknown> => sendChange(`api/dead/${encode(id)}/resend`, "POST");

export const dropParked = (id: string): Promise<unknown> => sendChange(`api/dead/${encode(id)}`, "DELETE");

/** Deletes at most `count` of a microservice's oldest dead letters, and returns their number. */
export const dropOldestParked = async (queue: ParkedQueue, service: string, count: number) =>
  ((await (await sendChange(`api/dead/by/service?${new URLSearchParams({ queue, service, count: `${count}` })}`, "DELETE")).json()) as { count: number }).count;
