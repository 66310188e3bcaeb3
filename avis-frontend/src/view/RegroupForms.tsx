import { useState } from "react";
import * as api from "../api/picks";
import type { LogPick } from "../api/records";
import { splitPattern } from "../model/picks";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";

interface RegroupFormsProps {
  pick: LogPick;
  /** The picks (groups of important log lines) that this pick can be merged with. */
  mergeCandidates: readonly LogPick[];
  busy: boolean;
  regroup: (call: () => Promise<unknown>) => void;
}

/** Lets the user correct the automatic grouping of log lines by merging two groups or splitting one. */
export function RegroupForms({ pick, mergeCandidates, busy, regroup }: RegroupFormsProps) {
  const words = useWords();
  const { group, pattern } = pick;
  const [mergeTarget, setMergeTarget] = useState("");
  const [splitPosition, setSplitPosition] = useState("");
  const variableWords = splitPattern(pattern).filter(({ varies }) => varies);
  return (
    <details>
      <summary className="link">{words.picks.grouping}</summary>
      {mergeCandidates.length > 0 && (
        <form
          className="act"
          onSubmit={(event) => {
            event.preventDefault();
            regroup(() => api.mergeGroups([group, mergeTarget]));
          }}
        >
          <label>
            {words.picks.mergeWith}
            <select value={mergeTarget} required onChange={({ target }) => setMergeTarget(target.value)}>
              <option value="" />
              {mergeCandidates.map((candidate) => (
                <option key={candidate.id} value={candidate.group}>
                  {truncate(candidate.text)}
                </option>
              ))}
            </select>
          </label>
          <button type="submit" className="plain" disabled={busy || !mergeTarget}>
            {words.picks.merge}
          </button>
        </form>
      )}
      {variableWords.length > 0 && (
        <form
          className="act"
          onSubmit={(event) => {
            event.preventDefault();
            regroup(() => api.splitGroup(group, Number(splitPosition)));
          }}
        >
          <label>
            {words.picks.splitBy}
            <select value={splitPosition} required onChange={({ target }) => setSplitPosition(target.value)}>
              <option value="" />
              {variableWords.map(({ position }) => (
                <option key={position} value={position}>
                  {wordInContext(pattern, position)}
                </option>
              ))}
            </select>
          </label>
          <button type="submit" className="plain" disabled={busy || !splitPosition}>
            {words.picks.split}
          </button>
        </form>
      )}
    </details>
  );
}

const MAX_LENGTH = 60;
const truncate = (text: string) => escapeHidden(text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)} …` : text);

/** Returns the pattern's word at `position` in brackets, with up to two words before it and one after it. */
const wordInContext = (pattern: string, position: number) =>
  truncate(
    splitPattern(pattern)
      .slice(Math.max(0, position - 2), position + 2)
      .map(({ text, position: wordPosition }) => (wordPosition === position ? `[${text}]` : text))
      .join(" "),
  );
