import { read } from "./calls";
import type * as Api from "./schemas";
import type { View } from "./view";

/** One value for each period, the oldest first. Rates are kanban a second; `waiting` is the most at one time. */
export type ServiceDay = Api.LastDayServiceDay;

export type LastDay = View<Api.LastDay, "from" | "periodSeconds" | "watched", {
  services: ServiceDay[];
}>;

/** @param service only this one; empty for all */
export const lastDay = (service = "") => read<LastDay>(`api/board/history?service=${encodeURIComponent(service)}`);
