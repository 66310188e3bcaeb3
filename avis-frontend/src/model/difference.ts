import type { Difference, FileChange } from "../api/file";
import { graphOf, groupsOf, type Graph } from "./graph";
import type { ChangeEffect, ChangeMark } from "./kinds";

/** The graph of the changed pipelines, including removed nodes and edges. */
export interface ChangedGraph extends Graph {
  marks: ReadonlyMap<string, ChangeMark>;
}

/**
 * A group of changes to services.yml. `workers` names the managed devices to which the changes apply. If it is empty, the changes apply to
 * this device.
 */
export interface DevicePlan {
  workers: string[];
  changes: FileChange[];
}

/** Groups the changes by device, like `aionctl diff`. Workers with the same changes share an entry. */
export function plansOf({ changes, workers = [] }: Pick<Difference, "changes" | "workers">): DevicePlan[] {
  // Omit a device's change with the key `part`. It only says that a worker's file changes, and `workers` has the details.
  const localChanges = changes.filter(({ subject, key }) => subject !== "device" || key !== "part");
  const plans = new Map<string, DevicePlan>();
  for (const worker of workers) {
    const signature = JSON.stringify(worker.changes);
    plans.set(signature, { workers: [...(plans.get(signature)?.workers ?? []), worker.name], changes: worker.changes });
  }
  return [...(localChanges.length > 0 ? [{ workers: [], changes: localChanges }] : []), ...plans.values()];
}

/** Merges the old and the new pipeline into one graph, and omits the unaffected pipelines. */
export function changedGraph(difference: Difference): ChangedGraph {
  const { pipelineBefore, pipelineAfter } = difference;
  const changes = plansOf(difference).flatMap((plan) => plan.changes);
  const newNames = new Map(changes.filter(({ kind }) => kind === "RENAMED").map(({ before, after }) => [before, after]));
  const newName = (id: string) => newNames.get(id) ?? id;
  // Give the old pipeline the new names, so that a rename does not appear as a removal and an addition.
  const renamedOldPipeline = pipelineBefore.map(({ name, nextService }) => ({
    name: newName(name),
    nextService: Object.fromEntries(Object.entries(nextService).map(([key, to]) => [key, to.map(newName)])),
  }));
  const [before, after] = [graphOf(renamedOldPipeline), graphOf(pipelineAfter)];
  const changedServices = new Set(changes.filter(({ subject }) => subject === "microservice").map(({ name }) => name));
  const marks = new Map<string, ChangeMark>();
  const addMarks = (oldItems: { id: string }[], newItems: { id: string }[], hasChanged: (id: string) => boolean) => {
    const [oldIds, newIds] = [new Set(oldItems.map(({ id }) => id)), new Set(newItems.map(({ id }) => id))];
    for (const id of new Set([...newIds, ...oldIds])) {
      marks.set(id, !oldIds.has(id) ? "added" : !newIds.has(id) ? "removed" : hasChanged(id) ? "changed" : "same");
    }
  };
  const keysByEdge = (graph: Graph) => new Map(graph.edges.map((edge) => [edge.id, [...edge.keys].sort().join("\n")]));
  const [keysBefore, keysAfter] = [keysByEdge(before), keysByEdge(after)];
  addMarks(before.nodes, after.nodes, (id) => changedServices.has(id));
  addMarks(before.edges, after.edges, (id) => keysBefore.get(id) !== keysAfter.get(id));
  const mergedGraph = graphOf([...pipelineAfter, ...renamedOldPipeline]);
  const isAffected = ({ id }: { id: string }) => marks.get(id) !== "same";
  const affectedGroups = groupsOf(mergedGraph).filter((group) => group.nodes.some(isAffected) || group.edges.some(isAffected));
  return {
    // Show all nodes of a connected pipeline. Show a microservice without edges only if it is added, removed or changed.
    nodes: affectedGroups.flatMap(({ nodes, edges }) => (edges.length > 0 ? nodes : nodes.filter(isAffected))),
    edges: affectedGroups.flatMap(({ edges }) => edges),
    marks,
  };
}

/** The changes to one subject: the file itself, a device, a microservice or a page. */
export interface SubjectChanges {
  subject: "file" | "device" | "microservice" | "page";
  name: string;
  mark: ChangeMark;
  renamedFrom: string;
  lines: FileChange[];
  effects: ChangeEffect[];
}

/** The keys whose change restarts a microservice. */
const RESTART_KEYS = /^(command|env\..*|directoryPath|position|order|withoutKanban|traced)$/;
/** The keys whose change restarts a microservice only on Kubernetes. */
const POD_RESTART_KEYS = /^(tag|ports|volumeMountPathList|privileged|serviceAccount|resources\..*|runtimeClass|gpu|supplementalGroups|targetNode)$/;

/**
 * Returns a change's effect on running microservices, or null. An empty `key` means that the change concerns the whole microservice.
 *
 * The effect `moves` restarts a renamed service and moves its queued kanban. `ends` stops a removed service, and `endsNumbers` stops
 * surplus instances. `pauses` briefly delays new kanban.
 */
function effectOf({ kind, subject, key, before, after }: FileChange): ChangeEffect | null {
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
export function groupBySubject(changes: readonly FileChange[]): SubjectChanges[] {
  const groups = new Map<string, SubjectChanges>();
  for (const change of changes) {
    const subject = change.subject === "edge" ? "microservice" : change.subject;
    const id = `${subject} ${change.name}`;
    const group = groups.get(id) ?? { subject, name: change.name, mark: "changed", renamedFrom: "", lines: [], effects: [] };
    groups.set(id, group);
    const affectsWholeSubject = change.subject !== "edge" && !change.key;
    if (affectsWholeSubject && change.kind === "RENAMED") group.renamedFrom = change.before;
    else if (affectsWholeSubject) group.mark = change.kind === "ADDED" ? "added" : "removed";
    else group.lines.push(change);
    const effect = effectOf(change);
    if (effect && !group.effects.includes(effect)) group.effects.push(effect);
  }
  for (const group of groups.values()) {
    // Omit implied effects: a rename includes a restart, and a restart includes restarting the pods.
    if (group.effects.includes("moves")) group.effects = ["moves"];
    if (group.effects.includes("restarts")) group.effects = group.effects.filter((effect) => effect !== "restartsPods");
  }
  return [...groups.values()];
}

