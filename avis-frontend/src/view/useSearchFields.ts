import { useRef, useState } from "react";
import { flushSync } from "react-dom";
import { fromDateTimeInput, toSearchQuery, type KanbanSearch } from "../model/search";

/** Holds the fields of a search form. Every way to submit the form passes all its fields to `onSearch`. */
export function useSearchFields<Search extends Pick<KanbanSearch, "text" | "from" | "to">>(search: Search, onSearch: (search: Search) => void) {
  const ref = useRef<HTMLFormElement>(null);
  const query = toSearchQuery(search);
  const [state, setState] = useState({ query, fields: search });
  if (state.query !== query) setState({ query, fields: search });
  const { fields } = state;
  const edit = (change: Partial<Search>) => setState({ query, fields: { ...fields, ...change } });
  // Submit through the browser, which reports a partly typed time instead of leaving it out.
  const select = (change: Partial<Search>) => {
    flushSync(() => edit(change));
    ref.current?.requestSubmit();
  };
  const onSubmit = (event: React.FormEvent) => {
    event.preventDefault();
    onSearch({ ...fields, text: fields.text.trim(), from: fromDateTimeInput(fields.from), to: fromDateTimeInput(fields.to, true) });
  };
  return { fields, edit, select, formProps: { ref, onSubmit } };
}
