import { useRef } from "react";
import { parked } from "../api/calls";
import type { Parked, Service } from "../api/records";
import { waiting } from "../api/waiting";
import type { Live } from "../model/live";
import { waitingQuery } from "../model/waiting";
import { usePolled } from "./usePolled";

/** Each request may read the log for up to 2 s. */
const POLL_MS = 5_000;

/** Polls the kanban in a microservice's queue. Refreshes immediately when the queue changes between empty and non-empty. */
export function useWaiting(name: string, services: readonly Service[], live: Live) {
  const counts = live.nodes.get(name)?.counts;
  const dead = useRef({ count: 0, all: [] as Parked[] });
  const load = async () => {
    if (!counts?.waiting) return undefined;
    // The queue's content is reconstructed from the log. The log does not show that dead letters have left the queue, so the query names
    // them. Reading the dead-letter queue is expensive, so read it again only when its count changes.
    if (dead.current.count !== live.facts.dead) dead.current = { count: live.facts.dead, all: live.facts.dead > 0 ? await parked("dead") : [] };
    return waiting(name, waitingQuery(name, services, counts.lines, live.at, dead.current.all));
  };
  return usePolled(`waiting ${name} ${Boolean(counts?.waiting)}`, load, POLL_MS);
}
