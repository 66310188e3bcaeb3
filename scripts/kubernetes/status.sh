# shellcheck shell=bash
# Implements `make status`. Sourced by scripts/k8s.

# shellcheck disable=SC2154 # of cluster.sh
status() {
  local pods namespaces aion_namespace result=0
  "$kubectl" get nodes
  echo
  pods=$("$kubectl" get pods -A -l "$aion" -o wide)
  [ -n "$pods" ] || { echo "There is no AION in this cluster."; exit 3; }
  echo "$pods"
  # Every pod must be running with all containers ready, except for completed Jobs such as backups.
  awk 'NR > 1 && $4 != "Completed" { split($3, r, "/"); if (r[1] != r[2] || $4 != "Running") bad = 1 } END { exit bad }' <<<"$pods" || result=3
  namespaces=$(awk 'NR > 1 { print $1 }' <<<"$pods" | sort -u)
  for aion_namespace in $namespaces; do
    printf '\nAION in %s\n' "$aion_namespace"
    pipeline_status "$aion_namespace" || result=3
  done
  exit "$result"
}

# pipeline_status NAMESPACE: prints the instances and health alerts, queried through aion-avis. Fails if there is an ongoing alert or no
# response.
pipeline_status() (
  port=$(free_ports 1)
  "$kubectl" -n "$1" port-forward service/aion-avis "$port:11085" </dev/null >/dev/null 2>&1 &
  trap 'kill $! 2>/dev/null || true' EXIT
  until_true 15 http_get "$port" /api/session >/dev/null 2>&1 || { echo "  avis-backend did not respond"; exit 1; }
  token=$("$kubectl" -n "$1" exec deployment/aion-avis -c aion-avis -- cat /var/lib/aion/token </dev/null 2>/dev/null) || true
  api_get() { http_ask GET "$port" "$1" "${token:+Authorization: Bearer $token}"; }
  api_get /api/facts/service-broker | format_instances || true
  health=$(api_get '/api/health?readDead=false') || { echo "  send-anything does not answer, so the health alerts are unknown"; exit 1; }
  troubles_in "$health"
)

format_instances() {
  grep -oE '"service":"[^"]*","number":[0-9]+,"state":"[^"]*"' | awk -F '[":,]+' '{ printf "  %-40s %s\n", sprintf("%s-%03d", $3, $5), $7 }'
}

# troubles_in JSON: prints the health alerts from GET /api/health. Fails unless each is a one-time event or a warning.
troubles_in() {
  [[ $1 != *'"troubles":[]'* ]] || { echo "  no trouble"; return; }
  grep -oE '"(worker|text|reason|cure)":"([^"\\]|\\.)*"' <<<"$1" |
    sed -E '/^"[a-z]+":""$/d; s/"$//; s/^"worker":"(.*)/  on \1:/; s/^"text":"/  ! /; s/^"reason":"/    /; s/^"cure":"/    To do: /; s/\\(["\\])/\1/g'
  # An ongoing alert has an empty `at`.
  (($(grep -oF '"at":""' <<<"$1" | wc -l) == $(grep -oF '"code":"warning"' <<<"$1" | wc -l)))
}
