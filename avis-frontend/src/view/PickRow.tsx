import { useEffect, useRef } from "react";
import type { LogPick, Service } from "../api/records";
import { previewLines, barsOf } from "../model/picks";
import { piecesOf } from "../model/readable";
import { useWords } from "../words";
import { rowId, toPickedLine } from "./route";

/** Returns whether a service has several instances, in which case instance numbers are worth showing. */
export const hasSeveralInstances = (service: string, services: readonly Service[]) =>
  new Set(services.find(({ name }) => name === service)?.instances.map(({ number }) => number)).size > 1;

interface PickRowProps {
  pick: LogPick;
  /** The end of the displayed time range. */
  until: string;
  /** Whether the pick's service has several instances. */
  several: boolean;
  /** The URL that expands or collapses the row. Without it, the row is not clickable. */
  href?: string | undefined;
  open?: boolean;
  /** Content to show instead of the histogram. */
  beside?: React.ReactNode;
  /** Content to show while the row is expanded. */
  children?: React.ReactNode;
}

/** Renders one pick, which is a group of notable log lines: its count, its message, why it was picked and when it occurred. */
export function PickRow({ pick, until, several, href, open = false, beside, children }: PickRowProps) {
  const words = useWords();
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (!open) return;
    link.current?.focus({ preventScroll: true });
    link.current?.scrollIntoView({ block: "nearest" });
  }, [open]);
  const { count, short, clock } = words.format;
  const { service, number, numbers, severity, reason } = pick;
  // Show the lines that preceded a crash even while collapsed. Other picks are clear without their context.
  const showsContext = open || (reason.code === "before-end" && pick.context.length > 0);
  const summary = (
    <>
      <h2>
        {numbers.length > 1
          ? words.picks.writers(service, count(numbers.length))
          : number !== null && (several || number > 1)
            ? words.picks.writer(service, number)
            : service}
      </h2>
      {!showsContext && pick.text && <p className="mono">{shortOf(pick.text)}</p>}
    </>
  );
  const at = (iso: string) => clock(Date.parse(iso), Date.parse(until));
  const closed = href !== undefined && !open;
  // A click anywhere in the row expands it, unless the click hits a control or ends a text selection.
  const onClick = ({ target }: React.MouseEvent) => {
    if (target instanceof Element && !target.closest("a, button") && !getSelection()?.toString()) link.current?.click();
  };
  return (
    <li className={`pick ${severity}${open ? " open" : closed ? " closed" : ""}`} onClick={closed ? onClick : undefined}>
      <p className="times">
        {short(pick.count)} <span className="unseen">{words.picks.times}</span>
      </p>
      {href ? (
        <a ref={link} id={rowId(pick.id)} className="what" href={href} aria-expanded={open}>
          {summary}
        </a>
      ) : (
        <div className="what">{summary}</div>
      )}
      <p className="reason">{words.picks.reason(reason, { count: pick.count, error: severity === "error", at, number: count })}</p>
      {beside ?? <Bars counts={pick.counts} label={words.picks.when(at(pick.first), at(pick.last))} />}
      {showsContext && <Context pick={pick} links={open} />}
      {open && children}
    </li>
  );
}

const shortOf = (text: string) => piecesOf(text, "", false).pieces.map((piece) => piece.text).join("");

/** Shows the lines around the pick's latest occurrence. They are links only in an expanded row, to avoid needless tab stops. */
function Context({ pick, links }: { pick: LogPick; links: boolean }) {
  const { seconds } = useWords().format;
  const context = links ? pick.context : previewLines(pick.context);
  const lines = context.length > 0 ? context : [{ id: "", time: pick.last, text: pick.text, marked: true }];
  return (
    <ol className="context mono">
      {lines.map(({ id, time, text, marked }, index) => (
        <li key={id || index}>
          {links && id ? (
            <a className="link" href={toPickedLine(id, pick.id)}>
              {seconds(Date.parse(time))}
            </a>
          ) : (
            <span>{seconds(Date.parse(time))}</span>
          )}
          {marked ? <mark>{shortOf(text)}</mark> : <span>{shortOf(text)}</span>}
        </li>
      ))}
    </ol>
  );
}

const HEIGHT = 28;
const SLOT = 5;

/** Renders a histogram of a pick's occurrences over time. */
function Bars({ counts, label }: { counts: readonly number[]; label: string }) {
  const width = Math.max(1, counts.length) * SLOT;
  return (
    <svg className="bars" viewBox={`0 0 ${width} ${HEIGHT}`} preserveAspectRatio="none" role="img" aria-label={label}>
      <path className="floor" d={`M0 ${HEIGHT - 0.5}H${width}`} />
      {barsOf(counts).map(({ slot, part }) => {
        // Every bar is at least 7 units high, so that a rare occurrence stays visible.
        const height = 7 + 17 * part;
        return <rect key={slot} x={slot * SLOT} y={HEIGHT - 1 - height} width={SLOT - 1} height={height} />;
      })}
    </svg>
  );
}
