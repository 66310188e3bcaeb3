import { sendChange, fetchJson, fetchExactJson } from "./calls";
import type { LoggedKanban } from "./records";
import type * as Api from "./schemas";
import type { View } from "./view";

/**
 * The kanban that are queued for a microservice, as reconstructed from the log.
 *
 * @property behind the number of further queued kanban that were found in the log but are not listed
 * @property missing the number of queued kanban that were not found in the log
 * @property workMs the microservice's median processing time, or null if unknown
 */
export type QueueContents = View<Api.WaitingSearchWaitingKanban, "behind" | "missing" | "workMs" | "arrivalsPerMinute", {
  /** Oldest first. `since` is when a kanban entered the queue. */
  kanban: { kanban: LoggedKanban; since: string }[];
  /** Whether the first entry is known to be the head of the queue. Older workers omit it. */
  headFound?: boolean;
}>;

const encode = encodeURIComponent;

export const fetchQueueContents = async (service: string, query: string) => (await fetchExactJson(`api/kanban/waiting/${encode(service)}?${query}`)) as QueueContents;

interface EmptyingStatus {
  running: boolean;
  count: number;
  /** The error message, or empty. */
  trouble: string;
}

const POLL_INTERVAL_MS = 500;

/** Sets aside or deletes all queued kanban, and resolves when AION has finished. */
export async function emptyQueue(service: string, action: "set-aside" | "drop"): Promise<EmptyingStatus> {
  const path = `api/services/${encode(service)}/waiting`;
  await sendChange(`${path}/${action}`, "POST");
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    const status = await fetchJson<EmptyingStatus>(`${path}/emptying`);
    if (!status.running) return status;
  }
}
