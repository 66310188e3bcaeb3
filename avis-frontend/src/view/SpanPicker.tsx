import { CHART_SPANS_MS } from "../model/curve";
import { useWords } from "../words";

/** Lets the user choose the time range of charts. `span` is its length in milliseconds. */
export function SpanPicker({ span, onSelect }: { span: number; onSelect: (span: number) => void }) {
  const words = useWords();
  return (
    <div className="spans">
      {CHART_SPANS_MS.map((option, index) => (
        <button key={option} type="button" aria-pressed={option === span} onClick={() => onSelect(option)}>
          {words.screen.spans[index]}
        </button>
      ))}
    </div>
  );
}
