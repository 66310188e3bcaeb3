import { useState } from "react";
import type { Service } from "../api/records";
import { isEmptySearch, isKanbanId, type KanbanSearch } from "../model/search";
import { useWords } from "../words";
import { Choice, SEARCH_FIELD_ID, TimeFields } from "./Fields";
import { navigate, flowUrl, KANBAN_URL, kanbanSearchUrl } from "./route";

/** The kanban search form. Each search has its own URL. A filter applies immediately, and the search text applies on Enter. */
export function SearchForm({ search, services, children }: { search: KanbanSearch; services: readonly Service[]; children: React.ReactNode }) {
  const words = useWords();
  const [text, setText] = useState(search.text);
  const [appliedText, setAppliedText] = useState(search.text);
  if (appliedText !== search.text) {
    setAppliedText(search.text);
    setText(search.text);
  }
  const submit = (change: Partial<KanbanSearch>) => {
    const next = { ...search, text: text.trim(), ...change };
    navigate(isKanbanId(next.text) ? flowUrl(next.text) : kanbanSearchUrl(next));
  };
  const keys = [...new Set(services.flatMap(({ nextService }) => Object.keys(nextService)))].sort();
  const names = services.map(({ name }) => name).sort();
  return (
    <form
      className="ask"
      role="search"
      aria-label={words.kanban}
      onSubmit={(event) => {
        event.preventDefault();
        submit({});
      }}
    >
      <label className="wide">
        {words.searchTextLabel}
        <input id={SEARCH_FIELD_ID} type="search" value={text} placeholder={words.searchTextHint} onChange={({ target }) => setText(target.value)} />
      </label>
      <Choice label={words.service} value={search.service} values={names} onSelect={(service) => submit({ service })} />
      <Choice label={words.connectionKey} value={search.key} values={keys} onSelect={(key) => submit({ key })} />
      <TimeFields from={search.from} to={search.to} onSelect={submit} />
      <p className="act">
        <button type="submit">{words.search}</button>
        {!isEmptySearch(search) && (
          <a className="link" href={KANBAN_URL}>
            {words.clearSearch}
          </a>
        )}
        {children}
      </p>
    </form>
  );
}
