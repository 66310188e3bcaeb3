# shellcheck shell=bash
# Tests the Debian package on fresh machines with systemd and without internet, using the commands of README and the manual.
# Sourced by scripts/system-test, which runs these checks in sequence. The machines are:
#
#   1  Debian 13: the shop, whose alarm must survive every step    3  Debian 13: replaces the shop
#   2  Debian 12: becomes the shop's master                        4  Debian 13: starts with the last release
# shellcheck disable=SC2016,SC2034 # variables of the machines' shells; `m` is for machines.sh

# The newest of the recorded releases. A clone that lacks their commits gets a name that matches no commit.
last_release=$(basename -s .json.xz "$project"/testing/releases/recorded/*.json.xz |
  git -C "$project" rev-list --no-walk --ignore-missing --abbrev-commit --abbrev=8 --stdin 2>/dev/null | sed -n 1p) || true
last_release=${last_release:-of-the-last-release}

# Copies the packages under the names that the manual uses.
the_machines_get_the_packages() {
  local share=$own/machines/share
  mkdir -p "$share"
  cp "$deb" "$share/aion_VERSION_amd64.deb"
  cp "$archive" "$share/aion-1.3.0.tar.gz"
  awk '/^```$/ { exit } on { print } /^```yaml/ { on = 1 }' "$project/README.md" >"$share/services.yml"
  { echo "deviceName: shop" && sed 's/for: 10m/for: 1s/' "$share/services.yml"; } >"$share/shop.yml"
  echo "open sesame" >"$share/my-passphrase"
  chmod -R a+rX "$share"
}

installs() {
  typed "$(from_page README.md 'sudo apt install ./aion')"
  typed "$(from_page docs/operating/package.md 'sudo systemctl disable')"
  same "$(shell 'ss -Hltn' | grep -vE '127.0.0.1|::1')" ""
}

in_terminal() { typed "systemd-run -u terminal --uid user --same-dir -p KillMode=mixed -p KillSignal=INT -E AION_READY_LIMIT=600 $1"; }

follows_readme() { # SUITE
  new_machine "$1"
  installs
  in_terminal "$(from_page README.md 'aion run')"
  the_screen_shows 3.25
  typed 'systemctl stop terminal'
  typed "$(from_page README.md 'sudo systemctl enable' 'sudo aionctl apply')"
  the_screen_shows 4.25
  same "$(shell 'ps -C java -o user=' | sort -u)" aion
}
readme_gives_the_fridges_on_debian_13() { m=1 && follows_readme trixie; }
readme_gives_the_fridges_on_debian_12() { m=2 && follows_readme bookworm; }

reading() { echo "mosquitto_pub -t shop/$1 -m '{\"fridge\": \"$1\", \"temp\": $2}'"; }
the_screen_shows() { # TEMPERATURE
  prints "$(reading f01 "$1"); $(declare -f ask_as_the_screen); ask_as_the_screen" "f01.*${1/./\\.}"
  prints 'curl -fsS localhost:8100' '<script.*assets/'
}
# Requests the screen's data over the page's WebSocket, with one text frame whose mask is all zeros.
ask_as_the_screen() {
  exec 3<>/dev/tcp/127.0.0.1/8100
  printf '%s\r\n' 'GET /aion/socket HTTP/1.1' 'Host: localhost:8100' 'Connection: Upgrade' 'Upgrade: websocket' 'Sec-WebSocket-Version: 13' \
    'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==' '' >&3
  read -r _ <&3
  printf '\x81\x8d\0\0\0\0{"show":true}' >&3
  timeout 2 cat <&3 | tr -cd '[:print:]'
}

raises_an_alarm() {
  typed 'aionctl apply -f shop.yml --timeout 2m'
  prints "$(reading f07 9); $(api_call board/alarms)" 'f07 has 9'
  # Redis 8.0 replayed a cache write followed by a transaction of AION incorrectly, so this triggers that sequence.
  typed "$cache set mine:last 1 ex 600; $(api_call static/orders) -f --json '{\"order\": 17}'; aionctl alarm seen warm f07 --timeout 2m"
  keeps_its_state
}
cache='redis-cli -p $(sed -n s/^redis=//p /var/lib/aion/servers/ports)'
# No further reading of f07 is sent, so these results can come only from stored state.
keeps_its_state() {
  prints "$(api_call board/alarms) | jq -r '.[] | select(.seen) | .state + \" \" + .text'" '^raised f07 has 9'
  prints "$(api_call static/orders)" '"order":17'
}

a_seen_alarm_outlasts_a_write_to_the_cache_and_a_power_cut() {
  m=1
  raises_an_alarm
  machine cut 1 && machine boot 1
  the_screen_shows 5.25
  keeps_its_state
}

it_outlasts_a_rewrite_of_the_file_of_redis_and_a_reboot() {
  m=1
  typed "$cache"' --user aion --pass $(cat /var/lib/aion/servers/secret) bgrewriteaof'
  prints 'cat /var/lib/aion/servers/redis/appendonlydir/*.manifest' 'seq [2-9] type b'
  reboots
  keeps_its_state
}

damaged_data_go_aside_and_come_back_as_the_manual_says() {
  m=1
  typed 'cd /var/lib/aion/servers; echo nonsense >>redis/appendonlydir/appendonly.aof.manifest; kill -KILL $(cut -d" " -f1 run/redis.pid)'
  prints 'cat /var/lib/aion/notices/repaired.redis' 'has started empty'
  typed 'sed -i /nonsense/d /var/lib/aion/servers/redis/*.damaged-*/*.manifest'
  typed "$(from_page docs/operating/recovery.md 'sudo systemctl stop' 'sudo systemctl start' | sed 's|rabbitmq/data|redis/appendonlydir|g; s/TIME/*/')"
  keeps_its_state
}

the_shop_joins_a_master() {
  m=2
  typed 'printf "deviceName: office\nmicroservices: {}\n" | aionctl apply -f - --timeout 2m; aionctl device invite --address 10.77.0.2 >code'
  m=1 typed 'aionctl device join $(cat code) --manage --timeout 2m'
  prints "$(api_call workers)" '"shop"'
  typed 'sed "s/^deviceName: shop/deviceName: office/; s/^    readyMade:/    targetNode: shop\n&/; /^pages:/,\$d" shop.yml >office.yml
    aionctl apply -f office.yml --timeout 2m'
  prints "$(api_call workers)" '"state":"current"'
}

the_alarm_outlasts_an_upgrade_from_the_master_with_a_reboot_in_it() {
  m=2
  typed "$(from_page docs/operating/upgrade.md 'sudo install')"
  typed '{ cat office.yml; echo "aionArchives: aion-1.3.0"; } | aionctl apply -f - --timeout 5m'
  m=1
  prints 'cat /var/lib/aion/upgrades/running' '^[0-9a-f]{64}$'
  reboots
  prints 'cat /var/lib/aion/upgrades/proven' '^[0-9a-f]{64}$'
  prints 'ps -C java -o args=' '/upgrades/.*all-in-one'
  keeps_its_state
}

a_nightly_backup_brings_the_alarm_to_a_second_machine() {
  m=1
  refused shell 'systemctl start aion-backup'
  prints 'cat /var/lib/aion/notices/backup-failed' passphrase
  typed "$(from_page docs/operating/backup.md 'sudo -u aion mkdir' 'sudo systemctl enable')"
  typed 'echo "# of the shop" >>/etc/aion/aion.properties; systemctl start aion-backup; cp $(ls -t /var/lib/aion/backups/* | head -n 1) FILE'
  machine remove 1
  m=3
  new_machine trixie
  installs
  typed "ln -s /share /mnt/stick; $(from_page docs/operating/backup.md 'sudo aion restore') <my-passphrase"
  typed 'grep "of the shop" /etc/aion/aion.properties'
  prints 'cat /var/lib/aion/upgrades/proven' '^[0-9a-f]{64}$'
  m=2 prints "$(api_call workers)" '"state":"current"'
  keeps_its_state
  machine remove 2 && machine remove 3
}

# clone_last_release FOLDER: checks out the last release. Reuses an existing clone, including what another suite has built in it.
clone_last_release() {
  [ -d "$1" ] || git clone -q --no-checkout "$project" "$1"
  git -C "$1" checkout -q "$last_release"
}

the_last_release_is_packaged() {
  local clone=$project/.run/released/$last_release
  if ! compgen -G "$clone/target/aion_*.deb" >/dev/null; then
    clone_last_release "$clone"
    JAVA_HOME=$("$here/jdk") "$clone/scripts/package"
  fi
  install -m 644 "$clone"/target/aion_*.deb "$own/machines/share/released.deb"
}

an_upgrade_from_the_last_release_keeps_alarm_kanban_log_and_settings() {
  local revisions
  m=4
  new_machine trixie
  # Creates the folders that AION on Kubernetes leaves on a node. The last release also needs that folder to start.
  typed 'install -d -o 10010 -g 10010 /var/lib/aion/prj /var/lib/aion/prj/volumes; apt install ./released.deb
    systemctl disable --now rabbitmq-server redis-server; echo "# mine" >>/etc/aion/aion.properties; systemctl enable --now aion
    sed -i "/^microservices:/a\  late: {command: [sleep, 10000]}" shop.yml'
  raises_an_alarm
  typed 'aionctl send late --metadata "{}" --timeout 2m'
  revisions=$(shell "$(api_call file/revisions) | jq -c 'map(.id)'")
  typed 'apt install -o Dpkg::Options::=--force-confold ./aion_VERSION_amd64.deb; systemctl is-active aion; grep mine /etc/aion/aion.properties'
  keeps_its_state
  prints 'aionctl get services -o json' '"waiting" : 1'
  prints "$(api_call 'kanban?service=warm')" f07
  same "$(shell "$(api_call file/revisions) | jq -c 'map(.id)'")" "$revisions"
  the_screen_shows 6.25
}

a_restart_on_a_full_disk_loses_no_kanban() {
  m=4
  typed 'systemctl stop aion; cd /var/lib; mv aion large; mkdir aion; mount -t tmpfs -o size=2g small aion; cp -a large/. aion; systemctl start aion'
  typed 'aionctl send late --metadata "{}" --timeout 2m'
  # Takes the last 200 MB at no more than 50 MB a second.
  typed 'cd /var/lib/aion; fallocate -l $(($(df -k --output=avail . | tail -n 1) - 200000))K video
    while head -c 5MB /dev/zero >>video; do sleep 0.1; done'
  prints 'aionctl get health' 'AION has stopped RabbitMQ'
  # The restart releases the package's reserve, so RabbitMQ runs again before the disk is freed.
  typed 'systemctl restart aion; test ! -e /var/lib/aion/servers/run/no-space'
  typed 'rm /var/lib/aion/video'
  prints 'aionctl get services -o json' '"waiting" : 2'
  keeps_its_state
  typed 'systemctl stop aion; cd /var/lib; umount aion; mv -T large aion; systemctl start aion'
}

the_upgraded_package_runs_the_plant() {
  local query='sudo -u user sqlite3 -readonly /home/user/.local/state/aion/examples/plant'
  m=4
  typed 'systemctl stop aion'
  in_terminal "$(from_page docs/guides/plant.md 'aion example plant')"
  prints "$query/plant.db 'select count(distinct plc) from history'" '^50$'
  prints "$query/alarms.db 'select event, alarm from journal' | grep -v 'does not answer'" '^raised.*plc-07'
  typed 'systemctl stop terminal; systemctl start aion'
  keeps_its_state
}

removing_leaves_the_data_and_purging_takes_them() {
  m=4
  typed 'apt remove aion; test -s /var/lib/aion/config/services.yml; test -s /etc/aion/aion.properties'
  same "$(shell 'ps -u aion -o args=')" ""
  typed 'apt purge aion; test ! -e /etc/aion; test ! -e /usr/lib/aion; ! getent passwd aion'
  same "$(shell 'ls -A /var/lib/aion; stat -c %u /var/lib/aion/prj/volumes' | xargs)" "prj 10010"
}
