import { PageError, type LookupAnswer, type ShowLookup } from "@aion/page";
import { memo, useRef, useState, type FormEvent } from "react";
import { escapeHidden } from "../model/safeText";
import { formatCell } from "../model/screen";
import { useWords } from "../words";
import { deviceNow } from "../words/plantTime";

type LookupQuery = Record<string, string>;

interface LookupProps {
  item: ShowLookup;
  isOnline: boolean;
  now: number;
  lookUp: (query: LookupQuery, asCsv: boolean) => Promise<LookupAnswer>;
}

/**
 * Renders a search form whose fields are sent to a microservice, and the rows that it returns. Editing the form clears the rows, so that
 * they always match the visible input.
 */
export function Lookup({ item, isOnline, now, lookUp }: LookupProps) {
  const { screen, format } = useWords();
  const [lookupResult, setLookupResult] = useState<{ query: LookupQuery; answer: LookupAnswer; at: number } | null>(null);
  const [isSearching, setIsSearching] = useState(false);
  const [failure, setFailure] = useState("");
  // Increases with each edit or new search, so that a late response is ignored.
  const epoch = useRef(0);

  function clear() {
    epoch.current++;
    setLookupResult(null);
    setIsSearching(false);
    setFailure("");
  }

  /** Runs the lookup. Returns null on failure, or if the user has changed the input meanwhile. */
  async function runLookup(query: LookupQuery, asCsv: boolean) {
    const startEpoch = epoch.current;
    setIsSearching(true);
    setFailure("");
    // The result, or an error message as a string.
    const answer = await lookUp(query, asCsv).then(
      (result) => (result.error ? screen.queryFailed(escapeHidden(result.error)) : result),
      (error: unknown) => (error instanceof PageError ? error.message : String(error)),
    );
    if (startEpoch !== epoch.current) return null;
    setIsSearching(false);
    if (typeof answer !== "string") return answer;
    setFailure(answer);
    return null;
  }

  async function submitSearch(event: FormEvent<HTMLFormElement>) {
    event.preventDefault();
    const inputs = [...event.currentTarget.querySelectorAll("input")];
    const query = Object.fromEntries(item.fields.map(({ name }, index) => [name, inputs[index]?.value.trim() ?? ""]));
    // Select the text, so that a barcode scanner's next code replaces this one.
    inputs.find((input) => input === document.activeElement)?.select();
    clear();
    const answer = await runLookup(query, false);
    if (answer) setLookupResult({ query, answer, at: deviceNow() });
  }

  async function download(query: LookupQuery) {
    const file = (await runLookup(query, true))?.file;
    if (file) Object.assign(document.createElement("a"), { href: file.url, download: file.name }).click();
  }

  const summary = lookupResult && (
    <>
      <b>{screen.resultCount(lookupResult.answer.rows.length, lookupResult.answer.more, escapeHidden(Object.values(lookupResult.query).filter(Boolean).join(", ")))}</b>{" "}
      <span className="quiet">{format.eventTime(lookupResult.at, now)}</span>
    </>
  );
  const hasRows = lookupResult && lookupResult.answer.rows.length > 0;
  return (
    <section className="lookup">
      <h2>{escapeHidden(item.label)}</h2>
      <form onSubmit={(event) => void submitSearch(event)} onInput={clear}>
        {item.fields.map(({ name, label }) => (
          <label key={name}>
            {escapeHidden(label)}
            <input autoComplete="off" autoCapitalize="none" autoCorrect="off" spellCheck={false} enterKeyHint="search" />
          </label>
        ))}
        <button disabled={!isOnline}>{screen.find}</button>
        <button type="button" className="plain" disabled={!isOnline || isSearching || !hasRows} onClick={() => lookupResult && void download(lookupResult.query)}>
          {screen.download}
        </button>
      </form>
      <p role="status" className={failure ? "bad" : undefined}>
        {isSearching ? screen.searching : failure || summary}
      </p>
      {hasRows && <ResultTable answer={lookupResult.answer} label={escapeHidden(item.label)} />}
    </section>
  );
}

/** Memoized, because the screen re-renders every second and the results do not change. */
const ResultTable = memo(function ResultTable({ answer: { columns, rows }, label }: { answer: LookupAnswer; label: string }) {
  const words = useWords();
  const classNames = columns.map((column) => (rows.some((row) => typeof row[column] === "number") ? "number" : undefined));
  return (
    <div className="found" role="group" aria-label={label} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {columns.map((column, index) => (
              <th key={column} scope="col" className={classNames[index]}>
                {escapeHidden(column)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, rowIndex) => (
            <tr key={rowIndex}>
              {columns.map((column, index) => (
                <td key={column} className={classNames[index]}>
                  {formatCell(row[column], words)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
});
