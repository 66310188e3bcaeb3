import type { MachineName } from "@aion/page";
import { useSyncExternalStore } from "react";
import { isEmptySearch, lineSearchOf, queryOf, searchOf, type LineSearch, type Search } from "../model/search";
import { parseTrendAddress, type TrendAddress } from "../model/trend";

/** The page that the URL fragment selects. Keeping it in the URL makes every page linkable and supports the browser's back button. */
export type Route =
  | { page: "pipeline"; service: string | null; edge: { from: string; to: string } | null }
  /** The dead letters: kanban (messages) that failed or matched no route. */
  | { page: "parked" }
  | { page: "alarms" }
  | { page: "alarm-history"; thing: string }
  | { page: "machine"; machine: MachineName }
  | { page: "trend"; address: TrendAddress }
  /** The queue of a microservice. */
  | { page: "queue"; service: string }
  /** The cycle timing of a microservice. */
  | { page: "cycle"; service: string }
  | { page: "history" }
  /** The workers of a master, and the latest rollout to them. */
  | { page: "fleet" }
  | { page: "rollout" }
  | { page: "kanban"; search: Search }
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
  | { page: "file"; part: string | null; revision: string | null };

const encode = encodeURIComponent;
const withQuery = (address: string, search: Parameters<typeof queryOf>[0]) => {
  const query = queryOf(search);
  return query ? `${address}?${query}` : address;
};
export const toPipeline = "#";
export const toParked = "#parked";
export const toAlarms = "#alarms";
export const toQueue = (service: string) => `#queue/${encode(service)}`;
export const toCycle = (service: string) => `#cycle/${encode(service)}`;
export const toHistory = "#history";
export const toFleet = "#fleet";
export const toRollout = "#rollout";
/** Returns the URL of a worker's page, served through the master. An empty name gives the master's own page, even from a worker's page. */
export const toWorker = (name: string, page = toPipeline) => `./${name && `?worker=${encode(name)}`}${page}`;
export const toKanban = "#kanban";
export const toSearch = (search: Search) => withQuery(toKanban, search);
export const toPicks = "#logs";
export const toMuted = "#logs/muted";
export const toRules = "#logs/rules";
export const toPick = (id: string, muted = false) => `${muted ? toMuted : "#logs/pick"}/${encode(id)}`;
export const toLogs = (search: Partial<LineSearch> = {}) => (isEmptySearch(search) ? "#logs/all" : withQuery("#logs", search));
/** Returns the URL of a log line's context. `search` is the search that found the line. */
export const toLine = (id: string, search: Partial<LineSearch>) => withQuery(`#logs/${encode(id)}`, search);
/** Returns the URL of a log line's context when it is opened from a pick. */
export const toPickedLine = (id: string, pick: string) => `#logs/${encode(id)}?pick=${encode(pick)}`;
export const toFlow = (flow: string, kanban?: string) => `#flow/${encode(flow)}${kanban ? `/${encode(kanban)}` : ""}`;
export const toSend = (service?: string) => `#send${service ? `/${encode(service)}` : ""}`;
export const toDevices = "#devices";
export const toHealth = "#health";
export const toDisk = "#disk";
export const toFile = (service?: string) => `#file${service ? `/${encode(service)}` : ""}`;
export const toRevision = (id: string) => `#file//${encode(id)}`;
export const toService = (id: string) => `#service/${encode(id)}`;
export const toAlarmHistory = (thing = "") => `#alarm-history/${encode(thing)}`;
export const toMachine = ({ service, thing, by }: MachineName) => `#machine/${encode(service)}/${encode(thing)}?${encode(by)}`;
export const toEdge = (from: string, to: string) => `#edge/${encode(from)}/${encode(to)}`;

/** The DOM ids of a service's box, a pick's row and a log line. */
export const boxId = (id: string) => `box-${id}`;
export const rowId = (pick: string) => `pick-${pick}`;
export const lineId = (id: string) => `line-${id}`;

function decoded(text: string | undefined): string | null {
  try {
    return text ? decodeURIComponent(text) : null;
  } catch {
    return null;
  }
}

export function routeOf(hash: string): Route {
  const [path = "", query = ""] = hash.replace(/^#/, "").split(/\?(.*)/s);
  const [page, first, second] = path.split("/");
  if (page === "parked" || page === "alarms" || page === "history" || page === "fleet" || page === "rollout") return { page };
  const address = parseTrendAddress(hash);
  if (address) return { page: "trend", address };
  if (page === "kanban") return { page, search: searchOf(query) };
  const [id, subId] = [decoded(first), decoded(second)];
  if (page === "alarm-history") return { page, thing: id ?? "" };
  if (page === "machine" && id) return { page, machine: { service: id, thing: subId ?? "", by: decoded(query) ?? "" } };
  if (page === "logs") return logsRoute(id, subId, query);
  if (page === "flow" && id) return { page, flow: id, kanban: subId };
  if ((page === "queue" || page === "cycle") && id) return { page, service: id };
  if (page === "send") return { page, service: id };
  if (page === "devices" || page === "disk" || page === "health") return { page };
  if (page === "file") return { page, part: id, revision: subId };
  return {
    page: "pipeline",
    service: page === "service" ? id : null,
    edge: page === "edge" && id && subId ? { from: id, to: subId } : null,
  };
}

/** Parses a route under `#logs`. Line ids are numeric, so they can't collide with the names of the subpages. */
function logsRoute(id: string | null, subId: string | null, query: string): Route {
  const search = lineSearchOf(query);
  if (id === "pick" || id === "muted") return { page: "picks", muted: id === "muted", pick: subId };
  if (id === "rules") return { page: "rules" };
  if (!id && isEmptySearch(search)) return { page: "picks", muted: false, pick: null };
  return { page: "logs", search, line: id === "all" ? null : id, pick: new URLSearchParams(query).get("pick") };
}

/** Returns the URL of the parent page, which the Esc key opens. `lastSearch` is the URL of the latest kanban search. */
export function parentUrl(route: Route, lastSearch: string): string {
  switch (route.page) {
    case "logs":
      return route.pick ? toPick(route.pick) : route.line ? toLogs(route.search) : toPicks;
    case "picks":
      return route.pick && route.muted ? toMuted : route.pick || route.muted ? toPicks : toPipeline;
    case "queue":
    case "cycle":
      return toService(route.service);
    case "rollout":
      return toFleet;
    case "rules":
      return toPicks;
    case "file":
      return route.revision ? toFile() : toPipeline;
    case "flow":
    case "send":
      return lastSearch;
    default:
      return toPipeline;
  }
}

export function navigate(address: string) {
  location.assign(address);
}

function onHash(listener: () => void) {
  window.addEventListener("hashchange", listener);
  return () => window.removeEventListener("hashchange", listener);
}

export const useHash = () => useSyncExternalStore(onHash, () => location.hash);
