import type { UntriedReason } from "../model/kinds";
import { sendChange } from "./calls";

/** A group of outputs that differ in the same way between the log and a dry run (a "trial"). */
export interface TrialDifference {
  /** The kind of difference. `KEY` is a changed connection key, `FIELD` a changed value, and `GIVEN_UP` a dead-lettered input. */
  type: "NEW" | "MISSING" | "KEY" | "FIELD" | "GIVEN_UP" | "OTHER";
  /** The connection key, field name or rejection reason, depending on `type`. */
  subject: string;
  /** The previous connection key if the key has changed, and otherwise empty. */
  earlier: string;
  count: number;
  /** The time of the first such output. */
  first: string;
  example: string;
}

/** One period of the timeline, with the numbers of unchanged (`same`), missing (`gone`) and new (`added`) outputs. */
export interface TrialPeriod {
  first: string;
  last: string;
  same: number;
  gone: number;
  added: number;
}

/** The result for a service that the dry run executed. */
export interface TriedService {
  name: string;
  /** The number of outputs in the log. */
  finished: number;
  /** The number of outputs with the change. */
  wouldFinish: number;
  differences: TrialDifference[];
  /** The kanban that would be dead-lettered with the change, grouped by reason. */
  givenUp: TrialDifference[];
  /** The number of kanban that are dead-lettered without the change. */
  gaveUpBefore: number;
  /** The number of outputs that were skipped at the start and end of the time range. */
  notCompared: number;
  /** The mean processing time per kanban in the log, or 0 if unknown. */
  tookMicros: number;
  /** The mean processing time per kanban with the change. */
  wouldTakeMicros: number;
  timeline: TrialPeriod[];
}

export interface TrialResult {
  /** The number of logged kanban that the dry run used. */
  kanban: number;
  /** The number of kanban that were skipped because their files or payloads are gone. */
  leftOut: number;
  from: string;
  to: string;
  tookMillis: number;
  differs: boolean;
  /** The services that the dry run executed. */
  ran: TriedService[];
  /**
   * The services that did not run. Only their input was compared.
   *
   * @property got the number of inputs in the log
   * @property wouldGet the number of inputs with the change
   * @property changedProgram whether the service is a program that would have run, had the user allowed it
   */
  watched: { name: string; got: number; wouldGet: number; changedProgram: boolean; givenUp: TrialDifference[]; gaveUpBefore: number }[];
  /** The services for which the dry run is inconclusive. */
  untried: { name: string; reason: UntriedReason }[];
}

export interface TrialRequest {
  text: string;
  /** How far back to read the log, such as `24h`. */
  since: string;
  /** A worker; empty for this device. */
  device: string;
  /** The names of the user's programs that the dry run may execute. */
  run: string[];
}

export type TrialEvent = { percent: number; kanban: number } | { result: TrialResult } | { failure: string };

/** Runs a dry run, and passes each event to `onEvent`. Aborting the signal also stops the run on the device. */
export async function runTrial({ text, since, device, run }: TrialRequest, signal: AbortSignal, onEvent: (event: TrialEvent) => void) {
  const query = new URLSearchParams([["since", since], ["device", device], ...run.map((name) => ["run", name])]);
  const connection = new AbortController();
  const response = await sendChange(`api/file/trial?${query}`, "POST", text, "application/yaml", { signal: connection.signal });
  // Abort only after the response has started. After an earlier abort, Chromium may keep the connection, and the run would continue.
  if (signal.aborted) connection.abort();
  signal.addEventListener("abort", () => connection.abort());
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let partialLine = "";
  // A broken connection ends the run without a result.
  const readChunk = () => reader?.read().catch(() => undefined);
  for (let chunk = await readChunk(); chunk && !chunk.done; chunk = await readChunk()) {
    const lines = (partialLine + chunk.value).split("\n");
    partialLine = lines.pop() ?? "";
    for (const line of lines) if (line) onEvent(JSON.parse(line) as TrialEvent);
  }
}
