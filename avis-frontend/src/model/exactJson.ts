const TEXT_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

const isTooLong = (token: string) => /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token));

/** Like JSON.parse, but a whole number that it would round becomes a text with all its digits. */
export const parseExactly = (json: string): unknown =>
  JSON.parse(/\d{16}/.test(json) ? json.replace(TEXT_OR_NUMBER, (token) => (isTooLong(token) ? `"${token}"` : token)) : json);
