import { randomUUID } from 'node:crypto';
import { parse } from './codec.js';
import type { Kanban } from './kanban.js';

/** A fast check for integers that may exceed 2^53 and for spellings such as 1.0. Most bodies have neither. */
const SPECIAL = /\d{16}|\d\.0|\d[eE]/;
const TOKENS = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*|[[\]{}:]/g;
/** Marks a number that passes through JSON.stringify as a string. It is random, so that no data can contain it. */
const MARK = `${randomUUID()} `;
const MARKED = new RegExp(`"${MARK}([^"]*)"`, 'g');

/**
 * Records, in order, the original spelling of the received numbers that JavaScript can't preserve: it rounds integers beyond 2^53, and
 * writes 1.0 as 1. A number that is forwarded under the same name keeps its spelling.
 */
export class Digits {
  /** The spellings, keyed by value and JSON name. List elements use the name of their list. */
  readonly #written = new Map<string, string[]>();

  private constructor(text: string) {
    const outer: string[] = [];
    let name = '';
    let last = '';
    for (const [token] of text.matchAll(TOKENS)) {
      if (token === ':') name = JSON.parse(last) as string;
      else if (token === '{' || token === '[') outer.push(name);
      else if (token === '}' || token === ']') name = outer.pop() ?? '';
      else if (token.startsWith('"')) last = token;
      else {
        const key = keyOf(name, Number(token));
        const tokens = this.#written.get(key);
        if (tokens) tokens.push(token);
        else this.#written.set(key, [token]);
      }
    }
    // Keep only the spellings that JavaScript would not reproduce by itself.
    for (const [key, tokens] of this.#written) if (tokens.every((token) => token === String(Number(token)))) this.#written.delete(key);
  }

  /** Collects the spellings in a body. Returns undefined if there are none to preserve, or if the body is not JSON. */
  static of(body: Buffer): Digits | undefined {
    if (!SPECIAL.test(body.toString('latin1'))) return undefined;
    try {
      parse(body);
    } catch {
      return undefined;
    }
    const digits = new Digits(body.toString());
    return digits.#written.size === 0 ? undefined : digits;
  }

  /** Like JSON.stringify, but writes the recorded numbers in their original spelling. */
  write(kanban: Kanban): string {
    const written = this.#written;
    const used = new Map<string, number>();
    const lists = new Map<unknown, string>();
    const text = JSON.stringify(kanban, function (this: unknown, key: string, value: unknown) {
      // The kanban's own top-level fields keep the normal spelling.
      if (this === kanban) return value;
      const name = lists.get(this) ?? key;
      if (Array.isArray(value)) lists.set(value, name);
      if (typeof value !== 'number') return value;
      const tokens = written.get(keyOf(name, value));
      if (!tokens) return value;
      const before = used.get(keyOf(name, value)) ?? 0;
      used.set(keyOf(name, value), before + 1);
      return MARK + tokens[Math.min(before, tokens.length - 1)];
    });
    return text.replace(MARKED, '$1');
  }
}

function keyOf(name: string, value: number): string {
  return `${value} ${name}`;
}
