# shellcheck shell=bash disable=SC2154 # of benchmarks/pods
# Two workers while their master's node is unplugged: the cluster's other node, and a device with the package in a network namespace, which
# loses its power meanwhile. Each runs a pipeline that also sends to the master. Sourced by benchmarks/pods after cut.sh.
# AION_BENCH_ALONE is the time without the master in seconds (1800). Needs socat and the distribution's RabbitMQ and Redis.

alone=${AION_BENCH_ALONE:-1800} shop=aion-shop-$$ relay=''

in_shop() { ip netns exec "$shop" "$@"; }
on_master() { "$here/aionctl" "$@" --url "http://127.0.0.1:$forwarded" --token-file "$work/master.token" --timeout 60s; }
on_shop() { in_shop "$work/package/bin/aionctl" "$@" --token-file "$work/shop/token" --timeout 60s; }

# package_up: the shop reaches only a relay to the master's port for devices, as behind a router. The addresses are of the range
# that is reserved for benchmarks.
package_up() {
  mkdir "$work/package" "$work/shop"
  quietly "$here/package"
  tar -xzf "$project/$(sed -n 's|.* \(target/.*\.tar\.gz\):.*|\1|p' "$work/said")" -C "$work/package" --strip-components 1
  ip netns add "$shop"
  ip link add "shop$$" type veth peer name lan netns "$shop"
  ip address add 198.18.0.1/30 dev "shop$$"
  ip link set "shop$$" up
  ip -n "$shop" address add 198.18.0.2/30 dev lan
  ip -n "$shop" link set lan up
  ip -n "$shop" link set lo up
  socat TCP-LISTEN:31112,bind=198.18.0.1,fork,reuseaddr \
    "TCP:$(k get node master -o 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}'):31012,connect-timeout=5" 2>/dev/null &
  relay=$!
  power_on
  until_true 180 on_shop get services >/dev/null 2>&1 || bad "$(cat "$work/shop.log")"
}
# What aion.service starts.
power_on() { (AION_SETTINGS=$work/none in_shop "$work/package/scripts/service" "$work/shop" >>"$work/shop.log" 2>&1 &); }
power_off() { ip netns pids "$shop" | xargs -r kill -KILL 2>/dev/null || true; }
shop_is_off() { power_off && [ -z "$(ip netns pids "$shop")" ]; }
package_down() {
  [ -n "$relay" ] || return 0
  kill "$relay" || true
  until_true 10 shop_is_off || true
  ip link del "shop$$"
  ip netns del "$shop"
}

in_package() { { cat "$work/shop/Data/shop-$1" 2>/dev/null || true; } | wc -l; }
collected() { on master sh -c "cut -d' ' -f2 /var/lib/aion/prj/Data/collector_1/handled | sort -u | wc -l"; }
more_than() { [ "$("${@:2}")" -gt "$1" ]; }

# rates SECONDS: kanban a second that the node's and the package's own pipeline handle.
rates() {
  local node package since=$EPOCHREALTIME
  node=$(lines sink_1/handled) package=$(in_package sink_1/handled)
  sleep "$1"
  awk -v n=$(($(lines sink_1/handled) - node)) -v p=$(($(in_package sink_1/handled) - package)) -v since="$since" -v now="$EPOCHREALTIME" \
    'BEGIN { printf "%.1f; %.1f", n / (now - since), p / (now - since) }'
}
# Not through kubectl port-forward, which ends with the node's network.
workers() { curl -s -m 2 -H 'Host: aion-avis' -H "@$work/master.header" "$master_url/api/workers"; }
# one_picture: both run their part, and the master's news of both are less than 10 s old.
one_picture() { [ "$(workers | grep -oE '"state":"current"|"ageMs":[0-9]{1,4}[,}]' | wc -l)" = 4 ]; }

pods_alone() {
  local master_url code program before first second since count rebooted picture sent
  master_url=http://$(k get service aion-avis -o 'jsonpath={.spec.clusterIP}'):11085
  on master cat /var/lib/aion/prj/token >"$work/master.token"
  echo "Authorization: Bearer $(cat "$work/master.token")" >"$work/master.header"
  parts_onto master collector
  parts_onto worker source sink
  quietly on worker "$here/k8s" directories --host worker
  quietly aion build-worker HOST=worker WITH=ferretdb
  quietly aion apply-worker HOST=worker LOAD="$cluster/load -n worker"
  has "$(cat "$work/said")" "worker has joined the master"
  package_up
  forward aion-avis 11085
  code=$(on_master device invite --address 198.18.0.1:31112 2>"$work/said") || bad "$(cat "$work/said")"
  quietly on_shop device join "$code" --manage --name shop
  program="java, -Xmx32m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, '$project/testing/system-tests/target/test-classes:$project/benchmarks/target/runtime/*'"
  quietly on_master apply -f - <<Y
deviceName: master
microservices:
  collector: {$(part Sink), always: yes}
  source: {$(part Source), targetNode: worker, startup: yes, always: yes, env: {PER_SECOND: 10}, nextService: {default: [{name: sink}, {name: collector}]}}
  sink: {$(part Sink), targetNode: worker, always: yes}
  shop-source: {command: [$program, io.aion.system.parts.Source], targetNode: shop, startup: yes, always: yes, env: {PER_SECOND: 10},
    nextService: {default: [{name: shop-sink}, {name: collector}]}}
  shop-sink: {command: [$program, io.aion.system.parts.Sink], targetNode: shop, always: yes}
Y
  until_true 300 more_than 100 lines sink_1/handled || bad "$(workers)" "$(w get pods)"
  until_true 300 more_than 100 in_package sink_1/handled || bad "$(workers)" "$(on_shop get services)"
  until_true 120 one_picture || bad "$(workers)"
  before=$(rates 30)

  "$cluster/node" master unplug
  first=$(rates $((alone / 2)))
  until_true 10 shop_is_off
  since=$SECONDS count=$(in_package sink_1/handled)
  power_on
  until_true 300 more_than $((count + 10)) in_package sink_1/handled || bad "$(cat "$work/shop.log")"
  rebooted=$((SECONDS - since))
  second=$(rates $((alone / 2)))
  "$cluster/node" master plug
  since=$SECONDS
  until_true 300 one_picture || bad "$(k get pods)" "$(workers)"
  picture=$((SECONDS - since))

  on worker touch "$data/source_1/stop"
  touch "$work/shop/Data/shop-source_1/stop"
  until_true 60 source_done
  until_true 60 test -e "$work/shop/Data/shop-source_1/done"
  sent=$(($(lines source_1/confirmed) + $(in_package source_1/confirmed)))
  until_true 900 more_than $((sent - 1)) collected || bad "$(collected) of $sent have reached the master" "$(workers)"
  echo "| the master unplugged for $alone s; a node, and a device with the package | |"
  echo "|---|---|"
  echo "| kanban a second before | $before |"
  echo "| without the master | $first |"
  echo "| the package's device is killed and started: its pipeline flows after | $rebooted s |"
  echo "| kanban a second from then on | $second |"
  echo "| the master is back: it shows both with fresh health after | $picture s |"
  echo "| it has all $sent kanban that were sent to it after | $((SECONDS - since)) s |"
}
