import { fetchJson } from "./calls";
import type * as Api from "./schemas";
import type { View } from "./view";

/**
 * One service's traffic, with one value per period, oldest first.
 *
 * @property handled the input rate, in kanban per second
 * @property finished the output rate, in kanban per second
 * @property waiting the peak queue length
 */
export type ServiceDay = Api.LastDayServiceDay;

/** The traffic of the last 24 hours, in equal periods. `watched` says for each period whether AION was running. */
export type LastDay = View<Api.LastDay, "from" | "periodSeconds" | "watched", {
  services: ServiceDay[];
}>;

/** Fetches the last day's traffic of one service, or of all services by default. */
export const fetchLastDay = (service = "") => fetchJson<LastDay>(`api/board/history?service=${encodeURIComponent(service)}`);
