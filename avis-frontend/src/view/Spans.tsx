import { SPANS } from "../model/curve";
import { useWords } from "../words";

/** Chooses how far back curves reach. */
export function Spans({ span, choose }: { span: number; choose: (span: number) => void }) {
  const words = useWords();
  return (
    <div className="spans">
      {SPANS.map((one, place) => (
        <button key={one} type="button" aria-pressed={one === span} onClick={() => choose(one)}>
          {words.screen.spans[place]}
        </button>
      ))}
    </div>
  );
}
