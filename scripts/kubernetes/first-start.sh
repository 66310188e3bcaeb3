# shellcheck shell=bash
# Implements k8s/aion-start.sh for a cluster without AION. It performs the steps of the quick start, because the script of that name in the
# original AION (Latona's aion-core) also sets everything up. Sourced by scripts/k8s.

start_all() {
  local existing_workloads
  # `aion` is the label selector of AION's objects.
  existing_workloads=$(workloads "$aion")
  if [ -z "$existing_workloads" ]; then first_start; else start all; fi
}

# first_start: applies the manifest for a master if that was built last. Otherwise applies the manifest for a single device, and builds it
# first if necessary.
first_start() {
  local mode=single sudo=()
  case $namespace in prj | default) ;; *) fail "There is no AION in namespace $namespace." \
    "  For a worker:  make build-worker HOST=node && make apply-worker HOST=node" ;; esac
  [ "$namespace" != prj ] || [ ! "$generated/master.yml" -nt "$manifest" ] || mode=master
  say "  There is no AION in namespace $namespace yet. Setting one up ($mode) ..."
  # `place` sets the variables for this mode. `rendered` checks that an existing manifest was built for the chosen node.
  place "$mode"
  [ ! -f "$manifest" ] || rendered
  node_is_there
  [ -f "$manifest" ] || "$here/k8s" render single --namespace "$namespace"
  # Prepare the node only if it is this machine. For any other node, `apply` reports what is missing.
  if [ "$node" = "$(uname -n | tr '[:upper:]' '[:lower:]')" ]; then
    [ "$(id -u)" -eq 0 ] || sudo=(sudo)
    [ -e "$root/var/lib/aion/$namespace/token" ] || "${sudo[@]}" "$here/k8s" directories --namespace "$namespace" --root "$root"
    [ -n "$load" ] || load=$(import_command "${sudo[@]}")
  fi
  "$here/k8s" apply "$mode" --namespace "$namespace" --load "$load"
  [ "$namespace" = default ] || [ ! -e "$root/var/lib/aion/default/config/services.yml" ] ||
    say "  AION reads services.yml in /var/lib/aion/$namespace/config. Copy the original AION's file there from /var/lib/aion/default/config."
}

# import_command [sudo]: prints the image import command for this node's container runtime, or nothing if the images were not built as tar
# files.
import_command() {
  compgen -G "${AION_IMAGES:-$generated/images}/*/*.tar" >/dev/null || return 0
  case $("$kubectl" get node "$node" -o 'jsonpath={.status.nodeInfo.containerRuntimeVersion}') in
    containerd://*k3s*) echo "$@" k3s ctr images import ;;
    containerd://*) echo "$@" ctr -n k8s.io images import ;;
    docker://*) echo "$@" docker load -i ;;
  esac
}
