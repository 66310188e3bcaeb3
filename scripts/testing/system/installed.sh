# shellcheck shell=bash
# The packages as users have them: the archive beside neither JDK nor clone; the Debian package on a Debian of its own, with
# systemd. Sourced by scripts/system-test, whose checks follow one another.

box=aion-package-test-$$

packages_are_made() {
  "$here/package" 2>"$own/made" || bad "$(cat "$own/made")"
  sed -n 's|.* \(target/.*\.deb\):.*|\1|p' "$own/made" >"$own/deb"
  sed -n 's|.* \(target/.*\.tar\.gz\):.*|\1|p' "$own/made" >"$own/archive"
}

an_archive_runs_without_jdk_and_clone() {
  local state=$own/state-package root bare
  mkdir "$own/unpacked"
  tar -xzf "$project/$(cat "$own/archive")" -C "$own/unpacked"
  root=$(echo "$own"/unpacked/aion-*/)
  # No HOME, no JAVA_HOME, and of the path only what every Debian has.
  bare=(env -i PATH=/usr/bin:/bin "${root}bin/aion")
  # A copy of the example, which people change.
  cp "${root}examples/host-watch/services.yml" "$own/mine.yml"
  "${bare[@]}" run "$own/mine.yml" --state "$state" --ports "$(free_base)" --for 5s >"$own/out" 2>"$own/err" || bad "$(cat "$own/err")"
  has "$(tail -n 1 "$own/out")" '"lost":0'
  lacks "$(tail -n 1 "$own/out")" '"kanban":0,'
  same "$("${bare[@]}" --version)" "$(cat "${root}VERSION")"
  refused "${bare[@]}" get services --url http://127.0.0.1:1
  (cd "$own/unpacked" && "${bare[@]}" new service mine --lang python) 2>"$own/err" || bad "$(cat "$own/err")"
  ls "$own"/unpacked/mine/lib/aion_kanban-*.whl >/dev/null || bad "the new microservice has no client"
  "$here/servers" forget --state "$state" >/dev/null 2>&1 || true
}

installed_missing() { # true where there can be none; prints why
  local program
  for program in docker mmdebstrap dpkg-deb; do
    command -v "$program" >/dev/null || { echo "there is no $program"; return; }
  done
  docker info >/dev/null 2>&1 || { echo "no Docker engine answers"; return; }
  return 1
}

installed_down() { { docker rm -f "$box" && docker rmi -f "$box"; } >/dev/null 2>&1 || true; }

a_debian_boots() {
  local groups=/sys/fs/cgroup
  mmdebstrap --quiet --variant=minbase --include=systemd-sysv,dbus,procps bookworm "$own/debian.tar" 2>"$own/said" || bad "$(cat "$own/said")"
  docker import "$own/debian.tar" "$box" >/dev/null
  rm "$own/debian.tar"
  # systemd makes its control groups below that of the container.
  [ ! -d $groups/systemd ] || groups=$groups/systemd
  docker run -d --name "$box" --cap-add SYS_ADMIN --cgroupns host -v "$groups:$groups" --tmpfs /run --tmpfs /run/lock \
    -e container=docker "$box" /sbin/init >/dev/null
  until_true 60 booted || bad "systemd does not start in a container here: $(docker logs "$box" 2>&1 | tail -n 5)"
}
booted() { [[ $(docker exec "$box" systemctl is-system-running 2>/dev/null) =~ running|degraded ]]; }

# inside COMMAND...: as root on that Debian.
inside() { docker exec -e DEBIAN_FRONTEND=noninteractive "$box" "$@" 2>"$own/said" || bad "$*:" "$(tail -n 20 "$own/said")"; }
state_of_aion() { docker exec "$box" systemctl is-active aion || true; }

an_installed_package_runs_a_file() {
  docker cp "$project/$(cat "$own/deb")" "$box:/root/first.deb"
  inside apt-get update >/dev/null
  inside apt-get install -y --no-install-recommends /root/first.deb >/dev/null
  same "$(state_of_aion)" inactive
  # As AION on Kubernetes leaves its data on a node.
  inside install -d -o 10010 -g 10010 /var/lib/aion/prj /var/lib/aion/prj/volumes
  inside systemctl enable --now aion >/dev/null
  inside aionctl apply -f /usr/share/doc/aion/examples/host-watch/services.yml >/dev/null
  until_true 60 handled_by recorder || bad "the example does not run: $(inside journalctl -u aion -n 40)"
  same "$(inside ps -C java -o user= | sort -u)" aion
  same "$(inside stat -c %u /var/lib/aion/prj/volumes)" 10010
}

# Power fails, and the network stays away.
a_device_goes_on_by_itself_after_a_power_cut() {
  docker network disconnect bridge "$box"
  docker kill "$box" >/dev/null
  docker start "$box" >/dev/null
  until_true 180 flows || bad "nothing flows: $(inside journalctl -u aion -b -n 40)"
  docker network connect bridge "$box"
}
# Of the last seconds: those from before the power cut are in the log too.
flows() { [[ $(docker exec "$box" aionctl get kanban --service recorder --from 2s --limit 1 2>/dev/null) == *recorder* ]]; }

newest_flow() { docker exec "$box" aionctl get kanban --service recorder --limit 1 -o json 2>/dev/null | sed -n 's/.*"flow" : "\(.*\)".*/\1/p'; }

handled_by() { [[ $(docker exec "$box" aionctl get kanban --service "$1" --limit 1 2>/dev/null) == *"$1"* ]]; }

an_upgrade_keeps_kanban_log_revisions_and_settings() {
  local revisions flow
  leave_a_kanban_waiting
  inside sh -c 'echo aion.device-name=press-4 >>/etc/aion/aion.properties'
  revisions=$(inside aionctl get revisions | wc -l)
  flow=$(newest_flow)
  [ -n "$flow" ] || bad "recorder's kanban has no flow"

  a_later_version "$project/$(cat "$own/deb")" "$own/later.deb"
  docker cp "$own/later.deb" "$box:/root/later.deb"
  inside apt-get install -y /root/later.deb >/dev/null
  has "$(inside dpkg -s aion)" +later
  same "$(state_of_aion)" active
  until_true 30 waits || bad "the kanban that waited is gone: $(inside aionctl get services)"
  has "$(inside aionctl get kanban --flow "$flow")" recorder
  same "$(inside aionctl get revisions | wc -l)" "$revisions"
  inside grep -q press-4 /etc/aion/aion.properties
}

a_later_version() { # DEB NEW
  dpkg-deb -R "$1" "$own/later"
  sed -i 's/^Version: .*/&+later/' "$own/later/DEBIAN/control"
  dpkg-deb --root-owner-group -Zgzip -z1 -b "$own/later" "$2" >/dev/null
  rm -r "$own/later"
}

# For a microservice that takes none.
leave_a_kanban_waiting() {
  inside sh -c 'printf "microservices:\n  late: {command: [sleep, 1000]}\n" >/root/late.yml'
  inside aionctl apply -f /root/late.yml >/dev/null
  until_true 30 sent_by_hand
  until_true 30 waits || bad "nothing waits: $(inside aionctl get services)"
}
sent_by_hand() { docker exec "$box" aionctl send late --metadata '{"kept": true}' >/dev/null 2>&1; }
waits() { [[ $(docker exec "$box" aionctl get services -o json 2>/dev/null) == *'"waiting" : 1'* ]]; }

a_nightly_backup_restores_a_purged_device() {
  local token
  token=$(inside cat /var/lib/aion/token)
  refused docker exec "$box" systemctl start aion-backup
  has "$(inside cat /var/lib/aion/notices/backup-failed)" passphrase
  inside sh -c 'mkdir -p /var/lib/aion/secrets && echo "open sesame" >/var/lib/aion/secrets/backup-passphrase && systemctl start aion-backup'
  inside sh -c 'mv /var/lib/aion/backups/* /root/saved && apt-get purge -y aion && apt-get install -y --no-install-recommends /root/later.deb' >/dev/null
  inside sh -c 'echo "open sesame" | aion restore /root/saved' >/dev/null
  same "$(state_of_aion)" active
  same "$(inside cat /var/lib/aion/token)" "$token"
  has "$(inside aionctl get services)" late
  inside grep -q press-4 /etc/aion/aion.properties
}

removing_leaves_the_data_and_purging_takes_them() {
  inside apt-get remove -y aion >/dev/null
  same "$(docker exec "$box" ps -u aion -o pid= | wc -l)" 0
  inside test -s /var/lib/aion/config/services.yml
  inside test -s /etc/aion/aion.properties
  inside apt-get purge -y aion >/dev/null
  same "$(inside ls -A /var/lib/aion)" prj
  inside rm -r /var/lib/aion
  same "$(docker exec "$box" sh -c 'ls -d /etc/aion /usr/lib/aion' 2>/dev/null)" ""
  ! docker exec "$box" getent passwd aion || bad "purge leaves the user"
}
