import type { Words } from "../words/words";
import { visible } from "./readable";

/** The number in JSON text; null for any other value. */
export const numberIn = (json: string) => (/^-?\d/.test(json) ? Number(json) : null);

const formats: Record<string, Intl.NumberFormat> = {};
/** Making a format takes far longer than using it, and rows have a thousand numbers. */
const fixed = (language: string, decimals: number) =>
  (formats[`${language} ${decimals}`] ??= new Intl.NumberFormat(language, { minimumFractionDigits: decimals, maximumFractionDigits: decimals }));

/** A value for people, from its JSON text. Null stands for "no value". A whole number keeps all its digits. */
export function shownValue(json: string, decimals: number | undefined, words: Words): string | null {
  if (/^-?\d+$/.test(json)) return fixed(words.language, decimals ?? 0).format(BigInt(json));
  const value: unknown = JSON.parse(json);
  if (typeof value === "number") {
    return decimals === undefined ? words.format.measure(value) : fixed(words.language, decimals).format(value);
  }
  if (typeof value === "boolean") return value ? words.screen.on : words.screen.off;
  return value === null ? null : visible(typeof value === "string" ? value : json);
}

/**
 * The number that a person has typed, as AION takes it. Null if it is none, is outside the limits, or could mean two numbers, as "1,500" does.
 *
 * @param min empty without limits
 */
export function typedNumber(typed: string, min: string, max: string): string | null {
  // Japanese keyboards type wide digits, and the keypads of many countries have only a comma.
  const plain = typed.normalize("NFKC").trim().replace(/^[−ー]/, "-").replace(/^\+/, "");
  if (!/^-?\d+([.,]\d+)?$/.test(plain) || /^-?[1-9]\d{0,2},\d{3}$/.test(plain)) return null;
  const text = plain.replace(",", ".");
  return min && (Number(text) < Number(min) || Number(text) > Number(max)) ? null : text;
}
