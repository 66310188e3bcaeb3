import { memo } from "react";
import type { GraphNode } from "../model/graph";
import type { StateKind } from "../model/state";
import { useWords } from "../words";
import { Icon } from "./Icon";
import { Name } from "./Name";
import { boxId, toQueue, toService } from "./route";

interface BoxProps {
  node: GraphNode;
  left: number;
  top: number;
  width: number;
  kind: StateKind;
  /** Whether the service runs but too many of its periodic kanban are late. */
  late: boolean;
  /** A summary of its raised alarms, or empty. */
  alarms: string;
  status: string;
  instances: number;
  /** The queue length as text, or empty without a backlog. */
  backlog: string;
  /** The growth of the queue as text, or empty if it does not grow. */
  growth: string;
  /** The severity of the backlog, used as a CSS class. */
  level: string;
  chosen: boolean;
  /** Whether the service matches the search. */
  hit: boolean;
  /** Whether the box is in or near the viewport, and large enough to read. */
  near: boolean;
}

/** The widths of a character, the padding, and the instance count. */
const CHAR_WIDTH = 12;
const PADDING = 26;
const COUNT_WIDTH = 38;

/** Returns whether re-rendering can be skipped. A box far from the viewport updates only its appearance, and not its figures. */
function canSkipRender(before: BoxProps, now: BoxProps): boolean {
  const names = Object.keys(now) as (keyof BoxProps)[];
  return (now.near ? names : APPEARANCE_PROPS).every((name) => before[name] === now[name]);
}

const APPEARANCE_PROPS = ["node", "kind", "late", "alarms", "left", "top", "width", "chosen", "hit"] as const;

/** A service in the graph. Its props compare cheaply, so that only changed boxes are re-rendered. */
export const Box = memo(function Box({ node, left, top, width, kind, late, alarms, status, instances, backlog, growth, level, chosen, hit }: BoxProps) {
  const words = useWords();
  // A name that does not fit is shown on two smaller lines.
  const room = width - PADDING - (instances > 1 ? COUNT_WIDTH : 0);
  const long = node.name.length * CHAR_WIDTH > room;
  const classes = ["box", kind, late ? "late" : "", alarms && "alarmed", instances > 1 ? "several" : "", hit ? "hit" : "", long ? "long" : ""];
  return (
    <li style={{ left, top, width }}>
      <a
        className={classes.filter(Boolean).join(" ")}
        href={toService(node.id)}
        id={boxId(node.id)}
        aria-current={chosen ? "true" : undefined}
        title={long ? node.name : undefined}
      >
        <span className="name">
          <Name name={node.name} room={room} long={long} />
        </span>
        {instances > 1 && <span className="times">× {words.format.count(instances)}</span>}
        <span className="sub">
          <Icon mark={alarms ? "failed" : late ? "warning" : kind} />
          <span>{alarms || status}</span>
        </span>
      </a>
      {backlog && (
        <p className={`waits ${level}`}>
          <a href={toQueue(node.id)}>{backlog}</a>
          {growth && <small>{growth}</small>}
        </p>
      )}
    </li>
  );
}, canSkipRender);
