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
/** Characters: leaves room for the frames in the reason of a dead kanban. */
const MAX_MESSAGE = 3_000;
const CLIENT = new URL('.', import.meta.url).href;

/** An error as one line for a person: what it says, and where it comes from. */
export function describe(error: unknown): string {
  if (!(error instanceof Error)) return `a thrown ${typeof error}: ${String(error)}`;
  const message = String(error.message);
  return `${error.name}: ${message.length <= MAX_MESSAGE ? message : `${message.slice(0, MAX_MESSAGE)} ...`}${origin(error)}`;
}

/** The innermost frames of the user's own code, such as ` at parse (...), from handle (...)`; if there are none, the innermost of all. */
export function origin(error: Error): string {
  // The stack begins with the message, which may quote another stack.
  const frames = [...String(error.stack).replace(error.message, '').matchAll(/^\s+at (.*)$/gm)].map((found) => found[1] ?? '');
  const own = frames.filter((frame) => /:\d+:\d+\)?$/.test(frame) && !/(^|[( ])node:|\/node_modules\//.test(frame) && !frame.includes(CLIENT));
  const shown = own.length > 0 ? own.slice(0, MAX_FRAMES) : frames.slice(0, 1);
  return shown.length > 0 ? ` at ${shown.join(', from ')}` : '';
}
