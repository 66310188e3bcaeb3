import { fetchJson } from "./calls";
import type * as Api from "./schemas";
import type { View } from "./view";

/** One value per period, oldest first. Rates are in kanban per second, and `waiting` is the peak queue length. */
export type ServiceDay = Api.LastDayServiceDay;

export type LastDay = View<Api.LastDay, "from" | "periodSeconds" | "watched", {
  services: ServiceDay[];
}>;

/** Fetches the last day's traffic of one service, or of all services by default. */
export const fetchLastDay = (service = "") => fetchJson<LastDay>(`api/board/history?service=${encodeURIComponent(service)}`);
