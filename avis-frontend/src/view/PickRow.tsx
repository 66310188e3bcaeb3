import { useEffect, useRef } from "react";
import type { LogPick, Service } from "../api/records";
import { previewLines, barsOf } from "../model/picks";
import { splitAtMatches } from "../model/safeText";
import { useWords } from "../words";
import { rowId, pickedLineUrl } from "./route";

/** Returns whether a service has several instances, in which case instance numbers are worth showing. */
export const hasSeveralInstances = (service: string, services: readonly Service[]) =>
  new Set(services.find(({ name }) => name === service)?.instances.map(({ number }) => number)).size > 1;

interface PickRowProps {
  pick: LogPick;
  /** The end of the displayed time range. */
  until: string;
  /** Whether the pick's service has several instances. */
  isMultiInstance: boolean;
  /** The URL that expands or collapses the row. Without it, the row is not clickable. */
  href?: string | undefined;
  isExpanded?: boolean;
  /** Content to show instead of the histogram of the pick's occurrences. */
  aside?: React.ReactNode;
  /** Content to show while the row is expanded. */
  children?: React.ReactNode;
}

/** Renders one pick, which is a group of important log lines: its count, its message, why it was picked and when it occurred. */
export function PickRow({ pick, until, isMultiInstance, href, isExpanded = false, aside, children }: PickRowProps) {
  const words = useWords();
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (!isExpanded) return;
    link.current?.focus({ preventScroll: true });
    link.current?.scrollIntoView({ block: "nearest" });
  }, [isExpanded]);
  const { count, compactCount, timeOrDate } = words.format;
  // `numbers` lists the instances that wrote the lines. `number` is set if there is exactly one.
  const { service, number, numbers, severity, reason } = pick;
  // Show the lines that preceded a crash even while collapsed. Other picks are clear without their context.
  const showsContext = isExpanded || (reason.code === "before-end" && pick.context.length > 0);
  const summary = (
    <>
      <h2>
        {numbers.length > 1
          ? words.picks.serviceInstances(service, count(numbers.length))
          : number !== null && (isMultiInstance || number > 1)
            ? words.picks.serviceInstance(service, number)
            : service}
      </h2>
      {!showsContext && pick.text && <p className="mono">{truncate(pick.text)}</p>}
    </>
  );
  const formatTime = (iso: string) => timeOrDate(Date.parse(iso), Date.parse(until));
  const isCollapsed = href !== undefined && !isExpanded;
  // A click anywhere in the row expands it, unless the click hits a control or ends a text selection.
  const onClick = ({ target }: React.MouseEvent) => {
    if (target instanceof Element && !target.closest("a, button") && !getSelection()?.toString()) link.current?.click();
  };
  return (
    <li className={`pick ${severity}${isExpanded ? " open" : isCollapsed ? " closed" : ""}`} onClick={isCollapsed ? onClick : undefined}>
      <p className="times">
        {compactCount(pick.count)} <span className="unseen">{words.picks.countColumn}</span>
      </p>
      {href ? (
        <a ref={link} id={rowId(pick.id)} className="what" href={href} aria-expanded={isExpanded}>
          {summary}
        </a>
      ) : (
        <div className="what">{summary}</div>
      )}
      <p className="reason">{words.picks.reason(reason, { service, count: pick.count, isError: severity === "error", formatTime, formatNumber: count })}</p>
      {aside ?? <Histogram counts={pick.counts} label={words.picks.timeRange(formatTime(pick.first), formatTime(pick.last))} />}
      {showsContext && <ContextLines pick={pick} hasLinks={isExpanded} />}
      {isExpanded && children}
    </li>
  );
}

const truncate = (text: string) => splitAtMatches(text, "", false).segments.map((segment) => segment.text).join("");

/** Shows the lines around the pick's latest occurrence. Their times are links only in an expanded row, to avoid needless tab stops. */
function ContextLines({ pick, hasLinks }: { pick: LogPick; hasLinks: boolean }) {
  const { timeOfDay } = useWords().format;
  const context = hasLinks ? pick.context : previewLines(pick.context);
  const lines = context.length > 0 ? context : [{ id: "", time: pick.last, text: pick.text, marked: true }];
  return (
    <ol className="context mono">
      {lines.map(({ id, time, text, marked }, index) => (
        <li key={id || index}>
          {hasLinks && id ? (
            <a className="link" href={pickedLineUrl(id, pick.id)}>
              {timeOfDay(Date.parse(time))}
            </a>
          ) : (
            <span>{timeOfDay(Date.parse(time))}</span>
          )}
          {marked ? <mark>{truncate(text)}</mark> : <span>{truncate(text)}</span>}
        </li>
      ))}
    </ol>
  );
}

const CHART_HEIGHT = 28;
const SLOT_WIDTH = 5;

/** Renders a histogram of a pick's occurrences over time. */
function Histogram({ counts, label }: { counts: readonly number[]; label: string }) {
  const width = Math.max(1, counts.length) * SLOT_WIDTH;
  return (
    <svg className="bars" viewBox={`0 0 ${width} ${CHART_HEIGHT}`} preserveAspectRatio="none" role="img" aria-label={label}>
      <path className="floor" d={`M0 ${CHART_HEIGHT - 0.5}H${width}`} />
      {barsOf(counts).map(({ slot, heightFraction }) => {
        // Every bar is at least 7 units high, so that a rare occurrence stays visible.
        const height = 7 + 17 * heightFraction;
        return <rect key={slot} x={slot * SLOT_WIDTH} y={CHART_HEIGHT - 1 - height} width={SLOT_WIDTH - 1} height={height} />;
      })}
    </svg>
  );
}
