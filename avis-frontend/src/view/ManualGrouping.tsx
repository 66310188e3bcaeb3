import * as api from "../api/picks";
import type { LogPick } from "../api/records";
import { splitPattern } from "../model/picks";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { CallButton } from "./CallButton";

interface ManualGroupingProps {
  pick: LogPick;
  /** Called after the groups have changed. Null for a read-only user. */
  onRegrouped: (() => void) | null;
}

/** Shows how a user has merged or split a pick (a group of important log lines), with buttons to undo that. */
export function ManualGrouping({ pick: { group, merged, split }, onRegrouped }: ManualGroupingProps) {
  const words = useWords();
  return (
    <>
      {merged.length > 0 && (
        <div className="by-hand">
          <p>{words.picks.merged}</p>
          <ul>
            {merged.map((pattern, index) => (
              <li key={index}>
                <code>{escapeHidden(pattern)}</code>
              </li>
            ))}
          </ul>
          {onRegrouped && (
            <CallButton call={() => api.undoMerge(group)} onDone={onRegrouped}>
              {words.picks.undoMerge}
            </CallButton>
          )}
        </div>
      )}
      {split && (
        <div className="by-hand">
          <p>
            {words.picks.wasSplit}{" "}
            <code>
              {splitPattern(escapeHidden(split.pattern)).map(({ text, position }) => [position > 0 && " ", position === split.position ? <mark key={position}>{text}</mark> : text])}
            </code>
          </p>
          {onRegrouped && (
            <CallButton call={() => api.undoSplit(split.group)} onDone={onRegrouped}>
              {words.picks.undoSplit}
            </CallButton>
          )}
        </div>
      )}
    </>
  );
}
