import { RequestError, errorMessage } from "./calls";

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
  ids: readonly string[],
  onRemoved: (id: string) => void,
  signal: AbortSignal,
): Promise<BulkResult> {
  const result: BulkResult = { removedCount: 0, lastError: "" };
  for (const id of ids) {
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
