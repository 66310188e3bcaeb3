# shellcheck shell=bash
# Helps the tests of the installed package to use the machines of scripts/testing/machine. `m` is the number of the current
# machine.

machine() { MACHINES=$own/machines "$here/testing/machine" "$@"; }
machines_down() { [ ! -d "$own/machines" ] || for m in 1 2 3 4; do machine remove "$m" || true; done; }

machines_missing() { # succeeds and prints the reason if this host can't run the machines
  local program
  for program in debootstrap systemd-nspawn ip dpkg-deb; do
    command -v "$program" >/dev/null || { echo "there is no $program"; return; }
  done
  ! unshare --mount --net true 2>/dev/null && echo "they need root, with the right to make namespaces"
}

# new_machine SUITE: creates and boots a machine, with an MQTT broker under the host name that README's services.yml uses.
new_machine() {
  machine make "$m" "$1" >"$own/said-$m" 2>&1 || bad "$(tail "$own/said-$m")"
  machine boot "$m"
  typed 'echo "APT::Get::Assume-Yes true;" >/etc/apt/apt.conf.d/yes && echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/fast
    echo 127.0.0.1 broker.example.com >>/etc/hosts
    apt-get install mosquitto mosquitto-clients
    useradd -m user && echo "user ALL=NOPASSWD: ALL" >/etc/sudoers.d/user'
}

# shell COMMANDS: runs the commands as root, in the folder that all machines share.
shell() { machine exec "$m" timeout 1800 bash -ec "cd /share; $1" </dev/null; }
typed() { shell "$1" >"$own/said-$m" 2>&1 || failed "$1"; }
failed() { bad "On machine $m: $1" "$(echo; tail -n 20 "$own/said-$m"; shell 'journalctl -u aion -u aion-backup -n 40 -o cat')"; }

# prints COMMANDS PATTERN: repeats the commands until their output matches the pattern.
prints() { until_true "${AION_READY_LIMIT:-300}" prints_now "$@" || failed "$1 does not print '$2'"; }
prints_now() { shell "$1" >"$own/said-$m" 2>&1 || true; grep -qE "$2" "$own/said-$m" || ! sleep 2; }
api_call() { echo "curl -sS -m 30 127.0.0.1:11080/api/$1"; }

# from_page PAGE FIRST [LAST]: prints the commands on a page of the manual, from the line that matches FIRST to the line that
# matches LAST.
from_page() {
  awk -v first="^    +$2" -v last="^    +${3:-$2}" '$0 ~ first { on = 1 } on { print } on && $0 ~ last { exit }' "$project/$1" |
    sed 's/ *# .*//' | grep . || echo "echo '$1 lacks the command: $2'; false"
}

reboots() {
  typed 'touch /run/before-reboot; systemctl reboot --no-block || true'
  prints 'test ! -e /run/before-reboot; systemctl is-active aion' '^active'
}
