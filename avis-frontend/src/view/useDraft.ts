import { useEffect, useMemo, useState } from "react";
import { getDraft, storeDraft } from "../api/drafts";
import type { StoredFile } from "../api/file";
import { draftOf, rebase, type Draft } from "../model/fileDraft";
import { toEditorText } from "../model/lineEndings";

/** Holds the user's edits of a file, also while another page is open, and merges other users' changes into them. */
export function useDraft(key: string, stored: StoredFile, isEditable: boolean) {
  const [draft, setDraft] = useState<Draft>(() => (isEditable && getDraft<Draft>(key)) || draftOf(stored));
  const rebased = useMemo(() => rebase(draft, stored), [draft, stored]);
  if (!Array.isArray(rebased) && rebased !== draft) setDraft(rebased);
  const baseContent = useMemo(() => toEditorText(draft.base.text), [draft.base]);
  const isUnchanged = draft.text === baseContent.text;
  useEffect(() => storeDraft(key, isUnchanged ? null : draft), [key, draft, isUnchanged]);
  useEffect(() => {
    if (isUnchanged) return;
    const warn = (event: BeforeUnloadEvent) => event.preventDefault();
    window.addEventListener("beforeunload", warn);
    return () => window.removeEventListener("beforeunload", warn);
  }, [isUnchanged]);
  return {
    draft,
    isUnchanged,
    format: baseContent.format,
    /** The parts of a merge that has conflicts, or null. The draft keeps its old base until the user has resolved them. */
    unresolved: Array.isArray(rebased) ? rebased : null,
    update: (change: Partial<Draft>) => setDraft((previous) => ({ ...previous, ...change })),
    /** Starts again from the stored file, optionally with another text. */
    replaceText: (text?: string) => setDraft((previous) => ({ ...draftOf(stored, text, previous), isUndoable: previous.base === stored })),
  };
}
