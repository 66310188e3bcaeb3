import type { ParkedCounts } from "../model/parked";
import { RequestError, dropOldestParked, errorMessage } from "./calls";
import type { ParkedQueue } from "./records";

export interface BulkResult {
  /** The number of kanban that this call resent or deleted. It excludes kanban that were already gone (404). */
  removedCount: number;
  /** The last error message, or empty if there was no error. A 404 does not count as an error. */
  lastError: string;
}

/**
 * Resends or deletes dead letters one by one. Continues if a kanban is rejected by its target (409) or is already gone (404). Stops at any
 * other error.
 *
 * @param onRemoved called for each kanban that has left the queue
 * @param signal aborts after the current request
 */
export async function applyToEach(
  action: (id: string) => Promise<unknown>,
  ids: Iterable<string> | AsyncIterable<string>,
  onRemoved: (id: string) => void,
  signal: AbortSignal,
): Promise<BulkResult> {
  const result: BulkResult = { removedCount: 0, lastError: "" };
  for await (const id of ids) {
    if (signal.aborted) break;
    try {
      await action(id);
      result.removedCount++;
      onRemoved(id);
    } catch (error) {
      const status = error instanceof RequestError ? error.status : 0;
      // Another user has already handled this kanban.
      if (status === 404) onRemoved(id);
      else result.lastError = errorMessage(error);
      if (status !== 404 && status !== 409) break;
    }
  }
  return result;
}

/**
 * Yields at most `total` ids from a list that shows only the oldest dead letters, and so reveals more as they leave. Yields each id once,
 * because a resent kanban may fail again.
 */
export async function* idsInBatches(list: () => Promise<{ id: string }[]>, total: number) {
  const seen = new Set<string>();
  for (let previousSize = -1; seen.size > previousSize; ) {
    previousSize = seen.size;
    for (const { id } of await list()) if (seen.size < total && !seen.has(id) && seen.add(id)) yield id;
  }
}

/** The number of dead letters that one request deletes, so that the user sees progress and can cancel. */
const DROP_BATCH = 2_000;

/** Deletes the counted dead letters of each microservice, but none that have arrived since. */
export async function dropCounted(queue: ParkedQueue, counts: ParkedCounts, onProgress: (removedCount: number) => void, signal: AbortSignal): Promise<BulkResult> {
  let removedCount = 0;
  for (const [service, { count }] of Object.entries(counts)) {
    for (let left = count; left > 0 && !signal.aborted; left -= DROP_BATCH) {
      onProgress((removedCount += await dropOldestParked(queue, service, Math.min(left, DROP_BATCH))));
    }
  }
  return { removedCount, lastError: "" };
}
