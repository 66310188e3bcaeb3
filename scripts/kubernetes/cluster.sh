# shellcheck shell=bash
# The cluster that kubectl is set up for: is it there, what is to be in it, and what is. Sourced by scripts/k8s.

kubectl=${KUBECTL:-kubectl}
aion=app.kubernetes.io/part-of=aion
kinds=deployments,statefulsets,cronjobs,services,configmaps,limitranges,networkpolicies,poddisruptionbudgets,serviceaccounts,roles,rolebindings,leases
# What the service broker has made.
managed=app.kubernetes.io/managed-by=aion
ready_limit=${AION_READY_LIMIT:-300}

need_kubectl() {
  command -v "$kubectl" >/dev/null || fail "kubectl is needed, but it is not on the PATH." \
    "  To install it, see https://kubernetes.io/docs/tasks/tools; if it is elsewhere, set KUBECTL= to its path."
}

cluster_answers() {
  local why
  need_kubectl
  why=$("$kubectl" version --request-timeout=10s 2>&1 >/dev/null) || fail "Kubernetes does not answer: $(tail -n 1 <<<"$why")" \
    "  KUBECONFIG is ${KUBECONFIG:-not set, so kubectl reads ~/.kube/config}. For more:  kubectl cluster-info"
}

# node_is_there: sets `node`, the one that `host` names, or the only one.
node_is_there() {
  local nodes
  nodes=$("$kubectl" get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.labels.kubernetes\.io/hostname} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}')
  if [ -z "$host" ]; then
    [ "$(wc -l <<<"$nodes")" -eq 1 ] || fail "This cluster has several nodes, but single mode is for one node:" "$(cut -d' ' -f1 <<<"$nodes" | paste -sd' ' -)" \
      "  make build-master HOST=node && make apply-master"
    host=$(cut -d' ' -f2 <<<"$nodes")
  fi
  node=$(awk -v host="$host" '$2 == host {print $1}' <<<"$nodes")
  [ -n "$node" ] || fail "No node is called $host (HOST=)." "There are: $(cut -d' ' -f1 <<<"$nodes" | paste -sd' ' -)"
  [ "$(awk -v node="$node" '$1 == node {print $3}' <<<"$nodes")" = True ] || fail "Node $node is not ready." "  To see why:  kubectl describe node $node"
}

# apply: client-side, because it says of each object whether it has changed. What was applied once and is no longer wanted goes.
apply() {
  local aliases created
  objects Namespace | "$kubectl" apply -f - >/dev/null
  secrets_are_there
  certificate_is_there
  objects Service ConfigMap ServiceAccount LimitRange | "$kubectl" apply -f - >/dev/null
  apply_pipeline
  aliases=$(service_addresses)
  # So that new pods have the addresses from their first start. The apply below reports any fault but "exists already".
  for_node "$aliases" >"$manifest.addressed"
  manifest=$manifest.addressed objects Deployment StatefulSet >"$manifest.workloads"
  mapfile -t created < <("$kubectl" create -f "$manifest.workloads" -o name 2>/dev/null)
  # Without it, kubectl apply warns of each of them.
  [ ${#created[@]} -eq 0 ] || "$kubectl" -n "$namespace" annotate "${created[@]}" 'kubectl.kubernetes.io/last-applied-configuration={}' >/dev/null
  for_node >"$manifest.applied"
  "$kubectl" apply -f "$manifest.applied" --prune -l "$aion" --prune-allowlist=core/v1/ConfigMap --prune-allowlist=core/v1/Service \
    --prune-allowlist=apps/v1/Deployment --prune-allowlist=apps/v1/StatefulSet --prune-allowlist=batch/v1/CronJob \
    --prune-allowlist=core/v1/ServiceAccount --prune-allowlist=rbac.authorization.k8s.io/v1/Role --prune-allowlist=rbac.authorization.k8s.io/v1/RoleBinding \
    --prune-allowlist=networking.k8s.io/v1/NetworkPolicy --prune-allowlist=policy/v1/PodDisruptionBudget \
    --prune-allowlist=core/v1/LimitRange >&2
  # No manifest in Git knows the addresses. kubectl apply and diff leave a field alone that no apply has set, and Flux one of this manager.
  "$kubectl" patch -f "$manifest.workloads" --field-manager=flux-client-side-apply --type json \
    --patch "[{op: add, path: /spec/template/spec/hostAliases, value: [$aliases]}]" >/dev/null
  grep -q '^kind: ClusterRole$' "$manifest" || end_cluster_wide
  grep -q '^    aion.io/leads-to: ' "$manifest" || end_master_name
}

# objects KIND...: those of the manifest.
objects() { awk -v RS='\n---\n' -v ORS='\n---\n' -v line="\nkind: ($(IFS='|'; echo "$*"))\n" '$0 ~ line' "$manifest"; }

# end_master_name: what components/original-tools has made in the namespace master. It lacks AION's label, so nothing is pruned there.
end_master_name() { "$kubectl" -n master delete services -l "aion.io/leads-to=$namespace" --ignore-not-found >/dev/null; }

# end_cluster_wide: what components/nodes has made; by its name, since pruning what is of no namespace would take that of other AIONs too.
end_cluster_wide() { "$kubectl" delete clusterrolebinding,clusterrole "aion-servicebroker-nodes-$namespace" --ignore-not-found >&2; }

# service_addresses: for each pod's /etc/hosts. The cluster's DNS is on the master, and the pods of a node must find one another while
# it is away.
service_addresses() {
  "$kubectl" -n "$namespace" get services -l "$aion" -o 'jsonpath={range .items[?(@.spec.clusterIP!="None")]}{"{ip: "}{.spec.clusterIP}{", hostnames: ["}{.metadata.name}{"]}, "}{end}'
}

# for_node [ADDRESSES]: the manifest, with the MongoDB that this node's processor can run.
for_node() {
  local folder=$generated/$name/addressed
  mkdir -p "$folder"
  cat >"$folder/kustomization.yaml" <<T
resources: [$(realpath --relative-to="$folder" "$manifest")]
components: [${mongo:+$(realpath --relative-to="$folder" "$project/k8s/components/mongo-4.4")}]
T
  [ -z "${1:-}" ] || cat >>"$folder/kustomization.yaml" <<T
patches:
  - target: {kind: Deployment|StatefulSet}
    patch: '- {op: add, path: /spec/template/spec/hostAliases, value: [$1]}'
T
  # The switch, because the manifest lies outside of that folder.
  "$kubectl" kustomize --load-restrictor LoadRestrictionsNone "$folder" | never_from_docker_hub
}

# ready: waits until every workload of the namespace runs what was applied, or says which does not, and why.
ready() {
  # Each kubectl takes processor time from the pods that start.
  poll_interval=2 until_true "$ready_limit" settled || true
  [ -n "$unready" ] || {
    good "AION is ready in namespace $namespace on node $node"
    [ "${overlay:-}" = worker ] || say "  To run an example:  scripts/aionctl -n $namespace apply -f examples/press/services.yml"
    return 0
  }
  local workload
  for workload in $unready; do
    say "${red}✗${plain} ${workload#*/} is not ready."
    why_not "${workload#*/}" 2>&1 | sed 's/^/    /' >&2
  done
  exit 1
}

# settled: whether waiting longer makes no difference; `unready` are those that are not what was applied.
settled() {
  local stuck
  unready=$("$kubectl" -n "$namespace" get deployments,statefulsets -l "$aion" -o 'jsonpath={range .items[*]}{.kind}/{.metadata.name} {.metadata.generation} {.status.observedGeneration} {.spec.replicas} {.status.replicas} {.status.updatedReplicas} {.status.readyReplicas}{"\n"}{end}' |
    awk 'NF < 7 || $2 != $3 || $4 != $5 || $4 != $6 || $4 != $7 {print $1}')
  [ -n "$unready" ] || return 0
  # Three starts in vain are enough: what another pod was not ready for yet is ready by then.
  stuck=$("$kubectl" -n "$namespace" get pods -l "$aion" -o 'jsonpath={range .items[*].status.initContainerStatuses[*]}{.state.waiting.reason} {.restartCount}{"\n"}{end}{range .items[*].status.containerStatuses[*]}{.state.waiting.reason} {.restartCount}{"\n"}{end}' |
    awk '$1 == "CrashLoopBackOff" && $2 >= 3 || $1 ~ /^(ImagePullBackOff|InvalidImageName|CreateContainerConfigError)$/')
  [ -n "$stuck" ]
}

workloads() { "$kubectl" -n "$namespace" get deployments,statefulsets -l "$1" -o name; }

# why_not NAME: its pods, what Kubernetes says of them, and their last lines.
why_not() {
  local pods="app.kubernetes.io/name=$1" pod
  "$kubectl" -n "$namespace" get pods -l "$pods" -o wide
  for pod in $("$kubectl" -n "$namespace" get pods -l "$pods" -o name); do
    "$kubectl" -n "$namespace" get events --field-selector "involvedObject.name=${pod#*/},type=Warning" \
      -o 'jsonpath={range .items[*]}{.reason}: {.message}{"\n"}{end}' | sort -u | tail -n 5
    "$kubectl" -n "$namespace" logs "$pod" --all-containers --tail=15 2>&1 || true
  done
}

delete() {
  "$kubectl" -n "$namespace" delete "$kinds" -l "$aion" --ignore-not-found >&2
  "$kubectl" -n "$namespace" wait --for=delete pod -l "$aion" --timeout="${ready_limit}s" >/dev/null 2>&1 ||
    fail "Pods in namespace $namespace still exist after $ready_limit s." "  To list them:  kubectl -n $namespace get pods -l $aion"
  end_microservices deployments,jobs,services,networkpolicies,secrets
  end_cluster_wide
  end_master_name
  good "Deleted AION from namespace $namespace"
  say "  Its data stay in /var/lib/aion/$namespace on the node, or on its volume claim. To delete namespace, passwords and claim:  kubectl delete namespace $namespace"
}

# end_microservices KINDS: of what the service broker has made; when it is gone itself, since it would make them anew.
end_microservices() {
  "$kubectl" -n "$namespace" delete "$1" -l "$managed" --ignore-not-found >&2
  "$kubectl" -n "$namespace" wait --for=delete pod -l "$managed" --timeout="${ready_limit}s" >/dev/null 2>&1 ||
    fail "Pods of microservices in namespace $namespace still exist after $ready_limit s." "  To list them:  kubectl -n $namespace get pods -l $managed"
}

# scale COUNT COMPONENT: and waits for it. What it calls is checked here, because bash ends at no failed command below a condition.
scale() {
  local all workload failed='' limit=$ready_limit
  all=$(workloads "$aion,app.kubernetes.io/component=$2") || fail "Kubernetes does not answer, so nothing of kind '$2' was scaled in namespace $namespace."
  for workload in $all; do scale_one "$1" "$workload" || failed+=" ${workload#*/}"; done
  [ -z "$failed" ] || fail "Kubernetes did not scale$failed to $1."
  for workload in $all; do
    # The others have had the same time.
    "$kubectl" -n "$namespace" rollout status "$workload" --timeout="${limit}s" >/dev/null || { failed+=" $workload" && limit=1; }
  done
  [ -z "$failed" ] || fail "Not ready after $ready_limit s:$failed" "  To see why:  kubectl -n $namespace describe$failed"
  [ "$1" -gt 0 ] || "$kubectl" -n "$namespace" wait --for=delete pod -l "$aion,app.kubernetes.io/component=$2" --timeout="${ready_limit}s" >/dev/null
}

# scale_one COUNT WORKLOAD: one that had several when it was stopped gets as many again.
scale_one() {
  local count=$1 had
  had=$("$kubectl" -n "$namespace" get "$2" -o 'jsonpath={.spec.replicas} {.metadata.annotations.aion\.io/replicas}') || return
  if [ "$count" -gt 0 ]; then
    [ -z "${had#* }" ] || count=${had#* }
  elif [ "${had% *}" -gt 0 ]; then
    "$kubectl" -n "$namespace" annotate --overwrite "$2" "aion.io/replicas=${had% *}" >/dev/null || return
  fi
  "$kubectl" -n "$namespace" scale "$2" --replicas="$count" >/dev/null
}

start() {
  local kind kinds='server service tool' status=0
  [ -n "$(workloads "$aion")" ] || fail "There is no AION in namespace $namespace." "  To see how to apply one:  make help"
  [ "$1" = all ] || kinds=service
  # Each in a shell of its own: one that does not become ready keeps no other from starting.
  for kind in $kinds; do (scale 1 "$kind") || status=1; done
  [ "$status" = 0 ] || exit 1
  good "Started in namespace $namespace: $([ "$1" = core ] && echo "AION's services" || echo "everything")"
}

stop() {
  [ -n "$(workloads "$aion")" ] || fail "There is no AION in namespace $namespace." "  To see how to apply one:  make help"
  [ "$1" = core ] || scale 0 tool
  scale 0 service
  if [ "$1" = all ]; then
    end_microservices deployments,jobs
    scale 0 server
  fi
  good "Stopped in namespace $namespace: $([ "$1" = core ] && echo "AION's services; microservices run on" || echo "everything; data stay")"
}
