import type { Changes } from './journal.js';
import { KanbanRefused, type Json } from './kanban.js';
import { ValueCheck, WRITING, checkBytes } from './limits.js';

const MAX_NAME_BYTES = 255;

/**
 * An instance's named JSON values. They survive a process kill, and are committed atomically with the handler's outputs.
 *
 * A name has 1 to 255 bytes, and a value has the same limits as a kanban's metadata. The state holds at most 10,000 entries and 16 MiB of
 * JSON. If a limit is exceeded, the kanban is dead-lettered.
 */
export interface State {
  /** Returns an entry's value, or undefined if there is none. Mutations of the returned value are stored too. */
  get(name: string): Json | undefined;
  /** Adds or replaces an entry. */
  set(name: string, value: Json): void;
  /** Removes the entry, if there is one. */
  delete(name: string): void;
  /** Returns the sorted names of all entries. */
  names(): string[];
}

/** Tracks the state changes of one handler call. Reads no clock and performs no I/O. */
export class StateChanges implements State {
  /** Maps each changed timer's name to the id of its future handler call, or to null if it was cancelled. The id encodes the due time. */
  readonly timers = new Map<string, string | null>();
  /** The values that were read or set. Undefined marks a deleted entry. */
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

  /** Returns the changed values as JSON. Throws KanbanRefused if one exceeds a limit. */
  changes(): Changes {
    const texts = [...this.#values].map(([name, value]) => [name, value === undefined ? null : encodeChecked(name, value)] as const);
    return Object.fromEntries(texts.filter(([name, text]) => text !== (this.stored.get(name) ?? null)));
  }
}

/** Validates and returns the name of an entry or a timer. Throws KanbanRefused if it is invalid. */
export function checkedName(name: string): string {
  if (typeof name === 'string' && name !== '' && Buffer.byteLength(name) <= MAX_NAME_BYTES) return name;
  throw new KanbanRefused(`the name of an entry or a timer must be a text of 1 to ${MAX_NAME_BYTES} bytes`);
}

function encodeChecked(name: string, value: Json): string {
  try {
    // 2 is the nesting depth of a value in a kanban's metadata, so that the same depth limit applies.
    new ValueCheck(WRITING).value(name, value, 2);
    const text = JSON.stringify(value);
    checkBytes(Buffer.byteLength(text), WRITING);
    return text;
  } catch (error) {
    throw error instanceof KanbanRefused ? new KanbanRefused(`the state's entry '${name}' must fit into a kanban: ${error.message}`) : error;
  }
}
