import type { Tone } from "../model/headline";
import type { StateKind } from "../model/state";

export type IconName = StateKind | "ok" | "warning";

/** A status icon. It is hidden from screen readers, because a text always accompanies it. */
export function Icon({ icon, className = "" }: { icon: IconName; className?: string }) {
  return (
    <svg className={`icon ${className}`} viewBox="0 0 16 16" aria-hidden="true">
      {SHAPES[icon]}
    </svg>
  );
}

const ring = <circle cx="8" cy="8" r="5" className="stroked" />;
const SHAPES: Record<IconName, React.ReactNode> = {
  running: <circle cx="8" cy="8" r="5" />,
  starting: (
    <>
      {ring}
      <path d="M8 3a5 5 0 0 1 0 10z" />
    </>
  ),
  waiting: ring,
  asleep: <path d="M10.5 2.2a6 6 0 1 0 3.3 8A5.2 5.2 0 0 1 10.5 2.2z" />,
  retry: (
    <>
      <path className="stroked" d="M13 8a5 5 0 1 1-1.7-3.75" />
      <path d="M13.6 1.4v4.4H9.2z" />
    </>
  ),
  failed: (
    <>
      <path d="M8 .6 15.4 8 8 15.4.6 8z" />
      <path className="cut" d="M8 4.5v4.2M8 10.3v1.5" />
    </>
  ),
  draining: <path className="stroked" d="M8 2v7M4.5 6.5 8 10l3.5-3.5M3 13.5h10" />,
  ended: <path d="M3.5 3.5h9v9h-9z" />,
  away: <path className="stroked" d="M2 8h9M7.5 4.5 11 8l-3.5 3.5M14 2.5v11" />,
  stale: <circle cx="8" cy="8" r="5" className="stroked" strokeDasharray="2 2" />,
  warning: (
    <>
      <path d="M8 1.5 15.500 14.500H.5z" />
      <path className="cut" d="M8 6v4M8 11.300v1.500" />
    </>
  ),
  ok: <path className="stroked" d="M2.5 8.5 6.5 12.5 13.5 4" />,
};

export const TONE_ICONS: Record<Tone, IconName> = { ok: "ok", bad: "failed", warn: "retry", note: "warning", rest: "waiting", stale: "stale" };
