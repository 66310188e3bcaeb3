import type { Traffic } from "../api/devices";
import type { WorkerStatus } from "../api/workers";
import { isDeploymentProblem, TROUBLE_LEVELS, type SharedTrouble } from "../model/fleet";
import { toPlainText } from "../model/safeText";
import { useWords, type Words } from "../words";
import { Icon, type IconName } from "./Icon";
import { ServiceName } from "./ServiceName";
import { DEVICES_URL, DISK_URL, fileUrl, PARKED_URL, PIPELINE_URL, serviceUrl, workerUrl } from "./route";

interface WorkerTroubleRowProps {
  /** A problem, and the workers that have it. */
  sharedTrouble: SharedTrouble;
  /** What the master has queued for each device. */
  traffic: readonly Traffic[];
  /** The current time on the master's clock. */
  now: number;
  /** Whether the page has lost its connection to the master. */
  isStale: boolean;
}

const LEVEL_ICONS: Record<"bad" | "warn" | "away", IconName> = { bad: "failed", warn: "warning", away: "stale" };
/** Maximum number of worker names per row. More would push the next row off the screen, and the page lists every worker elsewhere. */
const MAX_NAMES = 8;
/** Number of characters of a name that fit in the largest font. */
const LONG_NAME_CHARS = 11;
/** The same limit for the row's key figure, such as the number of waiting kanban. */
const LONG_FIGURE_CHARS = 12;
/** The width available for a name in the narrowest box. */
const NAME_WIDTH_PX = 190;

/**
 * Renders one problem that affects one or more workers, which are the devices that this device (their master) manages. The row shows the
 * backlog, the affected workers, the cause and the age of the report.
 */
export function WorkerTroubleRow({ sharedTrouble, traffic, now, isStale }: WorkerTroubleRowProps) {
  const words = useWords();
  const { trouble, service, workers } = sharedTrouble;
  const [{ name, health, ageMs, why: deploymentReason }] = workers;
  const level = TROUBLE_LEVELS[trouble];
  // `away` means that the worker is unreachable.
  const isUnreachable = trouble === "away";
  // The problem's duration, or null if unknown. For an unreachable worker, it is the age of the last report. For other problems, it is that
  // age plus the duration that the report states.
  const durationMs = ageMs === null ? null : isUnreachable ? ageMs : health?.trouble === trouble ? ageMs + health.troubleMs : null;
  const state = words.fleet.state(trouble);
  const reason = isDeploymentProblem(trouble) ? deploymentReason : isUnreachable ? "" : health?.reason;
  const { figure, waiting } = keyFigureOf(sharedTrouble, traffic, words);
  const title = workers.length > 1 ? words.fleet.devices(workers.length) : name;
  const needsTwoLines = title.length > 1.5 * LONG_NAME_CHARS;
  const remedy = remedyLink(sharedTrouble, words);
  return (
    <li className={`is-${level}`}>
      <div className="door">
        <strong className={figure.length > LONG_FIGURE_CHARS ? "long" : undefined}>{figure}</strong>
        <svg aria-hidden="true">
          <path className={isUnreachable ? "rail still" : "rail"} d="M0 8H184" />
          {waiting > 0 && <path className="queue" d={`M184 8h-${Math.min(184, 9 * Math.ceil(2 * Math.log2(waiting + 1)))}`} strokeDasharray="6 3" />}
        </svg>
      </div>
      <a className="worker" href={workerUrl(name, service ? serviceUrl(service) : PIPELINE_URL)}>
        <b className={title.length > LONG_NAME_CHARS ? (needsTwoLines ? "two-lines" : "long") : undefined}>
          <ServiceName name={title} width={NAME_WIDTH_PX} isLong={needsTwoLines} />
        </b>
        <span>
          <Icon icon={LEVEL_ICONS[level]} />
          <span>{durationMs === null || workers.length > 1 ? state : words.fleet.stateSince(state, words.format.timeOrDate(now - durationMs, now))}</span>
        </span>
      </a>
      <div className="cause">
        <p className="why">{isUnreachable && ageMs !== null ? words.fleet.noReportFor(words.format.roughDuration(newestReportAge(workers))) : words.fleet.describe(trouble, service)}</p>
        {isUnreachable && <p className="quiet">{words.fleet.unreachableHint}</p>}
        {reason && (
          <p className="quiet reason" lang="en" title={toPlainText(reason)}>
            {toPlainText(reason)}
          </p>
        )}
        {workers.length > 1 && (
          <p className="names">
            {workers.slice(0, MAX_NAMES).map((worker) => (
              <a key={worker.name} className="link" href={workerUrl(worker.name, service ? serviceUrl(service) : PIPELINE_URL)}>
                {worker.name}
              </a>
            ))}
            {workers.length > MAX_NAMES && <span className="quiet">{words.andMore(words.format.count(workers.length - MAX_NAMES))}</span>}
          </p>
        )}
      </div>
      <p className="known quiet">
        <span>{ageMs !== null && (isStale ? words.asOf(words.format.timeOrDate(now - ageMs, now)) : words.fleet.ago(words.format.roughDuration(ageMs)))}</span>
        <a className="link" href={remedy.href}>
          {remedy.title}
        </a>
      </p>
    </li>
  );
}

const newestReportAge = (workers: readonly WorkerStatus[]) => Math.min(...workers.map(({ ageMs }) => ageMs ?? Infinity));

/** Returns the text of the most relevant number for a problem (`figure`), and the number of waiting kanban. */
function keyFigureOf({ trouble, workers }: SharedTrouble, traffic: readonly Traffic[], words: Words): { figure: string; waiting: number } {
  const sum = (valueOf: (worker: WorkerStatus) => number | null | undefined) => workers.reduce((total, worker) => total + (valueOf(worker) ?? 0), 0);
  const { compactCount } = words.format;
  const queued = sum(({ name }) => traffic.find(({ device }) => device === name)?.queued);
  const waiting = trouble === "away" ? queued : queued + sum(({ health }) => health?.waiting);
  const [dead, lost] = [sum(({ health }) => health?.dead), sum(({ health }) => health?.lost)];
  // `gives-up` means that the workers dead-letter kanban.
  if (trouble === "gives-up" && dead > 0) return { figure: words.fleet.givenUp(compactCount(dead)), waiting };
  if (trouble === "lost") return { figure: words.fleet.lost(compactCount(lost)), waiting };
  return { figure: waiting > 0 ? words.waitingCount(words.format.count(waiting)) : "", waiting };
}

/**
 * Returns a link to the most useful page for a problem. The link leads to a page of the master if the worker is unreachable (`away`), gets
 * no services.yml from the master (`held`), or was removed.
 */
function remedyLink({ trouble, workers: [{ name }] }: SharedTrouble, words: Words): { href: string; title: string } {
  if (trouble === "gives-up" || trouble === "lost") return { href: workerUrl(name, PARKED_URL), title: words.parked };
  if (trouble === "disk") return { href: workerUrl(name, DISK_URL), title: words.disk.title };
  if (trouble === "away") return { href: DEVICES_URL, title: words.devices.title };
  return trouble === "held" || trouble === "removed" ? { href: fileUrl(), title: words.file.title } : { href: workerUrl(name), title: words.pipeline };
}
