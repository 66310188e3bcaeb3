import type { Curve } from "@aion/page";
import { call } from "./calls";

/** A page of services.yml. */
export interface UserPage {
  name: string;
  /** Why it is not served; empty if it is. */
  problem: string;
}

/** An alarm that a rule has raised and not cleared. */
export interface RaisedAlarm {
  service: string;
  text: string;
  since: string;
  by: Record<string, unknown>;
}

export const pages = async () => (await (await call("api/pages")).json()) as UserPage[];

export const alarms = async () => (await (await call("api/board/alarms")).json()) as RaisedAlarm[];

/** Fails with 404 for a field that no page has as a `curve`. */
export const curve = async (service: string, field: string, span: number) =>
  (await (await call(`api/curve?${new URLSearchParams({ service, field, span: `${span}` })}`)).json()) as Curve;
