import type { AlarmHistory, Curve, MachineName, MachineTags, Trend, TrendQuestion } from "@aion/page";
import { fieldOf, toQueryString } from "../model/trend";
import { setTimeZone } from "../words/plantTime";
import { fetchJson, fetchExactJson } from "./calls";
import type * as Api from "./schemas";

/** An alarm that an alarm rule has raised and not cleared. `by` identifies the alarm's subject, as in `{ machine: "press1" }`. */
export type RaisedAlarm = Pick<Api.AlarmAlarm, "service" | "text" | "since" | "by">;

export const fetchRaisedAlarms = () => fetchJson<RaisedAlarm[]>("api/board/alarms");

/** Fetches the plant's pages, machines and time zone. Also makes the UI show all times in that zone. */
export async function fetchPlant() {
  const plant = await fetchJson<Api.PagesPlant>("api/pages/plant");
  setTimeZone(plant.timeZone);
  return plant;
}

/**
 * Fetches the settings of a machine's tags (its variables). `thing` names the machine if the service reads several.
 *
 * In the result, `settingsOf(tag)` returns a tag's alarm limits and unit. For a service that sends only changes, `hold` is the maximum
 * interval between two readings, in milliseconds. `renamed` has the former names of services, under which the log has older values.
 * `sources` has the connectors whose outages are gaps.
 */
async function fetchTagFacts({ service, thing }: MachineName) {
  const { hold, renamed, sources, limits, units } = await fetchJson<Api.TagTagFacts>(`api/board/tags/${encodeURIComponent(service)}?${toQueryString({ machine: thing || service })}`);
  const settingsOf = (tag: string) => {
    const field = fieldOf(tag);
    return { limits: limits.filter((limit) => limit.field === field), unit: (Object.hasOwn(units, field) && units[field]) || "" };
  };
  return { hold, renamed, sources, settingsOf };
}

/** The requests of the trend views. Values come from the kanban log; limits and alarms come from the alarm rules. */
export const trendCalls = {
  async trend(query: TrendQuestion): Promise<Trend> {
    const { hold, renamed, sources, settingsOf } = await fetchTagFacts(query);
    return { ...(await fetchJson<Trend>(`api/kanban/trend?${toQueryString({ ...query, hold, renamed, sources })}`)), ...settingsOf(query.field) };
  },
  async tags(machine: MachineName): Promise<MachineTags> {
    const { renamed, settingsOf } = await fetchTagFacts(machine);
    const machineTags = (await fetchExactJson(`api/kanban/tags?${toQueryString({ ...machine, renamed })}`)) as MachineTags;
    return { ...machineTags, tags: machineTags.tags.map((tag) => ({ ...tag, ...settingsOf(tag.field) })) };
  },
  alarms: (query = {}) => fetchJson<AlarmHistory>(`api/pages/alarms?${toQueryString(query)}`),
};

/** Fetches a field's history. Fails with 404 unless a page shows the field as a `curve`. */
export const fetchCurve = (service: string, field: string, spanMs: number) =>
  fetchJson<Curve>(`api/curve?${new URLSearchParams({ service, field, span: `${spanMs}` })}`);
