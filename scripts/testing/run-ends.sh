# shellcheck shell=bash
# Tests that all processes of `make run` end, however it is stopped. Sourced by scripts/test, whose small project it starts.

test_run_ends_by_a_signal_to_it_or_to_make() {
  a_small_project
  cp "$project/Makefile" "$own/project/"
  local signalled reader
  for signalled in make "its own pid"; do
    : >"$own/out"
    rm -f "$own/talk" && mkfifo "$own/talk"
    cat "$own/talk" >"$own/err" &
    reader=$!
    (cd "$own/project" && exec make run PORTS="$base" >"$own/out" 2>"$own/talk") &
    make=$!
    until_true 180 grep -q live "$own/out" || bad "$(cat "$own/err")"
    # The second run starts while the first is still stopping, as under a supervisor.
    if [ "$signalled" = make ]; then
      kill -TERM "$make"
      continue
    fi
    # Closes the reader of its error output, as when a terminal is closed.
    kill "$reader"
    kill -TERM "$(cut -d' ' -f1 "$own/project/.run/run/run.pid")"
    until_true 180 ended || bad "it goes on after SIGTERM to $signalled: $(cat "$own/err")"
    wait "$make" || true
    all_ended
  done
}
ended() { [ ! -e "$own/project/.run/run/run.pid" ]; }

test_run_restarts_aion_after_it_has_run_out_of_memory() {
  a_small_project
  # shellcheck source=SCRIPTDIR/../lib/watch.sh
  . "$here/lib/watch.sh"
  (cd "$own/project" && exec scripts/run --ports "$base" >"$own/out" 2>&1) &
  local run=$! state=$own/project/.run actuator=$((base + 90)) first
  until_true 180 grep -q live "$own/out" || bad "$(cat "$own/out")"
  first=$(pid_in "$state/run/all-in-one.pid")
  refused http_get "$actuator" /out-of-memory
  until_true 60 is_responsive all-in-one 2>/dev/null || bad "it was not restarted: $(cat "$own/out")"
  [ "$(pid_in "$state/run/all-in-one.pid")" != "$first" ] || bad "the first process still runs"
  touch "$state/home/broken"
  ! is_responsive all-in-one || bad "the package's watch ignores a failed liveness probe"
  kill -TERM "$run"
  wait "$run" || true
  all_ended
}

test_run_restarts_a_disk_guard_that_has_died() {
  a_small_project
  (cd "$own/project" && exec scripts/run --ports "$base" >"$own/out" 2>&1) &
  local run=$! guard=$own/project/.run/run/disk-guard.pid
  until_true 180 grep -q live "$own/out" || bad "$(cat "$own/out")"
  if running "$guard"; then
    kill -KILL "$(pid_in "$guard")"
    until_true 5 gone "$guard" || true # It may be back already.
    until_true 30 running "$guard" || bad "the guard was not restarted"
  else
    left_out "this RabbitMQ needs no disk guard"
  fi
  kill -TERM "$run"
  wait "$run" || true
  all_ended
}

test_run_takes_no_notice_from_the_future_for_a_full_heap() {
  local home=$own state=$own
  # shellcheck source=SCRIPTDIR/../lib/programs.sh
  . "$here/lib/programs.sh"
  mkdir -p "$own/notices" "$own/run"
  touch "$own/run/all-in-one.pid" "$own/notices/.restarted.all-in-one"
  touch -t 209901010000 "$own/notices/restarted.all-in-one"
  ! ran_out_of_memory || bad "a healthy AION would be restarted"
  rm "$own/notices/.restarted.all-in-one"
  ran_out_of_memory || bad "a published notice is ignored"
}

test_run_ends_while_it_builds() {
  a_small_project
  # shellcheck disable=SC2016 # of that script
  printf '#!/bin/sh\necho $$ >"$0.pid"\nexec sleep 600\n' >"$own/project/scripts/build"
  (cd "$own/project" && exec scripts/run --ports "$base" >"$own/out" 2>&1) &
  local run=$!
  until_true 120 test -s "$own/project/scripts/build.pid" || bad "$(cat "$own/out")"
  kill -TERM "$run"
  wait "$run" || bad "ended with $? at the signal: $(cat "$own/out")"
  [ -z "$(began "$(cat "$own/project/scripts/build.pid")" 2>/dev/null || true)" ] || bad "the build goes on"
}

test_run_ends_its_servers_during_their_first_start() {
  a_small_project
  slow_servers
  local moment run server left
  for moment in run/starting run/redis.pid log/rabbitmq.ready; do
    rm -rf "$own/project/.run"
    : >"$own/started"
    (cd "$own/project" && AION_PROGRAMS=$own/bin exec scripts/run --ports "$base" --provider packages >"$own/out" 2>&1) &
    run=$!
    until_true 120 test -e "$own/project/.run/$moment" || bad "$(cat "$own/out")"
    kill -TERM "$run"
    wait "$run" || bad "ended with $? at the signal: $(cat "$own/out")"
    lacks "$(cat "$own/out")" SIGKILL
    while read -r server; do
      [ -n "$(began "$server" 2>/dev/null || true)" ] || continue
      left=$(tr '\0' ' ' <"/proc/$server/cmdline")
      kill -KILL "$server"
      bad "$left is left after a signal at $moment: $(cat "$own/out")"
    done <"$own/started"
  done
  [ -s "$own/started" ] || bad "no server was started"
}

# Creates fake servers that never respond. As in RabbitMQ, a script forwards the signal once. The server misses that signal, and is
# slow to exit after the next.
slow_servers() {
  mkdir "$own/bin"
  cat >"$own/bin/epmd" <<T
#!/bin/sh
[ "\$1" != --version ] || exec echo "Redis server v=7.0.15 sha=0"
echo \$\$ >>$own/started
exec sleep 600
T
  cp "$own/bin/epmd" "$own/bin/redis-server"
  cat >"$own/bin/rabbitmq-server" <<T
#!/bin/sh
trap 'kill \$!; wait; exit' TERM
$own/bin/beam &
wait
T
  cat >"$own/bin/beam" <<T
#!/bin/sh
echo \$\$ >>$own/started
trap 'trap "trap \"\" TERM; sleep 4; exit" TERM' TERM
touch "\$RABBITMQ_LOG_BASE/rabbitmq.ready"
while :; do sleep 0.2; done
T
  chmod +x "$own"/bin/*
}
