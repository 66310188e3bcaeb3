import { useWords } from "../words";
import type { Polled } from "./usePolled";

/** Shows why a refresh failed and how old the displayed data is. Renders nothing without a failure. */
export function StaleDataNotice({ failure, receivedAt }: Pick<Polled<unknown>, "failure" | "receivedAt">) {
  const words = useWords();
  if (!failure) return null;
  return <p className="bad">{receivedAt ? `${words.noUpdatesSince(words.format.eventTime(receivedAt))} ${failure}` : failure}</p>;
}
