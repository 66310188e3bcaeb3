import { randomUUID } from 'node:crypto';
import { parse } from './codec.js';
import type { Kanban } from './kanban.js';

/** A fast check for integers that may exceed 2^53 and for spellings such as 1.0. Most bodies have neither. */
const MAY_NEED_SPELLING = /\d{16}|\d\.0|\d[eE]/;
const TOKENS = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*|[[\]{}:]/g;
/** Marks a number that passes through JSON.stringify as a string. It is random, so that no data can contain it. */
const NUMBER_MARKER = `${randomUUID()} `;
const MARKED_NUMBER = new RegExp(`"${NUMBER_MARKER}([^"]*)"`, 'g');

/**
 * Records the original spellings of received numbers, in order. JavaScript would otherwise round integers beyond 2^53, and write 1.0 as 1.
 * Such a number keeps its spelling if it is forwarded under the same name.
 */
export class Digits {
  /** The spellings, keyed by value and JSON name. List elements use the name of their list. */
  readonly #spellings = new Map<string, string[]>();

  private constructor(text: string) {
    const enclosingNames: string[] = [];
    let name = '';
    let lastString = '';
    for (const [token] of text.matchAll(TOKENS)) {
      if (token === ':') name = JSON.parse(lastString) as string;
      else if (token === '{' || token === '[') enclosingNames.push(name);
      else if (token === '}' || token === ']') name = enclosingNames.pop() ?? '';
      else if (token.startsWith('"')) lastString = token;
      else {
        const key = keyOf(name, Number(token));
        const tokens = this.#spellings.get(key);
        if (tokens) tokens.push(token);
        else this.#spellings.set(key, [token]);
      }
    }
    // Keep only the spellings that JavaScript would not reproduce by itself.
    for (const [key, tokens] of this.#spellings) if (tokens.every((token) => token === String(Number(token)))) this.#spellings.delete(key);
  }

  /** Collects the spellings in a body. Returns undefined if there are none to preserve, or if the body is not JSON. */
  static of(body: Buffer): Digits | undefined {
    if (!MAY_NEED_SPELLING.test(body.toString('latin1'))) return undefined;
    try {
      parse(body);
    } catch {
      return undefined;
    }
    const digits = new Digits(body.toString());
    return digits.#spellings.size === 0 ? undefined : digits;
  }

  /** Like JSON.stringify, but writes the recorded numbers in their original spelling. */
  write(kanban: Kanban): string {
    const spellings = this.#spellings;
    const useCounts = new Map<string, number>();
    const listNames = new Map<unknown, string>();
    const text = JSON.stringify(kanban, function (this: unknown, key: string, value: unknown) {
      // The kanban's own top-level fields keep the normal spelling.
      if (this === kanban) return value;
      const name = listNames.get(this) ?? key;
      if (Array.isArray(value)) listNames.set(value, name);
      if (typeof value !== 'number') return value;
      const tokens = spellings.get(keyOf(name, value));
      if (!tokens) return value;
      const useCount = useCounts.get(keyOf(name, value)) ?? 0;
      useCounts.set(keyOf(name, value), useCount + 1);
      return NUMBER_MARKER + tokens[Math.min(useCount, tokens.length - 1)];
    });
    return text.replace(MARKED_NUMBER, '$1');
  }
}

function keyOf(name: string, value: number): string {
  return `${value} ${name}`;
}
