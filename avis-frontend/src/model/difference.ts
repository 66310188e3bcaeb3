import type { Difference, FileChange } from "../api/file";
import { graphOf, groupsOf, type Graph } from "./graph";
import type { Effect, Mark } from "./kinds";

/** The graph of the changed pipelines, including removed nodes and edges. */
export interface ChangedGraph extends Graph {
  marks: ReadonlyMap<string, Mark>;
}

/**
 * The changes to services.yml for a set of workers (devices that this one manages). If `workers` is empty, the changes are this device's.
 */
export interface DevicePlan {
  workers: string[];
  changes: FileChange[];
}

/** Groups the changes by device, like `aionctl diff`. Workers with the same changes share an entry. */
export function plansOf({ changes, workers = [] }: Pick<Difference, "changes" | "workers">): DevicePlan[] {
  // Omit a device's change with the key `part`. It only says that a worker's file changes, and `workers` has the details.
  const own = changes.filter(({ subject, key }) => subject !== "device" || key !== "part");
  const plans = new Map<string, DevicePlan>();
  for (const worker of workers) {
    const signature = JSON.stringify(worker.changes);
    plans.set(signature, { workers: [...(plans.get(signature)?.workers ?? []), worker.name], changes: worker.changes });
  }
  return [...(own.length > 0 ? [{ workers: [], changes: own }] : []), ...plans.values()];
}

/** Merges the old and the new pipeline into one graph, and omits the unaffected pipelines. */
export function changedGraph(difference: Difference): ChangedGraph {
  const { pipelineBefore, pipelineAfter } = difference;
  const changes = plansOf(difference).flatMap((plan) => plan.changes);
  const renamed = new Map(changes.filter(({ kind }) => kind === "RENAMED").map(({ before, after }) => [before, after]));
  const newName = (id: string) => renamed.get(id) ?? id;
  // Give the old pipeline the new names, so that a rename does not appear as a removal and an addition.
  const earlier = pipelineBefore.map(({ name, nextService }) => ({
    name: newName(name),
    nextService: Object.fromEntries(Object.entries(nextService).map(([key, to]) => [key, to.map(newName)])),
  }));
  const [before, after] = [graphOf(earlier), graphOf(pipelineAfter)];
  const touched = new Set(changes.filter(({ subject }) => subject === "microservice").map(({ name }) => name));
  const marks = new Map<string, Mark>();
  const compare = (was: { id: string }[], is: { id: string }[], differs: (id: string) => boolean) => {
    const [old, fresh] = [new Set(was.map(({ id }) => id)), new Set(is.map(({ id }) => id))];
    for (const id of new Set([...fresh, ...old])) {
      marks.set(id, !old.has(id) ? "added" : !fresh.has(id) ? "removed" : differs(id) ? "changed" : "same");
    }
  };
  const keys = (graph: Graph) => new Map(graph.edges.map((edge) => [edge.id, [...edge.keys].sort().join("\n")]));
  const [keysBefore, keysAfter] = [keys(before), keys(after)];
  compare(before.nodes, after.nodes, (id) => touched.has(id));
  compare(before.edges, after.edges, (id) => keysBefore.get(id) !== keysAfter.get(id));
  const all = graphOf([...pipelineAfter, ...earlier]);
  const differs = ({ id }: { id: string }) => marks.get(id) !== "same";
  const parts = groupsOf(all).filter((group) => group.nodes.some(differs) || group.edges.some(differs));
  return {
    // Show a connected pipeline whole. Of microservices without edges, show only the changed ones.
    nodes: parts.flatMap(({ nodes, edges }) => (edges.length > 0 ? nodes : nodes.filter(differs))),
    edges: parts.flatMap(({ edges }) => edges),
    marks,
  };
}

/** The changes to one subject: the file itself, a device, a microservice or a page. */
export interface ChangedPart {
  subject: "file" | "device" | "microservice" | "page";
  name: string;
  mark: Mark;
  renamedFrom: string;
  lines: FileChange[];
  effects: Effect[];
}

/** The keys whose change restarts a microservice. */
const RESTART_KEYS = /^(command|env\..*|directoryPath|position|order|withoutKanban|traced)$/;
/** The keys whose change restarts a microservice only on Kubernetes. */
const POD_RESTART_KEYS = /^(tag|ports|volumeMountPathList|privileged|serviceAccount|resources\..*|runtimeClass|gpu|supplementalGroups|targetNode)$/;

/**
 * Returns a change's effect on running microservices, or null. `moves` is a restart that moves the queued kanban to the new name, `pauses`
 * briefly delays new kanban, and `endsNumbers` stops surplus instances. An empty `key` means the whole microservice.
 */
function effectOf({ kind, subject, key, before, after }: FileChange): Effect | null {
  if (subject === "file") return "restartsAll";
  if (subject !== "microservice") return null;
  if (kind === "RENAMED") return "moves";
  if (!key) return kind === "REMOVED" ? "ends" : null;
  if (RESTART_KEYS.test(key)) return "restarts";
  if (POD_RESTART_KEYS.test(key)) return "restartsPods";
  if (key === "multiple" || key === "fast") return "pauses";
  return key === "scale" && Number(after) < Number(before) ? "endsNumbers" : null;
}

/** Groups the changes by subject, in file order. An edge belongs to its source microservice. */
export function partsOf(changes: readonly FileChange[]): ChangedPart[] {
  const parts = new Map<string, ChangedPart>();
  for (const change of changes) {
    const subject = change.subject === "edge" ? "microservice" : change.subject;
    const id = `${subject} ${change.name}`;
    const part = parts.get(id) ?? { subject, name: change.name, mark: "changed", renamedFrom: "", lines: [], effects: [] };
    parts.set(id, part);
    const whole = change.subject !== "edge" && !change.key;
    if (whole && change.kind === "RENAMED") part.renamedFrom = change.before;
    else if (whole) part.mark = change.kind === "ADDED" ? "added" : "removed";
    else part.lines.push(change);
    const effect = effectOf(change);
    if (effect && !part.effects.includes(effect)) part.effects.push(effect);
  }
  for (const part of parts.values()) {
    // Omit implied effects: a rename includes a restart, and a restart includes restarting the pods.
    if (part.effects.includes("moves")) part.effects = ["moves"];
    if (part.effects.includes("restarts")) part.effects = part.effects.filter((effect) => effect !== "restartsPods");
  }
  return [...parts.values()];
}

