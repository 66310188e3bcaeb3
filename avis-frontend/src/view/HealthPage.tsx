import * as api from "../api/health";
import type { DeviceHealth } from "../api/health";
import { escapeHidden } from "../model/safeText";
import { useWords } from "../words";
import { DeviceTabs } from "./DeviceTabs";
import { Icon } from "./Icon";
import { StaleDataNotice } from "./StaleDataNotice";
import { usePolled } from "./usePolled";

const POLL_INTERVAL_MS = 10_000;

/** Shows the device's health alerts, its daily disk writes, and on Kubernetes the health of AION's pods. */
export function HealthPage() {
  const words = useWords();
  const { value, failure, receivedAt } = usePolled("health", api.fetchHealth, POLL_INTERVAL_MS);
  return (
    <main>
      <div className="disk">
        <DeviceTabs page="health" />
        <StaleDataNotice failure={failure} receivedAt={receivedAt} />
        {!value && !failure && <p className="quiet">{words.loading}</p>}
        {value && <Findings report={value} />}
        <Pods />
      </div>
    </main>
  );
}

/**
 * Shows the health alerts (`troubles`) and the daily disk writes. `callFailure` says why alert notifications or the heartbeat can't be
 * sent, and is empty if they can.
 */
function Findings({ report: { troubles, writes, callFailure } }: { report: DeviceHealth }) {
  const { health, format, language } = useWords();
  return (
    <>
      <section aria-label={health.troubles}>
        <h2>{health.troubles}</h2>
        {callFailure ? <p className="bad">{escapeHidden(callFailure)}</p> : troubles.length === 0 && <p>{health.noTrouble}</p>}
        <ul className="findings">
          {troubles.map((alert) => (
            <li key={[alert.code, alert.worker, alert.subject, alert.reason].join()}>
              <b>{escapeHidden(alert.worker ? `${alert.worker}: ${health.summary(alert)}` : health.heading(alert))}</b>
              <p className="quiet">{[alert.since && format.eventTime(Date.parse(alert.since)), escapeHidden(health.detail(alert))].filter(Boolean).join(language === "ja" ? " " : ": ")}</p>
              {health.advice(alert) && <p>{escapeHidden(health.advice(alert))}</p>}
            </li>
          ))}
        </ul>
      </section>
      <section aria-label={health.writes}>
        <h2>{health.writes}</h2>
        <p>{!writes ? health.writesUnknown : writes.bytesPerDay === null ? health.writesNotYetKnown : health.writesPerDay((writes.bytesPerDay / 1e9).toFixed(1), writes.disk, writes.card)}</p>
      </section>
    </>
  );
}

function Pods() {
  const words = useWords().health;
  const { value = [], failure, receivedAt } = usePolled("pods", api.fetchPods, POLL_INTERVAL_MS);
  if (value.length === 0 && !failure) return null;
  return (
    <section aria-label={words.pods}>
      <h2>{words.pods}</h2>
      <StaleDataNotice failure={failure} receivedAt={receivedAt} />
      <ul className="findings">
        {value.map(({ service, pod, node, health, version, commit, standby }) => (
          <li key={pod || service}>
            <div className="head">
              <b>{standby ? `${service} (${words.standby})` : service}</b>
              <p className={health === "UP" ? "state" : "state failed"}>
                <Icon icon={failure ? "stale" : health === "UP" ? "running" : "failed"} />
                {words.states[health] ?? health}
              </p>
            </div>
            <p className="quiet">{[pod, node, version, commit].filter(Boolean).join(", ")}</p>
          </li>
        ))}
      </ul>
    </section>
  );
}
