import type { Service, LogWriter } from "../api/records";
import { linePageFetcher } from "../api/results";
import { isEmptySearch, toApiQuery, type LineSearch } from "../model/search";
import { useWords } from "../words";
import { Choice, SEARCH_FIELD_ID, TimeFields } from "./Fields";
import { navigate, logsUrl } from "./route";
import { SaveResults } from "./SaveResults";
import { PHONE_QUERY, useMedia } from "./useMedia";
import { useSearchFields } from "./useSearchFields";

const LEVELS = ["error", "warning", "info", "debug"] as const;

interface LineFormProps {
  search: LineSearch;
  services: readonly Service[];
  /** The services that have stored log lines. */
  writers: readonly LogWriter[];
}

/** The log search form. A drop-down searches immediately. Typed fields apply with the next search. */
export function LineForm({ search, services, writers }: LineFormProps) {
  const words = useWords();
  const isPhone = useMedia(PHONE_QUERY);
  const { fields, edit, select, formProps } = useSearchFields(search, (next) => navigate(logsUrl(next)));
  // Combine both lists: a removed service may still have log lines, and a new one has none yet.
  const names = [...new Set([...services.map(({ name }) => name), ...writers.map(({ service }) => service)])].sort();
  const instances = services.find(({ name }) => name === fields.service)?.instances ?? [];
  const instanceNumbers = [...new Set(instances.map(({ number }) => `${number}`))];
  const filters = (
    <>
      <Choice label={words.service} value={fields.service} values={names} onSelect={(service) => select({ service, number: "" })} />
      {(instanceNumbers.length > 1 || fields.number) && (
        <Choice label={words.instanceNumber} value={fields.number} values={instanceNumbers} onSelect={(number) => select({ number })} />
      )}
      <Choice
        label={words.level}
        value={fields.level}
        values={LEVELS}
        labelOf={(level) => LEVELS.filter((candidate) => candidate === level).map(words.minLevel)[0] ?? level}
        onSelect={(level) => select({ level })}
      />
      <TimeFields from={fields.from} to={fields.to} onEdit={edit} onSelect={select} />
    </>
  );
  const hasFilters = !isEmptySearch({ ...search, text: "" });
  return (
    <form className="ask" role="search" aria-label={words.logs} {...formProps}>
      <label className="wide">
        {words.lineText}
        <input id={SEARCH_FIELD_ID} type="search" value={fields.text} onChange={({ target }) => edit({ text: target.value })} />
      </label>
      {!isPhone && filters}
      <p className="act">
        <button type="submit">{words.search}</button>
        {!isEmptySearch(search) && (
          <a className="link" href={logsUrl()}>
            {words.clearSearch}
          </a>
        )}
        <SaveResults key={toApiQuery(search)} fetchPage={linePageFetcher(toApiQuery(search))} fileName="aion-logs.txt" />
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
