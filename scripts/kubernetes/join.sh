# shellcheck shell=bash
# Joins a worker's AION to the master's, as `aionctl device invite` and `join --manage` do. Sourced by scripts/k8s.

master_namespace=prj
# The forwarded local port and the API token of each namespace, as set by `reach`.
declare -A port_of=() token_of=()
port_forward_pids=()

# join_master: joins the worker to the master, if one is running. Returns 1 if that fails. The worker's AION keeps running either way.
join_master() {
  local ready_replicas reason
  ready_replicas=$("$kubectl" -n "$master_namespace" get deployment aion-sendanything -o 'jsonpath={.status.readyReplicas}' 2>/dev/null || true)
  if [ "${ready_replicas:-0}" = 0 ]; then
    say "  No master runs in namespace $master_namespace. To join one later, run this command again."
    return 0
  fi
  if ! reason=$(join_steps); then
    say "${red}✗${plain} $host has not joined the master: $reason"
    say "  Run this command again, or join it by hand: docs/operating/workers.md"
    return 1
  fi
}

# join_steps: runs in a subshell, and prints the reason if it fails. Each step is checked explicitly, because `set -e` has no effect in a
# condition.
join_steps() {
  local answer
  trap stop_port_forwards EXIT
  reach "$namespace" || return
  ask_aion "$namespace" GET /api/trust || return
  if [ "$answer" != '[]' ]; then
    say "  $host has already joined another device. Nothing was changed."
    return 0
  fi
  ask_aion "$namespace" GET /api/services || return
  if [ "$answer" != '[]' ]; then
    say "  $host runs a services.yml of its own, so it has not joined the master. To make it a worker: docs/operating/workers.md"
    return 0
  fi
  reach "$master_namespace" || return
  set_device_name "$namespace" "$host" || return
  # Ignore a failure: if the master's ConfigMap does not exist yet, the master keeps its default name.
  set_device_name "$master_namespace" master >/dev/null || true
  ask_aion "$master_namespace" POST /api/trust/invitations application/json "{\"address\": \"aion-sendanything.$master_namespace:11012\"}" || return
  ask_aion "$namespace" POST /api/trust application/json "{\"code\": \"$(json_string code)\", \"manage\": true}" ||
    until_true 60 has_joined >/dev/null || return # the join may have succeeded even though its response was lost
  # Wait for the connection. Until the master lists the worker, `targetNode` in services.yml would mean the Kubernetes node of that name.
  if until_true 60 reports_to_master >/dev/null; then
    good "$host has joined the master. The master's services.yml can now use  targetNode: $host"
    say "  If $host reboots while the master is unreachable, Kubernetes starts no pods on it. To avoid that, install AION from the package instead: docs/operating/workers.md"
  else
    say "  $host has joined the master, but is not connected to it yet: $(json_string masterFault)"
  fi
}

has_joined() { ask_aion "$namespace" GET /api/trust && [ "$answer" != '[]' ]; }
# Succeeds if the worker is connected to the master, in which case `masterFault`, the connection error, is empty.
reports_to_master() { ask_aion "$namespace" GET /api/trust && [[ $answer == *'"masterFault":""'* ]]; }

# set_device_name NAMESPACE NAME: if this AION has no services.yml, creates one that only sets the device name.
set_device_name() {
  ask_aion "$1" GET /api/file || return
  [ -z "$answer" ] || return 0
  ask_aion "$1" PUT /api/file application/yaml "deviceName: $2"$'\nmicroservices: {}\n'
}

# reach NAMESPACE: reads the API token, and opens a port-forward to aion-avis, which proxies each request to the right service.
reach() {
  local port
  if ! token_of[$1]=$("$kubectl" -n "$1" exec deployment/aion-sendanything -c aion-sendanything -- cat /var/lib/aion/token </dev/null 2>/dev/null); then
    echo "kubectl can't read the token of namespace $1"
    return 1
  fi
  port=$(free_ports 1)
  port_of[$1]=$port
  "$kubectl" -n "$1" port-forward service/aion-avis "$port:11085" </dev/null >/dev/null 2>&1 &
  port_forward_pids+=($!)
  # A service may start responding only a moment after its pod is ready.
  if ! until_true 60 is_api_ready "$1" >/dev/null 2>&1; then
    echo "AION in namespace $1 did not respond through kubectl port-forward"
    return 1
  fi
}
is_api_ready() { ask_aion "$1" GET /api/trust && ask_aion "$1" GET /api/services; }

stop_port_forwards() { [ ${#port_forward_pids[@]} -eq 0 ] || kill "${port_forward_pids[@]}" 2>/dev/null || true; }

# ask_aion NAMESPACE METHOD PATH [CONTENT_TYPE BODY]: sends a request and sets `answer`, or prints the error. The token never appears in
# process arguments.
ask_aion() {
  # The first call to a service on a busy node can take a minute.
  answer=$(http_limit=120 http_ask "$2" "${port_of[$1]}" "$3" "Authorization: Bearer ${token_of[$1]}${4:+$'\r\n'Content-Type: $4}" "${5:-}") && return
  local detail
  detail=$(json_string detail)
  echo "${detail:-$2 $3 has failed in namespace $1}"
  return 1
}

# json_string KEY: prints the string value of KEY in `answer`. The value must not contain quotes.
json_string() { sed -n "s/.*\"$1\":\"\([^\"]*\)\".*/\1/p" <<<"$answer"; }
