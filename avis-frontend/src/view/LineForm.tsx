import { useState } from "react";
import type { Service, LogWriter } from "../api/records";
import { linePageFetcher } from "../api/results";
import { isEmptySearch, toSearchQuery, type LineSearch } from "../model/search";
import { useWords } from "../words";
import { Choice, SEARCH_FIELD_ID, TimeFields } from "./Fields";
import { navigate, logsUrl } from "./route";
import { SaveResults } from "./SaveResults";
import { PHONE_QUERY, useMedia } from "./useMedia";

const LEVELS = ["error", "warning", "info", "debug"] as const;

interface LineFormProps {
  search: LineSearch;
  services: readonly Service[];
  /** The services that have stored log lines. */
  writers: readonly LogWriter[];
}

/** The log search form. Changing a filter searches immediately. Typed text applies on Enter, or with the next filter change. */
export function LineForm({ search, services, writers }: LineFormProps) {
  const words = useWords();
  const isPhone = useMedia(PHONE_QUERY);
  const [text, setText] = useState(search.text);
  const [appliedText, setAppliedText] = useState(search.text);
  if (appliedText !== search.text) {
    setAppliedText(search.text);
    setText(search.text);
  }
  const submit = (change: Partial<LineSearch>) => navigate(logsUrl({ ...search, text: text.trim(), ...change }));
  // Combine both lists: a removed service may still have log lines, and a new one has none yet.
  const names = [...new Set([...services.map(({ name }) => name), ...writers.map(({ service }) => service)])].sort();
  const instances = services.find(({ name }) => name === search.service)?.instances ?? [];
  const instanceNumbers = [...new Set(instances.map(({ number }) => `${number}`))];
  const filters = (
    <>
      <Choice label={words.service} value={search.service} values={names} onSelect={(service) => submit({ service, number: "" })} />
      {(instanceNumbers.length > 1 || search.number) && (
        <Choice label={words.instanceNumber} value={search.number} values={instanceNumbers} onSelect={(number) => submit({ number })} />
      )}
      <Choice
        label={words.level}
        value={search.level}
        values={LEVELS}
        labelOf={(level) => LEVELS.filter((candidate) => candidate === level).map(words.minLevel)[0] ?? level}
        onSelect={(level) => submit({ level })}
      />
      <TimeFields from={search.from} to={search.to} onSelect={submit} />
    </>
  );
  const hasFilters = !isEmptySearch({ ...search, text: "" });
  return (
    <form
      className="ask"
      role="search"
      aria-label={words.logs}
      onSubmit={(event) => {
        event.preventDefault();
        submit({});
      }}
    >
      <label className="wide">
        {words.lineText}
        <input id={SEARCH_FIELD_ID} type="search" value={text} onChange={({ target }) => setText(target.value)} />
      </label>
      {!isPhone && filters}
      <p className="act">
        <button type="submit">{words.search}</button>
        {!isEmptySearch(search) && (
          <a className="link" href={logsUrl()}>
            {words.clearSearch}
          </a>
        )}
        <SaveResults key={toSearchQuery(search)} fetchPage={linePageFetcher(toSearchQuery(search))} fileName="aion-logs.txt" />
      </p>
      {isPhone && (
        <details className="choices" open={hasFilters || undefined}>
          <summary className="link">{words.filtersLabel}</summary>
          <div className="ask">{filters}</div>
        </details>
      )}
    </form>
  );
}
