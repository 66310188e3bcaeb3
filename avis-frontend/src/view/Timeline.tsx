import { escapeHidden } from "../model/safeText";
import { manualActionOf, ticksOf, type UnhandledKanban, type FlowStep, type Timeline as FlowTimeline } from "../model/timeline";
import { useWords } from "../words";
import { Icon } from "./Icon";
import { senderLabel } from "./KanbanPage";
import { flowUrl, PARKED_URL, workerUrl } from "./route";

/** The width that a bar's label needs, relative to the track. */
const LABEL_WIDTH_PERCENT = 36;

/**
 * Draws the steps of a flow as rows on a shared time axis. Each row has a bar for the time in the queue (`wait`) and in the handler
 * (`work`). Rows for the unhandled kanban follow.
 */
export function Timeline({ timeline, selectedId }: { timeline: FlowTimeline; selectedId: string | undefined }) {
  const words = useWords();
  const { steps, unhandled, durationMs } = timeline;
  const toPercent = (time: number) => `${(100 * Math.min(Math.max(time, 0), durationMs)) / durationMs}%`;
  return (
    <div className={steps.length + unhandled.length > 8 ? "timeline dense" : "timeline"}>
      {steps.length > 0 && (
        <div className="axis" aria-hidden="true">
          {ticksOf(durationMs).map((tick) => (
            <i key={tick} style={{ left: toPercent(tick) }}>
              <span>{words.format.shortDuration(tick).replace(/^0(\.\d+)? /, "0 ")}</span>
            </i>
          ))}
        </div>
      )}
      <ol aria-label={words.timeline}>
        {steps.map((step, index) => (
          <StepRow key={step.hop.id} step={step} index={index} steps={steps} toPercent={toPercent} isSelected={step.hop.id === selectedId} />
        ))}
        {unhandled.map((kanban, index) => (
          <UnhandledRow key={`${kanban.service} ${kanban.parked?.id ?? index}`} kanban={kanban} row={steps.length + index} steps={steps} toPercent={toPercent} />
        ))}
      </ol>
    </div>
  );
}

interface StepRowProps {
  step: FlowStep;
  index: number;
  steps: readonly FlowStep[];
  toPercent: (time: number) => string;
  isSelected: boolean;
}

/** Renders the row of one step. `hop` is the step's record in the kanban log, and `parent` is the row of the step that caused it. */
function StepRow({ step: { hop, wait, work, parent }, index, steps, toPercent, isSelected }: StepRowProps) {
  const words = useWords();
  const { shortDuration, count } = words.format;
  const manualAction = manualActionOf(hop);
  const sentText = manualAction ? (manualAction.wasDropped ? words.stepDropped : words.stepResent)(manualAction.givenUpBy) : words.stepSent;
  const label = [
    // Omit a wait of less than 0.01 ms.
    ...(wait && wait.to - wait.from >= 0.01 ? [words.waitTime(shortDuration(wait.to - wait.from))] : []),
    hop.workMs === null ? sentText : words.workTime(shortDuration(work.to - work.from)),
    ...(hop.files > 0 ? [words.fileCount(count(hop.files))] : []),
  ].join(", ");
  const start = wait?.from ?? work.from;
  return (
    <li>
      <a href={flowUrl(hop.flow, hop.id)} aria-current={isSelected ? "true" : undefined}>
        <RowLabel name={senderLabel(hop.service, words)} caption={[hop.device, hop.number > 1 ? words.instance(hop.number) : hop.toDevice && words.onDevice(hop.toDevice)].filter(Boolean).join(", ")} />
        <span className="track">
          <Connector parentRow={parent} row={index} stepStart={start} steps={steps} toPercent={toPercent} />
          {wait && <i className="wait" style={{ left: toPercent(wait.from), right: `calc(100% - ${toPercent(wait.to)})` }} />}
          <i className="work" style={{ left: `min(${toPercent(work.from)}, 100% - 4px)`, width: `calc(${toPercent(work.to)} - ${toPercent(work.from)})` }} />
          <BarLabel wait={wait} work={work} connectorStart={steps[parent ?? -1]?.work.to} toPercent={toPercent}>
            {label}
          </BarLabel>
        </span>
      </a>
    </li>
  );
}

/** Renders the row of a kanban that is still waiting or has become a dead letter (`parked`). */
function UnhandledRow({ kanban, row, steps, toPercent }: { kanban: UnhandledKanban; row: number; steps: readonly FlowStep[]; toPercent: (time: number) => string }) {
  const words = useWords();
  const { parent, parked, service, at } = kanban;
  const sentAt = steps[parent ?? -1]?.work.to ?? 0;
  const isDead = parked?.queue === "dead";
  return (
    <li className={parked ? "stuck" : "open"}>
      <a href={parked ? (parked.device === undefined ? PARKED_URL : workerUrl(parked.device, PARKED_URL)) : undefined}>
        <RowLabel name={(isDead || !parked) && service ? service : "?"} caption={parked ? (isDead ? words.givenUpLabel : words.unroutedLabel) + (parked.device ? `, ${parked.device}` : "") : words.notFinished} icon={parked ? "failed" : "waiting"} />
        <span className="track">
          <Connector parentRow={parent} row={row} stepStart={sentAt} steps={steps} toPercent={toPercent} />
          {!parked && <i className="wait" style={{ left: toPercent(sentAt), right: 0 }} />}
          {parked && <i className="work" style={{ left: `min(${toPercent(at)}, 100% - 4px)` }} />}
          {parked ? (
            <span className="reason" lang="en">
              {escapeHidden(parked.reason)}
            </span>
          ) : (
            <BarLabel wait={null} work={{ from: sentAt, to: sentAt }} toPercent={toPercent}>
              {words.waitTime(words.format.shortDuration(Math.max(0, at - sentAt)))}
            </BarLabel>
          )}
        </span>
      </a>
    </li>
  );
}

function RowLabel({ name, caption, icon }: { name: string; caption: string; icon?: "failed" | "waiting" }) {
  return (
    <span className="who">
      <b>{name}</b>
      {caption && (
        <small>
          {icon && <Icon icon={icon} />}
          {caption}
        </small>
      )}
    </span>
  );
}

interface BarLabelProps extends Pick<FlowStep, "wait" | "work"> {
  /** The time at which the connector line from the parent step starts. */
  connectorStart?: number | undefined;
  toPercent: (time: number) => string;
  children: React.ReactNode;
}

/** Places a bar's label on the side with more space or, if neither side has enough, inside the bar's longer segment. */
function BarLabel({ wait, work, connectorStart, toPercent, children }: BarLabelProps) {
  const start = wait?.from ?? work.from;
  const spaceRight = 100 - parseFloat(toPercent(work.to));
  // Keep a label on the left clear of the connector line. The exception is a step without duration near the right edge, such as a manual
  // resend. That step has no bar to hold its label, so the label may overlap the line.
  const isAtRightEdge = spaceRight < LABEL_WIDTH_PERCENT && work.to === start;
  const spaceLeft = parseFloat(toPercent(isAtRightEdge ? start : Math.min(start, connectorStart ?? start)));
  if (Math.max(spaceLeft, spaceRight) < LABEL_WIDTH_PERCENT) {
    const isWaitLonger = wait !== null && wait.to - wait.from > work.to - work.from;
    return (
      <span className={isWaitLonger ? "said-of" : "said-of on-work"} style={{ left: `calc(${toPercent(isWaitLonger ? start : work.from)} + 14px)` }}>
        {children}
      </span>
    );
  }
  return (
    <span className="said-of" style={spaceLeft > spaceRight ? { right: `calc(${100 - spaceLeft}% + 14px)` } : { left: `calc(${100 - spaceRight}% + 14px)` }}>
      {children}
    </span>
  );
}

/** Draws the connector line from a step's parent to the step. */
function Connector({ parentRow, row, stepStart, steps, toPercent }: { parentRow: number | null; row: number; stepStart: number; steps: readonly FlowStep[]; toPercent: (time: number) => string }) {
  const sentAt = parentRow === null ? undefined : steps[parentRow]?.work.to;
  if (parentRow === null || sentAt === undefined || parentRow >= row) return null;
  const left = toPercent(Math.min(sentAt, stepStart));
  // If the step started immediately, the line goes straight down to its bar.
  const isVertical = parseFloat(toPercent(stepStart)) - parseFloat(left) < 0.5;
  return <i className={isVertical ? "joint down" : "joint"} style={{ left, width: `calc(${toPercent(stepStart)} - ${left})`, height: `calc(var(--row) * ${row - parentRow} - 14px)` }} />;
}
