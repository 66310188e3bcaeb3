import * as api from "../api/calls";
import { deadLetterAlerts, type DeviceFacts } from "../model/headline";
import { useWords } from "../words";
import { PanelSection } from "./Panel";
import { PARKED_URL } from "./route";
import { CauseText } from "./ServiceDiagnosis";
import { StackTrace } from "./StackTrace";
import { usePolled } from "./usePolled";

const POLL_INTERVAL_MS = 10_000;

/** Shows the number of a service's dead letters, and the latest one. Renders nothing if it has none. */
export function ServiceDeadLetters({ service, facts }: { service: string; facts: DeviceFacts }) {
  const alert = deadLetterAlerts(facts).find(({ subject }) => subject === service);
  return alert && <LatestDeadLetter service={service} count={alert.figures?.count} />;
}

function LatestDeadLetter({ service, count }: { service: string; count: number | undefined }) {
  const words = useWords();
  const { value, failure } = usePolled(`dead letters ${service}`, () => api.fetchParked("unrouted,dead", { service, newest: "true" }), POLL_INTERVAL_MS);
  const latest = value?.at(-1);
  return (
    <PanelSection title={words.deadLetters(count ? words.format.count(count) : null)} aside={<a className="link" href={PARKED_URL}>{words.showDeadLetters}</a>}>
      {failure && <p className="quiet">{failure}</p>}
      {latest && (
        <div className="dead-letter">
          <CauseText text={latest.reason} isSecondary />
          <p className="quiet">{latest.at && words.format.dateTime(Date.parse(latest.at))}</p>
          <StackTrace parked={latest} />
        </div>
      )}
    </PanelSection>
  );
}
