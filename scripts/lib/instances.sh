# shellcheck shell=bash
# Microservices outlive the AION that started them; `make run` ends them with it. Each is known by what AION gave it in
# its environment: AION_INSTANCE, and the AION_HOME of this run. Sourced after common.sh.

# instances HOME: the pids. Asked of all processes at once: one program for each would take most of a second.
instances() {
  local file
  while IFS= read -r file; do
    if grep -zqs '^AION_INSTANCE=' "$file"; then
      file=${file#/proc/}
      echo "${file%%/*}"
    fi
  done < <(
    grep -zlsxF "AION_HOME=$1" /proc/[0-9]*/environ || true
    # A program whose main thread has exited looks like a zombie, and only its other threads show the environment.
    grep -ls '^State:.Z' /proc/[0-9]*/status | while IFS= read -r file; do
      grep -zlsxF "AION_HOME=$1" "${file%/status}"/task/*/environ | head -n 1 || true
    done || true
  )
}

# end_instances HOME LIMIT: politely, then firmly. Marked as what AION itself ends, so that the next AION starts again those that
# run once at its start; also those that have ended by themselves. The longest stopTimeout of an instance extends the limit.
end_instances() {
  local pids record limit
  for record in "$1"/run/*/record; do
    [ ! -e "$record" ] || [ -e "${record%record}stopping" ] || touch "${record%record}stopping" || true
  done
  pids=$(instances "$1")
  [ -n "$pids" ] || return 0
  limit=$({ echo "$2" && { sed -n 's/^stop=//p' "$1"/run/*/record 2>/dev/null || true; }; } | sort -n | tail -n 1)
  # shellcheck disable=SC2086 # several pids
  kill -TERM $pids 2>/dev/null || true
  until_true "$limit" no_instances "$1" && return 0
  pids=$(instances "$1")
  say "  microservices that did not exit within $limit s of SIGTERM; sending SIGKILL: $(wc -w <<<"$pids")"
  # shellcheck disable=SC2086
  kill -KILL $pids 2>/dev/null || true
}
no_instances() { [ -z "$(instances "$1")" ]; }
