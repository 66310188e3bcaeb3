import { useWords } from "../words";

/** A search field that filters a list while the user types. */
export function Filter({ text, onChange }: { text: string; onChange: (text: string) => void }) {
  const { filter } = useWords().trend;
  return <input type="search" className="narrowing" aria-label={filter} placeholder={filter} value={text} onChange={({ target }) => onChange(target.value)} />;
}
