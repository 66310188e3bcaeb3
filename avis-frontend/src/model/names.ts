/** The characters after which a name may be wrapped. */
const SEPARATORS = /[-_. ]+/g;

/**
 * Splits a long name into two lines. The second always fits, because related names often differ only at the end. The first may overflow.
 *
 * @param width the number of characters per line
 */
export function wrapName(name: string, width: number): [string, string] {
  const breakPositions = [...name.matchAll(SEPARATORS)].map(({ index, 0: text }) => index + text.length);
  const splitAt = breakPositions.find((position) => name.length - position <= width && position < name.length) ?? Math.max(0, name.length - width);
  return [name.slice(0, splitAt), name.slice(splitAt)];
}
