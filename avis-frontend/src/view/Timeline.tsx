import { visible } from "../model/readable";
import { manualActionOf, ticksOf, type UnhandledKanban, type Step, type Timeline as Line } from "../model/timeline";
import { useWords } from "../words";
import { Icon } from "./Icon";
import { nameOf } from "./KanbanPage";
import { toFlow, toParked, toWorker } from "./route";

/** The width that a bar's label needs, relative to the track. */
const LABEL_WIDTH = 36;

/**
 * Draws the steps of a flow as rows on a shared time axis. Each row has a bar for the time in the queue (`wait`) and in the handler
 * (`work`). Rows for the unhandled kanban follow.
 */
export function Timeline({ line, chosen }: { line: Line; chosen: string | undefined }) {
  const words = useWords();
  const { steps, open, length } = line;
  const toPercent = (time: number) => `${(100 * Math.min(Math.max(time, 0), length)) / length}%`;
  return (
    <div className={steps.length + open.length > 8 ? "timeline dense" : "timeline"}>
      {steps.length > 0 && (
        <div className="axis" aria-hidden="true">
          {ticksOf(length).map((tick) => (
            <i key={tick} style={{ left: toPercent(tick) }}>
              <span>{words.format.time(tick).replace(/^0(\.\d+)? /, "0 ")}</span>
            </i>
          ))}
        </div>
      )}
      <ol aria-label={words.timeline}>
        {steps.map((step, index) => (
          <StepRow key={step.hop.id} step={step} index={index} steps={steps} toPercent={toPercent} current={step.hop.id === chosen} />
        ))}
        {open.map((one, index) => (
          <UnhandledRow key={`${one.service} ${one.parked?.id ?? index}`} open={one} row={steps.length + index} steps={steps} toPercent={toPercent} />
        ))}
      </ol>
    </div>
  );
}

interface StepRowProps {
  step: Step;
  index: number;
  steps: readonly Step[];
  toPercent: (time: number) => string;
  current: boolean;
}

function StepRow({ step: { hop, wait, work, parent }, index, steps, toPercent, current }: StepRowProps) {
  const words = useWords();
  const { time, count } = words.format;
  const byHand = manualActionOf(hop);
  const sent = byHand ? (byHand.dropped ? words.droppedIt : words.sentItAgain)(byHand.givenUpBy) : words.sentIt;
  const label = [
    ...(wait && wait.to - wait.from >= 0.01 ? [words.waitsFor(time(wait.to - wait.from))] : []),
    hop.workMs === null ? sent : words.works(time(work.to - work.from)),
    ...(hop.files > 0 ? [words.fileCount(count(hop.files))] : []),
  ].join(", ");
  const start = wait?.from ?? work.from;
  return (
    <li>
      <a href={toFlow(hop.flow, hop.id)} aria-current={current ? "true" : undefined}>
        <RowLabel name={nameOf(hop.service, words)} below={[hop.device, hop.number > 1 ? words.instance(hop.number) : hop.toDevice && words.on(hop.toDevice)].filter(Boolean).join(", ")} />
        <span className="track">
          <Connector from={parent} row={index} to={start} steps={steps} toPercent={toPercent} />
          {wait && <i className="wait" style={{ left: toPercent(wait.from), right: `calc(100% - ${toPercent(wait.to)})` }} />}
          <i className="work" style={{ left: `min(${toPercent(work.from)}, 100% - 4px)`, width: `calc(${toPercent(work.to)} - ${toPercent(work.from)})` }} />
          <BarLabel wait={wait} work={work} joint={steps[parent ?? -1]?.work.to} toPercent={toPercent}>
            {label}
          </BarLabel>
        </span>
      </a>
    </li>
  );
}

/** Renders the row of a kanban that is still waiting, or is "parked" because it failed or matched no route. */
function UnhandledRow({ open, row, steps, toPercent }: { open: UnhandledKanban; row: number; steps: readonly Step[]; toPercent: (time: number) => string }) {
  const words = useWords();
  const { parent, parked, service, at } = open;
  const sent = steps[parent ?? -1]?.work.to ?? 0;
  const failed = parked?.queue === "dead";
  return (
    <li className={parked ? "stuck" : "open"}>
      <a href={parked ? (parked.device === undefined ? toParked : toWorker(parked.device, toParked)) : undefined}>
        <RowLabel name={(failed || !parked) && service ? service : "?"} below={parked ? (failed ? words.givenUpHere : words.noNextHere) + (parked.device ? `, ${parked.device}` : "") : words.notThereYet} mark={parked ? "failed" : "waiting"} />
        <span className="track">
          <Connector from={parent} row={row} to={sent} steps={steps} toPercent={toPercent} />
          {!parked && <i className="wait" style={{ left: toPercent(sent), right: 0 }} />}
          {parked && <i className="work" style={{ left: `min(${toPercent(at)}, 100% - 4px)` }} />}
          {parked ? (
            <span className="reason" lang="en">
              {visible(parked.reason)}
            </span>
          ) : (
            <BarLabel wait={null} work={{ from: sent, to: sent }} toPercent={toPercent}>
              {words.waitsFor(words.format.time(Math.max(0, at - sent)))}
            </BarLabel>
          )}
        </span>
      </a>
    </li>
  );
}

function RowLabel({ name, below, mark }: { name: string; below: string; mark?: "failed" | "waiting" }) {
  return (
    <span className="who">
      <b>{name}</b>
      {below && (
        <small>
          {mark && <Icon mark={mark} />}
          {below}
        </small>
      )}
    </span>
  );
}

interface BarLabelProps extends Pick<Step, "wait" | "work"> {
  /** The time at which the connector line from the parent step starts. */
  joint?: number | undefined;
  toPercent: (time: number) => string;
  children: React.ReactNode;
}

/** Places a bar's label on the side with more space or, if neither side has enough, inside the bar's longer segment. */
function BarLabel({ wait, work, joint, toPercent, children }: BarLabelProps) {
  const start = wait?.from ?? work.from;
  const right = 100 - parseFloat(toPercent(work.to));
  // Keep the label left of the connector line. A manual step at the right edge has no bar to write on, so its label overlaps the line.
  const atEnd = right < LABEL_WIDTH && work.to === start;
  const left = parseFloat(toPercent(atEnd ? start : Math.min(start, joint ?? start)));
  if (Math.max(left, right) < LABEL_WIDTH) {
    const waits = wait !== null && wait.to - wait.from > work.to - work.from;
    return (
      <span className={waits ? "said-of" : "said-of on-work"} style={{ left: `calc(${toPercent(waits ? start : work.from)} + 14px)` }}>
        {children}
      </span>
    );
  }
  return (
    <span className="said-of" style={left > right ? { right: `calc(${100 - left}% + 14px)` } : { left: `calc(${100 - right}% + 14px)` }}>
      {children}
    </span>
  );
}

/** Draws the connector line from a step's parent to the step. */
function Connector({ from, row, to, steps, toPercent }: { from: number | null; row: number; to: number; steps: readonly Step[]; toPercent: (time: number) => string }) {
  const sent = from === null ? undefined : steps[from]?.work.to;
  if (from === null || sent === undefined || from >= row) return null;
  const left = toPercent(Math.min(sent, to));
  // If the step started immediately, the line goes straight down to its bar.
  const down = parseFloat(toPercent(to)) - parseFloat(left) < 0.5;
  return <i className={down ? "joint down" : "joint"} style={{ left, width: `calc(${toPercent(to)} - ${left})`, height: `calc(var(--row) * ${row - from} - 14px)` }} />;
}
