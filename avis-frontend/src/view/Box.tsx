import { memo } from "react";
import type { GraphNode } from "../model/graph";
import type { StateKind } from "../model/state";
import { useWords } from "../words";
import { Icon } from "./Icon";
import { ServiceName } from "./ServiceName";
import { boxId, queueUrl, serviceUrl } from "./route";

interface BoxProps {
  node: GraphNode;
  left: number;
  top: number;
  width: number;
  kind: StateKind;
  /** Whether the service runs but too many of its periodic kanban are late. */
  missesCycles: boolean;
  /** A summary of its raised alarms, or empty. */
  alarmsText: string;
  /** The count of its dead letters, or empty. */
  deadLettersText: string;
  status: string;
  instanceCount: number;
  /** The queue length as text, or empty without a backlog. */
  backlog: string;
  /** The growth of the queue as text, or empty if it does not grow. */
  growth: string;
  /** The severity of the backlog, used as a CSS class. */
  level: string;
  isSelected: boolean;
  /** Whether the service matches the search. */
  isMatch: boolean;
  /** Whether the box is in or near the viewport, and large enough to read. */
  isNearViewport: boolean;
}

/** The estimated width of one character of the name. The next two constants are the widths of the padding and the instance count. */
const CHAR_WIDTH_PX = 12;
const PADDING_PX = 26;
const COUNT_WIDTH_PX = 38;

/** Returns whether re-rendering can be skipped. A box far from the viewport updates only its appearance, and not its figures. */
function canSkipRender(previous: BoxProps, next: BoxProps): boolean {
  const names = Object.keys(next) as (keyof BoxProps)[];
  return (next.isNearViewport ? names : APPEARANCE_PROPS).every((name) => previous[name] === next[name]);
}

/** The props that are kept up to date even far from the viewport. */
const APPEARANCE_PROPS = ["node", "kind", "missesCycles", "alarmsText", "deadLettersText", "left", "top", "width", "isSelected", "isMatch"] as const;

/** A service in the graph. Its props compare cheaply, so that only changed boxes are re-rendered. */
export const Box = memo(function Box({ node, left, top, width, kind, missesCycles, alarmsText, deadLettersText, status, instanceCount, backlog, growth, level, isSelected, isMatch }: BoxProps) {
  const words = useWords();
  // A name that does not fit is shown on two smaller lines.
  const nameWidth = width - PADDING_PX - (instanceCount > 1 ? COUNT_WIDTH_PX : 0);
  const isLongName = node.name.length * CHAR_WIDTH_PX > nameWidth;
  const classes = ["box", kind, missesCycles || deadLettersText ? "late" : "", alarmsText && "alarmed", instanceCount > 1 ? "several" : "", isMatch ? "hit" : "", isLongName ? "long" : ""];
  return (
    <li style={{ left, top, width }}>
      <a
        className={classes.filter(Boolean).join(" ")}
        href={serviceUrl(node.id)}
        id={boxId(node.id)}
        aria-current={isSelected ? "true" : undefined}
        title={isLongName ? node.name : undefined}
      >
        <span className="name">
          <ServiceName name={node.name} width={nameWidth} isLong={isLongName} />
        </span>
        {instanceCount > 1 && <span className="times">× {words.format.count(instanceCount)}</span>}
        <span className="sub">
          <Icon icon={alarmsText ? "failed" : missesCycles || deadLettersText ? "warning" : kind} />
          <span>{alarmsText || deadLettersText || status}</span>
        </span>
      </a>
      {backlog && (
        <p className={`waits ${level}`}>
          <a href={queueUrl(node.id)}>{backlog}</a>
          {growth && <small>{growth}</small>}
        </p>
      )}
    </li>
  );
}, canSkipRender);
