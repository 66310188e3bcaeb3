# shellcheck shell=bash
# AION's folders on a node. Sourced by scripts/k8s.

# directories: those of `namespace`, below --root. All belong to the user and group that AION's pods run as; `Data` and
# `config` may be written by whoever is in that group, also what others make in them. What is there already keeps its content.
directories() {
  local home=$root/var/lib/aion/$namespace folder
  [ "$(id -u)" -eq 0 ] || fail "Only root can create $home." "  Run the same command with sudo."
  for folder in "" config Data; do
    own_folder 2775 "$home/$folder"
  done
  for folder in audit avis devices notices programs web volumes volumes/rabbitmq volumes/redis volumes/mongo volumes/mysql volumes/fluentd; do
    own_folder 00700 "$home/$folder"
  done
  if [ ! -e "$home/token" ]; then
    (umask 077 && random 32 >"$home/token.new")
    chown 10010:10010 "$home/token.new"
    mv "$home/token.new" "$home/token"
  fi
  if ! command -v setfacl >/dev/null; then
    say "  setfacl is missing (sudo apt-get install acl): AION may be unable to change files that a microservice creates in Data as root."
  elif ! setfacl -d -m g::rwX -m g:10010:rwX "$home/config" "$home/Data" 2>/dev/null; then
    say "  The file system of $home has no ACLs: AION may be unable to change files that a microservice creates in Data as root."
  fi
  good "The folders of namespace $namespace are in $home"
  [ -e "$home/config/services.yml" ] || say "  AION reads $home/config/services.yml. Put yours there, now or later."
}

# own_folder MODE FOLDER: the `install` of uutils, which Ubuntu has, refuses an owner that /etc/passwd lacks.
own_folder() { install -d "$2" && chown 10010:10010 "$2" && chmod "$1" "$2"; }
