import { GiveUp, Outage } from './kanban.js';
import { causesOf, stackTrace, type About, type Log } from './log.js';

const REPEAT_MILLIS = 5_000;
const MAX_REASON_CHARACTERS = 200;

/** Returns the reason for the outage, or undefined if the failure is not an outage. */
export function outageReason(failure: unknown): string | undefined {
  const found = causesOf(failure).find((cause) => cause instanceof Outage || cause instanceof GiveUp);
  return found instanceof Outage ? found.message || 'the remote system is unreachable' : undefined;
}

/** Returns a sentence for the reason of a dead letter if a connection has failed, or else an empty string. */
export function outageHint(failure: unknown): string {
  const isNetworkError = causesOf(failure).some((cause) => ['connect', 'getaddrinfo'].includes((cause as NodeJS.ErrnoException | null)?.syscall ?? ''));
  return isNetworkError ? '. To wait for the remote system instead, throw Outage' : '';
}

/** Tells AION that the handler waits for its remote system. A timer repeats the report, because one attempt may outlast a report's validity. */
export class OutageReporter {
  #reason = '';
  #timer: NodeJS.Timeout | undefined;

  /** @param send sends one report; an empty reason ends the outage */
  constructor(private readonly send: (reason: string) => void) {}

  /** Starts an outage, or updates its reason. Only the start is logged. */
  report(work: About & { log: Log }, reason: string, failure: unknown): void {
    this.#reason = [...reason].slice(0, MAX_REASON_CHARACTERS).join('');
    if (this.#timer) return;
    work.log.warn(`kanban ${work.id} of flow ${work.flow} waits for a remote system:\n${stackTrace(failure)}`);
    this.#timer = setInterval(() => this.send(this.#reason), REPEAT_MILLIS).unref();
    this.send(this.#reason);
  }

  /** Ends the outage, if there is one. */
  end(work: { log: Log }): void {
    if (!this.#timer) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.send('');
    work.log.info('the wait for the remote system has ended');
  }

  /** Returns the handler's call. During an outage it rejects at a stop, because the call probably waits for a timeout. */
  untilStop(call: void | Promise<void>, signal: AbortSignal): void | Promise<void> {
    if (!this.#timer) return call;
    return new Promise((resolve, reject) => {
      signal.addEventListener('abort', reject);
      void Promise.resolve(call).then(resolve, reject).finally(() => signal.removeEventListener('abort', reject));
    });
  }
}
