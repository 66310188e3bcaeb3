import type { Parked } from "../api/records";
import { useWords } from "../words";

/** Returns whether the cause that was recorded with a dead letter shows that sending it again can't succeed. */
export const isFutile = ({ cause = "" }: Parked) => ["late", "expired", "superseded"].includes(cause);

/** Explains the recorded cause of a dead letter. Renders nothing if its English reason says it all. */
export function RefusalAdvice({ parked }: { parked: Parked }) {
  const words = useWords();
  const text = words.causeAdvice(parked.cause ?? "", isFutile(parked));
  return text && <p className="advice">{text}</p>;
}
