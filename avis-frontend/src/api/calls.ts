import { parseExactly } from "../model/exactJson";
import { storedLanguage, wordsOf } from "../words";
import { addressOf, throughMaster } from "./address";
import { askWho, proof, refused } from "./session";
import type { Explanation, Found, FoundLines, KanbanDetail, LoggedKanban, LogLag, Parked, ParkedQueue, Service, Stretch, Trace, Writer } from "./records";

/** An answer that is not the wished one, in the words of AION where it has some. */
export class CallFailed extends Error {
  constructor(
    message: string,
    readonly status: number,
    /** The answer itself, where it is JSON. */
    readonly answer: unknown = null,
  ) {
    super(message);
  }
}

/** Why a call has failed, for people. */
export const whyFailed = (reason: unknown) => (reason instanceof Error ? reason.message : String(reason));

/** For `catch`: null where AION answers 404. */
export function nullIfNotFound(failure: unknown): null {
  if (failure instanceof CallFailed && failure.status === 404) return null;
  throw failure;
}

/** Longer than any limit that AION has for its own answers. */
const TIMEOUT = 20_000;

export async function call(path: string, options: RequestInit = {}): Promise<Response> {
  let response: Response;
  try {
    response = await fetch(addressOf(path), { cache: "no-store", signal: AbortSignal.timeout(TIMEOUT), ...options });
  } catch (reason) {
    // What browsers say here tells people nothing.
    const words = wordsOf(storedLanguage());
    const late = reason instanceof DOMException && reason.name === "TimeoutError";
    // Who has a limit of their own has waited long enough: 408, which is not tried again.
    throw new CallFailed(late ? words.noAnswer : words.unreachable(location.host), late && options.signal ? 408 : 0);
  }
  if (response.ok) return response;
  if (response.status === 401) refused((options.method ?? "GET") !== "GET");
  const answer = await jsonOf(response);
  throw new CallFailed(problem(answer) ?? `${response.status} ${response.statusText}`.trim(), response.status, answer);
}

/** A proxy in between may answer with a page of its own, which nobody wants to read here. */
async function jsonOf(response: Response): Promise<unknown> {
  if (!(response.headers.get("content-type") ?? "").includes("json")) return null;
  return response.json().catch(() => null);
}

/** The detail of RFC 9457. */
function problem(answer: unknown): string | undefined {
  const { detail, title } = (answer ?? {}) as { detail?: unknown; title?: unknown };
  return [detail, title].find((text) => typeof text === "string");
}

/** @param more headers, and a signal for a call that may take longer than others */
export async function change(
  path: string,
  method: "POST" | "PUT" | "DELETE",
  body?: string,
  type = "application/json",
  more: { signal?: AbortSignal; headers?: Record<string, string> } = {},
): Promise<Response> {
  const shown = proof();
  const go = () =>
    call(path, {
      method,
      ...(more.signal && { signal: more.signal }),
      headers: { "Aion-Client": "page", ...more.headers, ...proof(), ...(body !== undefined && { "Content-Type": type }) },
      ...(body !== undefined && { body }),
    });
  try {
    return await go();
  } catch (failure) {
    if (!(failure instanceof CallFailed) || failure.status !== 403) throw failure;
    // Somebody has signed in anew in another tab.
    await askWho();
    if (JSON.stringify(proof()) === JSON.stringify(shown)) throw failure;
    return go();
  }
}

const part = encodeURIComponent;

/** The JSON of an answer. */
export const read = async <T>(path: string, options?: RequestInit) => (await (await call(path, options)).json()) as T;

/** An answer that has the metadata of kanban, whose long numbers must keep their digits. */
export const readKanban = async (path: string) => parseExactly(await (await call(path)).text());

export const services = () => read<Service[]>("api/services");

export const explain = (service: string) =>
  read<Explanation>(`api/services/${part(service)}/explain`);

/** Ends an instance and starts it again, without its pause. */
export const restart = (service: string, number: number): Promise<unknown> => change(`api/services/${part(service)}/restart?number=${number}`, "POST");

/** How far the log is behind, in milliseconds; 0 while it is current. */
async function logLag(): Promise<number> {
  const { behind, seconds } = await read<LogLag>("api/kanban/lag");
  return behind ? seconds * 1_000 : 0;
}

export const output = async (service: string, number: number, lines: number) =>
  (await call(outputAddress(service, number, lines))).text();

export const outputAddress = (service: string, number: number, lines: number) =>
  addressOf(`api/services/${part(service)}/${number}/log?lines=${lines}`);

export const file = async () => (await call("api/file")).text();

/** The newest ones that a service has finished. */
export const finishedBy = async (service: string, limit: number) =>
  ((await readKanban(`api/kanban?service=${part(service)}&limit=${limit}`)) as { kanban: LoggedKanban[] }).kanban;

/** @param query conditions, and `next` of the page before */
export const search = async (query: string) => (await readKanban(`api/kanban?${query}`)) as Found;

/** @param query conditions, and `page` with `next` of the page before */
export const lines = (query: string) => read<FoundLines>(`api/logs?${query}`);

/**
 * What the same service has written before and after a line.
 *
 * @param page `older` or `newer` of another stretch, to go on from there
 */
export const linesAround = (id: string, page = "") =>
  read<Stretch>(`api/logs/${part(id)}?lines=100${page && `&page=${part(page)}`}`);

export const writers = () => read<Writer[]>("api/logs/services");

/**
 * @param device whose log has it, if that is not the shown one
 * @param flow its flow, if that is known: an old kanban is then found sooner
 */
export async function kanban(id: string, device?: string, flow?: string): Promise<KanbanDetail> {
  const path = `api/kanban/${part(id)}${flow ? `?flow=${part(flow)}` : ""}`;
  const detail = (await readKanban(addressOf(path, device))) as KanbanDetail;
  // Relative, so that they also hold below a path prefix.
  return { ...detail, files: detail.files.map(({ name, link }) => ({ name, link: addressOf(link.replace(/^\//, ""), device) })) };
}

/** Null where the log has nothing of the flow (yet). */
export async function trace(flow: string): Promise<Trace | null> {
  try {
    return (await readKanban(`api/trace/${part(flow)}`)) as Trace;
  } catch (failure) {
    if (await isMissing(failure)) return null;
    throw failure;
  }
}

/** Whether a call has failed only because the log does not have something. While the log is behind, AION answers 503 for that. */
export const isMissing = async (failure: unknown) =>
  failure instanceof CallFailed && (failure.status === 404 || (failure.status === 503 && (await logLag()) > 0));

/** Type and size of a file of a kanban. A master does not hand on a worker's size. Where there is no file to show, fails with the reason. */
export async function fileFacts(address: string): Promise<{ type: string; bytes: number | null }> {
  const head = await fetch(address, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(TIMEOUT) });
  // An answer to HEAD has no words.
  if (!head.ok) await call(address);
  return { type: head.headers.get("content-type") ?? "", bytes: throughMaster(address) ? null : Number(head.headers.get("content-length") ?? 0) };
}

/**
 * Sends a kanban by hand, which begins a flow.
 *
 * @param metadata JSON as it was typed: reading and writing it here would change large numbers
 */
export async function send(service: string, number: number, key: string, metadata: string): Promise<{ id: string; flow: string }> {
  const kanban = `{"connectionKey":${JSON.stringify(key)},"metadata":${metadata}}`;
  return (await change(`api/services/${part(service)}/${number}/kanban`, "POST", kanban)).json() as Promise<{ id: string; flow: string }>;
}

export const parked = async (queue: ParkedQueue) => (await readKanban(`api/dead?queue=${queue}`)) as Parked[];

export const resend = (id: string): Promise<unknown> => change(`api/dead/${part(id)}/resend`, "POST");

export const drop = (id: string): Promise<unknown> => change(`api/dead/${part(id)}`, "DELETE");

/** Also those that the list has no room for. Returns how many they were. */
export const dropAll = async (queue: ParkedQueue) => ((await (await change(`api/dead?queue=${queue}`, "DELETE")).json()) as { count: number }).count;
