import type { FileFault, StoredFile } from "../api/file";
import type { Words } from "../words/words";
import type { StatusLine } from "./answer";

/** An edited text, and the stored file on which it is based. */
export interface Draft {
  base: StoredFile;
  text: string;
  /** Increases whenever the text is replaced other than by typing. */
  edition: number;
}

export const draftOf = (base: StoredFile, text: string, before?: Draft): Draft => ({ base, text, edition: (before?.edition ?? 0) + 1 });

/**
 * Rebases a draft on a newly fetched file. Returns "conflict" if the draft and the file have changed in different ways. `normalize`
 * converts stored text to editor text.
 */
export function rebase(draft: Draft, stored: StoredFile, normalize: (stored: string) => string): Draft | "conflict" {
  if (stored === draft.base) return draft;
  const [before, now] = [normalize(draft.base.text), normalize(stored.text)];
  if (draft.text === before) return draftOf(stored, now, draft);
  if (draft.text === now || before === now) return { ...draft, base: stored };
  return "conflict";
}

interface EditorStatus {
  stored: StoredFile;
  /** Whether the editor's text equals the stored file. */
  same: boolean;
  /** The validation result for the editor's text, or null while it is pending. */
  checked: { faults: readonly FileFault[]; changes: number } | null;
  /** The last request's error message, or empty. */
  failure: string;
}

/** Builds the headline on the validity of the stored or edited file. */
export function fileHeadline({ stored, same, checked, failure }: EditorStatus, words: Words): StatusLine {
  const headline = (tone: StatusLine["tone"], strong: string, quiet = ""): StatusLine => ({ tone, strong, quiet, about: null });
  const { file } = words;
  if (failure) return headline("stale", words.noAnswer, words.tryingAgain);
  if (!stored.text.trim() && same) return headline("rest", file.noneYet, file.beginHere);
  const errors = checked?.faults.filter(({ severity }) => severity === "ERROR").length ?? 0;
  if (errors > 0) return same ? headline("bad", file.storedWrong, file.lastValid) : headline("bad", file.errors(errors), file.changesNothing);
  if (same) return headline("ok", file.inEffect, file.runsByIt);
  if (!checked) return headline("rest", file.checking, file.notApplied);
  return headline("rest", checked.changes > 0 ? file.changes(checked.changes) : file.onlyText, file.notApplied);
}
