import { useState } from "react";
import type { Pulse } from "../api/pulse";
import type { Cycle, CycleDelays } from "../api/records";
import type { StatusLine } from "../model/answer";
import { delayDiagram, worstOf } from "../model/cycle";
import { barsOf } from "../model/picks";
import { useWords, type Words } from "../words";
import { CycleCause, CycleState } from "./CycleState";
import { Fact } from "./Fact";
import { Panel, Part } from "./Panel";
import { toService } from "./route";
import { Definition } from "./ServicePanel";
import { useHeadline } from "./useHeadline";

/**
 * Shows how well a microservice keeps its cycle: when it was late, its longest delay, and the causes. The cycle is the period within which
 * the microservice must send or handle each kanban.
 */
export function CyclePage({ name, pulse }: { name: string; pulse: Pulse }) {
  const words = useWords();
  const { live, failure } = pulse;
  const all = live?.nodes.get(name)?.cycles ?? [];
  const [chosen, choose] = useState<number | null>(null);
  const cycle = all.find(({ number }) => number === chosen) ?? worstOf(all);
  // Keep showing the instance that was worst when the page opened.
  if (cycle && chosen === null) choose(cycle.number);
  if (live && cycle) return <CycleStatistics cycle={cycle} all={all} choose={choose} now={live.at} />;
  return (
    <main>
      <p className="failure quiet">{live ? words.cycle.noCycle(name) : failure}</p>
    </main>
  );
}

function pageHeadline({ service, onTime, goal, belowGoal }: Cycle, words: Words): StatusLine {
  const quiet = words.cycle.goal(goal);
  if (onTime === null) return { tone: "rest", strong: words.cycle.notMeasured(service), quiet, about: null };
  return { tone: belowGoal ? "note" : "ok", strong: words.cycle.onTime(service, onTime), quiet, about: null };
}

function CycleStatistics({ cycle, all, choose, now }: { cycle: Cycle; all: readonly Cycle[]; choose: (number: number) => void; now: number }) {
  const words = useWords();
  const { time, span, when, seconds } = words.format;
  const { service, delays } = cycle;
  useHeadline(pageHeadline(cycle, words));
  return (
    <main className="with-panel">
      <section className="cycles" aria-label={words.cycle.title} tabIndex={0}>
        <p className="about quiet">
          {all.length > 1 && (
            <select aria-label={service} value={cycle.number} onChange={({ target }) => choose(Number(target.value))}>
              {all.map(({ number }) => (
                <option key={number} value={number}>
                  {words.instance(number)}
                </option>
              ))}
            </select>
          )}
          {(cycle.source ? words.cycle.every : words.cycle.within)(time(cycle.cycleMs))}, {words.live}, {seconds(now)}
        </p>
        {delays && <LateSteps cycle={cycle} now={now} />}
        {delays && <LongestDelay cycle={cycle} delays={delays} />}
        {cycle.late > 0 && <Causes cycle={cycle} />}
        {cycle.clockJumpedAt && <p className="note">{words.cycle.jumped(when(Date.parse(cycle.clockJumpedAt), now))}</p>}
      </section>
      <Panel title={service} close={toService(service)}>
        <CycleState cycle={cycle} />
        <CycleCause cycle={cycle} />
        {delays && (
          <Part title={words.cycle.delay} beside={words.cycle.last(span(cycle.seconds * 1_000))}>
            <dl>
              {[delays.p50Ms, delays.p99Ms, delays.p999Ms, delays.longestMs].map((ms, index) => (
                <Fact key={words.cycle.parts[index]} name={words.cycle.parts[index]} value={time(ms)} />
              ))}
            </dl>
          </Part>
        )}
        <Definition id={service} />
        <Part title={words.cycle.inTerminal}>
          <code>aionctl explain {service}</code>
        </Part>
      </Panel>
    </main>
  );
}

const percent = (part: number) => `${part * 100}%`;

/** Draws a histogram of the late cycles, with one bar per time step. */
function LateSteps({ cycle: { lateByStep, stepSeconds, late }, now }: { cycle: Cycle; now: number }) {
  const words = useWords();
  const { count, span, clock } = words.format;
  const [step, steps] = [stepSeconds * 1_000, lateByStep.length];
  const max = Math.max(...lateByStep);
  const highest = lateByStep.lastIndexOf(max);
  return (
    <>
      <h2>
        {words.cycle.lateCycles} <span className="quiet">{words.cycle.inSteps(span(step), span(step * steps))}</span>
      </h2>
      <div className="late-steps" role="img" aria-label={words.cycle.inLast(count(late), span(step * steps))}>
        {late === 0 && <p className="quiet">{words.cycle.noneLate}</p>}
        {barsOf(lateByStep).map(({ slot, part }) => (
          <i key={slot} className={slot === highest ? "most" : undefined} style={{ left: percent(slot / steps), height: percent(part) }} title={count(lateByStep[slot] ?? 0)}>
            {slot === highest && <b className={slot < steps / 2 ? "right" : undefined}>{count(max)}</b>}
          </i>
        ))}
      </div>
      <p className="day-axis">
        <span>{clock(now - step * steps, now)}</span>
        <span>{clock(now, now)}</span>
      </p>
    </>
  );
}

/** Draws the longest delay on a time axis, with a marker for each kanban around it. */
function LongestDelay({ cycle, delays }: { cycle: Cycle; delays: CycleDelays }) {
  const words = useWords();
  const { time, exact } = words.format;
  const { from, to, ticks, cards } = delayDiagram(cycle.cycleMs, delays.longestMs, delays.nearbyMs);
  const cause = words.cycle.causes[delays.longestCause ?? ""]?.name;
  const title = words.cycle.longest(time(delays.longestMs));
  const burst = cards.filter(({ late }) => late).length;
  return (
    <>
      <h2>
        {title} <span className="quiet">{[exact(Date.parse(delays.longestAt)), cause].filter(Boolean).join(", ")}</span>
      </h2>
      <div className="cycle-gap" role="img" aria-label={title}>
        {ticks.map(({ place, ms }) => (
          <span key={ms} className="tick" style={{ left: percent(place) }}>
            {ms >= 0 && <span>{time(Math.abs(ms))}</span>}
          </span>
        ))}
        {cause && (
          <span className="gap" style={{ left: percent(from), width: percent(to - from) }}>
            {cause}
          </span>
        )}
        {cards.map(({ place, late }) => (
          <i key={place} className={late ? "late" : undefined} style={{ left: percent(place) }} />
        ))}
        {burst > 1 && (
          <span className="burst quiet" style={{ right: percent(1 - to) }}>
            {words.cycle.thenAtOnce}
          </span>
        )}
      </div>
    </>
  );
}

/** Lists the causes of late cycles. The cause `core` means that no CPU core was free, and `rival` is the busiest other program. */
function Causes({ cycle }: { cycle: Cycle }) {
  const words = useWords();
  const { count, span } = words.format;
  return (
    <>
      <h2>
        {words.cycle.waitedFor} <span className="quiet">{words.cycle.inLast(count(cycle.late), span(cycle.seconds * 1_000))}</span>
      </h2>
      <table>
        <tbody>
          {cycle.causes.map(({ cause, late }) => (
            <tr key={cause}>
              <th scope="row">{words.cycle.causes[cause]?.name ?? cause}</th>
              <td className="means quiet">{cause === "core" && cycle.rival ? words.cycle.rival(cycle.rival) : words.cycle.causes[cause]?.means}</td>
              <td className="share">
                <span>
                  <i style={{ width: percent(late / cycle.late) }} />
                </span>
              </td>
              <td className="figure">{count(late)}</td>
              <td className="figure">
                <b>{count((100 * late) / cycle.late)} %</b>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {!cycle.processSeen && <p className="note quiet">{words.cycle.unseen}</p>}
    </>
  );
}
