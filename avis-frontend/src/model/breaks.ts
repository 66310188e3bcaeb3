/** A file's line ending style and byte order mark. The editor's text has neither, so they are restored on saving. */
export interface TextFormat {
  mark: boolean;
  crlf: boolean;
}

const BOM = "\uFEFF";

/** Normalizes a file's text for the editor, and returns its original format. With mixed line endings, the majority wins. */
export function toEditorText(stored: string): { text: string; form: TextFormat } {
  const mark = stored.startsWith(BOM);
  const breaks = stored.match(/\r\n|\r|\n/g) ?? [];
  const crlf = breaks.filter((one) => one === "\r\n").length * 2 > breaks.length;
  return { text: (mark ? stored.slice(1) : stored).replace(/\r\n?/g, "\n"), form: { mark, crlf } };
}

/** Converts the editor's text back to the file's format. */
export const toFileText = (text: string, { mark, crlf }: TextFormat) => (mark ? BOM : "") + (crlf ? text.replace(/\n/g, "\r\n") : text);
