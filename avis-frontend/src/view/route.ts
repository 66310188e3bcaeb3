import type { MachineName } from "@aion/page";
import { useSyncExternalStore } from "react";
import { isEmptySearch, parseLineSearch, toSearchQuery, parseKanbanSearch, type LineSearch, type KanbanSearch } from "../model/search";
import { parseTrendParams, type TrendParams } from "../model/trend";

/** The page that the URL fragment selects. Keeping it in the URL makes every page linkable and supports the browser's back button. */
export type Route =
  | { page: "pipeline"; service: string | null; edge: { from: string; to: string } | null }
  /** The dead letters: kanban (messages) that failed or matched no route. */
  | { page: "parked" }
  | { page: "alarms" }
  /** Past alarms. `thing` is the name of a machine, or empty for all machines. */
  | { page: "alarm-history"; thing: string }
  | { page: "machine"; machine: MachineName }
  | { page: "trend"; params: TrendParams }
  /** The queue of a microservice. */
  | { page: "queue"; service: string }
  /** The cycle timing of a microservice. */
  | { page: "cycle"; service: string }
  | { page: "history" }
  /** The workers of a master, and the latest rollout to them. */
  | { page: "fleet" }
  | { page: "rollout" }
  | { page: "kanban"; search: KanbanSearch }
  /** A flow, which is a chain of kanban. `kanban` is the id of the selected kanban. */
  | { page: "flow"; flow: string; kanban: string | null }
  | { page: "send"; service: string | null }
  /** The log. `line` is the line whose context is shown, and `pick` is the pick (see below) from which the user opened it. */
  | { page: "logs"; search: LineSearch; line: string | null; pick: string | null }
  /** The active or the muted picks (important log lines). */
  | { page: "picks"; muted: boolean; pick: string | null }
  /** The user's rules that select picks. */
  | { page: "rules" }
  /** Pages about this device: its paired devices, its disk and its health. */
  | { page: "devices" }
  | { page: "disk" }
  | { page: "health" }
  /** The services.yml editor. `serviceName` is the microservice to edit, and `revision` is an earlier revision to view. */
  | { page: "file"; serviceName: string | null; revision: string | null };

const encode = encodeURIComponent;
const withQuery = (url: string, search: Parameters<typeof toSearchQuery>[0]) => {
  const query = toSearchQuery(search);
  return query ? `${url}?${query}` : url;
};
export const PIPELINE_URL = "#";
export const PARKED_URL = "#parked";
export const ALARMS_URL = "#alarms";
export const queueUrl = (service: string) => `#queue/${encode(service)}`;
export const cycleUrl = (service: string) => `#cycle/${encode(service)}`;
export const HISTORY_URL = "#history";
export const FLEET_URL = "#fleet";
export const ROLLOUT_URL = "#rollout";
/** Returns the URL of a worker's page, served through the master. An empty name gives the master's own page, even from a worker's page. */
export const workerUrl = (name: string, page = PIPELINE_URL) => `./${name && `?worker=${encode(name)}`}${page}`;
export const KANBAN_URL = "#kanban";
export const kanbanSearchUrl = (search: KanbanSearch) => withQuery(KANBAN_URL, search);
export const PICKS_URL = "#logs";
export const MUTED_PICKS_URL = "#logs/muted";
export const RULES_URL = "#logs/rules";
export const pickUrl = (id: string, muted = false) => `${muted ? MUTED_PICKS_URL : "#logs/pick"}/${encode(id)}`;
export const logsUrl = (search: Partial<LineSearch> = {}) => (isEmptySearch(search) ? "#logs/all" : withQuery("#logs", search));
/** Returns the URL of a log line's context. `search` is the search that found the line. */
export const lineUrl = (id: string, search: Partial<LineSearch>) => withQuery(`#logs/${encode(id)}`, search);
/** Returns the URL of a log line's context when it is opened from a pick. */
export const pickedLineUrl = (id: string, pick: string) => `#logs/${encode(id)}?pick=${encode(pick)}`;
export const flowUrl = (flow: string, kanban?: string) => `#flow/${encode(flow)}${kanban ? `/${encode(kanban)}` : ""}`;
export const sendUrl = (service?: string) => `#send${service ? `/${encode(service)}` : ""}`;
export const DEVICES_URL = "#devices";
export const HEALTH_URL = "#health";
export const DISK_URL = "#disk";
export const fileUrl = (service?: string) => `#file${service ? `/${encode(service)}` : ""}`;
export const revisionUrl = (id: string) => `#file//${encode(id)}`;
export const serviceUrl = (id: string) => `#service/${encode(id)}`;
export const alarmHistoryUrl = (thing = "") => `#alarm-history/${encode(thing)}`;
export const machineUrl = ({ service, thing, by }: MachineName) => `#machine/${encode(service)}/${encode(thing)}?${encode(by)}`;
export const edgeUrl = (from: string, to: string) => `#edge/${encode(from)}/${encode(to)}`;

/** The DOM ids of a service's box, a pick's row and a log line. */
export const boxId = (id: string) => `box-${id}`;
export const rowId = (pick: string) => `pick-${pick}`;
export const lineId = (id: string) => `line-${id}`;

function decodeOrNull(text: string | undefined): string | null {
  try {
    return text ? decodeURIComponent(text) : null;
  } catch {
    return null;
  }
}

export function parseRoute(hash: string): Route {
  const [path = "", query = ""] = hash.replace(/^#/, "").split(/\?(.*)/s);
  const [page, first, second] = path.split("/");
  if (page === "parked" || page === "alarms" || page === "history" || page === "fleet" || page === "rollout") return { page };
  const params = parseTrendParams(hash);
  if (params) return { page: "trend", params };
  if (page === "kanban") return { page, search: parseKanbanSearch(query) };
  const [id, subId] = [decodeOrNull(first), decodeOrNull(second)];
  if (page === "alarm-history") return { page, thing: id ?? "" };
  if (page === "machine" && id) return { page, machine: { service: id, thing: subId ?? "", by: decodeOrNull(query) ?? "" } };
  if (page === "logs") return logsRoute(id, subId, query);
  if (page === "flow" && id) return { page, flow: id, kanban: subId };
  if ((page === "queue" || page === "cycle") && id) return { page, service: id };
  if (page === "send") return { page, service: id };
  if (page === "devices" || page === "disk" || page === "health") return { page };
  if (page === "file") return { page, serviceName: id, revision: subId };
  return {
    page: "pipeline",
    service: page === "service" ? id : null,
    edge: page === "edge" && id && subId ? { from: id, to: subId } : null,
  };
}

/** Parses a route under `#logs`. Line ids are numeric, so they can't collide with the names of the subpages. */
function logsRoute(id: string | null, subId: string | null, query: string): Route {
  const search = parseLineSearch(query);
  if (id === "pick" || id === "muted") return { page: "picks", muted: id === "muted", pick: subId };
  if (id === "rules") return { page: "rules" };
  if (!id && isEmptySearch(search)) return { page: "picks", muted: false, pick: null };
  return { page: "logs", search, line: id === "all" ? null : id, pick: new URLSearchParams(query).get("pick") };
}

/** Returns the URL of the parent page, which the Esc key opens. `lastSearchUrl` is the URL of the latest kanban search. */
export function parentUrl(route: Route, lastSearchUrl: string): string {
  switch (route.page) {
    case "logs":
      return route.pick ? pickUrl(route.pick) : route.line ? logsUrl(route.search) : PICKS_URL;
    case "picks":
      return route.pick && route.muted ? MUTED_PICKS_URL : route.pick || route.muted ? PICKS_URL : PIPELINE_URL;
    case "queue":
    case "cycle":
      return serviceUrl(route.service);
    case "rollout":
      return FLEET_URL;
    case "rules":
      return PICKS_URL;
    case "file":
      return route.revision ? fileUrl() : PIPELINE_URL;
    case "flow":
    case "send":
      return lastSearchUrl;
    default:
      return PIPELINE_URL;
  }
}

export function navigate(url: string) {
  location.assign(url);
}

function onHashChange(listener: () => void) {
  window.addEventListener("hashchange", listener);
  return () => window.removeEventListener("hashchange", listener);
}

export const useHash = () => useSyncExternalStore(onHashChange, () => location.hash);
