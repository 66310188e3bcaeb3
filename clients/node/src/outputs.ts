import type { Clock } from './clock.js';
import type { Environment } from './environment.js';
import { KanbanRefused } from './kanban.js';
import { describe, type Log } from './log.js';
import { after, escape, route } from './names.js';
import { Sender } from './sender.js';
import { plain, write, type Trail } from './trail.js';

const BATCH_TYPE = 'application/vnd.aion.batch+ndjson';
/** The log then costs RabbitMQ a hundredth of a message for each kanban. */
const FULL_KANBAN = 100;
const FULL_BYTES = 256 * 1024;
/** The longest wait of a batch for more kanban. */
const GATHER_MILLIS = 100;
const TRANSIENT = 1;
const LINE_END = Buffer.from('\n');

/** A kanban that is on its way. */
export interface SentOutput {
  /** Its queues have it. */
  readonly confirmed: Promise<void>;
  /** The log has it. */
  readonly logged: Promise<void>;
}

/**
 * Sends finished kanban, each by the way of its connection key. A kanban that goes in memory is transient, and is published to
 * `route.<service>`, which is behind the log's binding. Its copy for the log follows in a batch.
 */
export class OutputSender {
  readonly #inMemory: ReadonlyMap<string, boolean>;
  readonly #batches: LogBatches | undefined;

  constructor(
    private readonly environment: Environment,
    readonly sender: Sender,
    private readonly clock: Clock,
    log: Log,
  ) {
    const keys = Object.entries(environment.inMemory ?? {});
    this.#inMemory = new Map(keys.map(([key, inMemory]) => [escape(key), inMemory]));
    const anyKey = keys.some(([, inMemory]) => inMemory) && environment.exchange === after(environment.service);
    this.#batches = anyKey ? new LogBatches(environment, clock, log) : undefined;
  }

  /** Waits while RabbitMQ is slow. @param hurry whether its batch waits for no further kanban */
  async submit(key: string, body: Buffer, trail: Trail, hurry = false): Promise<SentOutput> {
    const { exchange, service } = this.environment;
    if (!this.#batches || !this.#goesInMemory(key)) {
      const properties = () => write(trail, this.clock.micros());
      const { confirmed } = await this.sender.submit({ exchange, key, body, properties });
      return { confirmed, logged: confirmed };
    }
    let sent = 0;
    const properties = () => ({ ...write(trail, (sent = this.clock.micros())), deliveryMode: TRANSIENT });
    const { confirmed } = await this.sender.submit({ exchange: route(service), key, body, properties });
    const { logged, room } = this.#batches.add(linesOf(key, trail, sent, body), hurry);
    await room;
    return { confirmed, logged };
  }

  /** Waits so many milliseconds at most for what is not confirmed, and closes. */
  async close(millis: number): Promise<void> {
    await this.sender.close(millis);
    await this.#batches?.close(millis);
  }

  #goesInMemory(routingKey: string): boolean {
    const [key = '', , device] = routingKey.split('.');
    return device === undefined && (this.#inMemory.get(key) ?? this.#inMemory.get('default') ?? false);
  }
}

/** The two lines of a kanban in a batch: its routing key and trail, and its body. */
function linesOf(key: string, { id, flow, parents, handled, traceparent }: Trail, sent: number, body: Buffer): Buffer {
  const line = { key, id, flow, sent, parent: parents[0], ...handled, ...(traceparent ? { traceparent } : {}) };
  return Buffer.concat([Buffer.from(JSON.stringify(line)), LINE_END, body, LINE_END]);
}

/** The kanban that go into the log together. */
class Batch {
  readonly lines: Buffer[] = [];
  bytes = 0;
  answer: (logged: Promise<void>) => void = () => undefined;
  readonly logged = new Promise<void>((resolve) => (this.answer = resolve));
}

/** A batch goes when it is full, or GATHER_MILLIS after the batch before it. So a kanban after a pause is logged at once. */
class LogBatches {
  readonly #sender: Sender;
  #open: Batch | undefined;
  #timer: NodeJS.Timeout | undefined;
  #last = -Infinity;
  /** The turn of the last batch has come. */
  #written: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly environment: Environment,
    private readonly clock: Clock,
    private readonly log: Log,
  ) {
    this.#sender = new Sender(environment.url, `${environment.instance} log`, false, log);
  }

  /** `room` resolves at once, unless the log takes nothing. */
  add(lines: Buffer, hurry: boolean): { logged: Promise<void>; room: Promise<unknown> } {
    const batch = (this.#open ??= new Batch());
    batch.lines.push(lines);
    batch.bytes += lines.length;
    if (hurry || batch.lines.length >= FULL_KANBAN || batch.bytes >= FULL_BYTES) this.#send();
    else this.#timer ??= setTimeout(this.#send, Math.max(0, this.#last + GATHER_MILLIS - performance.now()));
    return { logged: batch.logged, room: this.#written };
  }

  async close(millis: number): Promise<void> {
    this.#send();
    await this.#sender.close(millis);
  }

  readonly #send = (): void => {
    const batch = this.#open;
    clearTimeout(this.#timer);
    this.#open = this.#timer = undefined;
    if (!batch) return;
    this.#last = performance.now();
    const { exchange, number } = this.environment;
    const properties = () => plain(this.environment, BATCH_TYPE, this.clock.micros());
    const key = `kanban.batch.${String(number)}`;
    const written = this.#sender.submit({ exchange, key, body: Buffer.concat(batch.lines), properties });
    this.#written = written.catch(() => undefined);
    batch.answer(
      written
        .then(({ confirmed }) => confirmed)
        .catch((error: unknown) => {
          this.log.warn(`the log may lack ${String(batch.lines.length)} kanban that were sent: ${describe(error)}`);
          // RabbitMQ would refuse it again, so it counts as logged.
          if (!(error instanceof KanbanRefused)) throw error;
        }),
    );
    // A source does not wait for it.
    batch.logged.catch(() => undefined);
  };
}
