import type { Service } from "../api/records";
import { isEmptySearch, isKanbanId, type KanbanSearch } from "../model/search";
import { useWords } from "../words";
import { Choice, SEARCH_FIELD_ID, TimeFields } from "./Fields";
import { navigate, flowUrl, KANBAN_URL, kanbanSearchUrl } from "./route";
import { useSearchFields } from "./useSearchFields";

/** The kanban search form. Each search has its own URL. A drop-down searches immediately. Typed fields apply with the next search. */
export function SearchForm({ search, services, children }: { search: KanbanSearch; services: readonly Service[]; children: React.ReactNode }) {
  const words = useWords();
  const { fields, edit, select, formProps } = useSearchFields(search, (next) => navigate(isKanbanId(next.text) ? flowUrl(next.text) : kanbanSearchUrl(next)));
  const keys = [...new Set(services.flatMap(({ nextService }) => Object.keys(nextService)))].sort();
  const names = services.map(({ name }) => name).sort();
  return (
    <form className="ask" role="search" aria-label={words.kanban} {...formProps}>
      <label className="wide">
        {words.searchTextLabel}
        <input id={SEARCH_FIELD_ID} type="search" value={fields.text} placeholder={words.searchTextHint} onChange={({ target }) => edit({ text: target.value })} />
      </label>
      <Choice label={words.service} value={fields.service} values={names} onSelect={(service) => select({ service })} />
      <Choice label={words.connectionKey} value={fields.key} values={keys} onSelect={(key) => select({ key })} />
      <TimeFields from={fields.from} to={fields.to} onEdit={edit} onSelect={select} />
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
