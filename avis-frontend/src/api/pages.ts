import type { AlarmHistory, Curve, MachineName, MachineTags, Trend, TrendQuestion } from "@aion/page";
import { fieldOf, queryOf } from "../model/trend";
import { setTimeZone } from "../words/plantTime";
import { read, readKanban } from "./calls";
import type * as Api from "./schemas";

/** An alarm that a rule has raised and not cleared. */
export type RaisedAlarm = Pick<Api.AlarmAlarm, "service" | "text" | "since" | "by">;

export const alarms = () => read<RaisedAlarm[]>("api/board/alarms");

/** Fetches the plant's pages, machines and time zone. Also makes the page show all times in that zone. */
export async function plant() {
  const found = await read<Api.PagesPlant>("api/pages/plant");
  setTimeZone(found.timeZone);
  return found;
}

/**
 * Fetches the settings of a machine's tags (its variables). `thing` names the machine if the service reads several.
 *
 * In the result, `settingsOf(tag)` returns a tag's alarm limits and unit. `hold` applies to a service that sends only changes: it is the
 * longest time between two readings, in milliseconds.
 */
async function fetchTagFacts({ service, thing }: MachineName) {
  const { hold, limits, units } = await read<Api.TagTagFacts>(`api/board/tags/${encodeURIComponent(service)}?${queryOf({ machine: thing || service })}`);
  const of = (tag: string) => {
    const field = fieldOf(tag);
    return { limits: limits.filter((limit) => limit.field === field), unit: (Object.hasOwn(units, field) && units[field]) || "" };
  };
  return { hold, of };
}

/** The requests of the trend views. Values come from the kanban log; limits and alarms come from all rules. */
export const trendCalls = {
  async trend(question: TrendQuestion): Promise<Trend> {
    const { hold, of } = await fetchTagFacts(question);
    return { ...(await read<Trend>(`api/kanban/trend?${queryOf({ ...question, hold })}`)), ...of(question.field) };
  },
  async tags(machine: MachineName): Promise<MachineTags> {
    const [{ of }, found] = await Promise.all([fetchTagFacts(machine), readKanban(`api/kanban/tags?${queryOf(machine)}`) as Promise<MachineTags>]);
    return { ...found, tags: found.tags.map((tag) => ({ ...tag, ...of(tag.field) })) };
  },
  alarms: (question = {}) => read<AlarmHistory>(`api/pages/alarms?${queryOf(question)}`),
};

/** Fetches a field's history. Fails with 404 unless a page shows the field as a `curve`. */
export const curve = (service: string, field: string, span: number) =>
  read<Curve>(`api/curve?${new URLSearchParams({ service, field, span: `${span}` })}`);
