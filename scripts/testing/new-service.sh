# shellcheck shell=bash
# `aionctl new service` in each language: its test, and all of them as one pipeline. Sourced by scripts/test; builds what
# is missing.

new_services=(python go node java)
# Each Maven here lives for seconds, which the second compiler would only take from it.
short_maven="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC ${MAVEN_OPTS:-}"

test_new_service_runs_in_each_language() {
  local language able=() not_all='' folder=$own/mine state=$work/state-new-service
  local -x JAVA_HOME='' # few users have it
  export MAVEN_OPTS="$short_maven"
  mkdir "$folder"
  "$here/build" --run all-in-one aionctl embedded-store examples/host-watch 2>"$own/said" || bad "$(cat "$own/said")"
  for language in "${new_services[@]}"; do
    if made_ready "$language" "$folder"; then able+=("$language"); else not_all="$not_all${not_all:+, }$language ($why)"; fi
  done
  [ -z "$not_all" ] || left_out "$not_all"
  [ ${#able[@]} -gt 0 ] || return 0
  if [[ " ${able[*]} " == *" java "* ]]; then
    "$here/aionctl" new service press --template cycle --in "$folder" 2>"$own/said" || bad "$(cat "$own/said")"
    "$folder/press/run" --test >"$own/said" 2>&1 || bad "the template cycle:" "$(cat "$own/said")"
  fi
  pipeline "${able[@]}" >"$folder/services.yml"
  "$here/run" --state "$state" --ports "$(free_base)" --services "$folder/services.yml" -- \
    bash "$here/testing/new-service-sent.sh" "hop-${able[0]}" "hop-${able[${#able[@]} - 1]}" >"$own/said" 2>&1 || {
    tail -n 5 "$state"/home/run/*/output.log >>"$own/said" 2>&1 || true
    bad "$(cat "$own/said")"
  }
  ships_to_a_worker "$folder" "${able[@]}"
}

# ships_to_a_worker FOLDER LANGUAGE...: runs the same pipeline on a worker that can neither build nor download.
ships_to_a_worker() {
  local folder=$1 master=$work/state-ship-office worker=$work/state-ship-gate device=$own/device tool ports worker_ports
  mkdir -p "$device/bin" "$device/.config/pip"
  for tool in mvn go; do ln -s /bin/false "$device/bin/$tool"; done
  echo offline=true >"$device/.npmrc"
  printf '[global]\nno-index = true\n' >"$device/.config/pip/pip.conf"
  printf 'deviceName: gate\nmicroservices: {}\n' >"$device/services.yml"
  printf 'deviceName: office\nmicroservices: {}\n' >"$folder/services.yml"
  { echo "deviceName: office" && pipeline "${@:2}" | sed 's/^    always: yes/&\n    startup: yes\n    targetNode: gate/'; } >"$folder/shipped.yml"
  ports=$(free_base)
  until worker_ports=$(free_base) && [ "$worker_ports" != "$ports" ]; do :; done
  "$here/run" --state "$master" --ports "$ports" --services "$folder/services.yml" -- \
    env MASTER_PATH="$PATH" MASTER_HOME="$HOME" PATH="$device/bin:$PATH" HOME="$device" \
    "$here/run" --state "$worker" --ports "$worker_ports" --services "$device/services.yml" -- \
    bash "$here/testing/new-service-shipped.sh" "$folder" "$master" $((ports + 12)) >"$own/said" 2>&1 || {
    tail -n 5 "$worker"/home/run/*/output.log >>"$own/said" 2>&1 || true
    bad "$(cat "$own/said")"
  }
}

# made_ready LANGUAGE FOLDER: whether there is a microservice in it, whose test has passed; else `why` says why not.
made_ready() {
  local service=$2/hop-$1
  packed "$1" || { why=$(tail -n 1 "$own/said"); return 1; }
  # From another folder, as a user does.
  (cd "$2" && "$here/aionctl" new service "hop-$1" --lang "$1") 2>"$own/said" || bad "$(cat "$own/said")"
  "$service/run" --prepare >"$own/said" 2>&1 || { cannot "$1"; return 1; }
  "$service/run" --test >"$own/said" 2>&1 || { cannot "$1"; return 1; }
}

# packed LANGUAGE: makes the client's package in the working tree, once for all tests.
packed() { flock "$work/packing-$1" "$here/clients" pack "$1" 2>"$own/said"; }

# cannot LANGUAGE: a tool or a registry that is missing is no failure; anything else is.
cannot() {
  why=$(grep -m 1 -oE "is needed.*|lacks venv.*|Could not (resolve host|transfer)|ENOTFOUND|ECONN[A-Z]*|ENOTCACHED|ETIMEDOUT|dial tcp|no such host" "$own/said") ||
    bad "in $1:" "$(cat "$own/said")"
}

# pipeline LANGUAGE...: each hands on all it finishes to the next one.
pipeline() {
  local next
  echo "microservices:"
  while [ $# -gt 0 ]; do
    next=[]
    [ -z "${2:-}" ] || next="[{name: hop-$2}]"
    printf '  hop-%s:\n    command: [./hop-%s/run]\n    always: yes\n    nextService: {default: %s, alert: %s}\n' "$1" "$1" "$next" "$next"
    shift
  done
}
