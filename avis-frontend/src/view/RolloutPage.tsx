import { useState } from "react";
import * as api from "../api/rollout";
import type { Evidence, Rollout, RolloutStep } from "../api/rollout";
import { rolloutHeadline, groupByMicroservice, metricText } from "../model/rollout";
import { useWords } from "../words";
import { Icon, type IconName } from "./Icon";
import { StaleDataNotice } from "./StaleDataNotice";
import { RolloutPanel } from "./RolloutPanel";
import { workerUrl } from "./route";
import { useHeadline } from "./useHeadline";
import { usePolled } from "./usePolled";
import { useLastDefined } from "./useLastDefined";

const POLL_INTERVAL_MS = 2_000;

/**
 * Shows the latest rollout, which deploys a change to the workers (the devices that this device manages) in steps: one worker, a tenth of
 * them, and then all. Also shows the metrics (`evidence`) that AION evaluates, and why a rollout stopped. `canEdit` is whether the user may
 * make changes.
 */
export function RolloutPage({ canEdit }: { canEdit: boolean }) {
  const words = useWords();
  const [reloadCount, setReloadCount] = useState(0);
  const { value, failure, receivedAt } = usePolled(`rollout ${reloadCount}`, api.fetchRollout, POLL_INTERVAL_MS);
  const rollout = useLastDefined(value);
  useHeadline(
    failure
      ? { tone: "stale", title: receivedAt ? words.noUpdatesSince(words.format.eventTime(receivedAt)) : words.noAnswer, detail: words.tryingAgain, link: null }
      : rollout
        ? rolloutHeadline(rollout, words)
        : { tone: "rest", title: words.connecting, detail: "", link: null },
  );
  if (!rollout || rollout.state === "none") {
    return (
      <main>
        <p className="failure quiet">{failure ?? (rollout && words.rollout.noneHelp)}</p>
      </main>
    );
  }
  const formatTime = (iso: string | null) => words.format.eventTime(Date.parse(iso ?? ""));
  return (
    <main className="with-panel">
      <section className="rollout" aria-label={words.rollout.title} tabIndex={0}>
        <p className="where">
          <b>{words.rollout.title}</b>
          <span className="quiet">{rollout.endedAt ? words.rollout.fromTo(formatTime(rollout.startedAt), formatTime(rollout.endedAt)) : words.rollout.since(formatTime(rollout.startedAt))}</span>
        </p>
        <StaleDataNotice failure={failure} receivedAt={receivedAt} />
        <ol className="steps" aria-label={words.rollout.steps}>
          {rollout.steps.map((step) => (
            <Step key={step.name} step={step} rollout={rollout} />
          ))}
        </ol>
        {rollout.evidence.length > 0 ? <Comparison evidence={rollout.evidence} /> : <p className="quiet">{words.rollout.noEvidence}</p>}
      </section>
      <RolloutPanel rollout={rollout} canEdit={canEdit} onChanged={() => setReloadCount((previous) => previous + 1)} />
    </main>
  );
}

const STEP_ICONS: Record<RolloutStep["state"] | "takenBack", IconName> = { waiting: "waiting", running: "starting", passed: "running", skipped: "ended", stopped: "failed", takenBack: "ended" };
/** Maximum number of device names per step. More would push the metrics off the screen. */
const MAX_NAMES = 8;

function Step({ step: { name, state, size, devices, note }, rollout }: { step: RolloutStep; rollout: Rollout }) {
  const words = useWords();
  // Undoing or stopping a rollout reverts all steps that have started. Show those steps in a neutral "reverted" state (`takenBack`), except
  // for the step at which AION itself stopped the rollout.
  const displayState = state !== "waiting" && (rollout.state === "undone" || (rollout.state === "stopped" && state !== "stopped")) ? "takenBack" : state;
  return (
    <li className={displayState}>
      <div className={`box ${displayState === "stopped" ? "failed" : displayState === "waiting" ? "asleep" : ""}`}>
        <span className="name">{words.rollout.step[name]}</span>
        {name !== "one" && <span className="times">{words.fleet.devices(size)}</span>}
        <span className="sub">
          <Icon icon={STEP_ICONS[displayState]} />
          <span>{words.rollout.stepState[displayState]}</span>
        </span>
      </div>
      <p className="names quiet">
        {devices.slice(0, MAX_NAMES).map((device) => (
          <a key={device} href={workerUrl(device)}>
            {device}
          </a>
        ))}
        {devices.length > MAX_NAMES && <span>{words.andMore(words.format.count(devices.length - MAX_NAMES))}</span>}
      </p>
      {note && (
        <p className="quiet" lang="en">
          {note}
        </p>
      )}
    </li>
  );
}

/**
 * Renders a table with one row per metric. `figure` is the metric's name, and `worse` marks a regression.
 *
 * The columns are the current value on the changed devices (`now`), the value on those devices before the change (`before`), and the
 * current value on the unchanged devices (`others`).
 */
function Comparison({ evidence }: { evidence: readonly Evidence[] }) {
  const words = useWords();
  return (
    <table className="evidence">
      <thead>
        <tr>
          {[words.rollout.comparisonTitle, ...words.rollout.columns].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      {groupByMicroservice(evidence).map(({ name, rows }) => (
        <tbody key={name}>
          <tr>
            <th className="microservice" scope="rowgroup" colSpan={4}>
              {name}
            </th>
          </tr>
          {rows.map(({ figure, worse, now, before, others }) => (
            <tr key={figure} className={worse ? "worse" : undefined}>
              <th scope="row">
                {words.rollout.metrics[figure]}{" "}
                {worse && (
                  <span className="bad">
                    <Icon icon="failed" /> {words.rollout.worse}
                  </span>
                )}
              </th>
              <td className="now">{metricText(figure, now, words)}</td>
              <td>{metricText(figure, before, words)}</td>
              <td className="quiet">{metricText(figure, others, words)}</td>
            </tr>
          ))}
        </tbody>
      ))}
    </table>
  );
}
