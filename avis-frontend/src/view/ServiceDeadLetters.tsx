import * as api from "../api/calls";
import { deadLetterAlerts, type DeviceFacts } from "../model/headline";
import { isTruncated } from "../model/parked";
import { useWords } from "../words";
import { PanelSection } from "./Panel";
import { PARKED_URL } from "./route";
import { CauseText } from "./ServiceDiagnosis";
import { StackTrace } from "./StackTrace";
import { usePolled } from "./usePolled";

/** Reading the dead letters briefly hides them from other readers, so it is rare. */
const POLL_INTERVAL_MS = 10_000;

/** Shows the number of a service's dead letters, and the latest one. Renders nothing if it has none. */
export function ServiceDeadLetters({ service, facts }: { service: string; facts: DeviceFacts }) {
  const alert = deadLetterAlerts(facts).find(({ subject }) => subject === service);
  return alert && <LatestDeadLetter service={service} count={alert.figures?.count} total={facts.dead + facts.unrouted} />;
}

function LatestDeadLetter({ service, count, total }: { service: string; count: number | undefined; total: number }) {
  const words = useWords();
  const { value, failure } = usePolled(`dead letters ${service}`, async () => ({ total, listed: await api.fetchParked("unrouted,dead") }), POLL_INTERVAL_MS);
  const latest = value?.listed.filter((parked) => (parked.service || parked.trail.service) === service).at(-1);
  return (
    <PanelSection title={words.deadLetters(count ? words.format.count(count) : null)} aside={<a className="link" href={PARKED_URL}>{words.showDeadLetters}</a>}>
      {failure && <p className="quiet">{failure}</p>}
      {latest && (
        <div className="dead-letter">
          <CauseText text={latest.reason} isSecondary />
          <p className="quiet">
            {latest.at && words.format.dateTime(Date.parse(latest.at))} {value && isTruncated(value.total, value.listed.length) && words.queue.onlyOldest(words.format.count(value.listed.length))}
          </p>
          <StackTrace parked={latest} />
        </div>
      )}
    </PanelSection>
  );
}
