# shellcheck shell=bash
# Mends what a power cut leaves of RabbitMQ's and Redis's files. Only what holds no kanban is deleted. Sourced by packages.sh.

# Before each start.
rabbitmq_repair() {
  local file mended=()
  if [ -z "$(kept servers)$(kept rabbitmq)" ] && [ -d "$state/rabbitmq/data" ] && ! rabbitmq_has_queues; then
    rm -rf "$state/rabbitmq"/{data,spare}
    say "  RabbitMQ's first start was cut short. It has no queues yet, so it begins anew."
  fi
  mkdir -p "$state/rabbitmq"/{conf.d,data,spare}
  while IFS= read -r file; do
    ! (cd "$state/rabbitmq" && mend_empty "$file") || mended+=("${file##*/}")
  done < <(cd "$state/rabbitmq" && find .erlang.cookie data -name plugins -prune -o -type f -empty -print 2>/dev/null)
  [ ${#mended[@]} -eq 0 ] || notice repaired.rabbitmq "Files of RabbitMQ were empty, as after a power cut, and were made again: ${mended[*]}."
  # A start that fails on a torn write stops Mnesia while it loads its tables, and Mnesia may then delete the file that it was opening.
  if rabbitmq_uses_mnesia && ! rabbitmq_stopped_cleanly; then rabbitmq_cut_torn_write || true; fi
  rabbitmq_keep_spares
}

rabbitmq_uses_mnesia() { (cd "$state/rabbitmq/data" && compgen -G '*/rabbit_vhost.DCD' >/dev/null); }
rabbitmq_stopped_cleanly() { (cd "$state/rabbitmq/data" && compgen -G '*/msg_stores/vhosts/*/msg_store_persistent/clean.dot' >/dev/null); }

rabbitmq_has_queues() {
  [ -n "$(cd "$state/rabbitmq/data" && find . \( -path '*/quorum/*/*/*' -o -path '*/stream/*' -o -path '*/queues/*' \) -print -quit)" ]
}

# mend_empty FILE: fails for one that may be empty, or that it can't mend.
mend_empty() {
  if [ -s "spare/$1" ]; then
    cp "spare/$1" "$1"
    return
  fi
  case $1 in
    # A stream reads a segment only with its index.
    */stream/*.segment | */stream/*.index)
      [ ! -s "${1%.*}.segment" ] || { mkdir -p queues.damaged && mv --backup=numbered "${1%.*}.segment" queues.damaged/; }
      rm -f "${1%.*}".{segment,index}
      ;;
    .erlang.cookie | *.wal | *.segment | *.dets | *.LOG | *.DCL | */clean.dot | *.ets) rm -f "$1" ;;
    *) return 1 ;;
  esac
}

# RabbitMQ overwrites these small files at a start, though they hardly change. A cut in that moment leaves one empty.
rabbitmq_keep_spares() (
  cd "$state/rabbitmq" || exit 0
  for file in data/feature_flags data/*/{schema_version,cluster_nodes.config,nodes_running_at_shutdown,rabbit_serial,node-type.txt} \
    data/*/{quorum,coordination}/*/*/config data/*/msg_stores/vhosts/*/.config; do
    [ ! -s "$file" ] || { [ -s "spare/$file" ] && [ "$(<"$file")" = "$(<"spare/$file")" ]; } || changed+=("$file")
  done
  for file in spare/data/*/*/*/*/config; do [ -e "${file#spare/}" ] || rm -rf "${file%/config}"; done
  # A full disk must not stop the start.
  [ -z "${changed:-}" ] || { cp --parents -t spare "${changed[@]}" && sync "${changed[@]/#/spare/}"; } || true
)

# A power cut can leave a partial record in the preallocated write-ahead log, which RabbitMQ does not always skip.
# Fails if it has truncated nothing.
rabbitmq_cut_torn_write() {
  local file whole aside=$state/rabbitmq/queues.damaged status=1
  gone "$state/run/rabbitmq.pid" || return 1
  for file in "$state"/rabbitmq/data/*/{quorum,coordination}/*/*.wal; do
    whole=$("$(program escript)" "$project/config/rabbitmq/whole-records.escript" "$file" 2>/dev/null) && [ -n "$whole" ] || continue
    mkdir -p "$aside" && cp --backup=numbered "$file" "$aside/" && truncate -s "$whole" "$file" || return 1
    notice repaired.rabbitmq "RabbitMQ's ${file##*/} had a damaged end, as after a power cut, which is cut off. The file as it was is in $aside."
    status=0
  done
  return "$status"
}

# For the subshell that starts RabbitMQ. Its own VM runs the two scripts, which saves each start two further VMs.
# shellcheck disable=SC2089,SC2090 # Erlang reads the quotes
rabbitmq_boot_scripts() {
  export AION_BEFORE_BOOT=$project/config/rabbitmq/before-boot.script AION_AFTER_BOOT=$project/config/rabbitmq/after-boot.script
  export ERL_AFLAGS="-eval 'file:eval(os:getenv(\"AION_BEFORE_BOOT\"))'" ERL_ZFLAGS="-eval 'file:eval(os:getenv(\"AION_AFTER_BOOT\"))'"
  export AION_BOOT_REPORT=$state/run/boot-report
  rm -f "$AION_BOOT_REPORT"
}

# Redis's manifest only lists the files beside it: the last base, and the increments. After a restore, the base is appendonly.aof.
redis_mend_manifest() (
  cd "$state/redis/appendonlydir" 2>/dev/null && [ -e appendonly.aof.manifest ] && [ ! -s appendonly.aof.manifest ] || exit 0
  {
    { [ ! -e appendonly.aof ] || echo appendonly.aof; compgen -G 'appendonly.aof.*.base.*' | sort -V || true; } | tail -n 1
    compgen -G 'appendonly.aof.*.incr.aof' | sort -V || true
  } | awk -F. '{ print "file", $0, "seq", ($3 ? $3 : 1), "type", ($4 == "incr" ? "i" : "b") }' >appendonly.aof.manifest
  notice repaired.redis "Redis's list of its files was empty, as after a power cut, and was made again."
)

# reports_damage SERVER OUTPUT: whether the server itself has given up, for no cause that lies in the machine. A killed one says nothing.
reports_damage() {
  local damage machine
  if [ "$1" = RabbitMQ ]; then
    damage='BOOT FAILED|Kernel pid terminated|terminating (in do_|during )boot|is missing or damaged'
    machine='\b(eacces|eaddrinuse|eagain|emfile|enfile|enomem|enospc|erofs|system_limit)\b|Cannot allocate|epmd.error|nodistribution|dist_port_already_used|timeout_waiting'
  else
    damage="Bad file format|Unknown command|Unexpected end of file|AOF MANIFEST FILE ERROR|rror (in|reading the) RDB|Short read|RDB CRC error|No such file|is not the last file"
    machine="Out Of Memory|Permission denied|Can't handle RDB format"
  fi
  grep -qE "$damage" <<<"$2" && ! grep -qE "$machine" <<<"$2"
}

# start_without SERVER FOLDER CONTENT START: the last resort for a server that ends at its start. The data stay aside only if it
# fails with them once more, reports damage, and then starts without them. So a kill, a full disk or a wrong setting moves nothing.
start_without() {
  local aside log=$state/log/redis.log
  [ "$1" = Redis ] || log=$state/log/rabbitmq.out
  aside=$2.damaged-$(date -u +%Y%m%dT%H%M%SZ)
  gone "$state/run/${1,,}.pid" && [ -d "$2" ] && [ "$(free_megabytes)" -ge 1000 ] || return 1
  # This start prints into an empty file, because the service may not read the journal.
  [ ! -e "$log" ] || mv "$log" "$log.before" || return 1
  if AION_LOGS='' "$4"; then
    [ "${AION_LOGS:-}" != journal ] || { stop "$state/run/${1,,}.pid" 40 && "$4"; }
    return
  fi
  reports_damage "$1" "$(<"$log")" || return 1
  gone "$state/run/${1,,}.pid" && echo "$aside" >"$2.trying" && sync "$2.trying" && mv -T "$2" "$aside" || return 1
  if ! "$4"; then
    stop "$state/run/${1,,}.pid" 5
    undo_start_without "$2"
    return 1
  fi
  rm "$2.trying" && sync "${2%/*}"
  notice "repaired.${1,,}" "$1 could not start with its data, and has begun without them. They are in $aside, with $3."
}

# undo_start_without FOLDER: also before each start, because that attempt may have been interrupted.
undo_start_without() {
  [ -e "$1.trying" ] || return 0
  [ ! -d "$(<"$1.trying")" ] || { rm -rf "$1" && mv -T "$(<"$1.trying")" "$1"; } || return 1
  rm "$1.trying"
}
