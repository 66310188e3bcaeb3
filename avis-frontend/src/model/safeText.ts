/* eslint-disable no-control-regex */

/** Matches terminal escape sequences: colours, cursor movement, titles and links. */
const TERMINAL_ESCAPES = /\u001b(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001b]*(?:\u0007|\u001b\\|$)|[PX^_][^\u001b]*(?:\u001b\\|$)|[ -/]*[0-~])/g;
/** Matches invisible characters, and those that change the text direction. */
const HIDDEN_CHARACTERS = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g;

/** Replaces invisible characters with their code points, so that untrusted text can't hide or reorder anything. */
export const escapeHidden = (text: string) =>
  text.replace(/\r+(?=\n|$)/g, "").replace(HIDDEN_CHARACTERS, (character) => `<U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}>`);

/** Removes terminal escape sequences, and makes invisible characters visible. */
export const toPlainText = (text: string) => escapeHidden(text.replace(TERMINAL_ESCAPES, ""));

/** A segment of a line: either a search match, or the text between matches. */
export interface LineSegment {
  text: string;
  isMatch: boolean;
}

/** The number of characters of a line to show until the user expands it. */
const MAX_LENGTH = 1_000;
/** The number of characters to keep before the first match of a truncated line. */
const LEADING_CONTEXT_LENGTH = 200;

/**
 * Splits a line into search matches and the text between them.
 *
 * @param showsAll if false, keeps only about 1,000 characters around the first match
 */
export function splitAtMatches(line: string, query: string, showsAll: boolean): { segments: LineSegment[]; isTruncated: boolean } {
  const plainLine = toPlainText(line);
  const pattern = query && new RegExp(query.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "gi");
  const firstMatchAt = pattern ? plainLine.search(pattern) : -1;
  const isTruncated = !showsAll && plainLine.length > MAX_LENGTH;
  const from = isTruncated && firstMatchAt > MAX_LENGTH - LEADING_CONTEXT_LENGTH ? firstMatchAt - LEADING_CONTEXT_LENGTH : 0;
  const text = isTruncated ? `${from > 0 ? "… " : ""}${plainLine.slice(from, from + MAX_LENGTH)} …` : plainLine;
  const segments: LineSegment[] = [];
  let end = 0;
  for (const { index, 0: match } of pattern ? text.matchAll(pattern) : []) {
    if (index > end) segments.push({ text: text.slice(end, index), isMatch: false });
    segments.push({ text: match, isMatch: true });
    end = index + match.length;
  }
  if (end < text.length || segments.length === 0) segments.push({ text: text.slice(end), isMatch: false });
  return { segments, isTruncated };
}
