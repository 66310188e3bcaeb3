import type { Changes, Journal, JournalRecord, Unsent } from './journal.js';
import { KanbanRefused } from './kanban.js';
import { timeOf } from './names.js';
import { KnownIds } from './window.js';

/** Maximum number of entries, and separately of timers. */
const MAX_NAMES = 10_000;
/** Maximum total size of all values as JSON. */
const MAX_BYTES = 16 * 1024 * 1024;
/** The number of handled ids kept to detect redeliveries. It must be at least the prefetch, which bounds the redeliveries after a crash. */
const MAX_HANDLED_IDS = 2_000;

/** A scheduled call of the handler. */
export interface Timer {
  /** Milliseconds since the epoch. */
  readonly time: number;
  readonly name: string;
  /** The id of the call: a UUIDv7 with the timer's time. */
  readonly id: string;
}

/**
 * The state of a microservice instance that survives a restart: the handler's named values (entries), its timers, the ids of handled
 * kanban, and unconfirmed outputs. It is rebuilt by applying all journal records. Without a journal, it exists only in memory.
 */
export class StoredState {
  /** The values as JSON. */
  readonly entries = new Map<string, string>();
  readonly timers = new Map<string, Timer>();
  /** The ids of the most recently handled kanban. */
  readonly handled = new KnownIds(MAX_HANDLED_IDS);
  /** The outputs that RabbitMQ has not confirmed, keyed by the id of their input kanban, oldest first. */
  readonly unsent = new Map<string, Unsent>();
  /** True until this process first commits. Until then, the next timer may be what crashed the previous process. */
  restarted = true;
  readonly #sortedTimers: Timer[] = [];
  #totalBytes = 0;

  constructor(private readonly journal?: Journal) {
    journal?.read((record) => this.#apply(record));
  }

  /** Returns the earliest timer if it is due by `until`, in epoch milliseconds. */
  due(until: number): Timer | undefined {
    const [first] = this.#sortedTimers;
    return first && first.time <= until ? first : undefined;
  }

  /** Stores the record atomically. Throws KanbanRefused if a limit is exceeded, or the I/O error if writing fails. */
  commit(record: JournalRecord): void {
    const { state = {}, timers = {} } = record;
    checkCount('entries', this.entries, state);
    checkCount('timers', this.timers, timers);
    if (this.#totalBytes + this.#sizeChange(state) > MAX_BYTES) throw new KanbanRefused(`the state would have more than ${MAX_BYTES} bytes; keep large data in files`);
    this.journal?.append(record);
    this.#apply(record);
    this.restarted = false;
    this.journal?.compact(() => this.#snapshotRecords());
  }

  /** Records that this kanban's outputs are confirmed, so that the next process does not resend them. */
  sent(id: string): void {
    if (this.unsent.has(id)) this.#applyAndAppend({ sent: id });
  }

  /** Removes a timer whose call was dead-lettered, unless it has since been replaced. */
  dropTimer(name: string, id: string): void {
    if (this.timers.get(name)?.id === id) this.#applyAndAppend({ timers: { [name]: null } });
  }

  #applyAndAppend(record: JournalRecord): void {
    this.#apply(record);
    this.journal?.tryAppend(record);
  }

  #apply({ state = {}, timers = {}, handled, unsent, sent }: JournalRecord): void {
    this.#totalBytes += this.#sizeChange(state);
    for (const [name, value] of Object.entries(state)) {
      if (value === null) this.entries.delete(name);
      else this.entries.set(name, value);
    }
    for (const [name, id] of Object.entries(timers)) {
      const previous = this.timers.get(name);
      if (previous) this.#sortedTimers.splice(this.#indexOf(previous), 1);
      this.timers.delete(name);
      if (id === null) continue;
      const timer = { time: timeOf(id) ?? 0, name, id };
      this.#sortedTimers.splice(this.#indexOf(timer), 0, timer);
      this.timers.set(name, timer);
    }
    if (handled !== undefined) this.handled.add(handled);
    if (unsent) this.unsent.set(unsent.id, unsent);
    if (sent !== undefined) this.unsent.delete(sent);
  }

  #indexOf({ time, name }: Timer): number {
    // A binary search for the timer's index in #sortedTimers, or the index at which to insert it.
    let [low, high] = [0, this.#sortedTimers.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      const other = this.#sortedTimers[middle]!;
      if (other.time < time || (other.time === time && other.name < name)) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #sizeChange(changes: Changes): number {
    return Object.entries(changes).reduce((sum, [name, value]) => sum + Buffer.byteLength(value ?? '') - Buffer.byteLength(this.entries.get(name) ?? ''), 0);
  }

  #snapshotRecords(): JournalRecord[] {
    return [
      { state: Object.fromEntries(this.entries), timers: Object.fromEntries(this.#sortedTimers.map(({ name, id }) => [name, id])) },
      ...[...this.handled].map((handled) => ({ handled })),
      ...[...this.unsent.values()].map((unsent) => ({ unsent })),
    ];
  }
}

function checkCount(kind: string, current: ReadonlyMap<string, unknown>, changes: Changes): void {
  const count = Object.entries(changes).reduce((sum, [name, value]) => sum + Number(value !== null) - Number(current.has(name)), current.size);
  if (count > MAX_NAMES) throw new KanbanRefused(`the state would have more than ${MAX_NAMES} ${kind}; delete those that are no longer needed`);
}
