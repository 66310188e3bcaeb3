import { useSyncExternalStore } from "react";
import * as calls from "../api/calls";
import { currentPulse } from "../api/pulse";
import type { Service } from "../api/records";
import { onSignIn, signInState } from "../api/session";
import { byUrgency, shownAlarm } from "../model/alarms";
import { worstOf } from "../model/cycle";
import { definitionOf } from "../model/file";
import { edgeId, type Graph, type GraphEdge } from "../model/graph";
import type { Live, LiveNode } from "../model/live";
import { visible } from "../model/readable";
import { searchOf } from "../model/search";
import { inTrouble, stateOf, takesKanban } from "../model/state";
import { useWords } from "../words";
import { AlarmLine } from "./AlarmLine";
import { CycleCause, CycleState } from "./CycleState";
import { Fact } from "./Fact";
import { Icon } from "./Icon";
import { LatestKanban } from "./LatestKanban";
import { LatestPicture } from "./LatestPicture";
import { LiveVideo } from "./LiveVideo";
import { Output } from "./Output";
import { Panel, Part } from "./Panel";
import { toAlarms, toCycle, toEdge, toFile, toFlow, toQueue, toSearch, toSend, toService, toWorker } from "./route";
import { nodeText, stateText, waitingText } from "./says";
import { ServiceCurve } from "./ServiceCurve";
import { PolledCapacityAdvice } from "./CapacityAdvice";
import { usePolled } from "./usePolled";
import { ServiceDiagnosis } from "./ServiceDiagnosis";

interface ServicePanelProps {
  id: string;
  services: readonly Service[];
  graph: Graph;
  live: Live;
}

/** Shows the details of one service: its diagnosis, metrics, output and definition in services.yml. */
export function ServicePanel({ id, services, graph, live }: ServicePanelProps) {
  const service = services.find(({ name }) => name === id);
  const words = useWords();
  const session = useSyncExternalStore(onSignIn, signInState);
  const node = live.nodes.get(id);
  // An id such as `camera@edge-2` is a service on another device.
  const [localName = id, device] = id.split("@");
  if (device) {
    return (
      <Panel title={id}>
        {currentPulse().workers.some(({ name }) => name === device) ? (
          <a className="link" href={toWorker(device, toService(localName))}>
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
        <p>{words.gone(id)}</p>
      </Panel>
    );
  }
  const { state } = node;
  const alarms = (live.facts.raised ?? []).filter((one) => one.service === id).map(shownAlarm).sort(byUrgency);
  // A service's cycle is the period within which it must send or handle each kanban. Show the least punctual instance.
  const cycle = worstOf(node.cycles);
  const stuckFlow = service.instances.find(({ stuck }) => stuck?.flow)?.stuck?.flow;
  // The graph has no edges for kanban from other devices, so assume that a service receives kanban unless it has only outgoing edges.
  const receives = graph.edges.some(({ to }) => to === id) || !graph.edges.some(({ from }) => from === id);
  return (
    <Panel title={id}>
      <p className={`state ${inTrouble(state.kind) ? state.kind : ""}`}>
        <Icon mark={state.kind} />
        {nodeText(node, live.at, words)}
      </p>
      <ServiceDiagnosis service={id} instances={state.instances} />
      {alarms.length > 0 && (
        <Part title={words.alarms.title} beside={<a className="link" href={toAlarms}>{words.alarms.raised(alarms.length)}</a>}>
          <ul>{alarms.slice(0, 10).map((alarm) => <AlarmLine key={alarm.id} alarm={alarm} calls={{}} live now={live.at} />)}</ul>
        </Part>
      )}
      {stuckFlow && (
        <p>
          <a className="link" href={toFlow(stuckFlow)}>
            {words.heldKanban}
          </a>
        </p>
      )}
      {(node.queue === "growing" || node.queue === "steady") && <PolledCapacityAdvice service={service} services={services} live={live} />}
      {service.readyMade === "browser" && receives && <LiveVideo service={service} />}
      {cycle && (
        <Part
          title={`${words.cycle.title} ${words.format.time(cycle.cycleMs)}`}
          beside={
            <a className="link" href={toCycle(id)}>
              {words.cycle.lateCycles}
            </a>
          }
        >
          <div className="cycle-part">
            <CycleState cycle={cycle} />
            <CycleCause cycle={cycle} />
          </div>
        </Part>
      )}
      <Numbers node={node} service={service} />
      <ServiceCurve service={id} />
      {service.instances.length > 1 && <Instances service={service} live={live} node={node} />}
      <LatestPicture service={id} />
      <LatestKanban key={`kanban ${id}`} service={id} />
      <Output key={id} service={id} numbers={[...new Set(service.instances.map(({ number }) => number))]} />
      <Edges graph={graph} live={live} id={id} />
      <Part title={words.kanban}>
        <ul className="ways">
          <li>
            <a className="link" href={toSearch({ ...searchOf(""), service: id })}>
              {words.itsKanban}
            </a>
          </li>
          {session === "in" && takesKanban(service) && (
            <li>
              <a className="link" href={toSend(id)}>
                {words.sendTitle}
              </a>
            </li>
          )}
        </ul>
      </Part>
      <Definition id={id} />
    </Panel>
  );
}

/** Shows a service's rates and totals. */
function Numbers({ node, service }: { node: LiveNode; service: Service }) {
  const words = useWords();
  const { rate, count, when } = words.format;
  const handled = node.counts.lines
    .flatMap(({ lastIn, lastOut }) => [lastIn?.at, lastOut?.at])
    .flatMap((at) => (at ? [Date.parse(at)] : []));
  const restarts = service.instances.reduce((sum, instance) => sum + instance.restarts, 0);
  // The kanban consumed by instances that do not report their work, such as plain AMQP consumers.
  const unreported = node.counts.lines.reduce((sum, line) => sum + line.unreported, 0);
  return (
    <Part
      title={words.numbers}
      beside={
        takesKanban(service) && (
          <a className="link" href={toQueue(service.name)}>
            {words.queue.show}
          </a>
        )
      }
    >
      <dl>
        <Fact name={words.handled} value={rate(node.counts.inRate)} />
        {unreported > 0 && <Fact name={words.unreported} value={count(unreported)} />}
        {node.counts.finished > 0 && <Fact name={words.finished} value={rate(node.counts.outRate)} />}
        <Fact name={words.waiting} value={waitingText(node, words)} />
        {handled.length > 0 && <Fact name={words.lastKanban} value={when(Math.max(...handled))} />}
        {restarts > 0 && <Fact name={words.restarts} value={count(restarts)} />}
        {node.progress && <Fact name={words.state.running} value={visible(node.progress)} />}
      </dl>
    </Part>
  );
}

function Instances({ service, live, node }: { service: Service; live: Live; node: LiveNode }) {
  const words = useWords();
  return (
    <table className="instances">
      <tbody>
        {service.instances.map((instance) => {
          const state = stateOf(service, instance, live.facts.troubles);
          const line = node.counts.lines.find(({ number }) => number === instance.number);
          return (
            <tr key={`${instance.number}.${instance.copy}`} className={inTrouble(state.kind) ? state.kind : undefined}>
              <th scope="row">
                {words.instance(instance.number)}
                {instance.copy > 1 && `.${instance.copy}`}
              </th>
              <td>
                <Icon mark={state.kind} />
                {stateText(state, live.at, words)}
              </td>
              <td>{words.format.rate(line?.inRate ?? 0)}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** Lists the incoming and outgoing edges of a service. */
function Edges({ graph, live, id }: { graph: Graph; live: Live; id: string }) {
  const words = useWords();
  const list = (edges: readonly GraphEdge[], title: string, end: (edge: GraphEdge) => string) =>
    edges.length > 0 && (
      <Part title={title}>
        <ul className="ways">
          {edges.map((edge) => (
            <li key={edge.id}>
              <a className="link" href={toEdge(edge.from, edge.to)}>
                {end(edge)}
              </a>
              <span className="quiet">{words.format.rate(live.edges.get(edgeId(edge.from, edge.to))?.rate ?? 0)}</span>
            </li>
          ))}
        </ul>
      </Part>
    );
  return (
    <>
      {list(graph.edges.filter(({ to }) => to === id), words.comesFrom, ({ from }) => from)}
      {list(graph.edges.filter(({ from }) => from === id), words.handsTo, ({ to }) => to)}
    </>
  );
}

const FILE_POLL_MS = 10_000;

/** Shows a service's definition in services.yml. */
export function Definition({ id }: { id: string }) {
  const words = useWords();
  const { value, failure } = usePolled("file", calls.file, FILE_POLL_MS);
  if (value === undefined) return failure ? <p className="quiet">{failure}</p> : null;
  const part = definitionOf(value, id);
  return (
    <Part
      title="services.yml"
      beside={
        part && (
          <a className="link" href={toFile(id)}>
            {words.line(part.line)}
          </a>
        )
      }
    >
      {part ? (
        <pre className="text" tabIndex={0} role="region" aria-label="services.yml">
          {part.text}
        </pre>
      ) : (
        <p className="quiet">{words.notInFile}</p>
      )}
    </Part>
  );
}
