import type { Curve } from "@aion/page";
import { read } from "./calls";
import type * as Api from "./schemas";

/** An alarm that a rule has raised and not cleared. */
export type RaisedAlarm = Pick<Api.AlarmAlarm, "service" | "text" | "since" | "by">;

export const alarms = () => read<RaisedAlarm[]>("api/board/alarms");

/** Fails with 404 for a field that no page has as a `curve`. */
export const curve = (service: string, field: string, span: number) =>
  read<Curve>(`api/curve?${new URLSearchParams({ service, field, span: `${span}` })}`);
