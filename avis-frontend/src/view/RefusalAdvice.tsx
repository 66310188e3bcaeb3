import type { Parked } from "../api/records";
import { useWords } from "../words";

/** Returns whether the cause that was recorded with a dead letter shows an outdated command. A late reading may succeed after a change of its rule. */
export const isFutile = ({ cause = "" }: Parked) => ["expired", "superseded"].includes(cause);

/** Explains the recorded cause of a dead letter. Renders nothing if its English reason says it all. */
export function RefusalAdvice({ parked }: { parked: Parked }) {
  const words = useWords();
  const text = words.causeAdvice(parked.cause ?? "", isFutile(parked));
  return text && <p className="advice">{text}</p>;
}
