import { useRef } from "react";
import { fetchParked } from "../api/calls";
import type { Parked, Service } from "../api/records";
import { fetchQueueContents } from "../api/waiting";
import type { LiveState } from "../model/live";
import { queueQuery } from "../model/waiting";
import { usePolled } from "./usePolled";

/** Each request may read the log for up to 2 s. */
const POLL_INTERVAL_MS = 5_000;

/** Polls the kanban in a microservice's queue. Refreshes immediately when the queue changes between empty and non-empty. */
export function useWaiting(name: string, services: readonly Service[], live: LiveState) {
  const counts = live.nodes.get(name)?.counts;
  const deadLetters = useRef({ key: "", entries: [] as Parked[] });
  const load = async () => {
    if (!counts?.waiting) return undefined;
    // The queue's content is reconstructed from the log. The log does not show that a dead-lettered kanban has left its queue, so the query
    // lists the dead letters. Reading the dead-letter queue is expensive, so read it again only when its count changes.
    const key = `${name} ${live.facts.dead}`;
    if (deadLetters.current.key !== key) deadLetters.current = { key, entries: live.facts.dead > 0 ? await fetchParked("dead", { service: name, newest: "true" }) : [] };
    return fetchQueueContents(name, queueQuery(name, services, counts.perInstance, live.at, deadLetters.current.entries));
  };
  return usePolled(`waiting ${name} ${Boolean(counts?.waiting)}`, load, POLL_INTERVAL_MS);
}
