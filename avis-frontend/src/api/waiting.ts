import { change, read, readKanban } from "./calls";
import type { LoggedKanban } from "./records";
import type * as Api from "./schemas";
import type { View } from "./view";

/** What the log knows of the kanban that wait for a microservice. */
export type Waiting = View<Api.WaitingSearchWaitingKanban, "behind" | "missing" | "workMs" | "arrivalsPerMinute", {
  /** The oldest first; `since` is when it entered the queue. */
  kanban: { kanban: LoggedKanban; since: string }[];
  /** Whether the first of them is known to be the first of the queue. An older worker does not say. */
  headFound?: boolean;
}>;

const part = encodeURIComponent;

export const waiting = async (service: string, query: string) => (await readKanban(`api/kanban/waiting/${part(service)}?${query}`)) as Waiting;

interface Emptying {
  running: boolean;
  count: number;
  trouble: string;
}

const ASK_EVERY = 500;

/** Sets aside or drops all that wait, and resolves when AION is done. */
export async function empty(service: string, how: "set-aside" | "drop"): Promise<Emptying> {
  const path = `api/services/${part(service)}/waiting`;
  await change(`${path}/${how}`, "POST");
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, ASK_EVERY));
    const state = await read<Emptying>(`${path}/emptying`);
    if (!state.running) return state;
  }
}
