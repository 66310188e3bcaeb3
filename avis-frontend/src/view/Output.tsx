import { useLayoutEffect, useRef, useState } from "react";
import * as api from "../api/calls";
import { reformatJsonLines } from "../model/jsonLog";
import { toPlainText } from "../model/safeText";
import { useWords } from "../words";
import { StaleDataNotice } from "./StaleDataNotice";
import { PanelSection } from "./Panel";
import { logsUrl } from "./route";
import { usePolled } from "./usePolled";

const POLL_INTERVAL_MS = 2_000;
const SHOWN_LINES = 100;
/** Maximum number of lines that AION returns in one response. */
const MAX_LINES = 10_000;
/** Distance from the bottom, in pixels, beyond which the view stops following new lines. */
const FOLLOW_PX = 24;

/** Shows the last lines of an instance's output. */
export function Output({ service, instanceNumbers }: { service: string; instanceNumbers: readonly number[] }) {
  const words = useWords();
  const [selectedNumber, setSelectedNumber] = useState(instanceNumbers[0] ?? 1);
  const { value, failure, receivedAt } = usePolled(`output ${service} ${selectedNumber}`, () => loadOutput(service, selectedNumber, words.format.eventTime), POLL_INTERVAL_MS);
  const outputRef = useRef<HTMLPreElement>(null);
  /** The text frozen while the user is scrolled up, so that new lines don't move it. Null while following. */
  const [frozenText, setFrozenText] = useState<string | null>(null);
  useLayoutEffect(() => {
    if (outputRef.current && frozenText === null) outputRef.current.scrollTop = outputRef.current.scrollHeight;
  }, [value, frozenText]);
  return (
    <PanelSection
      title={words.output}
      aside={
        <>
          {instanceNumbers.length > 1 && (
            <select aria-label={words.output} value={selectedNumber} onChange={({ target }) => {
                setFrozenText(null);
                setSelectedNumber(Number(target.value));
              }}>
              {instanceNumbers.map((number) => (
                <option key={number} value={number}>
                  {words.instance(number)}
                </option>
              ))}
            </select>
          )}
          <a className="link" href={logsUrl({ service, number: instanceNumbers.length > 1 ? `${selectedNumber}` : "" })}>
            {words.searchOutput}
          </a>
          {value && (
            <a className="link" href={api.outputUrl(service, selectedNumber, MAX_LINES)} target="_blank" rel="noreferrer">
              {words.wholeOutput}
            </a>
          )}
        </>
      }
    >
      {value ? (
        <pre
          ref={outputRef}
          className="text output"
          tabIndex={0}
          role="region"
          aria-label={words.output}
          onScroll={({ currentTarget: element }) => {
            const scrolledUp = element.scrollHeight - element.scrollTop - element.clientHeight > FOLLOW_PX;
            setFrozenText((previous) => (scrolledUp ? (previous ?? value) : null));
          }}
        >
          {frozenText ?? value}
        </pre>
      ) : (
        <p className="quiet">{value === "" ? words.noOutput : (failure ?? words.loading)}</p>
      )}
      {frozenText !== null && frozenText !== value && (
        <button
          type="button"
          className="link"
          onClick={() => {
            setFrozenText(null);
            outputRef.current?.focus();
          }}
        >
          {words.newestLinesOf(service)}
        </button>
      )}
      {value && <StaleDataNotice failure={failure} receivedAt={receivedAt} />}
    </PanelSection>
  );
}

/** Loads an instance's recent output as readable text. Returns an empty string if the instance has not run yet. */
async function loadOutput(service: string, instanceNumber: number, formatTime: (at: number) => string): Promise<string> {
  const output = await api.fetchOutput(service, instanceNumber, SHOWN_LINES).catch(api.nullIfNotFound);
  return toPlainText(reformatJsonLines(output ?? "", formatTime)).trimEnd();
}
