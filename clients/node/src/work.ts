import { attach, type Attachment, type OutputFields } from './attach.js';
import { complete, encode } from './codec.js';
import { Digits } from './digits.js';
import type { Environment } from './environment.js';
import type { JournalRecord } from './journal.js';
import { GiveUp, KanbanRefused, type Kanban } from './kanban.js';
import { describe, origin, type Log } from './log.js';
import { firstId, traceparent } from './names.js';
import { outageHint, outageReason } from './outage.js';
import { MEMBER, received, type PayloadReference, type Received } from './reference.js';
import { StateChanges, checkedName, type State } from './state.js';
import { ownTime, routingKey, type Trail } from './trail.js';

/** Outputs of one kanban at most; they are held in memory until the handler has returned. */
const MAX_OUTPUTS = 1_000;
/** How often the handler is called for one kanban, and how many processes may end over one, before it is given up. */
export const ATTEMPTS = 5;
/** Characters of a progress text at most: the board shows a line. */
const MAX_TEXT = 200;
/** A UUIDv7 has 48 bits for its milliseconds. */
const END_OF_TIME = 2 ** 48;

/** What a microservice does with a kanban. What it throws, or rejects with, is tried again in place; GiveUp gives up at once, and Outage waits. */
export type Handler = (work: Work) => void | Promise<void>;

/** One kanban in the handler. */
export interface Work {
  /** What came; `processNumber` and `nextDeviceName` are this instance's. */
  readonly kanban: Kanban;
  /** Its id; a resend keeps it. */
  readonly id: string;
  /** Id of the first kanban it grew from. */
  readonly flow: string;
  /** Ids of the kanban it was made from. */
  readonly parents: readonly string[];
  /** The microservice that made it and its instance; empty and 0 where not known. */
  readonly sender: { readonly service: string; readonly number: number };
  /** Which attempt this is, from 1. */
  readonly attempt: number;
  /** RabbitMQ says that it was delivered before: its handling may have begun once already. */
  readonly repeated: boolean;
  /** Its body was no kanban, and is presented as metadata. */
  readonly foreign: boolean;
  /** W3C trace context for the microservice's own spans. */
  readonly traceparent: string;
  /** Log lines about this kanban. */
  readonly log: Log;
  /** References of its payloads, by their names: put one into `payloads` of an output to pass it on. Bad ones are not among them. */
  readonly payloads: Readonly<Record<string, PayloadReference>>;
  /** Aborted when the instance is asked to stop; the handler then has the `stopTimeout` of services.yml to end, by default 10 s. */
  readonly signal: AbortSignal;
  /** The kanban's own time: when its flow began. In the call of a timer, the time that it was set to. */
  readonly time: Date;
  /** The name of the timer that this call is for, with an empty kanban. Empty for any other kanban. */
  readonly timer: string;
  /** This instance's values that survive a kill. They change together with the outputs, or not at all. */
  readonly state: State;
  /**
   * Has the handler called once at this time, with `timer` set to the name. It replaces a timer of that name, and is stored with the state.
   *
   * @throws KanbanRefused for a time before 1970, and in the call of a timer for one that is not later
   */
  setTimer(name: string, time: Date): void;
  /** Removes the timer of this name, if there is one. */
  cancelTimer(name: string): void;
  /**
   * Adds an output: these fields, all others empty. It is sent when the handler has returned, its payloads just before that,
   * and the kanban acknowledged when RabbitMQ has confirmed it. Any number of times; never called, the kanban is finished
   * without an output.
   *
   * @throws KanbanRefused if it breaks a limit, or names a number that this microservice does not have
   */
  finish(output?: OutputFields): void;
  /**
   * Reads a payload, each time anew.
   *
   * @throws PayloadGone, BadPayload; an Error where the kanban has none of this name, or where it can't be read for now
   */
  payload(name: string): Promise<Buffer>;
  /** Shows on the board how far it is; `done` from 0 to 1, 200 characters of text. Not waited for; what comes within half a second of the last is passed over. */
  progress(done: number, text?: string): void;
}

/** An output as it will be sent. */
export interface Output {
  readonly kanban: Kanban;
  readonly key: string;
  readonly body: Buffer;
  /** Payloads of it that are to be written before it is sent. */
  readonly attachments?: readonly Attachment[];
  /** Of the kanban that it was made from. */
  readonly digits?: Digits;
}

/** What a handler is given. */
export interface Given {
  readonly kanban: Kanban;
  /** The kanban as it came. */
  readonly body: Buffer;
  readonly foreign: boolean;
  readonly trail: Trail;
  readonly attempt: number;
  readonly repeated: boolean;
  readonly environment: Environment;
  readonly log: Log;
  readonly signal: AbortSignal;
  readonly progress: (done: number, text: string) => void;
  /** Reads a payload. */
  readonly read: (name: string, reference: PayloadReference) => Promise<Buffer>;
  /** A new UUIDv7. */
  readonly newId: () => string;
  /** Of the stored state, as JSON. */
  readonly entries: ReadonlyMap<string, string>;
}

/** A kanban in work. */
export interface InWork {
  readonly work: Work;
  /** Its payloads, whatever the handler does to its metadata. */
  readonly payloads: Received;
  /** Ends it, and gives its outputs: what comes later would be lost, and is an error. */
  readonly finished: () => readonly Output[];
  /**
   * The record of what the handler has changed; undefined if it has not used the state. Throws KanbanRefused.
   *
   * @param ofTimer the call is for a stored timer, which ends with it
   */
  readonly changes: (ofTimer: boolean) => JournalRecord | undefined;
}

/** The work made of what came. */
export function workOf(given: Given): InWork {
  const { kanban, foreign, trail, attempt, repeated, environment, signal } = given;
  const payloads = received(kanban.metadata);
  const outputs: Output[] = [];
  let over = false;
  let digits: Digits | undefined;
  let state: StateChanges | undefined;
  const timer = trail.timer ?? '';
  const used = () => {
    if (over) throw new Error(`the state was used after the handler of kanban ${trail.id} had returned; await that work in the handler`);
    return (state ??= new StateChanges(given.entries));
  };
  const work: Work = {
    kanban,
    foreign,
    attempt,
    repeated,
    signal,
    id: trail.id,
    flow: trail.flow,
    parents: trail.parents,
    sender: trail.sender,
    get traceparent() {
      return traceparent(trail.id, trail.flow, trail.traceparent);
    },
    get time() {
      return new Date(ownTime(trail));
    },
    timer,
    get state() {
      return used();
    },
    setTimer(name, time) {
      const millis = Number(time);
      if (!(millis >= 0 && millis < END_OF_TIME)) throw new KanbanRefused(`the time of the timer '${name}' must be a Date from 1970 to the year 9999`);
      if (timer && millis <= ownTime(trail)) throw new KanbanRefused(`a timer handler can set only later timers, but '${name}' is not later`);
      used().timers.set(checkedName(name), firstId(millis));
    },
    cancelTimer(name) {
      used().timers.set(checkedName(name), null);
    },
    log: given.log.about(trail),
    payloads: payloads.references,
    finish(fields = {}) {
      if (over) throw new Error(`finish(...) of kanban ${trail.id} came after its handler had returned; await that work in the handler`);
      if (outputs.length >= MAX_OUTPUTS) throw new KanbanRefused(`one kanban may have ${MAX_OUTPUTS} outputs at most; combine several into one`);
      if (outputs.length === 0) digits = Digits.of(given.body);
      outputs.push(outputOf(fields, environment, given.newId, digits));
    },
    // async, so that what is wrong with the name rejects, too.
    async payload(name) {
      return given.read(name, payloads.reference(name));
    },
    progress(done, text = '') {
      if (over) return;
      given.progress(Math.min(Math.max(Number(done) || 0, 0), 1), [...String(text).slice(0, 2 * MAX_TEXT)].slice(0, MAX_TEXT).join(''));
    },
  };
  const finished = () => {
    over = true;
    return outputs;
  };
  const changes = (ofTimer: boolean) => {
    if (!state && !ofTimer) return undefined;
    return { state: state?.changes() ?? {}, timers: { ...(ofTimer && { [timer]: null }), ...Object.fromEntries(state?.timers ?? []) } };
  };
  return { work, payloads, finished, changes };
}

/** A kanban that this instance sends, as it will be sent. Throws KanbanRefused. @param newId a new UUIDv7 @param digits of the kanban it is made from */
export function outputOf(given: OutputFields, environment: Environment, newId: () => string, digits?: Digits): Output {
  const { fields, attachments } = given.payloads || given.metadata?.[MEMBER] ? attach(given, environment, newId) : { fields: given, attachments: undefined };
  // This instance's number where they name none.
  const kanban = complete(fields, fields.processNumber || environment.number);
  const body = encode(kanban, digits);
  // It may be encoded anew when its payloads are written: until then the handler may change what it gave.
  const kept = attachments ? (JSON.parse(body.toString()) as Kanban) : kanban;
  return { kanban: kept, key: routingKey(kanban, environment), body, ...(attachments && { attachments }), ...(digits && { digits }) };
}

/** Why a kanban is given up after this failure; undefined where it is to be tried again. @param attempt which it was, from 1 */
export function reasonToGiveUp(failure: unknown, attempt: number, attempts: number): string | undefined {
  if (failure instanceof GiveUp) return failure.message;
  if (failure instanceof KanbanRefused) return `an output of its handler was refused: ${failure.message}${origin(failure)}`;
  return attempt >= attempts && !outageReason(failure) ? `its handler failed ${attempt} times; last error: ${describe(failure)}${outageHint(failure)}` : undefined;
}
