/* eslint-disable no-control-regex */

/** Matches terminal escape sequences: colours, cursor movement, titles and links. */
const TERMINAL = /\u001b(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001b]*(?:\u0007|\u001b\\|$)|[PX^_][^\u001b]*(?:\u001b\\|$)|[ -/]*[0-~])/g;
/** Matches invisible characters, and those that change the text direction. */
const HIDDEN = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g;

/** Replaces invisible characters with their code points, so that untrusted text can't hide or reorder anything. */
export const visible = (text: string) =>
  text.replace(/\r+(?=\n|$)/g, "").replace(HIDDEN, (one) => `<U+${one.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}>`);

/** Removes terminal escape sequences, and makes invisible characters visible. */
export const readable = (text: string) => visible(text.replace(TERMINAL, ""));

/** A segment of a line: either a search match, or the text between matches. */
export interface Piece {
  text: string;
  hit: boolean;
}

/** The number of characters of a line to show until the user expands it. */
const MAX_LENGTH = 1_000;
const LEADING_CONTEXT = 200;

/**
 * Splits a line into search matches and the text between them.
 *
 * @param whole if false, keeps only about 1,000 characters around the first match
 */
export function piecesOf(line: string, query: string, whole: boolean): { pieces: Piece[]; cut: boolean } {
  const all = readable(line);
  const search = query && new RegExp(query.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "gi");
  const first = search ? all.search(search) : -1;
  const cut = !whole && all.length > MAX_LENGTH;
  const from = cut && first > MAX_LENGTH - LEADING_CONTEXT ? first - LEADING_CONTEXT : 0;
  const text = cut ? `${from > 0 ? "… " : ""}${all.slice(from, from + MAX_LENGTH)} …` : all;
  const pieces: Piece[] = [];
  let end = 0;
  for (const { index, 0: hit } of search ? text.matchAll(search) : []) {
    if (index > end) pieces.push({ text: text.slice(end, index), hit: false });
    pieces.push({ text: hit, hit: true });
    end = index + hit.length;
  }
  if (end < text.length || pieces.length === 0) pieces.push({ text: text.slice(end), hit: false });
  return { pieces, cut };
}
