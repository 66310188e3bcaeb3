import type { Traffic } from "../api/devices";
import type { WorkerStatus } from "../api/workers";
import { isDeploymentProblem, LEVELS, type SharedTrouble } from "../model/fleet";
import { readable } from "../model/readable";
import { useWords, type Words } from "../words";
import { Icon, type Mark } from "./Icon";
import { Name } from "./Name";
import { toDevices, toDisk, toFile, toParked, toPipeline, toService, toWorker } from "./route";

interface WorkerTroubleRowProps {
  /** A problem, and the workers that have it. */
  shared: SharedTrouble;
  /** What the master has queued for each device. */
  traffic: readonly Traffic[];
  /** The current time on the master's clock. */
  now: number;
  /** Whether the page has lost its connection to the master. */
  stale: boolean;
}

const MARKS: Record<"bad" | "warn" | "away", Mark> = { bad: "failed", warn: "warning", away: "stale" };
/** Maximum number of worker names per row. More would push the next row off the screen, and the page lists every worker elsewhere. */
const MAX_NAMES = 8;
/** Number of characters that fit in the largest font. */
const LONG_NAME = 11;
const LONG_FIGURE = 12;
/** The width available for a name in the narrowest box. */
const NAME_WIDTH = 190;

/**
 * Renders one problem in the fleet: the backlog, the affected workers, the cause and the age of the report. The fleet consists of the
 * devices (workers) that this device, their master, manages.
 */
export function WorkerTroubleRow({ shared, traffic, now, stale }: WorkerTroubleRowProps) {
  const words = useWords();
  const { trouble, service, workers } = shared;
  const [{ name, health, ageMs, why }] = workers;
  const level = LEVELS[trouble];
  const away = trouble === "away";
  // The problem's duration, or null if unknown. For an unreachable worker, it is the age of the last report. For other problems, it is that
  // age plus the duration that the report states.
  const lasted = ageMs === null ? null : away ? ageMs : health?.trouble === trouble ? ageMs + health.troubleMs : null;
  const state = words.fleet.state(trouble);
  const reason = isDeploymentProblem(trouble) ? why : away ? "" : health?.reason;
  const { figure, waiting } = keyFigureOf(shared, traffic, words);
  const title = workers.length > 1 ? words.fleet.devices(workers.length) : name;
  const twoLines = title.length > 1.5 * LONG_NAME;
  const remedy = remedyLink(shared, words);
  return (
    <li className={`is-${level}`}>
      <div className="door">
        <strong className={figure.length > LONG_FIGURE ? "long" : undefined}>{figure}</strong>
        <svg aria-hidden="true">
          <path className={away ? "rail still" : "rail"} d="M0 8H184" />
          {waiting > 0 && <path className="queue" d={`M184 8h-${Math.min(184, 9 * Math.ceil(2 * Math.log2(waiting + 1)))}`} strokeDasharray="6 3" />}
        </svg>
      </div>
      <a className="worker" href={toWorker(name, service ? toService(service) : toPipeline)}>
        <b className={title.length > LONG_NAME ? (twoLines ? "two-lines" : "long") : undefined}>
          <Name name={title} room={NAME_WIDTH} long={twoLines} />
        </b>
        <span>
          <Icon mark={MARKS[level]} />
          <span>{lasted === null || workers.length > 1 ? state : words.fleet.since(state, words.format.clock(now - lasted, now))}</span>
        </span>
      </a>
      <div className="cause">
        <p className="why">{away && ageMs !== null ? words.fleet.unheardFor(words.format.span(newestReportAge(workers))) : words.fleet.means[trouble](service)}</p>
        {away && <p className="quiet">{words.fleet.checkIt}</p>}
        {reason && (
          <p className="quiet reason" lang="en" title={readable(reason)}>
            {readable(reason)}
          </p>
        )}
        {workers.length > 1 && (
          <p className="names">
            {workers.slice(0, MAX_NAMES).map((worker) => (
              <a key={worker.name} className="link" href={toWorker(worker.name, service ? toService(service) : toPipeline)}>
                {worker.name}
              </a>
            ))}
            {workers.length > MAX_NAMES && <span className="quiet">{words.andMore(words.format.count(workers.length - MAX_NAMES))}</span>}
          </p>
        )}
      </div>
      <p className="known quiet">
        <span>{ageMs !== null && (stale ? words.asOf(words.format.clock(now - ageMs, now)) : words.fleet.ago(words.format.span(ageMs)))}</span>
        <a className="link" href={remedy.address}>
          {remedy.title}
        </a>
      </p>
    </li>
  );
}

const newestReportAge = (workers: readonly WorkerStatus[]) => Math.min(...workers.map(({ ageMs }) => ageMs ?? Infinity));

/** Returns the most relevant figure for a problem, and the number of waiting kanban. */
function keyFigureOf({ trouble, workers }: SharedTrouble, traffic: readonly Traffic[], words: Words): { figure: string; waiting: number } {
  const sum = (valueOf: (worker: WorkerStatus) => number | null | undefined) => workers.reduce((all, worker) => all + (valueOf(worker) ?? 0), 0);
  const { short } = words.format;
  const queued = sum(({ name }) => traffic.find(({ device }) => device === name)?.queued);
  const waiting = trouble === "away" ? queued : queued + sum(({ health }) => health?.waiting);
  const [dead, lost] = [sum(({ health }) => health?.dead), sum(({ health }) => health?.lost)];
  if (trouble === "gives-up" && dead > 0) return { figure: words.fleet.givenUp(short(dead)), waiting };
  if (trouble === "lost") return { figure: words.fleet.lost(short(lost)), waiting };
  return { figure: waiting > 0 ? words.waits(words.format.count(waiting)) : "", waiting };
}

/**
 * Returns a link to the most useful page for a problem. It is a page of the master if the worker is unreachable or its configuration needs
 * fixing.
 */
function remedyLink({ trouble, workers: [{ name }] }: SharedTrouble, words: Words): { address: string; title: string } {
  if (trouble === "gives-up" || trouble === "lost") return { address: toWorker(name, toParked), title: words.parked };
  if (trouble === "disk") return { address: toWorker(name, toDisk), title: words.disk.title };
  if (trouble === "away") return { address: toDevices, title: words.devices.title };
  return trouble === "held" || trouble === "removed" ? { address: toFile(), title: words.file.title } : { address: toWorker(name), title: words.pipeline };
}
