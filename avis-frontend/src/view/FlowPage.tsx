import { useState } from "react";
import { shownWorker } from "../api/address";
import * as api from "../api/calls";
import type { Parked, Service, Trace } from "../api/records";
import { fetchFleetServices, fetchFleetTrace, type DeviceServices } from "../api/workers";
import type { Headline } from "../model/headline";
import { mergeFleetServices } from "../model/fleet";
import { MANUAL_SENDER, manualActionOf, bottleneckOf, timelineOf, type Timeline as FlowTimeline } from "../model/timeline";
import { useWords, type Words } from "../words";
import { FlowEnds } from "./FlowEnds";
import { KanbanPanel } from "./KanbanPanel";
import { logLagHeadline, senderLabel } from "./KanbanPage";
import { StaleDataNotice } from "./StaleDataNotice";
import { flowUrl } from "./route";
import { useHeadline } from "./useHeadline";
import { Timeline } from "./Timeline";
import { usePolled } from "./usePolled";

const POLL_INTERVAL_MS = 2_000;

interface FlowPageProps {
  flow: string;
  /** The id of the selected kanban. */
  selectedId: string | null;
  services: readonly Service[];
  /** Whether the device is a master or one of its workers. */
  acrossDevices: boolean;
  /** The time on the device's clock, which also stamped the kanban. Null until it is known. */
  now: number | null;
  /** How far the log is behind. */
  logLagMs: number;
  backUrl: string;
}

/**
 * Shows one flow (a first kanban and all kanban derived from it): where the kanban went, how long each step took, and what they carried.
 */
export function FlowPage({ flow, selectedId, services, acrossDevices, now, logLagMs, backUrl }: FlowPageProps) {
  const words = useWords();
  // The polling key (flow id and `acrossDevices`) of a flow that is known to be complete. Polling stops for that key.
  const [finishedKey, setFinishedKey] = useState("");
  const { value, failure, receivedAt } = usePolled<LoadedFlow>(
    `flow ${flow} ${acrossDevices}`,
    (previous) => (acrossDevices ? loadFleetFlow(flow, previous) : loadFlow(flow)),
    finishedKey === `${flow} ${acrossDevices}` ? 0 : POLL_INTERVAL_MS,
  );
  const trace = value?.trace;
  const timeline = trace || value?.parked.length ? timelineOf(trace ?? EMPTY_TRACE, value?.devices ? mergeFleetServices(value.devices) : services, value?.parked ?? [], now ?? receivedAt ?? 0) : null;
  const isFinished = timeline !== null && timeline.unhandled.length === 0;
  if (isFinished && finishedKey !== `${flow} ${acrossDevices}`) setFinishedKey(`${flow} ${acrossDevices}`);
  // While the log lags behind, a finished flow may look unfinished. The headline then reports the lag, unless the flow has a dead letter
  // (`parked`).
  const showsLag = logLagMs > 0 && !isFinished && !timeline?.unhandled.some(({ parked }) => parked);
  useHeadline(showsLag ? logLagHeadline(logLagMs, words) : timeline ? pageHeadline(timeline, words) : emptyHeadline(value !== undefined, failure, words));
  // A "hop" is one logged kanban of the flow. Each step of the timeline has one.
  const shownHop = timeline && (timeline.steps.find(({ hop }) => hop.id === selectedId) ?? defaultStep(timeline))?.hop;
  const firstHop = timeline?.steps[0]?.hop;
  return (
    <main className={shownHop ? "with-panel" : ""}>
      <div className="flow">
        <p className="where">
          <b>
            {words.flow} <span className="mono">{flow}</span>
          </b>
          {firstHop && <span className="quiet">{words.flowStart(firstHop.service === MANUAL_SENDER ? "" : firstHop.service, words.format.timestamp(timeline.startAt))}</span>}
          <a className="link" href={backUrl}>
            {words.backToSearch}
          </a>
        </p>
        {timeline && <Timeline timeline={timeline} selectedId={shownHop?.id} />}
        {timeline && <FlowEnds timeline={timeline} services={services} devices={value?.devices} />}
        {trace?.complete === false && <p className="quiet">{words.flowTruncated}</p>}
        {value?.missingDevices && <p className="quiet">{words.fleet.devicesMissing(value.missingDevices)}</p>}
        <StaleDataNotice failure={failure} receivedAt={receivedAt} />
        {!timeline && value && !showsLag && <p className="quiet">{`${words.notInLogYet} ${words.retentionHint}`}</p>}
      </div>
      {shownHop && timeline && (
        <KanbanPanel
          key={shownHop.id}
          hop={shownHop}
          device={shownHop.device === (shownWorker() ?? value?.devices?.[0]?.device) ? undefined : shownHop.device}
          index={timeline.steps.findIndex(({ hop }) => hop === shownHop)}
          total={timeline.steps.length}
          isUserSelection={selectedId === shownHop.id}
        />
      )}
    </main>
  );
}

const EMPTY_TRACE: Trace = { flow: "", hops: [], complete: true };

interface LoadedFlow {
  trace: Trace | null;
  /** The flow's dead letters. */
  parked: Parked[];
  /** For a flow across devices: each device's microservices, and the names of the devices that did not respond. */
  devices?: DeviceServices[];
  missingDevices?: string;
}

async function loadFleetFlow(flow: string, previous: LoadedFlow | undefined): Promise<LoadedFlow> {
  const [fleetTrace, devices] = await Promise.all([fetchFleetTrace(flow), previous?.devices ?? fetchFleetServices()]);
  // The first device is the master. Links refer to the master by an empty name.
  const parked = (fleetTrace?.parked ?? []).map((deadLetter) => (deadLetter.device === devices[0]?.device ? { ...deadLetter, device: "" } : deadLetter));
  const trace = fleetTrace?.hops.length ? fleetTrace : null;
  if (!trace && parked.length === 0) await redirectToKanban(flow);
  return { trace, parked, devices, missingDevices: fleetTrace?.missing.map(({ device }) => device).join(", ") };
}

async function loadFlow(flow: string): Promise<LoadedFlow> {
  const [trace, parked] = await Promise.all([api.fetchTrace(flow), api.fetchParked("unrouted,dead", { flow })]);
  if (!trace && parked.length === 0) await redirectToKanban(flow);
  return { trace, parked };
}

/** Tries the id as a kanban id, such as one copied from a log, and redirects to that kanban's flow. */
async function redirectToKanban(id: string) {
  try {
    const { kanban } = await api.fetchKanban(id);
    // A flow has the id of its first kanban, which may have reached the log just now. No redirect is needed then.
    if (kanban.flow !== id) location.replace(flowUrl(kanban.flow, kanban.id));
  } catch (error) {
    if (!(await api.isMissingFromLog(error))) throw error;
  }
}

/**
 * Returns the step to show by default: the last one with files, or else the last one with metadata that is not a manual resend or deletion,
 * or else the last step.
 */
const defaultStep = ({ steps }: FlowTimeline) =>
  steps.findLast(({ hop }) => hop.files > 0) ?? steps.findLast(({ hop }) => !manualActionOf(hop) && Object.keys(hop.metadata).length > 0) ?? steps.at(-1);

function emptyHeadline(hasResponse: boolean, failure: string | undefined, words: Words): Headline {
  if (failure) return { tone: "stale", title: words.noAnswer, detail: words.tryingAgain, link: null };
  return { tone: "rest", title: hasResponse ? words.notInLog : words.searching, detail: "", link: null };
}

/** Builds the flow's headline: dead-lettered (`parked`), in transit, deleted manually, or arrived. */
export function pageHeadline(timeline: FlowTimeline, words: Words): Headline {
  const { shortDuration } = words.format;
  const headline = (tone: Headline["tone"], title: string, detail = "", link: Headline["link"] = null): Headline => ({ tone, title, detail, link });
  const deadLetter = timeline.unhandled.find(({ parked }) => parked);
  const durationText = timeline.steps.length > 0 ? words.afterDuration(shortDuration(timeline.durationMs)) : "";
  // Across devices, the headline has no link, because the dead letter's row links to the right device.
  const link = deadLetter?.parked?.device === undefined ? "parked" : null;
  if (deadLetter?.parked?.queue === "dead") return headline("bad", words.flowGivenUp(deadLetter.service), durationText, link);
  if (deadLetter) return headline("warn", words.flowUnrouted(timeline.steps[deadLetter.parent ?? -1]?.hop.service ?? ""), durationText, link);
  const [next] = timeline.unhandled;
  if (next) {
    const sentAt = timeline.steps[next.parent ?? 0]?.work.to ?? 0;
    return headline("rest", words.inTransit(next.service, timeline.unhandled.length - 1), words.sentAgo(shortDuration(Math.max(0, next.at - sentAt))));
  }
  const manualAction = timeline.steps.flatMap(({ hop }) => manualActionOf(hop) ?? []).at(-1);
  if (manualAction?.wasDropped) return headline("note", words.flowDropped, manualAction.givenUpBy && words.flowMeantFor(manualAction.givenUpBy));
  if (manualAction) return headline("ok", words.arrived(shortDuration(timeline.durationMs)), words.flowResent(manualAction.givenUpBy));
  const bottleneck = bottleneckOf(timeline);
  return headline("ok", words.arrived(shortDuration(timeline.durationMs)), bottleneck ? words.bottleneck(shortDuration(bottleneck.durationMs), senderLabel(bottleneck.service, words), bottleneck.isWait) : "");
}
