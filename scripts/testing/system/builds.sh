# shellcheck shell=bash
# Tests a first start from image tars, and two builds from the cluster's registry. Sourced by scripts/system-test after folder.sh.

# Runs aion-start.sh on the node, where the script also creates the folders and imports the images.
aion_start_sets_up_a_new_cluster() {
  local server
  server=$(k -n default get endpointslice kubernetes -o 'jsonpath={.endpoints[0].addresses[0]}')
  sed "s|//127.0.0.1:|//$server:|" "$KUBECONFIG" >"$work/kubeconfig"
  quietly aion build-single WITH="$other_store" # builds on this machine, because the node has no network
  quietly on master env KUBECONFIG="$work/kubeconfig" sh "$project/k8s/aion-start.sh"
  has "$(cat "$work/said")" "AION is ready"
  lacks "$(cat "$work/said")" "not pinned"
  # README shows the output of these two commands.
  k get pod
  k get --raw "/api/v1/namespaces/prj/pods/$(k get pod -l app.kubernetes.io/name=aion-statuskanban -o 'jsonpath={.items[0].metadata.name}'):11091/proxy/actuator/info" |
    grep '"pod":"aion-statuskanban-'
}

a_folder_too_large_for_client_side_apply_runs_from_a_registry() {
  # Copies the project, so that the test can change its sources.
  mkdir -p "$work/clone" "$work/plant/watch"
  tar -C "$project" -c --exclude=./k8s/generated --exclude='./.run/[!pt]*' --exclude=./.run/programs . | tar -C "$work/clone" -x
  printf '#!/bin/sh\nexec sleep 3600\n' >"$work/plant/watch/run"
  head -c 300000 /dev/urandom >"$work/plant/watch/large.bin"
  printf '%s\n' microservices: '  inbox: {readyMade: {folder: {path: /tmp}}}' \
    '  watch: {command: [./watch/run], startup: yes, always: yes, withoutKanban: yes, fromFolder: yes}' >"$work/plant/services.yml"
  build_marked first
  quietly in_clone apply-master
  soon every_pod_has first
}

a_second_build_replaces_the_code_of_every_pod() {
  local printed
  build_marked second
  read -r -a printed < <(sed -n 's/.*for Git:  kubectl //p' "$work/said")
  quietly in_clone apply-master
  soon every_pod_has second
  quietly k "${printed[@]}"
  has "$(k get deployment aion-avis -o 'jsonpath={..hostAliases}')" rabbitmq
}

in_clone() { AION_IMAGES=$work/pushed make -s -C "$work/clone" "$@"; }

# build_marked WORD: builds the images with that word in one file of each service's image and of the connectors' image.
build_marked() {
  echo "# build: $1" | tee -a "$work/clone/config/java/service.options" >>"$work/clone/microservices/run"
  quietly in_clone build-master HOST=master WITH="$other_store" INTO="$work/plant" TO=registry PREFIX=localhost:5000/aion
}

every_pod_has() { # WORD
  local name
  for name in inbox-001 watch-001 $(service_images); do
    k exec "deployment/$name" -- grep -qsx "# build: $1" /app/service.options /aion/microservices/run 2>/dev/null || return 1
  done
}
