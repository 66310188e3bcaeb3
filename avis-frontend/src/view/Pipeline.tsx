import { useMemo, useState, type ReactNode } from "react";
import * as api from "../api/calls";
import { hasAlarms, type DeviceSnapshot } from "../api/snapshot";
import { deviceNameOf } from "../model/file";
import { groupsOf, type GraphGroup } from "../model/graph";
import type { LiveState } from "../model/live";
import { isInTrouble } from "../model/state";
import { useWords } from "../words";
import { EdgePanel } from "./EdgePanel";
import { Graph } from "./Graph";
import { PipelineThumbnails, totalRateOf } from "./PipelineThumbnails";
import { PipelineList } from "./PipelineList";
import { ALARMS_URL, HISTORY_URL, type Route } from "./route";
import { ServicePanel } from "./ServicePanel";
import { usePolled } from "./usePolled";
import { PHONE_QUERY, useMedia } from "./useMedia";
import { useIdle } from "./useIdle";
import { ServiceDiagnosis } from "./ServiceDiagnosis";

interface PipelineProps {
  snapshot: DeviceSnapshot;
  live: LiveState;
  route: Route & { page: "pipeline" };
  /** The ids of the services that match the search. */
  matches: ReadonlySet<string>;
  /** The links to screens, and to the machines that the search has found. */
  children: ReactNode;
}

/** With at least this many services, only one pipeline is expanded at a time. */
const COLLAPSE_FROM_SERVICES = 25;
const FILE_POLL_INTERVAL_MS = 60_000;

/** Shows the live pipeline as a graph, or as a list on a phone, with a panel for the selected service or edge. */
export function Pipeline({ snapshot, live, route, matches, children }: PipelineProps) {
  const words = useWords();
  const isPhone = useMedia(PHONE_QUERY);
  const { graph, services } = snapshot;
  const isStale = snapshot.phase === "lost";
  const device = usePolled("device", async () => deviceNameOf(await api.fetchServicesYml()), FILE_POLL_INTERVAL_MS).value ?? "";
  const selection = route.edge ? [route.edge.from, route.edge.to] : route.service ? [route.service] : [];
  const panel = route.edge ? (
    <EdgePanel {...route.edge} graph={graph} live={live} />
  ) : route.service ? (
    <ServicePanel key={route.service} id={route.service} services={services} graph={graph} live={live} />
  ) : null;
  const label = words.graphLabel(device || "AION");

  if (isPhone) {
    const worst = live.facts.services.filter(({ kind }) => isInTrouble(kind)).sort((a, b) => b.waiting - a.waiting)[0];
    return (
      <main className="phone">
        {panel ?? (
          <>
            {worst && !isStale && (
              <div className="trouble">
                <ServiceDiagnosis service={worst.name} instanceCount={worst.instances} />
              </div>
            )}
            <PipelineList graph={graph} live={live} isStale={isStale} matches={matches} label={label} />
            {children}
            {hasAlarms(snapshot) && (
              <a className="link to-history" href={ALARMS_URL}>
                {words.alarms.title}
              </a>
            )}
            <a className="link to-history" href={HISTORY_URL}>
              {words.history.title}
            </a>
          </>
        )}
      </main>
    );
  }
  return (
    <main className={panel ? "with-panel" : ""}>
      <GroupedGraph graph={graph} live={live} isStale={isStale} matches={matches} selection={selection} device={device} label={label}>{children}</GroupedGraph>
      {panel}
    </main>
  );
}

interface GroupedGraphProps {
  graph: DeviceSnapshot["graph"];
  live: LiveState;
  isStale: boolean;
  matches: ReadonlySet<string>;
  selection: readonly string[];
  device: string;
  label: string;
  children: ReactNode;
}

/** Draws the graph. If it is large and has several unconnected pipelines ("groups"), draws one of them and lists the others. */
function GroupedGraph({ graph, live, isStale, matches, selection, device, label, children }: GroupedGraphProps) {
  const words = useWords();
  const groups = useMemo(() => groupsOf(graph), [graph]);
  const [expandedNodeId, setExpandedNodeId] = useState<string | null>(null);
  // On an idle wall display, forget which pipeline was expanded, so that a pipeline with a problem is shown again.
  useIdle(() => setExpandedNodeId(null));
  const shouldCollapse = graph.nodes.length >= COLLAPSE_FROM_SERVICES && groups.length > 1;
  const containsNode = (id: string | null | undefined) => (group: GraphGroup) => group.nodes.some((node) => node.id === id);
  // Order of preference: the pipeline of the selected service, the previously expanded one, one with a problem, the largest.
  const expandedGroup = shouldCollapse
    ? (groups.find(containsNode(selection[0])) ??
      groups.find(containsNode(expandedNodeId)) ??
      groups.find(({ nodes }) => nodes.some(({ id }) => isInTrouble(live.nodes.get(id)?.state.kind ?? "waiting"))) ??
      [...groups].sort((a, b) => b.nodes.length - a.nodes.length)[0])
    : undefined;
  // Keep this pipeline expanded until the user opens another, even if problems come and go elsewhere.
  const [firstNode] = expandedGroup?.nodes ?? [];
  if (firstNode && !expandedGroup?.nodes.some(({ id }) => id === expandedNodeId)) setExpandedNodeId(firstNode.id);
  return (
    <div className={expandedGroup ? "desk many" : "desk"}>
      <div className="pipeline">
        <p className="where">
          {expandedGroup ? (
            <>
              <b className="group-name">{expandedGroup.name || words.unconnectedServices}</b>
              <span className="quiet">{words.servicesAndRate(expandedGroup.nodes.length, words.format.rate(totalRateOf(expandedGroup, live)))}</span>
            </>
          ) : (
            <>
              {device && <b>{device}</b>}
              <span className="quiet">
                {isStale ? words.asOf(words.format.eventTime(live.at)) : `${words.live}, ${words.format.timeOfDay(live.at)}`}
              </span>
            </>
          )}
          {children}
        </p>
        <Graph key={firstNode?.id} graph={expandedGroup ?? graph} live={live} isStale={isStale} matches={matches} selection={selection} label={label} />
      </div>
      {expandedGroup && <PipelineThumbnails groups={groups.filter((group) => group !== expandedGroup)} live={live} matches={matches} onOpen={({ nodes }) => setExpandedNodeId(nodes[0]?.id ?? null)} />}
    </div>
  );
}
