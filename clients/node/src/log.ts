/** How much a log line matters. */
export type Level = 'debug' | 'info' | 'warn' | 'error';

/** A log line; AION reads these fields. */
export interface Line {
  /** ISO 8601, UTC. */
  readonly time: string;
  readonly level: Level;
  readonly message: string;
  readonly service: string;
  readonly number: number;
  /** Id of the kanban it is about. */
  readonly kanban?: string;
  /** Flow of that kanban. */
  readonly flow?: string;
}

/** Id and flow of the kanban that a line is about. */
export interface About {
  readonly id: string;
  readonly flow: string;
}

/** Writes log lines of an instance. Give it what happened and never what is in a kanban: that may be anybody's secret. */
export class Log {
  /** @param write what becomes of a line, without its line end */
  constructor(
    private readonly service: string,
    private readonly number: number,
    private readonly write: (line: Line) => void = (line) => process.stdout.write(`${JSON.stringify(line)}\n`),
    private readonly of?: About,
  ) {}

  /** The same log, its lines about this kanban. */
  about(of: About): Log {
    return new Log(this.service, this.number, this.write, of);
  }

  /** What helps to find a fault. */
  debug(message: string): void {
    this.#unconfirmed('debug', message);
  }

  /** What happened. */
  info(message: string): void {
    this.#unconfirmed('info', message);
  }

  /** What somebody should look at some time. */
  warn(message: string): void {
    this.#unconfirmed('warn', message);
  }

  /** What somebody should look at now. */
  error(message: string): void {
    this.#unconfirmed('error', message);
  }

  #unconfirmed(level: Level, message: string): void {
    const about = this.of ? { kanban: this.of.id, flow: this.of.flow } : {};
    this.write({ time: new Date().toISOString(), level, message, service: this.service, number: this.number, ...about });
  }
}

const MAX_FRAMES = 3;
/** Characters: leaves room for the frames and the root cause in the reason of a dead kanban. */
const MAX_MESSAGE = 2_000;
const MAX_CAUSE = 600;
/** Ends a chain of causes that forms a cycle. */
const MAX_CAUSES = 50;
const CLIENT = new URL('.', import.meta.url).href;

/** Returns the error and its causes, outermost first. The cause of an AggregateError is its first error. */
export function causesOf(error: unknown): unknown[] {
  const causes = [error];
  while (error instanceof Error && causes.length < MAX_CAUSES) {
    error = error.cause ?? (error instanceof AggregateError ? error.errors[0] : undefined);
    if (error !== undefined) causes.push(error);
  }
  return causes;
}

/** Returns the stacks of the error and its causes. It omits their other properties, where HTTP clients keep credentials. */
export function stackTrace(error: unknown): string {
  return causesOf(error).map((cause) => (cause instanceof Error && cause.stack) || describeOne(cause, MAX_MESSAGE)).join('\nCaused by: ');
}

/** Describes an error and its root cause in one line, each with its origin. */
export function describe(error: unknown): string {
  const causes = causesOf(error);
  return describeOne(error, MAX_MESSAGE) + (causes.length > 1 ? `; caused by ${describeOne(causes.at(-1), MAX_CAUSE)}` : '');
}

function describeOne(error: unknown, maxLength: number): string {
  if (!(error instanceof Error)) return `a thrown ${typeof error}: ${typeof error === 'object' && error && !('toString' in error) ? '[object Object]' : String(error)}`;
  const message = String(error.message);
  return `${error.name}: ${message.length <= maxLength ? message : `${message.slice(0, maxLength)} ...`}${origin(error)}`;
}

/** The innermost frames of the user's own code, such as ` at parse (...), from handle (...)`; if there are none, the innermost of all. */
export function origin(error: Error): string {
  // The stack begins with the message, which may quote another stack.
  const frames = [...String(error.stack).replace(error.message, '').matchAll(/^\s+at (.*)$/gm)].map((found) => found[1] ?? '');
  const own = frames.filter((frame) => /:\d+:\d+\)?$/.test(frame) && !/(^|[( ])node:|\/node_modules\//.test(frame) && !frame.includes(CLIENT));
  const shown = own.length > 0 ? own.slice(0, MAX_FRAMES) : frames.slice(0, 1);
  return shown.length > 0 ? ` at ${shown.join(', from ')}` : '';
}
