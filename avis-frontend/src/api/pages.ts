import type { Curve } from "@aion/page";
import { call } from "./calls";
import type * as Api from "./schemas";

/** An alarm that a rule has raised and not cleared. */
export type RaisedAlarm = Pick<Api.AlarmAlarm, "service" | "text" | "since" | "by">;

export const alarms = async () => (await (await call("api/board/alarms")).json()) as RaisedAlarm[];

/** Fails with 404 for a field that no page has as a `curve`. */
export const curve = async (service: string, field: string, span: number) =>
  (await (await call(`api/curve?${new URLSearchParams({ service, field, span: `${span}` })}`)).json()) as Curve;
