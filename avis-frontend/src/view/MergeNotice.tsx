import { useState } from "react";
import { isConflict, type MergePart } from "../model/merge";
import { useWords } from "../words";
import type { useDraft } from "./useDraft";

/** Says that another user's changes were merged into a draft, or asks the user to resolve one conflict after the other. */
export function MergeNotice({ draft, isUnchanged, unresolved, replaceText }: ReturnType<typeof useDraft>) {
  const { file } = useWords();
  // The keys are the parts themselves, so that the choices do not carry over to a later merge.
  const [chosen, setChosen] = useState<ReadonlyMap<MergePart, string[]>>(new Map());
  const parts = unresolved?.map((part) => chosen.get(part) ?? part) ?? [];
  const [conflict, ...laterConflicts] = parts.filter(isConflict);
  if (!conflict) return draft.isMerged && !isUnchanged && <p className="notice" role="alert">{file.merged}</p>;
  const choose = (lines: string[]) => (laterConflicts.length > 0 ? setChosen(new Map(chosen).set(conflict, lines)) : replaceText(parts.flatMap((part) => (isConflict(part) ? lines : part)).join("\n")));
  const precedingLines = parts.slice(0, parts.indexOf(conflict)).flatMap((part) => (isConflict(part) ? [] : part));
  const choices: [string, string[]][] = [[file.keepMine, conflict.mine], [file.takeTheirs, conflict.theirs], [file.keepBoth, [...conflict.theirs, ...conflict.mine]]];
  return (
    <div className="notice conflict" role="alert">
      <p>{file.conflictAt(precedingLines.length + 1, laterConflicts.length)}</p>
      {choices.map(([label, lines]) => (
        <div key={label}>
          <pre><span className="quiet">{precedingLines.slice(-2).map((line) => `${line}\n`)}</span><b>{lines.join("\n") || file.noLines}</b></pre>
          <button type="button" className="plain" onClick={() => choose(lines)}>{label}</button>
        </div>
      ))}
    </div>
  );
}
