import { escapeHidden } from "../model/safeText";
import { barsOf, hashOf, sharesOf, STATE_COLOUR_COUNT, stripesOf, withColours } from "../model/states";
import { isBooleanState, type TimeRange } from "../model/trend";
import type { TrendLine } from "../model/trendLine";
import { useWords, type Words } from "../words";

const MARK_COLOUR = "var(--ink-2)";
const [MIN_BAR_PX, CHAR_WIDTH_PX] = [3, 9];

export const stateText = (state: string | null, { screen, trend }: Words) => (state === null ? trend.otherStates : isBooleanState(state) ? screen[state === "true" ? "on" : "off"] : escapeHidden(state));

/** Returns the CSS colour of each state of a tag. The browser remembers them, so that a state keeps its colour in every range. */
function coloursOf({ field, points }: TrendLine) {
  const key = `aion.states.${field}`;
  const stored = localStorage.getItem(key) ?? "";
  const states = new Set(points.flatMap(({ state, states }) => (states ? Object.keys(states) : (state ?? []))));
  const owners = withColours(stored.split(",").map((hash) => (hash ? Number(hash) : null)), [...states].filter((state) => !isBooleanState(state)));
  if (owners.join() !== stored) localStorage.setItem(key, owners.join());
  return (state: string | null) => {
    if (state === null || isBooleanState(state)) return state === "true" ? "hsl(210 32% var(--shade-1))" : state === null ? "var(--line)" : "var(--rule)";
    const colour = owners.includes(hashOf(state)) ? owners.indexOf(hashOf(state)) : hashOf(state) % STATE_COLOUR_COUNT;
    return `var(--state-${colour})`;
  };
}

interface StatesProps {
  line: TrendLine;
  range: TimeRange;
}

/** Draws a text or boolean tag as bars. Where several states share a bar, they are stacked. */
export function StateLane({ line, range, width, height }: StatesProps & { width: number; height: number }) {
  const words = useWords();
  const colourOf = coloursOf(line);
  const timePerPixel = (range.to - range.from) / width;
  const paths = new Map<string, string>();
  const labels = barsOf(line, range, MIN_BAR_PX * timePerPixel).flatMap((bar) => {
    const [left, barWidth] = [(bar.from - range.from) / timePerPixel, (Math.min(bar.to, range.to) - bar.from) / timePerPixel];
    const stripes = stripesOf(bar);
    for (const { state, top, height: part } of stripes) {
      paths.set(colourOf(state), `${paths.get(colourOf(state)) ?? ""}M${left.toFixed(1)} ${(top * height).toFixed(1)}h${barWidth.toFixed(1)}v${(part * height).toFixed(1)}h${(-barWidth).toFixed(1)}z`);
    }
    // A mark above a narrow bar makes it stand out from neighbours of a similar colour.
    if (barWidth < MIN_BAR_PX + 0.01) paths.set(MARK_COLOUR, `${paths.get(MARK_COLOUR) ?? ""}M${left.toFixed(1)} -4h${MIN_BAR_PX}v4h-${MIN_BAR_PX}z`);
    const text = stripes.length === 1 ? stateText(stripes[0]?.state ?? null, words) : "";
    // A character outside the Latin alphabets may be twice as wide.
    const fits = text !== "" && 6 + CHAR_WIDTH_PX * text.replace(/[^ -\u024f]/gu, "ww").length <= barWidth;
    return fits ? <text key={bar.from} x={left + barWidth / 2} y={height / 2 + 5} textAnchor="middle">{text}</text> : [];
  });
  return (
    <>
      {[...paths].map(([fill, d]) => <path key={fill} className="state" d={d} style={{ fill }} />)}
      {labels}
    </>
  );
}

/** Formats a share. A state that occurs is never 0 %, and one that is interrupted is never 100 %. */
function shareText(share: number | null) {
  if (share === null) return "";
  return share > 0 && share < 0.001 ? "< 0.1 %" : share > 0.999 && share < 1 ? "> 99.9 %" : `${Math.round(share * 1_000) / 10} %`;
}

/** Lists each state's share of the range, the largest first, and the share without values. A boolean has only its share of "on". */
export function StateShares({ line, range }: StatesProps) {
  const words = useWords();
  const colourOf = coloursOf(line);
  // A live range moves on between two requests. That time is not yet known to lack values.
  const all = sharesOf(line, { from: range.from, to: Math.min(range.to, line.loadedRange.to) }).sort((a, b) => (b.share ?? 0) - (a.share ?? 0));
  const withoutValues = all.reduce((rest, { share }) => rest - (share ?? 0), 1);
  const isBoolean = all.length > 0 && all.every(({ state, share }) => isBooleanState(state) && share !== null);
  const shares = isBoolean ? [all.find(({ state }) => state === "true") ?? { state: "true", share: 0 }] : all;
  return (
    <span className="shares">
      {shares.slice(0, STATE_COLOUR_COUNT).map(({ state, share }, index) => <span key={index}><i style={{ background: colourOf(state) }} /> {stateText(state, words)} {shareText(share)} </span>)}
      {shares.length > STATE_COLOUR_COUNT && words.andMore(words.format.count(shares.length - STATE_COLOUR_COUNT))}
      {withoutValues > 1e-9 && <span className="quiet">{words.trend.withoutValues} {shareText(withoutValues)}</span>}
    </span>
  );
}
