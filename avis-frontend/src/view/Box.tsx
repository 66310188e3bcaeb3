import { memo } from "react";
import type { GraphNode } from "../model/graph";
import type { StateKind } from "../model/state";
import { useWords } from "../words";
import { Icon } from "./Icon";
import { Name } from "./Name";
import { boxOf, toQueue, toService } from "./route";

interface BoxProps {
  node: GraphNode;
  left: number;
  top: number;
  width: number;
  kind: StateKind;
  /** It runs, but is below the goal of its cycle. */
  late: boolean;
  /** Its raised alarms in words; empty without any. */
  alarms: string;
  says: string;
  instances: number;
  /** What waits before it, as text; empty where nothing does. */
  waits: string;
  growth: string;
  level: string;
  chosen: boolean;
  hit: boolean;
  /** Whether somebody can read it: it is on the screen, or not far from it, and large enough. */
  near: boolean;
}

/** Pixels of a character of a name, and of what stands beside it. */
const LETTER = 12;
const PADDING = 26;
const TIMES = 38;

/** Whether a box can stay as it is. One that nobody can read shows only another state, until it comes nearer by scrolling or with the focus. */
function stays(before: BoxProps, now: BoxProps): boolean {
  const names = Object.keys(now) as (keyof BoxProps)[];
  return (now.near ? names : LOOKS).every((name) => before[name] === now[name]);
}

const LOOKS = ["node", "kind", "late", "alarms", "left", "top", "width", "chosen", "hit"] as const;

/** A service of the graph. Its parts are plain values, so that only boxes that changed are drawn again. */
export const Box = memo(function Box({ node, left, top, width, kind, late, alarms, says, instances, waits, growth, level, chosen, hit }: BoxProps) {
  const words = useWords();
  // Such a name takes two smaller lines.
  const room = width - PADDING - (instances > 1 ? TIMES : 0);
  const long = node.name.length * LETTER > room;
  const classes = ["box", kind, late ? "late" : "", alarms && "alarmed", instances > 1 ? "several" : "", hit ? "hit" : "", long ? "long" : ""];
  return (
    <li style={{ left, top, width }}>
      <a
        className={classes.filter(Boolean).join(" ")}
        href={toService(node.id)}
        id={boxOf(node.id)}
        aria-current={chosen ? "true" : undefined}
        title={long ? node.name : undefined}
      >
        <span className="name">
          <Name name={node.name} room={room} long={long} />
        </span>
        {instances > 1 && <span className="times">× {words.format.count(instances)}</span>}
        <span className="sub">
          <Icon mark={alarms ? "failed" : late ? "warning" : kind} />
          <span>{alarms || says}</span>
        </span>
      </a>
      {waits && (
        <p className={`waits ${level}`}>
          <a href={toQueue(node.id)}>{waits}</a>
          {growth && <small>{growth}</small>}
        </p>
      )}
    </li>
  );
}, stays);
