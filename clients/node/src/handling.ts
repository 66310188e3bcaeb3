import type { ConsumeMessage } from 'amqplib';
import { Pauses, pause, within, type Clock } from './clock.js';
import { JSON_TYPE, decode, type Decoded } from './codec.js';
import { DeadMessage } from './dead.js';
import { createDataPath, type Environment } from './environment.js';
import { Journal, type Unsent } from './journal.js';
import { GiveUp, KanbanRefused } from './kanban.js';
import type { Message } from './unconfirmed.js';
import { describe, stackTrace, type Log } from './log.js';
import { CrashMarks } from './marks.js';
import { firstId } from './names.js';
import { OutageReporter, outageReason } from './outage.js';
import type { OutputSender } from './outputs.js';
import type { Payloads } from './payloads.js';
import { LOCAL, prefetchOf, Reader, type Held } from './reader.js';
import { PROGRESS_TYPE, Progress, RECEIPT_TYPE, Receipts } from './receipts.js';
import type { PayloadReference } from './reference.js';
import { Sender } from './sender.js';
import { StoredState } from './stored.js';
import { TIMER, output, ownTime, plain, read, type Headers, type Trail } from './trail.js';
import { ATTEMPTS, reasonToGiveUp, workOf, type Handler, type Output } from './work.js';

/** Between attempts, in milliseconds: gets over a short outage of what the handler calls, and holds the queue for seconds at most. */
const FIRST_PAUSE = 100;
const LONGEST_PAUSE = 5_000;
/** The clock calls a timer so many milliseconds later, for a kanban that is still on its way. */
const SLACK = 1_000;
/** Milliseconds between two looks at the clock. */
const TICK = 200;

interface Arrived {
  readonly held: Held;
  readonly trail: Trail;
  readonly decoded: Decoded;
}

/** Calls a handler for each kanban of the queue, one at a time and in order, and publishes what it finishes. */
export class Handling {
  readonly #reader: Reader;
  readonly #receipts: Receipts;
  readonly #progress: Progress;
  readonly #outage = new OutageReporter((reason) => this.#progress.send({ id: 'outage', flow: 'outage' }, 0, reason));
  readonly #marks: CrashMarks;
  readonly #stop = new AbortController();
  readonly #journal: Journal;
  readonly #stored: StoredState;
  /** Of an earlier process: sent before anything else. */
  readonly #unsent: Unsent[];
  #waiting: Held[] = [];
  #pumping = false;
  #pumped: Promise<void> = Promise.resolve();
  #tick: NodeJS.Timeout | undefined;
  /** The repeated kanban in the handler. */
  #marked: string | undefined;
  /** Sends what is given up; made for the first one. */
  #parker: Sender | undefined;

  constructor(
    private readonly environment: Environment,
    private readonly outputs: OutputSender,
    private readonly handler: Handler,
    private readonly attempts: number,
    private readonly payloads: Payloads,
    private readonly clock: Clock,
    private readonly log: Log,
  ) {
    const { sender } = outputs;
    this.#receipts = new Receipts((body) => sender.submit(this.#aside('receipt', RECEIPT_TYPE, body)));
    this.#progress = new Progress((body) => sender.offer(this.#aside('progress', PROGRESS_TYPE, body)));
    this.#marks = new CrashMarks(`${environment.dataPath}/.in-hand`);
    this.#journal = new Journal(`${environment.dataPath}/.state`, log);
    this.#stored = new StoredState(this.#journal);
    this.#unsent = [...this.#stored.unsent.values()];
    this.#reader = new Reader(environment, `${environment.instance} receive`, environment.queue, prefetchOf(environment), log, (held) => {
      this.#waiting.push(held);
      this.#wake();
    });
    this.#wake();
  }

  /** As Reader.idle. */
  idle(millis: number): Promise<void> {
    return this.#reader.idle(millis);
  }

  /** Begins no further kanban, waits so many milliseconds at most for what is in hand, and closes. What is not done comes again. */
  async close(millis: number): Promise<void> {
    this.#stop.abort();
    // If the process is ended before the handler is done, then by whoever asked for the stop.
    if (this.#marked) this.#marks.end(this.#marked);
    const settled = this.#reader.settled(millis);
    this.#waiting.splice(0).forEach((held) => this.#reader.giveBack(held));
    // The reader does not know the call of a timer.
    await Promise.all([settled, within(millis, 'the end of the handler', this.#pumped).catch(() => {})]);
    clearTimeout(this.#tick);
    await this.#reader.close();
    // What is not in dead by now comes again.
    await this.#parker?.close(0);
    await this.#journal.sync();
  }

  #decode(held: Held): Decoded {
    const { kanban, foreign } = decode(held.message.properties.contentType as string | undefined, held.message.content);
    const { number, device } = this.environment;
    // Facts of the queue, whatever the sender wrote.
    return { kanban: { ...kanban, processNumber: number, nextDeviceName: device || kanban.nextDeviceName }, foreign };
  }

  #wake(): void {
    if (!this.#pumping) this.#pumped = this.#pump();
  }

  async #pump(): Promise<void> {
    this.#pumping = true;
    while (this.#followsClock() && this.#reader.isQuiet(SLACK)) {
      if (!(await this.#catchUp(this.clock.micros() / 1000 - SLACK))) break;
    }
    for (let held = this.#waiting.shift(); held; held = this.#waiting.shift()) {
      // What came only on a channel that is gone comes again, behind what was not acknowledged before it.
      if (this.#reader.isCurrent(held)) await this.#take(held);
      else this.#reader.giveBack(held);
    }
    this.#pumping = false;
    clearTimeout(this.#tick);
    this.#tick = this.#followsClock() ? setTimeout(() => this.#wake(), TICK) : undefined;
  }

  /** Whether there is work that no kanban brings. */
  #isPending(): boolean {
    return (this.#unsent.length > 0 || this.#stored.timers.size > 0) && !this.#stop.signal.aborted;
  }

  #followsClock(): boolean {
    return this.#isPending() && !this.environment.trial;
  }

  /** Sends stored outputs, or else calls one timer that is due by these milliseconds since the epoch. False if there is neither. */
  async #catchUp(until: number): Promise<boolean> {
    const unsent = this.#unsent.shift();
    const timer = this.#stored.due(until);
    if (unsent) {
      const outputs = unsent.outputs.map(({ key, body }) => ({ key, body: Buffer.from(body) }));
      await this.#publish(this.#local(unsent.id, unsent.flow, { traceparent: unsent.traceparent }), outputs, unsent.entered, unsent.left, []);
    } else if (timer) {
      await this.#handleMarked(this.#local(timer.id, timer.id, { [TIMER]: timer.name }));
    } else {
      return false;
    }
    // Many timers must not keep the event loop from its connections.
    await new Promise(setImmediate);
    return true;
  }

  /** An empty kanban that is in no queue: the call of a timer, or the parent of stored outputs. */
  #local(id: string, flow: string, headers: Headers): Arrived {
    const properties = { contentType: JSON_TYPE, messageId: id, correlationId: flow, appId: this.environment.service, headers };
    const message = { properties, fields: { redelivered: this.#stored.restarted }, content: Buffer.from('{}') } as unknown as ConsumeMessage;
    const held = { message, id, epoch: LOCAL };
    return { held, trail: read(message.properties, this.clock.micros()), decoded: this.#decode(held) };
  }

  async #take(held: Held): Promise<void> {
    const trail = read(held.message.properties, this.clock.micros());
    let decoded: Decoded;
    try {
      decoded = this.#decode(held);
    } catch (error) {
      return void this.#park({ held, trail }, error instanceof Error ? error.message : String(error));
    }
    if (this.#stored.handled.has(trail.id)) return this.#reader.settle(held, true);
    while (this.#isPending()) {
      if (!(await this.#catchUp(ownTime(trail)))) break;
    }
    const arrived = { held, trail, decoded };
    const isTick = this.environment.trial && held.message.properties.headers?.['aion-tick'];
    await (isTick ? this.#publish(arrived, [], this.clock.micros(), this.clock.micros(), []) : this.#handleMarked(arrived));
  }

  #handleMarked(arrived: Arrived): Promise<void> {
    return arrived.held.message.fields.redelivered ? this.#handleRepeated(arrived) : this.#handle(arrived);
  }

  async #handleRepeated(arrived: Arrived): Promise<void> {
    const { id } = arrived.trail;
    const ended = this.#marks.begin(id);
    this.#marked = id;
    if (ended >= ATTEMPTS) {
      void this.#park(arrived, `the process of ${this.environment.instance} ended ${ended} times while it handled this kanban`);
    } else {
      await this.#handle(arrived);
    }
    this.#marked = undefined;
    this.#marks.end(id);
    // If the next kanban crashes the process, this one must not come again.
    await this.#reader.done(arrived.held);
  }

  async #handle(arrived: Arrived): Promise<void> {
    const pauses = new Pauses(FIRST_PAUSE, LONGEST_PAUSE);
    const outagePauses = new Pauses(FIRST_PAUSE, LONGEST_PAUSE);
    const { held, trail } = arrived;
    for (let attempt = 1, failures = 0; !this.#stop.signal.aborted; attempt++) {
      // The folder may have been deleted. A first attempt saves the system call.
      if (attempt > 1) createDataPath(this.environment);
      // What an attempt before has changed in it must not be seen.
      const { kanban, foreign } = attempt === 1 ? arrived.decoded : this.#decode(held);
      const { work, payloads, finished, changes } = workOf({
        kanban,
        body: held.message.content,
        foreign,
        trail,
        attempt,
        repeated: held.message.fields.redelivered,
        environment: this.environment,
        log: this.log,
        signal: this.#stop.signal,
        progress: (done, text) => this.#progress.tell(trail, done, text, this.clock.micros()),
        read: (name, reference) => this.payloads.read(name, reference),
        newId: () => firstId(this.clock.micros() / 1000),
        entries: this.#stored.entries,
      });
      const entered = this.clock.micros();
      try {
        await this.#outage.untilStop(this.handler(work), this.#stop.signal);
        this.#outage.end(work);
        const ended = finished();
        const outputs = ended.some(({ attachments }) => attachments) ? await this.payloads.write(ended) : ended;
        const left = this.clock.micros();
        const changed = changes(held.epoch === LOCAL);
        if (changed) {
          const { id, flow, traceparent } = trail;
          const unsent = { id, flow, traceparent, entered, left, outputs: outputs.map(({ key, body }) => ({ key, body: body.toString() })) };
          this.#stored.commit({ ...changed, ...(held.epoch !== LOCAL && { handled: id }), unsent });
        }
        return await this.#publish(arrived, outputs, entered, left, payloads.notIn(outputs));
      } catch (error) {
        finished();
        const outage = outageReason(error);
        if (outage && !this.#stop.signal.aborted) {
          // A kill or a power cut during the wait must not count against this kanban.
          this.#marks.end(trail.id);
          this.#outage.report(work, outage, error);
          await pause(outagePauses.next(), this.#stop.signal);
          if (!this.#stop.signal.aborted) continue;
        }
        this.#outage.end(work);
        if (this.#stop.signal.aborted) break;
        const reason = reasonToGiveUp(error, ++failures, this.attempts);
        if (reason !== undefined) {
          if (!(error instanceof GiveUp) || error.cause) work.log.error(`the handler failed on kanban ${trail.id} of flow ${trail.flow}:\n${stackTrace(error)}`);
          return void this.#park(arrived, reason);
        }
        const millis = pauses.next();
        work.log.warn(`the handler failed, attempt ${failures} of ${this.attempts}, next in ${millis} ms: ${describe(error)}`);
        await pause(millis, this.#stop.signal);
      }
    }
    this.#reader.giveBack(held);
  }

  /**
   * Returns when all is sent; the kanban is acknowledged when all is confirmed.
   *
   * @param payloads to be freed when it is acknowledged
   */
  async #publish(arrived: Arrived, outputs: readonly Pick<Output, 'key' | 'body'>[], entered: number, left: number, payloads: readonly PayloadReference[]): Promise<void> {
    const trail = (ordinal: number) => output(arrived.trail, this.environment, ordinal, entered, left);
    if (outputs.length === 0) {
      return this.#receipts.add(trail(0), (error) => {
        const unknown = error instanceof KanbanRefused;
        if (unknown) this.log.about(arrived.trail).warn(`could not report it to the log as handled: ${error.message}`);
        this.#confirmed(arrived, payloads, unknown ? undefined : error);
      });
    }
    const confirms: Promise<void>[] = [];
    try {
      for (const [ordinal, { key, body }] of outputs.entries()) {
        // Redelivered kanban come one at a time, so no other one would join its batch.
        const { confirmed, logged } = await this.outputs.submit(key, body, trail(ordinal), arrived.held.message.fields.redelivered);
        confirms.push(confirmed, logged);
      }
    } catch (error) {
      return this.#confirmed(arrived, payloads, error);
    }
    Promise.all(confirms).then(() => this.#confirmed(arrived, payloads), (error: unknown) => this.#confirmed(arrived, payloads, error));
  }

  #confirmed(arrived: Arrived, payloads: readonly PayloadReference[], error?: unknown): void {
    if (error === undefined || error instanceof KanbanRefused) this.#stored.sent(arrived.trail.id);
    if (error === undefined) return this.#reader.settle(arrived.held, true, () => this.payloads.free(payloads));
    if (error instanceof KanbanRefused) return void this.#park(arrived, `its output was refused: ${error.message}`);
    this.log.about(arrived.trail).info(`RabbitMQ will redeliver it: ${describe(error)}`);
    this.#reader.giveBack(arrived.held);
  }

  /** Puts it into `dead`, and acknowledges it when RabbitMQ has taken that over: until then it stays in its queue. */
  async #park({ held, trail }: Pick<Arrived, 'held' | 'trail'>, reason: string): Promise<void> {
    if (held.epoch === LOCAL && trail.timer) {
      this.#stored.dropTimer(trail.timer, trail.id);
      reason = `the timer '${trail.timer}': ${reason}`;
    }
    const log = this.log.about(trail);
    log.warn(`moving it to the dead-letter queue: ${reason}`);
    const dead = new DeadMessage(held.message, trail.id, reason, this.environment, this.clock.micros());
    const pauses = new Pauses(FIRST_PAUSE, LONGEST_PAUSE);
    // On a connection of its own: a full dead must not hold up the outputs of the others.
    this.#parker ??= new Sender(this.environment, `${this.environment.instance} dead`, true, this.log);
    this.#reader.giveUp(held);
    for (;;) {
      try {
        const { body, properties } = dead;
        await (await this.#parker.submit({ exchange: 'dead', key: this.environment.queue, body, properties: () => properties })).confirmed;
        return this.#reader.settle(held, false);
      } catch (error) {
        if (!(error instanceof KanbanRefused)) {
          log.info(`could not move it to the dead-letter queue; RabbitMQ will redeliver it: ${describe(error)}`);
          return this.#reader.giveBack(held);
        }
        const fault = dead.shrink(error);
        if (fault === undefined) continue;
        log.warn(`could not move it to the dead-letter queue yet, so it stays in ${this.environment.queue}: ${describe(fault)}`);
        await pause(pauses.next(), this.#stop.signal);
        if (this.#stop.signal.aborted) return this.#reader.giveBack(held);
      }
    }
  }

  /** A message of this instance that is no kanban. */
  #aside(kind: string, contentType: string, body: Buffer): Message {
    const { exchange, number } = this.environment;
    const properties = () => plain(this.environment, contentType, this.clock.micros());
    return { exchange, key: `kanban.${kind}.${number}`, body, properties };
  }
}
