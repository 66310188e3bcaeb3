import { useEffect, useState } from "react";
import { errorMessage } from "../api/calls";
import { runTrial, type TrialEvent, type TrialRequest } from "../api/trial";
import { hasEnded, type Trial } from "../model/trial";

/**
 * Performs a dry run, which replays logged kanban through a changed services.yml. Changing the request, passing null or unmounting aborts
 * the run.
 *
 * @param abortedMessage the error message for a dry run that ends without a result
 */
export function useTrial(request: TrialRequest | null, abortedMessage: string): Trial | null {
  const [trial, setTrial] = useState<Trial | null>(null);
  useEffect(() => {
    if (!request) return;
    const controller = new AbortController();
    let latestTrial: Trial = { request, event: null };
    const onEvent = (event: TrialEvent) => {
      if (controller.signal.aborted || hasEnded(latestTrial)) return;
      latestTrial = { request, event };
      setTrial(latestTrial);
    };
    runTrial(request, controller.signal, onEvent).then(
      // The request has finished. If the run has already reported its end, `onEvent` ignores this failure. Otherwise the empty text becomes
      // `abortedMessage` below.
      () => onEvent({ failure: "" }),
      (error) => onEvent({ failure: errorMessage(error) }),
    );
    return () => controller.abort();
  }, [request]);
  if (!request) return null;
  const event = trial?.request === request ? trial.event : null;
  return { request, event: event && "failure" in event ? { failure: event.failure || abortedMessage } : event };
}
