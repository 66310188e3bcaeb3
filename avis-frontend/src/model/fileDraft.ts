import type { FileFault, StoredFile } from "../api/file";
import type { Words } from "../words/words";
import type { Headline } from "./headline";
import { toEditorText } from "./lineEndings";
import { isConflict, merge, type MergePart } from "./merge";

/** An edited text, and the stored file on which it is based. */
export interface Draft {
  base: StoredFile;
  text: string;
  /** Increases whenever the text is replaced other than by typing. */
  edition: number;
  /** The text that the user has last tried to save. */
  sent?: string;
  /** Whether another user's changes were merged into the text. */
  isMerged?: boolean;
  /** Whether this edition has no changes of another user, which Ctrl+Z must never undo. */
  isUndoable?: boolean;
}

export const draftOf = (base: StoredFile, text = toEditorText(base.text).text, previous?: Draft): Draft => ({ base, text, edition: (previous?.edition ?? 0) + 1 });

/** Rebases a draft on a newly fetched file, and merges the changes of both. Returns the parts of the merge if it has conflicts. */
export function rebase(draft: Draft, stored: StoredFile): Draft | MergePart[] {
  if (stored === draft.base) return draft;
  const [baseText, storedText] = [toEditorText(draft.base.text).text, toEditorText(stored.text).text];
  if (storedText === baseText) return { ...draft, base: stored };
  if (storedText === draft.text || storedText === draft.sent) return { base: stored, text: draft.text, edition: draft.edition };
  if (draft.text === baseText) return draftOf(stored, storedText, draft);
  const parts = merge(draft.text, baseText, storedText);
  return parts.some(isConflict) ? parts : { ...draftOf(stored, (parts as string[][]).flat().join("\n"), draft), isMerged: true };
}

interface EditorStatus {
  stored: StoredFile;
  /** Whether the editor's text equals the stored file. */
  isUnchanged: boolean;
  /** The validation result for the editor's text, or null while it is pending. */
  validation: { faults: readonly FileFault[]; changeCount: number } | null;
  /** The last request's error message, or empty. */
  failure: string;
}

/** Builds the headline on the validity of the stored or edited file. */
export function fileHeadline({ stored, isUnchanged, validation, failure }: EditorStatus, words: Words): Headline {
  const headline = (tone: Headline["tone"], title: string, detail = ""): Headline => ({ tone, title, detail, link: null });
  const { file } = words;
  if (failure) return headline("stale", words.noAnswer, words.tryingAgain);
  if (!stored.text.trim() && isUnchanged) return headline("rest", file.noneYet, file.beginHere);
  const errorCount = validation?.faults.filter(({ severity }) => severity === "ERROR").length ?? 0;
  if (errorCount > 0) return isUnchanged ? headline("bad", file.storedFileInvalid, file.lastValidStays) : headline("bad", file.errors(errorCount), file.cannotApplyYet);
  if (isUnchanged) return headline("ok", file.inEffect, file.inEffectDetail);
  if (!validation) return headline("rest", file.checking, file.notApplied);
  return headline("rest", validation.changeCount > 0 ? file.changes(validation.changeCount) : file.onlyText, file.notApplied);
}
