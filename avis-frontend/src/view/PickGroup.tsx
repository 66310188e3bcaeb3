import { useState } from "react";
import * as calls from "../api/picks";
import type { LogPick } from "../api/records";
import { wordsIn } from "../model/picks";
import { visible } from "../model/readable";
import { useWords } from "../words";

interface PickGroupProps {
  pick: LogPick;
  /** The picks (groups of important log lines) that this pick can be merged with. */
  others: readonly LogPick[];
  busy: boolean;
  regroup: (call: () => Promise<unknown>) => void;
}

/** Lets the user correct the automatic grouping of log lines by merging two groups or splitting one. */
export function PickGroup({ pick, others, busy, regroup }: PickGroupProps) {
  const words = useWords();
  const { group, pattern } = pick;
  const [other, setOther] = useState("");
  const [part, setPart] = useState("");
  const varying = wordsIn(pattern).filter(({ varies }) => varies);
  return (
    <details>
      <summary className="link">{words.picks.grouping}</summary>
      {others.length > 0 && (
        <form
          className="act"
          onSubmit={(event) => {
            event.preventDefault();
            regroup(() => calls.merge([group, other]));
          }}
        >
          <label>
            {words.picks.sameAs}
            <select value={other} required onChange={({ target }) => setOther(target.value)}>
              <option value="" />
              {others.map((one) => (
                <option key={one.id} value={one.group}>
                  {shortened(one.text)}
                </option>
              ))}
            </select>
          </label>
          <button type="submit" className="plain" disabled={busy || !other}>
            {words.picks.merge}
          </button>
        </form>
      )}
      {varying.length > 0 && (
        <form
          className="act"
          onSubmit={(event) => {
            event.preventDefault();
            regroup(() => calls.split(group, Number(part)));
          }}
        >
          <label>
            {words.picks.apartBy}
            <select value={part} required onChange={({ target }) => setPart(target.value)}>
              <option value="" />
              {varying.map(({ position }) => (
                <option key={position} value={position}>
                  {inContext(pattern, position)}
                </option>
              ))}
            </select>
          </label>
          <button type="submit" className="plain" disabled={busy || !part}>
            {words.picks.split}
          </button>
        </form>
      )}
    </details>
  );
}

const MAX_LENGTH = 60;
const shortened = (text: string) => visible(text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)} …` : text);

/** Returns a variable word of the pattern in brackets, together with its neighbouring words. */
const inContext = (pattern: string, position: number) =>
  shortened(
    wordsIn(pattern)
      .slice(Math.max(0, position - 2), position + 2)
      .map(({ text, position: at }) => (at === position ? `[${text}]` : text))
      .join(" "),
  );
