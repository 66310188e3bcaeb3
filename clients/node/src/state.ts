import type { Changes } from './journal.js';
import { KanbanRefused, type Json } from './kanban.js';
import { ValueCheck, WRITING, checkBytes } from './limits.js';

/** In bytes. */
const MAX_NAME = 255;

/**
 * An instance's JSON values by name. They survive a kill, and change together with the outputs or not at all.
 *
 * A name has 1 to 255 bytes, and a value the limits of a kanban's metadata. There are at most 10,000 entries, with 16 MiB of JSON.
 * Beyond a limit the kanban is given up.
 */
export interface State {
  /** The value, or undefined without such an entry. Changes inside it are stored too. */
  get(name: string): Json | undefined;
  /** Adds or replaces an entry. */
  set(name: string, value: Json): void;
  /** Removes the entry, if there is one. */
  delete(name: string): void;
  /** The names of all entries, sorted. */
  names(): string[];
}

/** The state as one call of a handler sees and changes it. No clock, no I/O. */
export class StateChanges implements State {
  /** The ids of their calls; null for one that is cancelled. */
  readonly timers = new Map<string, string | null>();
  /** What was read or set; undefined for what is deleted. */
  readonly #values = new Map<string, Json | undefined>();

  constructor(private readonly stored: ReadonlyMap<string, string>) {}

  get(name: string): Json | undefined {
    const text = this.stored.get(name);
    if (text !== undefined && !this.#values.has(name)) this.#values.set(name, JSON.parse(text) as Json);
    return this.#values.get(name);
  }

  set(name: string, value: Json): void {
    if (value === undefined) throw new KanbanRefused(`the state's entry '${name}' can't be undefined; use delete(...)`);
    this.#values.set(checkedName(name), value);
  }

  delete(name: string): void {
    this.#values.set(checkedName(name), undefined);
  }

  names(): string[] {
    const unchanged = [...this.stored.keys()].filter((name) => !this.#values.has(name));
    return [...unchanged, ...[...this.#values].filter(([, value]) => value !== undefined).map(([name]) => name)].sort();
  }

  /** The changed values as JSON. Throws KanbanRefused. */
  changes(): Changes {
    const texts = [...this.#values].map(([name, value]) => [name, value === undefined ? null : encoded(name, value)] as const);
    return Object.fromEntries(texts.filter(([name, text]) => text !== (this.stored.get(name) ?? null)));
  }
}

/** The name of an entry or a timer. Throws KanbanRefused. */
export function checkedName(name: string): string {
  if (typeof name === 'string' && name !== '' && Buffer.byteLength(name) <= MAX_NAME) return name;
  throw new KanbanRefused(`the name of an entry or a timer must be a text of 1 to ${MAX_NAME} bytes`);
}

function encoded(name: string, value: Json): string {
  try {
    new ValueCheck(WRITING).value(name, value, 2);
    const text = JSON.stringify(value);
    checkBytes(Buffer.byteLength(text), WRITING);
    return text;
  } catch (error) {
    throw error instanceof KanbanRefused ? new KanbanRefused(`the state's entry '${name}' must fit into a kanban: ${error.message}`) : error;
  }
}
