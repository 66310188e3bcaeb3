import { useState } from "react";
import { errorMessage } from "../api/calls";
import * as api from "../api/picks";
import type { LogPick } from "../api/records";
import { useWords } from "../words";
import { ErrorMessage } from "./ErrorMessage";
import { RegroupForms } from "./RegroupForms";

const MUTE_DURATIONS = ["1h", "1d", "ever"] as const;

interface PickActionsProps {
  pick: LogPick;
  /** The picks that this one can be merged with. */
  mergeCandidates: readonly LogPick[];
  /** Called after the pick was acknowledged or muted, with a status message and a function that undoes the action. */
  onDismissed: (notice: string, undo: () => Promise<unknown>) => void;
  /** Called after groups were merged or split. */
  onRegrouped: () => void;
}

/** Lets a signed-in operator acknowledge, mute or regroup a pick (a group of important log lines). */
export function PickActions({ pick, mergeCandidates, onDismissed, onRegrouped }: PickActionsProps) {
  const words = useWords();
  const { id, service } = pick;
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState("");
  const runAction = async (call: () => Promise<unknown>, onDone: () => void) => {
    setBusy(true);
    setFailure("");
    try {
      await call();
      onDone();
    } catch (error) {
      setFailure(errorMessage(error));
    }
    setBusy(false);
  };
  return (
    <>
      <div className="act">
        <button
          type="button"
          disabled={busy}
          onClick={() => void runAction(() => api.acknowledge(id), () => onDismissed(words.picks.readNotice(service), () => api.unacknowledge(id)))}
        >
          {words.picks.markAsRead}
        </button>
        <span role="group" aria-label={words.picks.mute}>
          <span>{words.picks.mute}</span>
          {MUTE_DURATIONS.map((duration) => (
            <button
              key={duration}
              type="button"
              className="plain"
              disabled={busy}
              onClick={() =>
                void runAction(
                  () => api.mute(id, duration === "ever" ? "" : duration),
                  () => onDismissed(words.picks.mutedNotice(service, words.picks.muteFor[duration]), () => api.unmute(id)),
                )
              }
            >
              {words.picks.muteFor[duration]}
            </button>
          ))}
        </span>
      </div>
      <ErrorMessage text={failure} />
      {pick.pattern && <RegroupForms pick={pick} mergeCandidates={mergeCandidates} busy={busy} regroup={(call) => void runAction(call, onRegrouped)} />}
    </>
  );
}
