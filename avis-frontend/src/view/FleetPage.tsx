import * as api from "../api/calls";
import { fetchTraffic } from "../api/devices";
import type { DeviceSnapshot } from "../api/snapshot";
import { fetchRollout } from "../api/rollout";
import { deviceNameOf } from "../model/file";
import { TROUBLE_LEVELS, troubleOf, groupByTrouble, workerGroupsOf, type WorkerGroup } from "../model/fleet";
import { rolloutHeadline } from "../model/rollout";
import { useWords } from "../words";
import { TextWithCode } from "./TextWithCode";
import { Icon, TONE_ICONS } from "./Icon";
import { ROLLOUT_URL, workerUrl } from "./route";
import { usePolled } from "./usePolled";
import { WorkerTroubleRow } from "./WorkerTroubleRow";

const POLL_INTERVAL_MS = 5_000;
const FILE_POLL_INTERVAL_MS = 60_000;
/** The minimum age of a worker's last report at which the worker's cell shows that age. */
const SHOW_AGE_FROM_MS = 10_000;

/**
 * Shows a master's workers: first those with problems as large boxes, worst first, and then all workers as small cells. `matches` holds the
 * names that match the search.
 */
export function FleetPage({ snapshot: { workers, live, phase, failure }, matches }: { snapshot: DeviceSnapshot; matches: ReadonlySet<string> }) {
  const words = useWords();
  const masterName = usePolled("device", async () => deviceNameOf(await api.fetchServicesYml()), FILE_POLL_INTERVAL_MS).value;
  const deviceTraffic = usePolled("traffic", fetchTraffic, POLL_INTERVAL_MS).value;
  if (!live || workers.length === 0) {
    return (
      <main>
        <p className="failure quiet">{live ? <TextWithCode text={words.fleet.noWorkers} /> : failure}</p>
      </main>
    );
  }
  const isStale = phase === "lost";
  const troubles = groupByTrouble(workers);
  const groups = workerGroupsOf(workers);
  return (
    <main className={isStale ? "fleet stale" : "fleet"}>
      <p className="where">
        {masterName && <b>{masterName}</b>}
        <span className="quiet">{isStale ? words.asOf(words.format.eventTime(live.at)) : `${words.live}, ${words.format.timeOfDay(live.at)}`}</span>
        <RolloutLink />
        <span className="quiet legend">{words.fleet.ageLegend}</span>
      </p>
      {troubles.length > 0 && (
        <ol className="worst" aria-label={words.fleet.inTrouble}>
          {troubles.map((sharedTrouble) => (
            <WorkerTroubleRow key={sharedTrouble.workers[0].name} sharedTrouble={sharedTrouble} traffic={deviceTraffic ?? []} now={live.at} isStale={isStale} />
          ))}
        </ol>
      )}
      {groups.map((group) => (
        <WorkerGroupSection key={group.members[0]?.worker.name} group={group} title={group.name || (groups.length > 1 ? words.fleet.others : words.fleet.title)} matches={matches} />
      ))}
    </main>
  );
}

/** Links to the roll-out page. The link's text is the roll-out's status. */
function RolloutLink() {
  const words = useWords();
  const { value } = usePolled("rollout", fetchRollout, POLL_INTERVAL_MS);
  if (!value || value.state === "none") return null;
  const { tone, title } = rolloutHeadline(value, words);
  return (
    <a className="link to-rollout" href={ROLLOUT_URL}>
      <Icon icon={TONE_ICONS[tone]} className={tone} />
      {title}
    </a>
  );
}

function WorkerGroupSection({ group: { name, members }, title, matches }: { group: WorkerGroup; title: string; matches: ReadonlySet<string> }) {
  const words = useWords();
  return (
    <section className="worker-group">
      <div>
        <h2>{title}</h2>
        <p className="quiet">{words.fleet.healthyOfTotal(members.filter(({ worker }) => !troubleOf(worker)).length, members.length)}</p>
      </div>
      <ol className={name ? "cells" : "cells named"}>
        {members.map(({ label, worker }) => {
          const trouble = troubleOf(worker);
          const ageText = worker.ageMs !== null && worker.ageMs >= SHOW_AGE_FROM_MS && words.format.roughDuration(worker.ageMs);
          const description = `${worker.name}, ${words.fleet.state(trouble)}`;
          return (
            <li key={worker.name} className={trouble ? `is-${TROUBLE_LEVELS[trouble]}` : undefined}>
              <a className={matches.has(worker.name) ? "hit" : undefined} href={workerUrl(worker.name)} title={description} aria-label={description}>
                {label}
              </a>
              <small>{ageText}</small>
            </li>
          );
        })}
      </ol>
    </section>
  );
}
