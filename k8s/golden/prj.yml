# Made by scripts/k8s; scripts/k8s apply reads the next line.
# aion: place=prj namespace=prj host=
apiVersion: v1
kind: Namespace
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/part-of: aion
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: privileged
    pod-security.kubernetes.io/warn: restricted
  name: prj
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-sendanything
    app.kubernetes.io/part-of: aion
  name: aion-sendanything
  namespace: prj
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-servicebroker
    app.kubernetes.io/part-of: aion
  name: aion-servicebroker
  namespace: prj
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-sendanything
    app.kubernetes.io/part-of: aion
  name: aion-sendanything
  namespace: prj
rules:
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-servicebroker
    app.kubernetes.io/part-of: aion
  name: aion-servicebroker
  namespace: prj
rules:
- apiGroups:
  - apps
  resources:
  - deployments
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - apps
  resources:
  - replicasets
  verbs:
  - list
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - get
  - list
  - watch
  - create
  - delete
- apiGroups:
  - ""
  resources:
  - services
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - delete
- apiGroups:
  - networking.k8s.io
  resourceNames:
  - aion-user-pages
  resources:
  - networkpolicies
  verbs:
  - get
  - create
  - patch
  - delete
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
  - list
  - watch
  - patch
- apiGroups:
  - ""
  resourceNames:
  - aion-pods
  resources:
  - endpoints
  verbs:
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - pods/log
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
  - create
- apiGroups:
  - ""
  resourceNames:
  - aion-microservices
  resources:
  - secrets
  verbs:
  - get
  - patch
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - create
- apiGroups:
  - coordination.k8s.io
  resourceNames:
  - aion-servicebroker
  resources:
  - leases
  verbs:
  - get
  - patch
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-sendanything
    app.kubernetes.io/part-of: aion
  name: aion-sendanything
  namespace: prj
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aion-sendanything
subjects:
- kind: ServiceAccount
  name: aion-sendanything
  namespace: prj
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-servicebroker
    app.kubernetes.io/part-of: aion
  name: aion-servicebroker
  namespace: prj
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aion-servicebroker
subjects:
- kind: ServiceAccount
  name: aion-servicebroker
  namespace: prj
---
apiVersion: v1
data:
  after-boot.script: |
    %% -*- erlang -*-
    %% Runs in RabbitMQ's VM when RabbitMQ has started, and mends the queues that a power cut has left half made. It writes what it did
    %% to the file AION_BOOT_REPORT, for which the start waits (boot.sh). It calls RabbitMQ's internals, so each step may fail alone.

    Data = filename:join(os:getenv("RABBITMQ_MNESIA_BASE"), os:getenv("RABBITMQ_NODENAME")).
    Quorum = filename:join([Data, "quorum", node()]).
    Queues = fun(Type) -> [Q || Q <- rabbit_amqqueue:list(), amqqueue:get_type(Q) =:= Type] end.
    %% In a pod, AION's virtual host is named after the namespace.
    Hosts = fun() -> [Host || Host <- rabbit_vhost:list_names(), Host =:= <<"default">> orelse not rabbit_vhost:exists(<<"default">>)] end.

    %% AION could not sign in, or its virtual host has not started. That counts as a failed start.
    EndIfUnusable = fun() ->
      [begin io:format("AION's user or virtual host is missing or damaged~n"), halt(1) end
       || rabbit_auth_backend_internal:list_permissions() =:= [] orelse not lists:any(fun rabbit_vhost_sup_sup:is_vhost_alive/1, Hosts())]
    end.

    %% A queue that was cut before its first election waits for it for ever, and blocks each sender. Other queues elect anyway.
    Elect = fun() ->
      [catch ra:trigger_election({Name, node()}) || Row <- ets:tab2list(ra_state), Name <- [element(1, Row)], element(2, Row) =/= leader],
      []
    end.

    %% On a full disk, RabbitMQ before 4.3 can lose the start of the stream coordinator's log, and all senders then stay blocked. That log
    %% holds no kanban. Without a coordinator, Forget removes the streams.
    DeleteCorruptCoordinator = fun() ->
      Id = {rabbit_stream_coordinator, node()},
      [begin
         ok = ra:force_delete_server(coordination, Id),
         %% The name of a server that has not started stays registered.
         dets:delete(ra_coordination_directory_reverse, rabbit_stream_coordinator)
       end
       || whereis(rabbit_stream_coordinator) =:= undefined,
          {error, {shutdown, {failed_to_start_child, _, {corrupt_log, _, _}}}} <- [ra:restart_server(coordination, Id)]],
      []
    end.

    %% A queue has its name but not its files. The service broker declares it again.
    Forget = fun() ->
      Lost = [Q || Q <- Queues(rabbit_quorum_queue), Uid <- [ra_directory:uid_of(quorum_queues, element(1, amqqueue:get_pid(Q)))],
                   is_binary(Uid), filelib:file_size(filename:join([Quorum, Uid, "config"])) =:= 0, whereis(element(1, amqqueue:get_pid(Q))) =:= undefined]
        %% With Mnesia, a stream that its coordinator does not know is listed only as down.
        ++ [Q || Q <- rabbit_amqqueue:list() ++ lists:flatmap(fun rabbit_amqqueue:list_down/1, Hosts()), amqqueue:get_type(Q) =:= rabbit_stream_queue,
                 #{name := Stream} <- [amqqueue:get_type_state(Q)],
                 ra_directory:uid_of(coordination, rabbit_stream_coordinator) =:= undefined orelse
                 lists:member(catch rabbit_stream_coordinator:members(Stream), [{error, not_found}, {error, stream_not_found}])],
      [begin
         Name = amqqueue:get_name(Q),
         %% It takes the name in RabbitMQ 3.10, and the queue in 4.
         catch rabbit_amqqueue:internal_delete(Q, <<"aion">>),
         catch rabbit_amqqueue:internal_delete(Name, <<"aion">>),
         not_found = rabbit_amqqueue:not_found_or_absent_dirty(Name),
         ["The queue ", element(4, Name), " was incomplete, and is made anew.\n"]
       end
       || Q <- Lost]
    end.

    %% A queue has its files but not its name. They would keep it from being declared again.
    SetAside = fun() ->
      Registered = ra_directory:list_registered(quorum_queues),
      Known = [element(1, amqqueue:get_pid(Q)) || Q <- Queues(rabbit_quorum_queue)],
      [begin
         Aside = filename:join([os:getenv("HOME"), "queues.damaged", Uid]),
         ra_log_segment_writer:await(ra_log_segment_writer),
         ok = filelib:ensure_dir(Aside),
         file:rename(filename:join(Quorum, Uid), Aside),
         dets:delete(ra_directory_reverse, Name),
         ["RabbitMQ has lost the queue ", atom_to_binary(Name), ". Its files, with any kanban, are in ", Aside, ".\n"]
       end
       || {Name, Uid} <- Registered, not lists:member(Name, Known), whereis(Name) =:= undefined]
    end.

    %% RabbitMQ 3.10 starts a second VM each minute, in case epmd has ended. Only rabbitmqctl needs epmd from here on.
    catch rabbit_sup:stop_child(rabbit_epmd_monitor_sup).

    Report = [try Step() catch _:Why -> io:format("AION's check of the queues failed: ~p~n", [Why]), [] end
              || Step <- [EndIfUnusable, Elect, DeleteCorruptCoordinator, Forget, SetAside]].
    catch (get(aion_keep_spares))().
    Repairs = filename:join(os:getenv("HOME"), "repairs").
    file:write_file(os:getenv("AION_BOOT_REPORT") ++ ".new", [[Earlier || {ok, Earlier} <- [file:read_file(Repairs)]], Report]).
    file:delete(Repairs).
    file:rename(os:getenv("AION_BOOT_REPORT") ++ ".new", os:getenv("AION_BOOT_REPORT")).
  before-boot.script: |
    %% -*- erlang -*-
    %% Repairs RabbitMQ's files after a power cut: for the package, in a container and in a pod. It runs in RabbitMQ's VM before RabbitMQ
    %% starts (boot.sh). It deletes only files that hold no kanban.

    %% RabbitMQ starts a second VM for a moment, which must not run these scripts.
    os:unsetenv("ERL_AFLAGS"), os:unsetenv("ERL_ZFLAGS").

    %% RabbitMQ 4.0 to 4.2 ignore the snapshot interval of boot.sh. 4.2 writes a checkpoint each second for a queue that is
    %% often empty, and too few for other queues. {least milliseconds, least entries, most entries} between two: rabbitmq-server#11964.
    persistent_term:put(quorum_queue_checkpoint_config, {15000, 1024, 666667}).

    Home = filename:join([os:getenv("HOME")]).
    Data = filename:join(os:getenv("RABBITMQ_MNESIA_BASE"), os:getenv("RABBITMQ_NODENAME")).
    Flags = filename:join([os:getenv("RABBITMQ_FEATURE_FLAGS_FILE", Data ++ "-feature_flags")]).
    Files = fun(Pattern) -> [filename:join(Data, Name) || Name <- filelib:wildcard(Pattern, Data)] end.
    Spare = fun(File) -> Home ++ "/spare" ++ string:prefix(File, Home) end.
    Write = fun(File, Bytes) -> ok = filelib:ensure_dir(File), ok = file:write_file(File, Bytes, [sync]) end.
    Aside = fun(File) -> file:make_dir(Home ++ "/queues.damaged"), lists:concat([Home, "/queues.damaged/", filename:basename(File), ".", os:system_time()]) end.

    %% A repair that fails, as on a full disk, must not stop the others or the start.
    Each = fun(Repair, Paths) ->
      [try Repair(Path) catch _:Why -> io:format("AION's check of ~ts failed: ~P~n", [Path, Why, 20]) end || Path <- Paths]
    end.

    %% This file collects the repairs until a start succeeds. after-boot.script then reports and deletes it.
    Repairs = filename:join(Home, "repairs").
    Crashed = filelib:is_file(Repairs) orelse Files("msg_stores/vhosts/*/msg_store_persistent/clean.dot") =:= [].
    Report = fun(Text) -> file:write_file(Repairs, Text, [append]) end.
    Report("").

    %% Returns ok after a repair. Other files may be empty.
    RepairEmpty = fun(File) ->
      Matches = fun(Pattern) -> re:run(File, Pattern, [unicode]) =/= nomatch end,
      case {file:read_file(Spare(File)), Matches("/stream/[^/]+/[^/]+[.](segment|index)$")} of
        {{ok, Bytes}, _} when Bytes =/= <<>> -> Write(File, Bytes);
        %% A stream reads a segment only with its index.
        {_, true} ->
          Segment = filename:rootname(File) ++ ".segment",
          [ok = file:rename(Segment, Aside(Segment)) || filelib:file_size(Segment) > 0],
          lists:foreach(fun file:delete/1, [Segment, filename:rootname(File) ++ ".index"]);
        _ -> Matches("([.](cookie|wal|segment|dets|LOG|DCL|ets)|/clean[.]dot)$") andalso file:delete(File)
      end
    end.
    case [filename:basename(File) || File <- [filename:join(Home, ".erlang.cookie"), Flags | Files("**")],
                                     filelib:file_size(File) =:= 0, filelib:is_regular(File), Each(RepairEmpty, [File]) =:= [ok]] of
      [] -> ok;
      Empty -> Report(["Files of RabbitMQ were empty, as after a power cut, and were made again: ", lists:join(" ", lists:usort(Empty)), ".\n"])
    end.

    %% Reads the next record of a write-ahead log, and returns its end, or none if it is incomplete. A whole log may not fit into memory.
    EndOfRecord = fun(Log, At, FileSize) ->
      try
        %% The first record of a queue has its id, and later ones only its number.
        Head = case file:read(Log, 3) of
          {ok, <<_:1, 1:1, _:22>>} -> 3;
          _ -> {ok, <<Length:16>>} = file:read(Log, 2), file:read(Log, Length), 5 + Length
        end,
        {ok, <<Sum:32, Size:32>>} = file:read(Log, 8),
        End = At + Head + 24 + Size,
        true = Size > 0 andalso End =< FileSize,
        {ok, Entry} = file:read(Log, 16 + Size),
        %% The checksum is 0 if the user has turned checksums off.
        true = Sum =:= 0 orelse Sum =:= erlang:adler32(Entry),
        End
      catch error:{badmatch, Found} when Found =:= false; Found =:= eof; element(1, Found) =:= ok -> none
      end
    end.
    OnlyZeros = fun From(Log, At) ->
      case file:pread(Log, At, 1048576) of eof -> true; {ok, Bytes} -> Bytes =:= binary:copy(<<0>>, size(Bytes)) andalso From(Log, At + size(Bytes)) end
    end.

    %% RabbitMQ does not always skip a partial record. It must not fail on one first: that stops Mnesia while it loads its tables, and Mnesia
    %% may then delete the file that it was opening. A log in another format than 1 stays unchanged.
    CutTornWrite = fun(File) ->
      {ok, Log} = file:open(File, [read, write, raw, binary, read_ahead]),
      FileSize = filelib:file_size(File),
      case file:read(Log, 5) of
        {ok, <<"RAWA", 1>>} ->
          End = (fun Skip(At) -> case EndOfRecord(Log, At, FileSize) of none -> At; Next -> Skip(Next) end end)(5),
          OnlyZeros(Log, End) orelse begin
            {ok, _} = file:copy(File, Copy = Aside(File)),
            {ok, _} = file:position(Log, End),
            ok = file:truncate(Log),
            Report(["RabbitMQ's ", filename:basename(File), " had a damaged end, as after a power cut, which is cut off. The original is ", Copy, ".\n"])
          end;
        _ ->
          (FileSize < 5 orelse OnlyZeros(Log, 0)) andalso file:delete(File) =:= ok andalso
            Report(["RabbitMQ's ", filename:basename(File), " had no content, as after a power cut, and was deleted.\n"])
      end,
      file:close(Log)
    end.
    Crashed andalso Each(CutTornWrite, Files("{quorum,coordination}/*/*.wal")).

    %% names.dets says which folder belongs to which quorum queue, and reaches the disk late. RabbitMQ would begin a queue that it lacks
    %% anew, without its kanban. Each folder's config has the same fact.
    Each(fun(Folder) ->
      {ok, Names} = dets:open_file(make_ref(), [{file, filename:join(Folder, "names.dets")}]),
      [dets:insert_new(Names, {Name, Uid})
       || Config <- filelib:wildcard("*/config", Folder),
          {ok, [#{id := {Name, _}, uid := Uid}]} <- [file:consult(filename:join(Folder, Config))]],
      %% The stream coordinator can't start without its config, and RabbitMQ creates a new one only if the name is free.
      [dets:delete(Names, Name)
       || {Name, Uid} <- dets:lookup(Names, rabbit_stream_coordinator), filelib:file_size(filename:join([Folder, Uid, "config"])) =:= 0],
      dets:close(Names)
    end, Files("{quorum,coordination}/*")).

    %% A stream creates the index of its next segment before the segment itself. After a crash between the two, RabbitMQ 3.10 restarts the
    %% stream in an endless loop, which blocks all senders (rabbitmq/osiris#142). An index holds no kanban.
    [file:delete(Index) || Index <- Files("stream/*/*.index"), not filelib:is_file(filename:rootname(Index) ++ ".segment")].

    %% RabbitMQ overwrites these small files at a start, though they hardly change. A cut in that moment leaves one empty.
    KeepSpares = fun() ->
      Each(fun(File) -> [Write(Spare(File), Bytes) || {ok, Bytes} <- [file:read_file(File)], Bytes =/= <<>>, file:read_file(Spare(File)) =/= {ok, Bytes}] end,
           [Flags | lists:flatmap(Files, ["{schema_version,cluster_nodes.config,nodes_running_at_shutdown,rabbit_serial,node-type.txt}",
                                          "{quorum,coordination}/*/*/config", "msg_stores/vhosts/*/.config"])]),
      [file:del_dir_r(Spare(filename:dirname(File)))
       || Name <- filelib:wildcard("*/*/*/config", Spare(Data)), File <- [filename:join(Data, Name)], not filelib:is_file(File)]
    end.
    KeepSpares().
    %% after-boot.script runs in the same process, and calls it again for the files of a first start.
    put(aion_keep_spares, KeepSpares).
  boot.sh: |
    # shellcheck shell=bash
    # Server startup code shared by scripts/lib/packages.sh and container.sh. Both set `state` to a folder on the disk that holds the data.

    wal_bytes=16777216 # the size at which RabbitMQ starts a new write-ahead log

    free_megabytes() { df -Pk "$state" | awk 'NR == 2 { print int($4 / 1000) }'; }

    # rabbitmq_boot_settings FOLDER REPORT: call this in the subshell that starts RabbitMQ. It makes RabbitMQ's own VM run the two scripts in
    # FOLDER, which saves starting two more VMs. The file REPORT is created when startup is complete, and lists the repairs.
    # shellcheck disable=SC2089,SC2090 # Erlang reads the quotes
    rabbitmq_boot_settings() {
      export AION_BEFORE_BOOT=$1/before-boot.script AION_AFTER_BOOT=$1/after-boot.script AION_BOOT_REPORT=$2 RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS
      export ERL_AFLAGS="-eval 'file:eval(os:getenv(\"AION_BEFORE_BOOT\"))'" ERL_ZFLAGS="-eval 'file:eval(os:getenv(\"AION_AFTER_BOOT\"))'"
      # Set the write-ahead log's size here. RabbitMQ 4.3 ignores the old key in rabbitmq.conf and uses 512 MB, and older versions reject the
      # new key.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS+=" -rabbit quorum_wal_max_size_bytes $wal_bytes"
      # Preallocate the write-ahead log, so that most syncs write one block and skip the file system's journal. Don't do so on a nearly full
      # disk, where startup needs the space.
      [ "$(free_megabytes)" -lt 1500 ] || RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS+=" -ra wal_pre_allocate true"
      # When the write-ahead log is full, each queue copies its entries since its last snapshot, including those of acknowledged kanban. With
      # the default of 8,192 entries between snapshots, that is nearly all of them. A queue keeps the interval with which it was declared.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS+=" -rabbit quorum_snapshot_interval 1024"
      # Erlang allocates its process table at startup. A device needs a few thousand entries, not RabbitMQ's default of a million.
      export RABBITMQ_MAX_NUMBER_OF_PROCESSES=131072
      # Don't bind Erlang's schedulers to cores, as RabbitMQ does by default. A kanban could then wait for a busy core while another is free.
      export RABBITMQ_SCHEDULER_BIND_TYPE=u
    }

    # reports_damage SERVER OUTPUT: succeeds if the output shows corrupt data and no problem with the machine. A killed server reports neither.
    reports_damage() {
      local corruption_pattern machine_fault_pattern
      if [ "$1" = RabbitMQ ]; then
        corruption_pattern='BOOT FAILED|Kernel pid terminated|terminating (in do_|during )boot|is missing or damaged'
        machine_fault_pattern='\b(eacces|eaddrinuse|eagain|emfile|enfile|enomem|enospc|erofs|system_limit)\b|Cannot allocate|epmd.error|nodistribution|dist_port_already_used|timeout_waiting'
      else
        corruption_pattern="Bad file format|Unknown command|Unexpected end of file|AOF MANIFEST FILE ERROR|rror (in|reading the) RDB|Short read|RDB CRC error|No such file|is not the last file"
        machine_fault_pattern="Out Of Memory|Permission denied|Can't handle RDB format"
      fi
      grep -qE "$corruption_pattern" <<<"$2" && ! grep -qE "$machine_fault_pattern" <<<"$2"
    }

    # start_with_empty_data FOLDER START_FUNCTION STOP_COMMAND...: moves the data folder aside, sets `moved_folder` to its new path, and starts
    # the server. If the server still fails, stops it and moves the folder back. The file FOLDER.trying records the new path meanwhile.
    start_with_empty_data() {
      moved_folder=$1.damaged-$(date -u +%Y%m%dT%H%M%SZ)
      echo "$moved_folder" >"$1.trying" && sync "$1.trying" && mv -T "$1" "$moved_folder" || return 1
      if ! "$2"; then
        "${@:3}"
        undo_start_without "$1"
        return 1
      fi
      rm "$1.trying" && sync "${1%/*}"
    }

    # undo_start_without FOLDER: moves the data back. Also called before each start, in case start_with_empty_data was interrupted.
    undo_start_without() {
      [ -e "$1.trying" ] || return 0
      [ ! -d "$(<"$1.trying")" ] || { rm -rf "$1" && mv -T "$(<"$1.trying")" "$1"; } || return 1
      rm "$1.trying"
    }
  container.sh: |
    #!/usr/bin/env bash
    # Runs RabbitMQ in the official image, with the same repairs as for the distribution's packages. Used by pods, `make run` and Compose.
    set -u
    # shellcheck source=SCRIPTDIR/boot.sh
    . /etc/rabbitmq/boot.sh

    # Use the server's own start script, because the wrappers in Debian's package and in the image switch to another user.
    export PATH=/usr/lib/rabbitmq/bin:/opt/rabbitmq/sbin:$PATH HOME=/var/lib/rabbitmq RABBITMQ_CONF_ENV_FILE=/etc/rabbitmq/rabbitmq-env.conf
    export RABBITMQ_MNESIA_BASE=${RABBITMQ_MNESIA_BASE:-$HOME/mnesia} RABBITMQ_NODENAME=${RABBITMQ_NODENAME:-rabbit@${HOSTNAME%%.*}}
    state=$HOME data_folder=$RABBITMQ_MNESIA_BASE report=/tmp/boot-report notices=/var/lib/aion/notices server_pid=''
    version=$(basename "$(dirname "$(realpath "$(command -v rabbitmq-server)")")"/../plugins/rabbit-[0-9]*)

    # Returns when RabbitMQ has started, and fails if it exits first.
    start_server() {
      rm -f "$report"
      (rabbitmq_boot_settings /etc/rabbitmq "$report" && exec rabbitmq-server) &
      server_pid=$!
      until [ -e "$report" ]; do kill -0 "$server_pid" 2>/dev/null && sleep 0.2 || return 1; done
    }
    # Keep sending SIGTERM, because Erlang ignores it early in its startup.
    stop_server() { while kill "$server_pid" 2>/dev/null; do sleep 1; done; }
    save_version() { echo "$version" >"$HOME/version" && sync -f "$HOME"; }
    is_same_version() { [ "$(cat "$HOME/version" 2>/dev/null)" = "$version" ]; }

    # Retries a failed start with its output in a file, to find the cause. Data from another version is never moved aside, because RabbitMQ may
    # reject it even if it is intact.
    recover() {
      if start_server >/tmp/output 2>&1; then
        stop_server
        cp "$report" "$HOME/repairs"
        start_server
      else
        is_same_version && [ "$(free_megabytes)" -ge 1000 ] && reports_damage RabbitMQ "$(</tmp/output)" && start_with_empty_data "$data_folder" start_server stop_server &&
          echo "RabbitMQ could not start with its data, and has begun without them. They are in $moved_folder, with the kanban that waited." >>"$report"
      fi
    }

    trap 'stop_server; exit 0' TERM INT
    # Erlang rejects a cookie file that fsGroup has made accessible to the group. Deleting it is safe, because no other node needs it.
    rm -f "$HOME/.erlang.cookie" /tmp/repaired
    undo_start_without "$data_folder" || exit 1
    [ -d "$data_folder/$RABBITMQ_NODENAME" ] || save_version
    start_server || recover || exit 1
    # RabbitMQ does not sync all that it creates at its first start.
    if is_same_version; then sync -f "$HOME"; else save_version; fi

    # The report goes to the container's log, to AION's notices in a pod, and to the file for which scripts/lib/engine.sh waits.
    cat "$report"
    [ ! -s "$report" ] || [ ! -d "$notices" ] || { cp "$report" "$notices/.repaired.rabbitmq" && mv "$notices"/{.,}repaired.rabbitmq; }
    mv "$report" /tmp/repaired
    wait "$server_pid"
  enabled_plugins: |
    [rabbitmq_management,rabbitmq_stream].
  kubernetes.conf: |
    # The user, its password and the virtual host, from the Secret aion-rabbitmq; read at every start, so that the Secret is
    # right whatever an older one has left in the data.
    load_definitions = /etc/rabbitmq/definitions.json

    # Files of the original name the user guest, whom RabbitMQ lets in only from its own machine: here that is the pod. The user
    # exists only if services.yml names it, since RabbitMQ makes none of its own where it loads definitions.
    loopback_users = none

    # Each look at the management interface is two lines of level info.
    log.console.level = warning
  rabbitmq-env.conf: |
    # Read by RabbitMQ's scripts before they start it. RabbitMQ looks through all plugins that are installed, enabled or not, and that
    # takes it a third of its start. So it sees a folder without those that AION does not need; the others are links there.
    if [ "${0##*/}" = rabbitmq-server ] && grep -qxF '[rabbitmq_management,rabbitmq_stream].' "${RABBITMQ_ENABLED_PLUGINS_FILE:-/etc/rabbitmq/enabled_plugins}"; then
      seen=$HOME/.aion-plugins
      if (
        rm -rf "$seen" && mkdir -p "$seen/plugins" || exit 1
        for plugin in "$RABBITMQ_HOME"/plugins/*; do
          case ${plugin##*/} in
            rabbitmq_auth_backend_[cho]* | rabbitmq_auth_*_ldap-* | rabbitmq_aws-* | rabbitmq_*exchange-* | rabbitmq_*federation* | \
              rabbitmq_*mqtt* | rabbitmq_*stomp* | rabbitmq_peer_discovery_* | rabbitmq_prometheus-* | rabbitmq_sharding-* | \
              rabbitmq_shovel* | rabbitmq_*_management-* | rabbitmq_top-* | rabbitmq_tracing-* | rabbitmq_trust_store-*) ;;
            *) ln -s "$plugin" "$seen/plugins/" || exit 1 ;;
          esac
        done
      ); then RABBITMQ_HOME=$seen; fi
      # Erlang would read this file again, and then take paths with an umlaut for others.
      export RABBITMQ_CONF_ENV_FILE=/dev/null
    fi

    # There is no other node that would listen to ten heartbeats a second.
    SERVER_START_ARGS="-aten heartbeat_interval 60000"
  rabbitmq.conf: |
    # RabbitMQ's settings for AION, the same for the package, the container and Kubernetes. Every key exists in 3.10 and
    # in 4.3. AION checks them at its start and names what differs.

    # A microservice may think for long about one kanban: RabbitMQ's 30 minutes would close its channel. In ms: 7 days.
    consumer_timeout = 604800000

    # The quorum queues share one write-ahead log, and RabbitMQ holds its entries in memory until it is full. 16 MB instead of 512.
    raft.wal_max_size_bytes = 16777216

    # Senders are blocked before the disk is full, early enough for the log stream and the queues' segments to be written.
    disk_free_limit.absolute = 1GB

    # An absolute limit, so that a device with 8 GB keeps the rest for the microservices. Senders are blocked above it.
    vm_memory_high_watermark.absolute = 400MB
kind: ConfigMap
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: rabbitmq
    app.kubernetes.io/part-of: aion
  name: rabbitmq-6m7842d548
  namespace: prj
---
apiVersion: v1
data:
  redis.conf: |
    # Redis's settings for AION, the same for the package, the container and Kubernetes (Redis 7.0 to 8). Start it by start.sh.

    # Kept values survive a kill -9: each write is handed to the system before it is answered, and to the disk each second.
    appendonly yes
    appendfsync everysec
    save ""

    # Of what microservices keep here, that which ends soonest goes first. What has no end is never thrown away, as AION's own
    # static kanban; when only such is left, a write is refused.
    maxmemory 128mb
    maxmemory-policy volatile-ttl

    # Microservices, as those of the original, come without a password: all of database 0. AION's own keys are in database 1,
    # with a user of its own, whose password is made at the first start. start.sh limits the microservices' user, and switches it on.
    user default off nopass ~* &* +@all
  start.sh: |
    #!/bin/sh
    # start.sh FOLDER PORT [OPTION...]: runs AION's Redis with its data in FOLDER, and admits microservices once the data is loaded.
    # Redis 7.4 and 8.0, among others, replay the transactions in the append-only file with the permissions of the user `default`
    # (https://github.com/redis/redis/issues/14541). That user therefore starts with all permissions, but disabled.
    set -eu
    here=$(dirname "$0") folder=$1 port=$2
    shift 2
    password=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
    redis_admin() { REDISCLI_AUTH=$password redis-cli -e -p "$port" --user start "$@"; }

    admit_clients_when_loaded() {
      until redis_admin PING >/dev/null 2>&1; do
        kill -0 $$ 2>/dev/null || return 0
        sleep 0.1
      done
      # strays.lua moves AION's keys back from database 0, where a Redis that was started without this script may have put them. Run it only
      # once, because a microservice could otherwise use it to inject keys into AION's database.
      if [ ! -e "$folder/strays-returned" ] && redis_admin --eval "$here/strays.lua"; then
        sync "$folder"/appendonlydir/* && touch "$folder/strays-returned" || true
      fi
      redis_admin ACL SETUSER default on -@admin -select '+select|0' -move -copy -swapdb -flushall >/dev/null
      redis_admin ACL DELUSER start >/dev/null
    }

    (admit_clients_when_loaded &)
    exec redis-server "$here/redis.conf" --dir "$folder" --port "$port" "$@" \
      --user start on "#$(printf %s "$password" | sha256sum | cut -d' ' -f1)" '~*' +@all
  strays.lua: |
    -- Returns AION's keys from database 0, where a Redis that started without start.sh has replayed them, to database 1.
    -- AION has worked on since then, so what database 1 has counts as newer, unless the clock of a rule says otherwise.
    local call = redis.call
    local stray = 'aion:stray'

    local function mergeHash(key, command)
      local fields = call('HGETALL', stray)
      for i = 1, #fields, 2 do call(command, key, fields[i], fields[i + 1]) end
    end

    -- The fields of a rule belong together: one that is missing may be an alarm that was cleared.
    local function mergeRule(key)
      local function clock(hash) return tonumber(call('HGET', hash, 'now')) or 0 end
      local onlyStarted = call('HLEN', key) <= 4 -- kind, seed, now, version
      if onlyStarted or clock(stray) > clock(key) then mergeHash(key, 'HSET') end
    end

    -- A stream takes entries only in the order of their ids.
    local function mergeStream(key)
      local entries, order = {}, {}
      for _, stream in ipairs({stray, key}) do
        for _, entry in ipairs(call('XRANGE', stream, '-', '+')) do
          local place = string.format('%20s%20s', entry[1]:match('(%d+)-(%d+)')):gsub(' ', '0')
          if not entries[place] then order[#order + 1] = place end
          entries[place] = entry
        end
      end
      table.sort(order)
      call('DEL', key)
      for _, place in ipairs(order) do call('XADD', key, entries[place][1], unpack(entries[place][2])) end
    end

    local function bringBack(key)
      call('SELECT', 0)
      if call('MOVE', key, 1) == 1 then return end
      call('RENAME', key, stray)
      call('MOVE', stray, 1)
      call('SELECT', 1)
      local types = call('TYPE', stray).ok .. ' ' .. call('TYPE', key).ok
      if types == 'stream stream' then
        mergeStream(key)
      elseif types == 'hash hash' and key:find('^aion:{rules:') then
        mergeRule(key)
      elseif types == 'hash hash' then
        mergeHash(key, 'HSETNX')
      end
      call('DEL', stray)
    end

    -- The list of topics and the sum of their bytes follow from the streams.
    local function recountStatics(prefix)
      local bytes = 0
      call('DEL', prefix .. 'topics')
      for _, key in ipairs(call('KEYS', prefix .. 'topic:*')) do
        for _, entry in ipairs(call('XRANGE', key, '-', '+')) do
          bytes = bytes + #entry[2][2]
          call('SADD', prefix .. 'topics', key:sub(#prefix + #'topic:' + 1))
          call('PERSIST', key)
        end
      end
      call('SET', prefix .. 'bytes', bytes)
    end

    local count = 0
    for _, kind in ipairs({'{rules', '{static', 'history', 'cycles', 'snapshots'}) do
      call('SELECT', 0)
      for _, key in ipairs(call('KEYS', 'aion:' .. kind .. ':*')) do
        bringBack(key)
        count = count + 1
      end
    end
    call('SELECT', 1)
    for _, key in ipairs(call('KEYS', 'aion:{static:*}:bytes')) do
      if key:find('^[^}]*}:bytes$') then recountStatics(key:match('^[^}]*}:')) end
    end
    return 'Keys of AION that were returned from database 0: ' .. count
kind: ConfigMap
metadata:
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: redis-cluster
    app.kubernetes.io/part-of: aion
  name: redis-29mb6f5h6k
  namespace: prj
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-avis
    app.kubernetes.io/part-of: aion
  name: aion-avis
  namespace: prj
spec:
  ports:
  - name: http
    port: 11085
    targetPort: http
  - name: forward
    port: 24224
    targetPort: forward
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-avis
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-datasweeper
    app.kubernetes.io/part-of: aion
  name: aion-datasweeper
  namespace: prj
spec:
  ports:
  - name: http
    port: 11084
    targetPort: http
  - name: sweeper
    port: 8080
    targetPort: sweeper
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-datasweeper
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-kanban-replicator
    app.kubernetes.io/part-of: aion
  name: aion-kanban-replicator
  namespace: prj
spec:
  ports:
  - name: http
    port: 11082
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-kanban-replicator
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/part-of: aion
  name: aion-pods
  namespace: prj
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/part-of: aion
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-sendanything
    app.kubernetes.io/part-of: aion
  name: aion-sendanything
  namespace: prj
spec:
  ports:
  - name: http
    port: 11083
    targetPort: http
  - name: device
    port: 11012
    targetPort: device
  - name: original
    port: 11011
    targetPort: original
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-sendanything
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-servicebroker
    app.kubernetes.io/part-of: aion
  name: aion-servicebroker
  namespace: prj
spec:
  ports:
  - name: http
    port: 11080
    targetPort: http
  selector:
    aion.io/acts: "yes"
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-servicebroker
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-statuskanban
    app.kubernetes.io/part-of: aion
  name: aion-statuskanban
  namespace: prj
spec:
  ports:
  - name: grpc
    port: 11010
    targetPort: grpc
  - name: grpc-10000
    port: 10000
    targetPort: grpc
  - name: http
    port: 11081
    targetPort: http
  selector:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-statuskanban
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: mongo
    app.kubernetes.io/part-of: aion
  name: mongo
  namespace: prj
spec:
  ports:
  - name: mongo
    port: 27017
    targetPort: mongo
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: mongo
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: rabbitmq
    app.kubernetes.io/part-of: aion
  name: rabbitmq
  namespace: prj
spec:
  ports:
  - name: amqp
    port: 5672
    targetPort: amqp
  - name: management
    port: 15672
    targetPort: management
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: rabbitmq
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: redis-cluster
    app.kubernetes.io/part-of: aion
  name: redis-cluster
  namespace: prj
spec:
  ports:
  - name: redis
    port: 6379
    targetPort: redis
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: redis-cluster
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-avis
    app.kubernetes.io/part-of: aion
  name: aion-avis
  namespace: prj
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: aion-avis
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        aion.io/build: d96fae440be4fda2
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: aion-avis
        app.kubernetes.io/part-of: aion
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: AION_RABBITMQ_URL
          valueFrom:
            secretKeyRef:
              key: url
              name: aion-rabbitmq
        - name: AION_RABBITMQ_MANAGEMENT_URL
          valueFrom:
            secretKeyRef:
              key: management-url
              name: aion-rabbitmq
        - name: AION_MONGODB_URL
          value: mongodb://mongo:27017/aion
        - name: AION_API_ALLOWED_HOSTS
          value: aion-avis
        - name: AION_AVIS_BACKEND_GATEWAY_SERVICE_BROKER
          value: http://aion-servicebroker:11080
        - name: AION_AVIS_BACKEND_GATEWAY_STATUS_KANBAN
          value: http://aion-statuskanban:11081
        - name: AION_AVIS_BACKEND_GATEWAY_KANBAN_REPLICATOR
          value: http://aion-kanban-replicator:11082
        - name: AION_AVIS_BACKEND_GATEWAY_DATA_SWEEPER
          value: http://aion-datasweeper:11084
        - name: AION_AVIS_BACKEND_GATEWAY_SEND_ANYTHING
          value: http://aion-sendanything:11083
        - name: SECRETS_PLACE
          value: the key {} of the Secret aion-avis
        - name: KUBERNETES_NODE_ADDRESS
          valueFrom:
            fieldRef:
              fieldPath: status.hostIP
        - name: INFO_POD
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: INFO_NODE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        envFrom:
        - configMapRef:
            name: aion-settings
            optional: true
        - secretRef:
            name: aion-settings
            optional: true
        image: latonaio/aion-avis:1.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: actuator
          periodSeconds: 10
          timeoutSeconds: 5
        name: aion-avis
        ports:
        - containerPort: 11085
          name: http
        - containerPort: 11095
          name: actuator
        - containerPort: 24224
          name: forward
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: actuator
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 320Mi
          requests:
            cpu: 50m
            memory: 160Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 450
          httpGet:
            path: /actuator/health/startup
            port: actuator
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/aion/config
          name: home
          readOnly: true
          subPath: config
        - mountPath: /var/lib/aion/secrets
          name: secrets
          readOnly: true
        - mountPath: /var/lib/aion/token
          name: home
          readOnly: true
          subPath: token
        - mountPath: /var/lib/aion/audit
          name: home
          subPath: audit
        - mountPath: /var/lib/aion/avis
          name: home
          subPath: avis
        - mountPath: /var/lib/aion/web
          name: home
          subPath: web
        - mountPath: /var/lib/aion/Data
          name: home
          subPath: Data
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        runAsGroup: 10010
        runAsNonRoot: true
        runAsUser: 10010
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 40
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Exists
      volumes:
      - hostPath:
          path: /var/lib/aion/prj
          type: Directory
        name: home
      - name: secrets
        secret:
          optional: true
          secretName: aion-avis
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-datasweeper
    app.kubernetes.io/part-of: aion
  name: aion-datasweeper
  namespace: prj
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: aion-datasweeper
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        aion.io/build: 62fb5eb45b8a1f25
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: aion-datasweeper
        app.kubernetes.io/part-of: aion
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: AION_RABBITMQ_URL
          valueFrom:
            secretKeyRef:
              key: url
              name: aion-rabbitmq
        - name: AION_RABBITMQ_MANAGEMENT_URL
          valueFrom:
            secretKeyRef:
              key: management-url
              name: aion-rabbitmq
        - name: AION_DATA_SWEEPER_SWEEPER_ENABLED
          value: "true"
        - name: AION_API_ALLOWED_HOSTS
          value: aion-datasweeper
        - name: AION_DATA_SWEEPER_ERASE_SERVICE_BROKER
          value: http://aion-servicebroker:11080
        - name: AION_DATA_SWEEPER_ERASE_STATUS_KANBAN
          value: http://aion-statuskanban:11081
        - name: AION_DATA_SWEEPER_ERASE_KANBAN_REPLICATOR
          value: http://aion-kanban-replicator:11082
        - name: AION_DATA_SWEEPER_ERASE_AVIS_BACKEND
          value: http://aion-avis:11085
        - name: AION_REDIS_URL
          value: redis://redis-cluster:6379
        - name: SECRETS_PLACE
          value: the key {} of the Secret aion-datasweeper
        - name: INFO_POD
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: INFO_NODE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        envFrom:
        - configMapRef:
            name: aion-settings
            optional: true
        - secretRef:
            name: aion-settings
            optional: true
        image: latonaio/aion-datasweeper:1.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: actuator
          periodSeconds: 10
          timeoutSeconds: 5
        name: aion-datasweeper
        ports:
        - containerPort: 11084
          name: http
        - containerPort: 11094
          name: actuator
        - containerPort: 8080
          name: sweeper
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: actuator
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 320Mi
          requests:
            cpu: 50m
            memory: 160Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 450
          httpGet:
            path: /actuator/health/startup
            port: actuator
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/aion/config
          name: home
          readOnly: true
          subPath: config
        - mountPath: /var/lib/aion/token
          name: home
          readOnly: true
          subPath: token
        - mountPath: /var/lib/aion/audit
          name: home
          subPath: audit
        - mountPath: /var/lib/aion/Data
          name: home
          subPath: Data
        - mountPath: /var/lib/aion/secrets
          name: secrets
          readOnly: true
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        runAsGroup: 10010
        runAsNonRoot: true
        runAsUser: 10010
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 40
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Exists
      volumes:
      - hostPath:
          path: /var/lib/aion/prj
          type: Directory
        name: home
      - name: secrets
        secret:
          optional: true
          secretName: aion-datasweeper
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-kanban-replicator
    app.kubernetes.io/part-of: aion
  name: aion-kanban-replicator
  namespace: prj
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: aion-kanban-replicator
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        aion.io/build: 59248934dac67b19
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: aion-kanban-replicator
        app.kubernetes.io/part-of: aion
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: AION_RABBITMQ_URL
          valueFrom:
            secretKeyRef:
              key: url
              name: aion-rabbitmq
        - name: AION_RABBITMQ_MANAGEMENT_URL
          valueFrom:
            secretKeyRef:
              key: management-url
              name: aion-rabbitmq
        - name: AION_MONGODB_URL
          value: mongodb://mongo:27017/aion
        - name: AION_API_ALLOWED_HOSTS
          value: aion-kanban-replicator
        - name: INFO_POD
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: INFO_NODE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        envFrom:
        - configMapRef:
            name: aion-settings
            optional: true
        - secretRef:
            name: aion-settings
            optional: true
        image: latonaio/aion-kanban-replicator:1.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: actuator
          periodSeconds: 10
          timeoutSeconds: 5
        name: aion-kanban-replicator
        ports:
        - containerPort: 11082
          name: http
        - containerPort: 11092
          name: actuator
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: actuator
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 320Mi
          requests:
            cpu: 50m
            memory: 160Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 450
          httpGet:
            path: /actuator/health/startup
            port: actuator
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/aion/token
          name: home
          readOnly: true
          subPath: token
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        runAsGroup: 10010
        runAsNonRoot: true
        runAsUser: 10010
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 40
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Exists
      volumes:
      - hostPath:
          path: /var/lib/aion/prj
          type: Directory
        name: home
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-sendanything
    app.kubernetes.io/part-of: aion
  name: aion-sendanything
  namespace: prj
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: aion-sendanything
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        aion.io/build: 07db4e1032bdf841
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: aion-sendanything
        app.kubernetes.io/part-of: aion
    spec:
      automountServiceAccountToken: true
      containers:
      - env:
        - name: AION_RABBITMQ_URL
          valueFrom:
            secretKeyRef:
              key: url
              name: aion-rabbitmq
        - name: AION_RABBITMQ_MANAGEMENT_URL
          valueFrom:
            secretKeyRef:
              key: management-url
              name: aion-rabbitmq
        - name: AION_API_ALLOWED_HOSTS
          value: aion-sendanything
        - name: AION_SEND_ANYTHING_BROKER_URL
          value: http://aion-servicebroker:11080
        - name: AION_SEND_ANYTHING_API_URL
          value: http://aion-avis:11085
        - name: AION_REDIS_URL
          value: redis://redis-cluster:6379
        - name: SECRETS_PLACE
          value: the key {} of the Secret aion-sendanything
        - name: INFO_POD
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: INFO_NODE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        envFrom:
        - configMapRef:
            name: aion-settings
            optional: true
        - secretRef:
            name: aion-settings
            optional: true
        image: latonaio/aion-sendanything:1.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: actuator
          periodSeconds: 10
          timeoutSeconds: 5
        name: aion-sendanything
        ports:
        - containerPort: 11083
          name: http
        - containerPort: 11093
          name: actuator
        - containerPort: 11012
          name: device
        - containerPort: 11011
          name: original
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: actuator
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 320Mi
          requests:
            cpu: 50m
            memory: 160Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 450
          httpGet:
            path: /actuator/health/startup
            port: actuator
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/aion/config
          name: home
          readOnly: true
          subPath: config
        - mountPath: /var/lib/aion/token
          name: home
          readOnly: true
          subPath: token
        - mountPath: /var/lib/aion/audit
          name: home
          subPath: audit
        - mountPath: /var/lib/aion/Data
          name: home
          subPath: Data
        - mountPath: /var/lib/aion/devices
          name: home
          subPath: devices
        - mountPath: /var/lib/aion/programs
          name: home
          subPath: programs
        - mountPath: /var/lib/aion/notices
          name: home
          subPath: notices
        - mountPath: /var/lib/aion/secrets
          name: secrets
          readOnly: true
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        runAsGroup: 10010
        runAsNonRoot: true
        runAsUser: 10010
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: aion-sendanything
      terminationGracePeriodSeconds: 40
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Exists
      volumes:
      - hostPath:
          path: /var/lib/aion/prj
          type: Directory
        name: home
      - name: secrets
        secret:
          optional: true
          secretName: aion-sendanything
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-servicebroker
    app.kubernetes.io/part-of: aion
  name: aion-servicebroker
  namespace: prj
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: aion-servicebroker
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        aion.io/build: 2ab59ca75e0bec62
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: aion-servicebroker
        app.kubernetes.io/part-of: aion
    spec:
      automountServiceAccountToken: true
      containers:
      - env:
        - name: REPOSITORY_PREFIX
          value: latonaio
        - name: AION_RABBITMQ_URL
          valueFrom:
            secretKeyRef:
              key: url
              name: aion-rabbitmq
        - name: AION_RABBITMQ_MANAGEMENT_URL
          valueFrom:
            secretKeyRef:
              key: management-url
              name: aion-rabbitmq
        - name: AION_REDIS_URL
          value: redis://redis-cluster:6379
        - name: AION_MONGODB_URL
          value: mongodb://mongo:27017/aion
        - name: AION_SERVICE_BROKER_KANBAN_ADDR
          value: aion-statuskanban:10000
        - name: AION_SERVICE_BROKER_KANBAN_URL
          value: http://aion-statuskanban:11081
        - name: AION_SERVICE_BROKER_HEALTH_URL
          value: http://aion-sendanything:11083
        - name: AION_API_ALLOWED_HOSTS
          value: aion-servicebroker
        - name: AION_SERVICE_BROKER_RUNTIME
          value: kubernetes
        - name: AION_SERVICE_BROKER_KUBERNETES_NODE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: AION_SERVICE_BROKER_KUBERNETES_NODE_ADDRESS
          valueFrom:
            fieldRef:
              fieldPath: status.hostIP
        - name: AION_SERVICE_BROKER_LEADER_ELECTION_ENABLED
          value: "true"
        - name: AION_SERVICE_BROKER_LEADER_ELECTION_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: REGISTRY_SECRET
          value: dockerhub
        - name: SECRETS_MOUNT
          value: /etc/aion-secrets
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SECRETS_PLACE
          value: the key {} of the Secret aion-secrets, or to /var/lib/aion/$(POD_NAMESPACE)/secrets/{}
            on the node (owner 10010, mode 0600)
        - name: INFO_POD
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: INFO_NODE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        envFrom:
        - configMapRef:
            name: aion-settings
            optional: true
        - secretRef:
            name: aion-settings
            optional: true
        image: latonaio/aion-servicebroker:1.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: actuator
          periodSeconds: 10
          timeoutSeconds: 5
        name: aion-servicebroker
        ports:
        - containerPort: 11080
          name: http
        - containerPort: 11090
          name: actuator
        - containerPort: 11110
          name: original
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: actuator
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 320Mi
          requests:
            cpu: 50m
            memory: 200Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 450
          httpGet:
            path: /actuator/health/startup
            port: actuator
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/aion
          name: home
        - mountPath: /etc/aion-secrets
          name: secrets
          readOnly: true
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      initContainers:
      - command:
        - sh
        - -ec
        - |
          [ -z "$RABBITMQ" ] || [ -z "$REDIS" ] || exit 0
          random() { od -An -N"$1" -tx1 /dev/urandom | tr -d ' \n'; }
          . /app/secret.sh
          secrets=$(new_secret aion-rabbitmq && new_secret aion-redis)
          printf '%s\n' "$secrets" | java -XX:TieredStopAtLevel=1 -cp @/app/jib-classpath-file io.aion.broker.kubernetes.MissingSecrets
        env:
        - name: namespace
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: RABBITMQ
          valueFrom:
            secretKeyRef:
              key: url
              name: aion-rabbitmq
              optional: true
        - name: REDIS
          valueFrom:
            secretKeyRef:
              key: url
              name: aion-redis
              optional: true
        image: latonaio/aion-servicebroker:1.0
        imagePullPolicy: IfNotPresent
        name: passwords
        resources:
          limits:
            memory: 320Mi
          requests:
            cpu: 50m
            memory: 200Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      securityContext:
        runAsGroup: 10010
        runAsNonRoot: true
        runAsUser: 10010
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: aion-servicebroker
      terminationGracePeriodSeconds: 40
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Exists
      volumes:
      - hostPath:
          path: /var/lib/aion/prj
          type: Directory
        name: home
      - name: secrets
        secret:
          optional: true
          secretName: aion-secrets
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: service
    app.kubernetes.io/name: aion-statuskanban
    app.kubernetes.io/part-of: aion
  name: aion-statuskanban
  namespace: prj
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: service
      app.kubernetes.io/name: aion-statuskanban
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        aion.io/build: df32eb983fa61590
      labels:
        app.kubernetes.io/component: service
        app.kubernetes.io/name: aion-statuskanban
        app.kubernetes.io/part-of: aion
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: AION_RABBITMQ_URL
          valueFrom:
            secretKeyRef:
              key: url
              name: aion-rabbitmq
        - name: AION_RABBITMQ_MANAGEMENT_URL
          valueFrom:
            secretKeyRef:
              key: management-url
              name: aion-rabbitmq
        - name: AION_REDIS_URL
          valueFrom:
            secretKeyRef:
              key: url
              name: aion-redis
        - name: AION_API_ALLOWED_HOSTS
          value: aion-statuskanban
        - name: INFO_POD
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: INFO_NODE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        envFrom:
        - configMapRef:
            name: aion-settings
            optional: true
        - secretRef:
            name: aion-settings
            optional: true
        image: latonaio/aion-statuskanban:1.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /actuator/health/liveness
            port: actuator
          periodSeconds: 10
          timeoutSeconds: 5
        name: aion-statuskanban
        ports:
        - containerPort: 11081
          name: http
        - containerPort: 11091
          name: actuator
        - containerPort: 11010
          name: grpc
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: actuator
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            memory: 2048Mi
          requests:
            cpu: 50m
            memory: 160Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 450
          httpGet:
            path: /actuator/health/startup
            port: actuator
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /var/lib/aion/config
          name: home
          readOnly: true
          subPath: config
        - mountPath: /var/lib/aion/token
          name: home
          readOnly: true
          subPath: token
        - mountPath: /var/lib/aion/audit
          name: home
          subPath: audit
        - mountPath: /var/lib/aion/Data
          name: home
          subPath: Data
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        runAsGroup: 10010
        runAsNonRoot: true
        runAsUser: 10010
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 40
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Exists
      volumes:
      - hostPath:
          path: /var/lib/aion/prj
          type: Directory
        name: home
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: mongo
    app.kubernetes.io/part-of: aion
  name: mongo
  namespace: prj
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/name: mongo
  serviceName: mongo
  template:
    metadata:
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/name: mongo
        app.kubernetes.io/part-of: aion
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - mongod
        - --dbpath
        - /data/db
        - --bind_ip_all
        - --wiredTigerCacheSizeGB
        - "0.25"
        image: mongo:8.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 20
          tcpSocket:
            port: mongo
          timeoutSeconds: 5
        name: mongo
        ports:
        - containerPort: 27017
          name: mongo
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: mongo
          timeoutSeconds: 5
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 50m
            memory: 192Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 150
          periodSeconds: 2
          tcpSocket:
            port: mongo
        volumeMounts:
        - mountPath: /data/db
          name: data
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      initContainers:
      - command:
        - sh
        - -c
        - |
          grep -qE '^flags.* avx( |$)|^Features.* (fphp|dcpop|sha3|sm3|sm4|asimddp|sha512|sve)( |$)' /proc/cpuinfo && exit 0
          echo "This node's processor has neither AVX nor ARMv8.2, which MongoDB 8.0 needs."
          echo 'k8s/components/mongo-4.4 is the last MongoDB for it, k8s/components/ferretdb takes its place (WITH= at make build-*).'
          exit 1
        image: mongo:8.0
        imagePullPolicy: IfNotPresent
        name: processor
        resources:
          limits:
            memory: 64Mi
          requests:
            cpu: 10m
            memory: 16Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        terminationMessagePolicy: FallbackToLogsOnError
      securityContext:
        runAsGroup: 10010
        runAsNonRoot: true
        runAsUser: 10010
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Exists
      volumes:
      - hostPath:
          path: /var/lib/aion/prj/volumes/mongo
          type: Directory
        name: data
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: rabbitmq
    app.kubernetes.io/part-of: aion
  name: rabbitmq
  namespace: prj
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/name: rabbitmq
  serviceName: rabbitmq
  template:
    metadata:
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/name: rabbitmq
        app.kubernetes.io/part-of: aion
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - bash
        - /etc/rabbitmq/container.sh
        env:
        - name: HOME
          value: /var/lib/rabbitmq
        - name: RABBITMQ_CONF_ENV_FILE
          value: /etc/rabbitmq/rabbitmq-env.conf
        - name: RABBITMQ_LOGS
          value: '-'
        - name: RABBITMQ_NODENAME
          value: rabbit@localhost
        image: rabbitmq:4.3-management
        imagePullPolicy: IfNotPresent
        livenessProbe:
          exec:
            command:
            - sh
            - -c
            - |
              erl_call -timeout 5 -sname rabbit@localhost -a 'erlang whereis [ra_log_wal]' | grep -q '^<' ||
                PATH=/usr/lib/rabbitmq/bin:/opt/rabbitmq/sbin:$PATH exec rabbitmqctl -q eval 'true = is_pid(whereis(ra_log_wal)).'
          failureThreshold: 3
          periodSeconds: 60
          timeoutSeconds: 60
        name: rabbitmq
        ports:
        - containerPort: 5672
          name: amqp
        - containerPort: 15672
          name: management
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: amqp
          timeoutSeconds: 5
        resources:
          limits:
            memory: 768Mi
          requests:
            cpu: 100m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          periodSeconds: 2
          tcpSocket:
            port: amqp
        volumeMounts:
        - mountPath: /var/lib/rabbitmq
          name: data
        - mountPath: /etc/rabbitmq
          name: settings
          readOnly: true
        - mountPath: /var/lib/aion/notices
          name: notices
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        runAsGroup: 10010
        runAsNonRoot: true
        runAsUser: 10010
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Exists
      volumes:
      - hostPath:
          path: /var/lib/aion/prj/volumes/rabbitmq
          type: Directory
        name: data
      - name: settings
        projected:
          sources:
          - configMap:
              items:
              - key: rabbitmq.conf
                path: rabbitmq.conf
              - key: rabbitmq-env.conf
                path: rabbitmq-env.conf
              - key: enabled_plugins
                path: enabled_plugins
              - key: container.sh
                path: container.sh
              - key: boot.sh
                path: boot.sh
              - key: before-boot.script
                path: before-boot.script
              - key: after-boot.script
                path: after-boot.script
              - key: kubernetes.conf
                path: conf.d/20-kubernetes.conf
              name: rabbitmq-6m7842d548
          - secret:
              items:
              - key: definitions.json
                path: definitions.json
              name: aion-rabbitmq
      - hostPath:
          path: /var/lib/aion/prj/notices
          type: Directory
        name: notices
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/name: redis-cluster
    app.kubernetes.io/part-of: aion
  name: redis-cluster
  namespace: prj
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/name: redis-cluster
  serviceName: redis-cluster
  template:
    metadata:
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/name: redis-cluster
        app.kubernetes.io/part-of: aion
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - sh
        - -c
        - |
          cd /data
          manifest=appendonlydir/appendonly.aof.manifest
          if [ -f $manifest ] && ! redis-check-aof $manifest >/dev/null; then
            echo "Redis's last file is damaged. It is cut off before the fault. The files as they were: /data/appendonlydir.damaged"
            rm -rf appendonlydir.damaged && cp -R appendonlydir appendonlydir.damaged && echo y | redis-check-aof --fix $manifest
          fi
          exec sh /etc/aion-redis/start.sh /data 6379 --include /etc/aion-redis/user.conf --bind "*" --protected-mode no
        image: redis:8.2
        imagePullPolicy: IfNotPresent
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 20
          tcpSocket:
            port: redis
          timeoutSeconds: 5
        name: redis-cluster
        ports:
        - containerPort: 6379
          name: redis
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: redis
          timeoutSeconds: 5
        resources:
          limits:
            memory: 192Mi
          requests:
            cpu: 20m
            memory: 32Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - redis-cli
            - -e
            - ping
          failureThreshold: 150
          periodSeconds: 2
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/aion-redis
          name: settings
          readOnly: true
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      securityContext:
        runAsGroup: 10010
        runAsNonRoot: true
        runAsUser: 10010
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Exists
      volumes:
      - hostPath:
          path: /var/lib/aion/prj/volumes/redis
          type: Directory
        name: data
      - name: settings
        projected:
          sources:
          - configMap:
              name: redis-29mb6f5h6k
          - secret:
              items:
              - key: user.conf
                path: user.conf
              name: aion-redis
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/part-of: aion
  name: aion-servers
  namespace: prj
spec:
  maxUnavailable: 100%
  selector:
    matchLabels:
      app.kubernetes.io/component: server
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/part-of: aion
  name: aion-rabbitmq
  namespace: prj
spec:
  ingress:
  - from:
    - podSelector: {}
    ports:
    - port: amqp
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: service
    ports:
    - port: management
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rabbitmq
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/part-of: aion
  name: aion-services
  namespace: prj
spec:
  ingress:
  - from:
    - podSelector: {}
    ports:
    - port: http
      protocol: TCP
    - port: grpc
      protocol: TCP
    - port: device
      protocol: TCP
    - port: original
      protocol: TCP
    - port: sweeper
      protocol: TCP
    - port: forward
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          app.kubernetes.io/part-of: aion
    ports:
    - port: device
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: aion-servicebroker
    ports:
    - port: actuator
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/part-of: aion
  name: aion-stores
  namespace: prj
spec:
  ingress:
  - from:
    - podSelector: {}
    ports:
    - port: redis
      protocol: TCP
    - port: mongo
      protocol: TCP
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - redis-cluster
      - mongo
  policyTypes:
  - Ingress
  - Egress
