import { useState } from "react";
import type { DeviceSnapshot } from "../api/snapshot";
import type { Cycle, CycleDelays } from "../api/records";
import type { Headline } from "../model/headline";
import { delayDiagram, worstCycleOf } from "../model/cycle";
import { barsOf } from "../model/picks";
import { useWords, type Words } from "../words";
import { CycleCause, CycleState } from "./CycleState";
import { Fact } from "./Fact";
import { Panel, PanelSection } from "./Panel";
import { serviceUrl } from "./route";
import { DefinitionSection } from "./ServicePanel";
import { useHeadline } from "./useHeadline";

/**
 * Shows how well a microservice keeps its cycle: when it was late, its longest delay, and the causes. The cycle is the period within which
 * the microservice must send or handle each kanban.
 */
export function CyclePage({ name, snapshot }: { name: string; snapshot: DeviceSnapshot }) {
  const words = useWords();
  const { live, failure } = snapshot;
  const instanceCycles = live?.nodes.get(name)?.cycles ?? [];
  const [selectedInstance, setSelectedInstance] = useState<number | null>(null);
  const cycle = instanceCycles.find(({ number }) => number === selectedInstance) ?? worstCycleOf(instanceCycles);
  // Keep showing the instance that was worst when the page opened.
  if (cycle && selectedInstance === null) setSelectedInstance(cycle.number);
  if (live && cycle) return <CycleStatistics cycle={cycle} instanceCycles={instanceCycles} onSelect={setSelectedInstance} now={live.at} />;
  return (
    <main>
      <p className="failure quiet">{live ? words.cycle.noCycle(name) : failure}</p>
    </main>
  );
}

function pageHeadline({ service, onTime, goal, belowGoal }: Cycle, words: Words): Headline {
  const detail = words.cycle.goal(goal);
  if (onTime === null) return { tone: "rest", title: words.cycle.notMeasured(service), detail, link: null };
  return { tone: belowGoal ? "note" : "ok", title: words.cycle.onTime(service, onTime), detail, link: null };
}

function CycleStatistics({ cycle, instanceCycles, onSelect, now }: { cycle: Cycle; instanceCycles: readonly Cycle[]; onSelect: (number: number) => void; now: number }) {
  const words = useWords();
  const { shortDuration, roughDuration, eventTime, timeOfDay } = words.format;
  const { service, delays } = cycle;
  useHeadline(pageHeadline(cycle, words));
  return (
    <main className="with-panel">
      <section className="cycles" aria-label={words.cycle.title} tabIndex={0}>
        <p className="about quiet">
          {instanceCycles.length > 1 && (
            <select aria-label={service} value={cycle.number} onChange={({ target }) => onSelect(Number(target.value))}>
              {instanceCycles.map(({ number }) => (
                <option key={number} value={number}>
                  {words.instance(number)}
                </option>
              ))}
            </select>
          )}
          {(cycle.source ? words.cycle.sourcePeriod : words.cycle.handlerDeadline)(shortDuration(cycle.cycleMs))}, {words.live}, {timeOfDay(now)}
        </p>
        {delays && <LateCycleHistogram cycle={cycle} now={now} />}
        {delays && <LongestDelay cycle={cycle} delays={delays} />}
        {cycle.late > 0 && <Causes cycle={cycle} />}
        {cycle.clockJumpedAt && <p className="note">{words.cycle.clockJumped(eventTime(Date.parse(cycle.clockJumpedAt), now))}</p>}
      </section>
      <Panel title={service} closeUrl={serviceUrl(service)}>
        <CycleState cycle={cycle} />
        <CycleCause cycle={cycle} />
        {delays && (
          <PanelSection title={words.cycle.delay} aside={words.cycle.lastPeriod(roughDuration(cycle.seconds * 1_000))}>
            <dl>
              {[delays.p50Ms, delays.p99Ms, delays.p999Ms, delays.longestMs].map((ms, index) => (
                <Fact key={words.cycle.percentileLabels[index]} name={words.cycle.percentileLabels[index]} value={shortDuration(ms)} />
              ))}
            </dl>
          </PanelSection>
        )}
        <DefinitionSection id={service} />
        <PanelSection title={words.cycle.inTerminal}>
          <code>aionctl explain {service}</code>
        </PanelSection>
      </Panel>
    </main>
  );
}

const toPercent = (fraction: number) => `${fraction * 100}%`;

/** Draws a histogram of the late cycles, with one bar per time step. */
function LateCycleHistogram({ cycle: { lateByStep, stepSeconds, late }, now }: { cycle: Cycle; now: number }) {
  const words = useWords();
  const { count, roughDuration, timeOrDate } = words.format;
  const [stepMs, stepCount] = [stepSeconds * 1_000, lateByStep.length];
  const max = Math.max(...lateByStep);
  const highestSlot = lateByStep.lastIndexOf(max);
  return (
    <>
      <h2>
        {words.cycle.lateCycles} <span className="quiet">{words.cycle.histogramRange(roughDuration(stepMs), roughDuration(stepMs * stepCount))}</span>
      </h2>
      <div className="late-steps" role="img" aria-label={words.cycle.countInLast(count(late), roughDuration(stepMs * stepCount))}>
        {late === 0 && <p className="quiet">{words.cycle.noneLate}</p>}
        {barsOf(lateByStep).map(({ slot, heightFraction }) => (
          <i key={slot} className={slot === highestSlot ? "most" : undefined} style={{ left: toPercent(slot / stepCount), height: toPercent(heightFraction) }} title={count(lateByStep[slot] ?? 0)}>
            {slot === highestSlot && <b className={slot < stepCount / 2 ? "right" : undefined}>{count(max)}</b>}
          </i>
        ))}
      </div>
      <p className="day-axis">
        <span>{timeOrDate(now - stepMs * stepCount, now)}</span>
        <span>{timeOrDate(now, now)}</span>
      </p>
    </>
  );
}

/** Draws the longest delay on a time axis, with a marker for each kanban around it. */
function LongestDelay({ cycle, delays }: { cycle: Cycle; delays: CycleDelays }) {
  const words = useWords();
  const { shortDuration, timeWithMillis } = words.format;
  const { from, to, ticks, markers } = delayDiagram(cycle.cycleMs, delays.longestMs, delays.nearbyMs);
  const cause = words.cycle.causes[delays.longestCause ?? ""]?.name;
  const title = words.cycle.longestDelay(shortDuration(delays.longestMs));
  const burstSize = markers.filter(({ isLate }) => isLate).length;
  return (
    <>
      <h2>
        {title} <span className="quiet">{[timeWithMillis(Date.parse(delays.longestAt)), cause].filter(Boolean).join(", ")}</span>
      </h2>
      <div className="cycle-gap" role="img" aria-label={title}>
        {ticks.map(({ position, ms }) => (
          <span key={ms} className="tick" style={{ left: toPercent(position) }}>
            {ms >= 0 && <span>{shortDuration(Math.abs(ms))}</span>}
          </span>
        ))}
        {cause && (
          <span className="gap" style={{ left: toPercent(from), width: toPercent(to - from) }}>
            {cause}
          </span>
        )}
        {markers.map(({ position, isLate }) => (
          <i key={position} className={isLate ? "late" : undefined} style={{ left: toPercent(position) }} />
        ))}
        {burstSize > 1 && (
          <span className="burst quiet" style={{ right: toPercent(1 - to) }}>
            {words.cycle.burstLabel}
          </span>
        )}
      </div>
    </>
  );
}

/** Lists the causes of late cycles. The cause `core` means that no CPU core was free, and `rival` is the busiest other program. */
function Causes({ cycle }: { cycle: Cycle }) {
  const words = useWords();
  const { count, roughDuration } = words.format;
  return (
    <>
      <h2>
        {words.cycle.causesTitle} <span className="quiet">{words.cycle.countInLast(count(cycle.late), roughDuration(cycle.seconds * 1_000))}</span>
      </h2>
      <table>
        <tbody>
          {cycle.causes.map(({ cause, late }) => (
            <tr key={cause}>
              <th scope="row">{words.cycle.causes[cause]?.name ?? cause}</th>
              <td className="means quiet">{cause === "core" && cycle.rival ? words.cycle.busiestOtherProgram(cycle.rival) : words.cycle.causes[cause]?.description}</td>
              <td className="share">
                <span>
                  <i style={{ width: toPercent(late / cycle.late) }} />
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
      {!cycle.processSeen && <p className="note quiet">{words.cycle.processNotVisible}</p>}
    </>
  );
}
