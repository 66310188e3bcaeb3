import type { UntriedReason } from "../model/kinds";
import { sendChange } from "./calls";

/** Outputs of a dry run (a "trial") that differ in the same way. `Findings` in aionctl documents the fields in this file. */
export interface TrialDifference {
  type: "NEW" | "MISSING" | "KEY" | "FIELD" | "GIVEN_UP" | "OTHER";
  subject: string;
  earlier: string;
  count: number;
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

/**
 * The result for one service. `finished` counts its logged outputs, and `wouldFinish` its outputs with the change. `givenUp` lists the
 * kanban that it would dead-letter.
 */
export interface TriedService {
  name: string;
  finished: number;
  wouldFinish: number;
  differences: TrialDifference[];
  givenUp: TrialDifference[];
  gaveUpBefore: number;
  notCompared: number;
  tookMicros: number;
  wouldTakeMicros: number;
  timeline: TrialPeriod[];
}

export interface TrialResult {
  kanban: number;
  leftOut: number;
  from: string;
  to: string;
  tookMillis: number;
  differs: boolean;
  /** The services that the dry run executed. */
  ran: TriedService[];
  /** The services that did not run. Only their input was compared. */
  watched: { name: string; got: number; wouldGet: number; changedProgram: boolean; givenUp: TrialDifference[]; gaveUpBefore: number }[];
  /** The services for which the dry run is inconclusive. */
  untried: { name: string; reason: UntriedReason }[];
}

export interface TrialRequest {
  text: string;
  /** An age, such as `24h`. */
  since: string;
  /** A worker; empty for this device. */
  device: string;
  /** The user's programs that may run. */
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
