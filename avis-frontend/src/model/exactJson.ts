const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

const isUnsafeInteger = (token: string) => /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token));

/** Like JSON.parse, but turns integers that would be rounded into strings. */
// Only a number with 16 or more digits can be unsafe, so other JSON skips the replacement.
export const parseExactly = (json: string): unknown =>
  JSON.parse(/\d{16}/.test(json) ? json.replace(STRING_OR_NUMBER, (token) => (isUnsafeInteger(token) ? `"${token}"` : token)) : json);
