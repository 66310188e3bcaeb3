import * as calls from "../api/calls";
import { traffic } from "../api/devices";
import type { Pulse } from "../api/pulse";
import { rollout } from "../api/rollout";
import { deviceOf } from "../model/file";
import { LEVELS, troubleOf, troublesOf, workerGroupsOf, type WorkerGroup } from "../model/fleet";
import { rolloutHeadline } from "../model/rollout";
import { useWords } from "../words";
import { Commands } from "./Commands";
import { Icon, markOf } from "./Icon";
import { toRollout, toWorker } from "./route";
import { usePolled } from "./usePolled";
import { WorkerTroubleRow } from "./WorkerTroubleRow";

const POLL_MS = 5_000;
const FILE_POLL_MS = 60_000;
/** A worker's cell shows the age of its last report from this age on. */
const FRESH_MS = 10_000;

/**
 * Shows a master's workers: first those with problems as large boxes, worst first, and then all workers as small cells. `matches` holds the
 * names that match the search.
 */
export function FleetPage({ pulse: { workers, live, phase, failure }, hits }: { pulse: Pulse; hits: ReadonlySet<string> }) {
  const words = useWords();
  const master = usePolled("device", async () => deviceOf(await calls.file()), FILE_POLL_MS).value;
  const queues = usePolled("traffic", traffic, POLL_MS).value;
  if (!live || workers.length === 0) {
    return (
      <main>
        <p className="failure quiet">{live ? <Commands text={words.fleet.none} /> : failure}</p>
      </main>
    );
  }
  const stale = phase === "lost";
  const troubles = troublesOf(workers);
  const groups = workerGroupsOf(workers);
  return (
    <main className={stale ? "fleet stale" : "fleet"}>
      <p className="where">
        {master && <b>{master}</b>}
        <span className="quiet">{stale ? words.asOf(words.format.when(live.at)) : `${words.live}, ${words.format.seconds(live.at)}`}</span>
        <RolloutLink />
        <span className="quiet legend">{words.fleet.ages}</span>
      </p>
      {troubles.length > 0 && (
        <ol className="worst" aria-label={words.fleet.inTrouble}>
          {troubles.map((shared) => (
            <WorkerTroubleRow key={shared.workers[0].name} shared={shared} traffic={queues ?? []} now={live.at} stale={stale} />
          ))}
        </ol>
      )}
      {groups.map((group) => (
        <Group key={group.members[0]?.worker.name} group={group} title={group.name || (groups.length > 1 ? words.fleet.others : words.fleet.title)} hits={hits} />
      ))}
    </main>
  );
}

/** A link to the roll-out page that shows the roll-out's status. */
function RolloutLink() {
  const words = useWords();
  const { value } = usePolled("rollout", rollout, POLL_MS);
  if (!value || value.state === "none") return null;
  const { tone, strong } = rolloutHeadline(value, words);
  return (
    <a className="link to-rollout" href={toRollout}>
      <Icon mark={markOf[tone]} className={tone} />
      {strong}
    </a>
  );
}

function Group({ group: { name, members }, title, hits }: { group: WorkerGroup; title: string; hits: ReadonlySet<string> }) {
  const words = useWords();
  return (
    <section className="worker-group">
      <div>
        <h2>{title}</h2>
        <p className="quiet">{words.fleet.wellOf(members.filter(({ worker }) => !troubleOf(worker)).length, members.length)}</p>
      </div>
      <ol className={name ? "cells" : "cells named"}>
        {members.map(({ label, worker }) => {
          const trouble = troubleOf(worker);
          const age = worker.ageMs !== null && worker.ageMs >= FRESH_MS && words.format.span(worker.ageMs);
          const description = `${worker.name}, ${words.fleet.state(trouble)}`;
          return (
            <li key={worker.name} className={trouble ? `is-${LEVELS[trouble]}` : undefined}>
              <a className={hits.has(worker.name) ? "hit" : undefined} href={toWorker(worker.name)} title={description} aria-label={description}>
                {label}
              </a>
              <small>{age}</small>
            </li>
          );
        })}
      </ol>
    </section>
  );
}
