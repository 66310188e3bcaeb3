import { useSyncExternalStore } from "react";
import * as api from "../api/calls";
import { currentSnapshot } from "../api/snapshot";
import type { Service } from "../api/records";
import { onSessionChange, signInState } from "../api/session";
import { byUrgency, toShowAlarm } from "../model/alarms";
import { worstCycleOf } from "../model/cycle";
import { definitionOf } from "../model/file";
import { edgeId, type Graph, type GraphEdge } from "../model/graph";
import type { LiveState, LiveNode } from "../model/live";
import { escapeHidden } from "../model/safeText";
import { parseKanbanSearch } from "../model/search";
import { isInTrouble, stateOfInstance, hasInputQueue } from "../model/state";
import { useWords } from "../words";
import { AlarmLine } from "./AlarmLine";
import { CycleCause, CycleState } from "./CycleState";
import { Fact } from "./Fact";
import { Icon } from "./Icon";
import { LatestKanban } from "./LatestKanban";
import { LatestPicture } from "./LatestPicture";
import { LiveVideo } from "./LiveVideo";
import { Output } from "./Output";
import { Panel, PanelSection } from "./Panel";
import { ALARMS_URL, cycleUrl, edgeUrl, fileUrl, flowUrl, queueUrl, kanbanSearchUrl, sendUrl, serviceUrl, workerUrl } from "./route";
import { nodeText, stateText, waitingText } from "./statusText";
import { ServiceCurve } from "./ServiceCurve";
import { ServiceDeadLetters } from "./ServiceDeadLetters";
import { PolledCapacityAdvice } from "./CapacityAdvice";
import { TrackPictures } from "./TrackPictures";
import { usePolled } from "./usePolled";
import { ServiceDiagnosis } from "./ServiceDiagnosis";

/** Rules run inside AION, and have no process to restart. */
const RULES = new Set(["alarm", "compute", "schedule", "track", "window"]);

interface ServicePanelProps {
  id: string;
  services: readonly Service[];
  graph: Graph;
  live: LiveState;
}

/** Shows the details of one service: its diagnosis, metrics, output and definition in services.yml. */
export function ServicePanel({ id, services, graph, live }: ServicePanelProps) {
  const service = services.find(({ name }) => name === id);
  const words = useWords();
  const session = useSyncExternalStore(onSessionChange, signInState);
  const node = live.nodes.get(id);
  // An id such as `camera@edge-2` is a service on another device.
  const [localName = id, device] = id.split("@");
  if (device) {
    return (
      <Panel title={id}>
        {currentSnapshot().workers.some(({ name }) => name === device) ? (
          <a className="link" href={workerUrl(device, serviceUrl(localName))}>
            {words.fleet.serviceOn(localName, device)}
          </a>
        ) : (
          <p>{words.otherDevice(device)}</p>
        )}
        <Edges graph={graph} live={live} id={id} />
      </Panel>
    );
  }
  if (!service || !node) {
    return (
      <Panel title={id}>
        <p>{words.noLongerExists(id)}</p>
      </Panel>
    );
  }
  const { state } = node;
  const alarms = (live.facts.raisedAlarms ?? []).filter((alarm) => alarm.service === id).map(toShowAlarm).sort(byUrgency);
  // A service's cycle is the period within which it must send or handle each kanban. Show the least punctual instance.
  const cycle = worstCycleOf(node.cycles);
  const stuckFlow = service.instances.find(({ stuck }) => stuck?.flow)?.stuck?.flow;
  const hasProcess = !service.removed && !RULES.has(service.readyMade ?? "") && service.instances.some(({ state }) => state === "running");
  // The graph has no edges for kanban from other devices, so assume that a service receives kanban unless it has only outgoing edges.
  const receivesKanban = graph.edges.some(({ to }) => to === id) || !graph.edges.some(({ from }) => from === id);
  return (
    <Panel title={id}>
      <p className={`state ${isInTrouble(state.kind) ? state.kind : ""}`}>
        <Icon icon={state.kind} />
        {nodeText(node, live.at, words)}
      </p>
      <ServiceDiagnosis key={`why ${id}`} service={id} instanceCount={state.instanceCount} hasProcess={hasProcess} />
      <ServiceDeadLetters service={id} facts={live.facts} />
      {alarms.length > 0 && (
        <PanelSection title={words.alarms.title} aside={<a className="link" href={ALARMS_URL}>{words.alarms.alarmCount(alarms.length)}</a>}>
          <ul>{alarms.slice(0, 10).map((alarm) => <AlarmLine key={alarm.id} alarm={alarm} calls={{}} isOnline now={live.at} />)}</ul>
        </PanelSection>
      )}
      {stuckFlow && (
        <p>
          <a className="link" href={flowUrl(stuckFlow)}>
            {words.showStuckKanban}
          </a>
        </p>
      )}
      {(node.queue === "growing" || node.queue === "steady") && <PolledCapacityAdvice service={service} services={services} live={live} />}
      {service.readyMade === "browser" && receivesKanban && <LiveVideo service={service} />}
      {service.readyMade === "track" && <TrackPictures rule={id} services={services} graph={graph} />}
      {cycle && (
        <PanelSection
          title={`${words.cycle.title} ${words.format.shortDuration(cycle.cycleMs)}`}
          aside={
            <a className="link" href={cycleUrl(id)}>
              {words.cycle.lateCycles}
            </a>
          }
        >
          <div className="cycle-part">
            <CycleState cycle={cycle} />
            <CycleCause cycle={cycle} />
          </div>
        </PanelSection>
      )}
      <ServiceMetrics node={node} service={service} />
      <ServiceCurve service={id} />
      {service.instances.length > 1 && <Instances service={service} live={live} node={node} />}
      <LatestPicture service={id} />
      <LatestKanban key={`kanban ${id}`} service={id} />
      <Output key={id} service={id} instanceNumbers={[...new Set(service.instances.map(({ number }) => number))]} />
      <Edges graph={graph} live={live} id={id} />
      <PanelSection title={words.kanban}>
        <ul className="ways">
          <li>
            <a className="link" href={kanbanSearchUrl({ ...parseKanbanSearch(""), service: id })}>
              {words.showFinishedKanban}
            </a>
          </li>
          {session === "in" && hasInputQueue(service) && (
            <li>
              <a className="link" href={sendUrl(id)}>
                {words.sendTitle}
              </a>
            </li>
          )}
        </ul>
      </PanelSection>
      <DefinitionSection id={id} />
    </Panel>
  );
}

/** Shows a service's rates and totals. */
function ServiceMetrics({ node, service }: { node: LiveNode; service: Service }) {
  const words = useWords();
  const { rate, count, eventTime } = words.format;
  const activityTimes = node.counts.perInstance
    .flatMap(({ lastIn, lastOut }) => [lastIn?.at, lastOut?.at])
    .flatMap((at) => (at ? [Date.parse(at)] : []));
  const restarts = service.instances.reduce((sum, instance) => sum + instance.restarts, 0);
  // The kanban consumed by instances that do not report their work, such as plain AMQP consumers.
  const unreported = node.counts.perInstance.reduce((sum, line) => sum + line.unreported, 0);
  return (
    <PanelSection
      title={words.metricsTitle}
      aside={
        hasInputQueue(service) && (
          <a className="link" href={queueUrl(service.name)}>
            {words.queue.showQueue}
          </a>
        )
      }
    >
      <dl>
        <Fact name={words.handled} value={rate(node.counts.inRate)} />
        {unreported > 0 && <Fact name={words.unreported} value={count(unreported)} />}
        {node.counts.finished > 0 && <Fact name={words.finished} value={rate(node.counts.outRate)} />}
        <Fact name={words.waiting} value={waitingText(node, words)} />
        {activityTimes.length > 0 && <Fact name={words.lastKanban} value={eventTime(Math.max(...activityTimes))} />}
        {restarts > 0 && <Fact name={words.restarts} value={count(restarts)} />}
        {node.progress && <Fact name={words.state.running} value={escapeHidden(node.progress)} />}
      </dl>
    </PanelSection>
  );
}

function Instances({ service, live, node }: { service: Service; live: LiveState; node: LiveNode }) {
  const words = useWords();
  return (
    <table className="instances">
      <tbody>
        {service.instances.map((instance) => {
          const state = stateOfInstance(service, instance, live.facts.troubles);
          const counters = node.counts.perInstance.find(({ number }) => number === instance.number);
          return (
            <tr key={`${instance.number}.${instance.copy}`} className={isInTrouble(state.kind) ? state.kind : undefined}>
              <th scope="row">
                {words.instance(instance.number)}
                {instance.copy > 1 && `.${instance.copy}`}
              </th>
              <td>
                <Icon icon={state.kind} />
                {stateText(state, live.at, words)}
              </td>
              <td>{words.format.rate(counters?.inRate ?? 0)}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** Lists the incoming and outgoing edges of a service. */
function Edges({ graph, live, id }: { graph: Graph; live: LiveState; id: string }) {
  const words = useWords();
  const renderEdges = (edges: readonly GraphEdge[], title: string, labelOf: (edge: GraphEdge) => string) =>
    edges.length > 0 && (
      <PanelSection title={title}>
        <ul className="ways">
          {edges.map((edge) => (
            <li key={edge.id}>
              <a className="link" href={edgeUrl(edge.from, edge.to)}>
                {labelOf(edge)}
              </a>
              <span className="quiet">{words.format.rate(live.edges.get(edgeId(edge.from, edge.to))?.rate ?? 0)}</span>
            </li>
          ))}
        </ul>
      </PanelSection>
    );
  return (
    <>
      {renderEdges(graph.edges.filter(({ to }) => to === id), words.receivesFrom, ({ from }) => from)}
      {renderEdges(graph.edges.filter(({ from }) => from === id), words.sendsTo, ({ to }) => to)}
    </>
  );
}

const FILE_POLL_INTERVAL_MS = 10_000;

/** Shows a service's definition in services.yml. */
export function DefinitionSection({ id }: { id: string }) {
  const words = useWords();
  const { value, failure } = usePolled("file", api.fetchServicesYml, FILE_POLL_INTERVAL_MS);
  if (value === undefined) return failure ? <p className="quiet">{failure}</p> : null;
  const definition = definitionOf(value, id);
  return (
    <PanelSection
      title="services.yml"
      aside={
        definition && (
          <a className="link" href={fileUrl(id)}>
            {words.line(definition.line)}
          </a>
        )
      }
    >
      {definition ? (
        <pre className="text" tabIndex={0} role="region" aria-label="services.yml">
          {definition.text}
        </pre>
      ) : (
        <p className="quiet">{words.notInFile}</p>
      )}
    </PanelSection>
  );
}
