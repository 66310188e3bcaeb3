import type { ShowAlarm, ShowCoverage } from "@aion/page";
import { deviceUrl } from "./address";
import { sendChange, fetchJson, fetchExactJson } from "./calls";
import type { RaisedAlarm } from "./pages";
import { getCurrentUser } from "./session";
import type * as Api from "./schemas";

/** An alarm with its state. A worker on an earlier AION release may send only the fields of `RaisedAlarm`. */
export interface ListedAlarm extends RaisedAlarm {
  /** The worker that has the alarm. Absent for the device being shown. */
  device?: string;
  /** The number of the rule's instance. */
  number?: number;
  /** The microservice whose kanban raised the alarm, or empty if unknown. */
  sender?: string;
  /** The number or boolean that raised the alarm. */
  value?: unknown;
  /** The time at which `value` was measured, in epoch milliseconds. */
  measured?: number | null;
  state?: "raised" | "cleared" | "shelved";
  priority?: ShowAlarm["priority"];
  /** Who acknowledged the alarm, and when. */
  seen?: { user: string; at: string } | null;
  /** Set while the alarm is shelved (temporarily suppressed). */
  shelved?: { user: string; until: string; reason: string } | null;
}

/** A "thing" whose next value is overdue. A thing is the item, such as a machine, that a dashboard shows as one tile or row. */
export type SilentThing = Api.PagesSilentThing;

const ALL_ALARMS_PATH = "api/board/alarms?all=true";

/** Fetches the alarms that are raised, shelved, or cleared but unacknowledged. */
export const fetchAlarms = async () => (await fetchExactJson(ALL_ALARMS_PATH)) as ListedAlarm[];

/** Fetches the alarms of all workers, and the names of the workers that responded. */
export async function fetchWorkerAlarms() {
  // The device `*` queries all devices. Skip the first response, which is the master's own.
  const responses = ((await fetchExactJson(deviceUrl(ALL_ALARMS_PATH, "*"))) as { device: string; status: number; body: ListedAlarm[] }[]).slice(1).filter(({ status }) => status === 200);
  return { respondingWorkers: responses.map(({ device }) => device), alarms: responses.flatMap(({ device, body }) => body.map((alarm) => ({ ...alarm, device }))) };
}

/** Fetches which limits each rule is checking, optionally including the workers that respond. */
export async function fetchCoverage(withWorkers: boolean) {
  const path = "api/board/coverage";
  if (!withWorkers) return fetchJson<ShowCoverage[]>(path);
  const responses = await fetchJson<{ device: string; status: number; body: ShowCoverage[] }[]>(deviceUrl(path, "*"));
  return responses.flatMap(({ device, status, body }) => (status === 200 ? body.map((rule) => ({ ...rule, device })) : []));
}

/**
 * Sends an operator's action on an alarm. `seen` acknowledges the alarm, and `shelve` suppresses it for `shelving.duration`. `forget` makes
 * the rule stop tracking the alarm's subject, such as a machine. AION identifies the alarm by its rule (`service`, `number`), its subject
 * (`by`) and its start (`since`).
 */
export const actOnAlarm = (action: "seen" | "shelve" | "unshelve" | "forget", { device, service, number, by, since }: ListedAlarm, shelving?: { duration: string; reason: string }) =>
  sendChange(deviceUrl(`api/board/alarms/${action}`, device), "POST", JSON.stringify({ service, number, by, since, user: getCurrentUser()?.name ?? "", ...shelving }));

export const fetchSilentThings = () => fetchJson<SilentThing[]>("api/pages/silent");

/** Removes a tile or row from the dashboards until it sends values again. */
export const forgetThing = ({ field, name }: SilentThing) => sendChange(`api/pages/forget?${new URLSearchParams({ field, name })}`, "POST");
