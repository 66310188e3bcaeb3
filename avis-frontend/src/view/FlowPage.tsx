import { useState } from "react";
import { shownWorker } from "../api/address";
import * as calls from "../api/calls";
import type { Parked, Service, Trace } from "../api/records";
import { fleetServices, fleetTrace, type DeviceServices } from "../api/workers";
import type { StatusLine } from "../model/answer";
import { joinedServices } from "../model/fleet";
import { BY_HAND, manualActionOf, bottleneckOf, timelineOf, type Timeline as Line } from "../model/timeline";
import { useWords, type Words } from "../words";
import { KanbanPanel } from "./KanbanPanel";
import { logBehind, nameOf } from "./KanbanPage";
import { StaleDataNotice } from "./StaleDataNotice";
import { toFlow } from "./route";
import { useHeadline } from "./useHeadline";
import { Timeline } from "./Timeline";
import { usePolled } from "./usePolled";

const POLL_MS = 2_000;

interface FlowPageProps {
  flow: string;
  /** The id of the selected kanban. */
  chosen: string | null;
  services: readonly Service[];
  /** Whether the device is a master or one of its workers. */
  acrossDevices: boolean;
  /** The time on the device's clock, which also stamped the kanban. Null until it is known. */
  now: number | null;
  /** How far the log is behind. */
  logLag: number;
  back: string;
}

/**
 * Shows one flow (a first kanban and all kanban derived from it): where the kanban went, how long each step took, and what they carried.
 */
export function FlowPage({ flow, chosen, services, acrossDevices, now, logLag, back }: FlowPageProps) {
  const words = useWords();
  // The key of the flow that is known to be complete. Polling stops for it.
  const [ended, setEnded] = useState("");
  const { value, failure, heard } = usePolled<LoadedFlow>(
    `flow ${flow} ${acrossDevices}`,
    (before) => (acrossDevices ? loadFleetFlow(flow, before) : loadFlow(flow)),
    ended === `${flow} ${acrossDevices}` ? 0 : POLL_MS,
  );
  const trace = value?.trace;
  const timeline = trace || value?.parked.length ? timelineOf(trace ?? EMPTY_TRACE, value?.devices ? joinedServices(value.devices) : services, value?.parked ?? [], now ?? heard ?? 0) : null;
  const finished = timeline !== null && timeline.open.length === 0;
  if (finished && ended !== `${flow} ${acrossDevices}`) setEnded(`${flow} ${acrossDevices}`);
  // While the log lags behind, a finished flow may look unfinished. The headline then reports the lag, unless the flow has a dead letter
  // (`parked`).
  const late = logLag > 0 && !finished && !timeline?.open.some(({ parked }) => parked);
  useHeadline(late ? logBehind(logLag, words) : timeline ? pageHeadline(timeline, words) : emptyHeadline(value !== undefined, failure, words));
  const shown = timeline && (timeline.steps.find(({ hop }) => hop.id === chosen) ?? defaultStep(timeline))?.hop;
  const first = timeline?.steps[0]?.hop;
  return (
    <main className={shown ? "with-panel" : ""}>
      <div className="flow">
        <p className="where">
          <b>
            {words.flow} <span className="mono">{flow.slice(0, 8)}</span>
          </b>
          {first && <span className="quiet">{words.began(first.service === BY_HAND ? "" : first.service, words.format.stamp(timeline.begin))}</span>}
          <a className="link" href={back}>
            {words.backToSearch}
          </a>
        </p>
        {timeline && <Timeline line={timeline} chosen={shown?.id} />}
        {trace?.complete === false && <p className="quiet">{words.cut}</p>}
        {value?.missing && <p className="quiet">{words.fleet.notAsked(value.missing)}</p>}
        <StaleDataNotice failure={failure} heard={heard} />
        {!timeline && value && !late && <p className="quiet">{`${words.notInLogYet} ${words.kept}`}</p>}
      </div>
      {shown && timeline && (
        <KanbanPanel
          key={shown.id}
          hop={shown}
          device={shown.device === (shownWorker() ?? value?.devices?.[0]?.device) ? undefined : shown.device}
          index={timeline.steps.findIndex(({ hop }) => hop === shown)}
          total={timeline.steps.length}
          picked={chosen === shown.id}
        />
      )}
    </main>
  );
}

const EMPTY_TRACE: Trace = { flow: "", hops: [], complete: true };

interface LoadedFlow {
  trace: Trace | null;
  parked: Parked[];
  /** For a flow across devices: each device's microservices, and the names of the devices that did not respond. */
  devices?: DeviceServices[];
  missing?: string;
}

async function loadFleetFlow(flow: string, before: LoadedFlow | undefined): Promise<LoadedFlow> {
  const [found, devices] = await Promise.all([fleetTrace(flow), before?.devices ?? fleetServices()]);
  // The first device is the master. Links refer to the master by an empty name.
  const parked = (found?.parked ?? []).map((one) => (one.device === devices[0]?.device ? { ...one, device: "" } : one));
  const trace = found?.hops.length ? found : null;
  if (!trace && parked.length === 0) await redirectToKanban(flow);
  return { trace, parked, devices, missing: found?.missing.map(({ device }) => device).join(", ") };
}

async function loadFlow(flow: string): Promise<LoadedFlow> {
  const [trace, dead, unrouted] = await Promise.all([calls.trace(flow), calls.parked("dead"), calls.parked("unrouted")]);
  const parked = [...dead, ...unrouted].filter(({ trail }) => trail.flow === flow);
  if (!trace && parked.length === 0) await redirectToKanban(flow);
  return { trace, parked };
}

/** Tries the id as a kanban id, such as one copied from a log, and redirects to that kanban's flow. */
async function redirectToKanban(id: string) {
  try {
    const { kanban } = await calls.kanban(id);
    // A flow has the id of its first kanban, which may have reached the log just now. No redirect is needed then.
    if (kanban.flow !== id) location.replace(toFlow(kanban.flow, kanban.id));
  } catch (failure) {
    if (!(await calls.isMissing(failure))) throw failure;
  }
}

/** Returns the step to show by default: the last one with files, or else the last one with metadata. */
const defaultStep = ({ steps }: Line) =>
  steps.findLast(({ hop }) => hop.files > 0) ?? steps.findLast(({ hop }) => !manualActionOf(hop) && Object.keys(hop.metadata).length > 0) ?? steps.at(-1);

function emptyHeadline(answered: boolean, failure: string | undefined, words: Words): StatusLine {
  if (failure) return { tone: "stale", strong: words.noAnswer, quiet: words.tryingAgain, about: null };
  return { tone: "rest", strong: answered ? words.notInLog : words.searching, quiet: "", about: null };
}

/** Builds the flow's headline: dead-lettered (`parked`), in transit, deleted manually, or arrived. */
export function pageHeadline(timeline: Line, words: Words): StatusLine {
  const { time } = words.format;
  const headline = (tone: StatusLine["tone"], strong: string, quiet = "", about: StatusLine["about"] = null): StatusLine => ({ tone, strong, quiet, about });
  const deadLetter = timeline.open.find(({ parked }) => parked);
  const after = timeline.steps.length > 0 ? words.after(time(timeline.length)) : "";
  // Across devices, the headline has no link, because the dead letter's row links to the right device.
  const about = deadLetter?.parked?.device === undefined ? "parked" : null;
  if (deadLetter?.parked?.queue === "dead") return headline("bad", words.flowGivenUp(deadLetter.service), after, about);
  if (deadLetter) return headline("warn", words.flowUnrouted(timeline.steps[deadLetter.parent ?? -1]?.hop.service ?? ""), after, about);
  const [next] = timeline.open;
  if (next) {
    const sent = timeline.steps[next.parent ?? 0]?.work.to ?? 0;
    return headline("rest", words.underWay(next.service, timeline.open.length - 1), words.underWaySince(time(Math.max(0, next.at - sent))));
  }
  const byHand = timeline.steps.flatMap(({ hop }) => manualActionOf(hop) ?? []).at(-1);
  if (byHand?.dropped) return headline("note", words.flowDropped, byHand.givenUpBy && words.flowMeantFor(byHand.givenUpBy));
  if (byHand) return headline("ok", words.arrived(time(timeline.length)), words.wasSentAgain(byHand.givenUpBy));
  const bottleneck = bottleneckOf(timeline);
  return headline("ok", words.arrived(time(timeline.length)), bottleneck ? words.ofIt(time(bottleneck.time), nameOf(bottleneck.service, words), bottleneck.waits) : "");
}
