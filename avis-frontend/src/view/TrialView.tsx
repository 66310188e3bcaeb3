import { useEffect, useRef } from "react";
import type { Difference } from "../api/file";
import type { TrialRequest } from "../api/trial";
import { toPlainText } from "../model/safeText";
import { commandOf, firstDegraded, hasEnded, resultOf, affectedDevices, untriedPrograms, type Trial } from "../model/trial";
import { useWords } from "../words";
import { ChangeList } from "./ChangeList";
import { TextWithCode } from "./TextWithCode";
import { TrialFindings } from "./TrialFindings";

const LOG_RANGES = ["1h", "24h", "7d"] as const;

interface TrialViewProps {
  trial: Trial;
  difference: Difference;
  /** Starts another dry run. */
  onRerun: (request: TrialRequest) => void;
  onBack: () => void;
  /** Applies the change. Null while the file can't be applied. */
  onApply: (() => void) | null;
}

/** Shows a dry run: what a change would have done with previously recorded kanban. */
export function TrialView({ trial, difference, onRerun, onBack, onApply }: TrialViewProps) {
  const { trial: words, format, cycle, file } = useWords();
  const { request, event } = trial;
  const result = resultOf(trial);
  // The first service that would produce more dead letters with the change, if any.
  const degradedService = result && firstDegraded(result);
  // The changed programs that did not run. They run only on request, because their side effects are real.
  const programs = result ? untriedPrograms(result) : [];
  // The devices that the change affects. An empty name is this device.
  const devices = affectedDevices(difference);
  const backButton = useRef<HTMLButtonElement>(null);
  // Move the focus here, because the previously focused button is now hidden.
  useEffect(() => backButton.current?.focus(), []);
  return (
    <div className="file-desk trial">
      <section aria-label={words.title}>
        <div className="trial-span">
          <label>
            {words.rangeLabel}
            <select value={request.since} onChange={({ target }) => onRerun({ ...request, since: target.value })}>
              {LOG_RANGES.map((span) => (
                <option key={span} value={span}>
                  {words.ranges[span]}
                </option>
              ))}
            </select>
          </label>
          {devices.some(Boolean) && (
            <label>
              {words.deviceLabel}
              <select value={request.device} onChange={({ target }) => onRerun({ ...request, device: target.value, run: [] })}>
                {devices.map((device) => (
                  <option key={device} value={device}>
                    {device || words.thisDevice}
                  </option>
                ))}
              </select>
            </label>
          )}
        </div>
        {!hasEnded(trial) && (
          <div>
            <progress aria-label={words.running} max={100} {...(event && "percent" in event && { value: event.percent })} />
            <p className="quiet">{event && "kanban" in event ? words.progress(format.count(event.kanban)) : words.starting}</p>
          </div>
        )}
        {event && "failure" in event && (
          <pre className="said" role="alert">
            {event.failure.split("\n").map(toPlainText).join("\n")}
          </pre>
        )}
        {result && <TrialFindings result={result} />}
      </section>
      <aside>
        <section>
          <h2>{words.changeTitle}</h2>
          {degradedService && <p className="why">{words.degradedWarning(degradedService.name)}</p>}
          <p className="act">
            {result && !degradedService && onApply && (
              <button type="button" onClick={onApply}>
                {file.apply}
              </button>
            )}
            <button type="button" ref={backButton} className={degradedService ? undefined : "plain"} onClick={onBack}>
              {hasEnded(trial) ? words.back : words.cancel}
            </button>
            {degradedService && onApply && (
              <button type="button" className="plain" onClick={onApply}>
                {words.applyAnyway}
              </button>
            )}
          </p>
        </section>
        {programs.length > 0 && (
          <section>
            <p>
              <TextWithCode text={words.programsNotRun(programs.join(", "))} />
            </p>
            <p className="act">
              <button type="button" className="plain" onClick={() => onRerun({ ...request, run: [...request.run, ...programs] })}>
                {words.runPrograms}
              </button>
            </p>
          </section>
        )}
        <ChangeList difference={difference} />
        <section>
          <h3>{cycle.inTerminal}</h3>
          <code>{commandOf(request)}</code>
          <p className="quiet">
            <TextWithCode text={words.saveAsTest} />
          </p>
        </section>
      </aside>
    </div>
  );
}
