/** A file's line ending style and byte order mark. The editor's text has neither, so they are restored on saving. */
export interface TextFormat {
  hasBom: boolean;
  usesCrlf: boolean;
}

const BOM = "\uFEFF";

/** Normalizes a file's text for the editor, and returns its original format. With mixed line endings, the majority wins. */
export function toEditorText(fileText: string): { text: string; format: TextFormat } {
  const hasBom = fileText.startsWith(BOM);
  const lineBreaks = fileText.match(/\r\n|\r|\n/g) ?? [];
  const usesCrlf = lineBreaks.filter((lineBreak) => lineBreak === "\r\n").length * 2 > lineBreaks.length;
  return { text: (hasBom ? fileText.slice(1) : fileText).replace(/\r\n?/g, "\n"), format: { hasBom, usesCrlf } };
}

/** Converts the editor's text back to the file's format. */
export const toFileText = (text: string, { hasBom, usesCrlf }: TextFormat) => (hasBom ? BOM : "") + (usesCrlf ? text.replace(/\n/g, "\r\n") : text);
