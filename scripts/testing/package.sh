# shellcheck shell=bash
# Tests the packaging without building AION: the systemd unit, the man pages, a Debian package with dummy content, and invalid input. Sourced by
# scripts/test. scripts/testing/system/installed.sh installs complete packages.

test_package_has_a_valid_unit() {
  command -v systemd-analyze >/dev/null || { left_out "there is no systemd-analyze"; return 0; }
  [ -d /run/systemd ] || [ -w /run ] || { left_out "systemd-analyze needs /run/systemd, which only root can make"; return 0; }
  # Rewrites the paths, because systemd-analyze checks that the programs exist.
  sed "s|/usr/lib/aion/scripts/|$project/package/|" "$project/package/aion.service" >"$own/aion.service"
  same "$(systemd-analyze verify --man=no "$own/aion.service" 2>&1)" ""
}

test_package_leaves_the_data_of_a_cluster_alone() {
  [ "$(id -u)" -eq 0 ] || { left_out "only root can give files to others"; return 0; }
  local home=$own/aion
  mkdir -p "$home"/{prj/volumes/redis,config} "$own/etc"
  touch "$home/config/services.yml" "$home/token"
  chown -R 10010:10010 "$home/prj"
  "$project/package/own-home" "$home" nobody
  same "$(stat -c '%U %a' "$home")" "nobody 751"
  same "$(stat -c %U "$home"/{config,config/services.yml,token} | sort -u)" nobody
  same "$(stat -c %u "$home"/{prj,prj/volumes,prj/volumes/redis} | sort -u)" 10010

  # Runs postrm without its last step, which removes the user.
  sed "/passwd aion/d; /systemctl/d; s|/var/lib/aion|$home|; s|/etc/aion|$own/etc|" "$project/package/debian/postrm" >"$own/postrm"
  sh "$own/postrm" purge
  same "$(cd "$own" && find aion etc 2>/dev/null | sort | paste -sd' ')" "aion aion/prj aion/prj/volumes aion/prj/volumes/redis"
  same "$(stat -c '%U %a' "$home")" "root 755"
  mkdir -p "$home/Data/shared" "$own/archive" && touch "$own/archive/certificate"
  # shellcheck disable=SC2016 # The inner shell expands the arguments.
  ! unshare -m true 2>/dev/null || unshare -m sh -c 'mount --bind "$0/archive" "$1/Data/shared" && sh "$0/postrm" purge' "$own" "$home"
  [ -e "$own/archive/certificate" ] || bad "purge deletes behind a mount point"
  rm -r "$home/prj"
  sh "$own/postrm" purge
  [ ! -e "$home" ] || bad "purge leaves its empty folder"
  sh "$own/postrm" purge
}

test_package_hides_secrets_in_what_microservices_print() {
  local home=$own/home long
  long=$(head -c 60 /dev/urandom | base64 -w 0)
  mkdir -p "$home/run/camera-001"
  printf %s "$long" | base64 -w 0 >"$home/run/camera-001/secrets"
  printf '\n%s\n' "$(printf 'pass wörd' | base64)" >>"$home/run/camera-001/secrets"
  # Uses only the Perl modules that every Debian has (perl-base), if this machine keeps them in a separate folder.
  perl -e 'BEGIN { my @few = grep { /perl-base$/ } @INC; @INC = @few if @few } do shift; die $@' "$project/package/output" "$home" >"$own/out" &
  until_true 60 prints_now "$home/run/camera-001/output.log" || bad "it prints nothing"
  echo "a $long b pass wörd c http://me:hidden@host "'?q=pass+w%C3%B6rd "pass w\u00f6rd" {"url":"http://mes","to":"a@b"} token=x1 d' >>"$home/run/camera-001/output.log"
  until_true 60 grep -q ' d$' "$own/out" || bad "it prints nothing"
  # Rotates the log in the middle of a secret.
  printf 'pass w' >"$home/run/camera-001/output.log.1"
  echo 'örd password = "x y" e' >"$home/run/camera-001/output.log"
  until_true 60 grep -q ' e$' "$own/out" || bad "it prints nothing after a rotation"
  kill $!
  same "$(tail -n 2 "$own/out")" 'camera-001: a *** b *** c http://***@host ?q=*** "***" {"url":"http://mes","to":"a@b"} token=*** d
camera-001: *** password = *** e'
}
prints_now() { echo begins >>"$1" && [ -s "$own/out" ]; }

test_package_starts_rabbitmq_again_after_a_full_disk() {
  local state=$own room=2000000 failed_process
  mkdir "$own/run" && echo 1 never >"$own/run/rabbitmq.pid"
  # Extracts the functions, because sourcing the script would run AION.
  eval "$(sed -n '/^disk_was_full=/,/^}/p; /^read_free_space()/p; /^run_interruptibly()/,/^}/p' "$project/package/service")"
  # shellcheck disable=SC2317,SC2329 # recover_from_full_disk calls it
  df() { printf 'Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/root 9000000 1 %s 1%% /\n' "$room"; }
  ! recover_from_full_disk || bad "the disk was never full"
  room=20
  ! recover_from_full_disk || bad "the disk is still full"
  room=900000
  ! recover_from_full_disk || bad "RabbitMQ wants 1 GB"
  room=1000000
  recover_from_full_disk 2>"$own/err" || bad "RabbitMQ stays as it is"
  same "$failed_process" rabbitmq
  [ ! -e "$own/run/rabbitmq.pid" ] || bad "RabbitMQ was not ended"
}

test_package_does_without_archives_that_can_not_be_made() {
  mkdir -p "$own/java"/{bin,lib/server}
  # The fake Java is killed after writing half of the first archive, and again before it starts the second.
  printf '#!/bin/sh\n[ $# -gt 1 ] || echo half >%s/java/lib/server/classes.jsa\nkill -KILL $$\n' "$own" >"$own/java/bin/java"
  chmod +x "$own/java/bin/java"
  "$project/package/share-classes" "$own/java" 2>/dev/null || bad "ended with $?"
  same "$(ls "$own/java/lib/server")" ""
}

test_package_has_pages_that_man_can_show() {
  command -v man >/dev/null || { left_out "there is no man"; return 0; }
  package_parts
  aionctl_man_page >"$own/aionctl.1"
  for page in "$own/aionctl.1" "$project/package/aion.1"; do
    same "$(man --warnings -E UTF-8 -l "$page" 2>&1 >/dev/null)" ""
  done
  has "$(MANWIDTH=120 man -E UTF-8 -l "$own/aionctl.1")" "aionctl apply"
}

test_package_for_debian_is_of_root_and_keeps_settings() {
  command -v dpkg-deb >/dev/null || { left_out "there is no dpkg-deb"; return 0; }
  package_parts
  local file
  work=$own root=$own/aion processor=arm64 SOURCE_DATE_EPOCH=1767225600
  for file in bin/aion java/lib/libjvm.so java/bin/java share/completions/aionctl share/man/man1/aion.1 LICENSE; do
    mkdir -p "$(dirname "$root/$file")"
    echo GLIBC_2.9 GLIBC_2.17 >"$root/$file"
  done
  chmod +x "$root/bin/aion"
  # Builds as a user whose umask gives others no permissions.
  (umask 077 && make_deb "$own/aion.deb") >/dev/null
  same "$(dpkg-deb -f "$own/aion.deb" Version Architecture | paste -sd' ')" "Version: $(debian_version) Architecture: arm64"
  has "$(dpkg-deb -f "$own/aion.deb" Depends)" "libc6 (>= 2.17)"
  same "$(dpkg-deb -I "$own/aion.deb" conffiles)" /etc/aion/aion.properties
  of_root "$own/aion.deb"
}

# of_root DEB: asserts that root owns every file in the package, and that no other user can write one.
of_root() {
  same "$(dpkg-deb -c "$1" | awk '!/^l/ { print substr($1, 1, 10) }' | sort -u | paste -sd' ')" "-rw-r--r-- -rwxr-xr-x drwxr-xr-x"
  same "$(dpkg-deb -c "$1" | awk '{ print $2 }' | sort -u)" root/root
}

test_package_versions_upgrade_in_their_order() {
  command -v dpkg >/dev/null || { left_out "there is no dpkg"; return 0; }
  package_parts
  local first second
  version=1.2.0-SNAPSHOT
  first=$(SOURCE_DATE_EPOCH=1767225600 debian_version)
  second=$(SOURCE_DATE_EPOCH=1767225660 debian_version)
  dpkg --compare-versions "$first" lt "$second" || bad "$second is no upgrade of $first"
  dpkg --compare-versions "$second" lt 1.2.0 || bad "1.2.0 is no upgrade of $second"
}

test_package_refuses_what_it_can_not_make() {
  refused "$here/package" --platform linux/riscv64
  has "$output" "Use linux/amd64 or linux/arm64"
  # Calls the script from the project's folder, as users do, and with CDPATH set.
  (cd "$project" && export CDPATH=. && refused scripts/package --jmods "$own" && has "$output" "no java.base.jmod in '$own'")
  refused "$here/package" --jmods "$own"
  has "$output" "no java.base.jmod in '$own'"
}

test_package_says_that_the_processor_is_another_one() {
  mkdir -p "$own"/{bin,java/bin}
  cp "$project/package/aion" "$own/bin/"
  echo "AION 1.2.0 linux/s390x" >"$own/VERSION"
  printf '\177ELF of another processor' >"$own/java/bin/java"
  chmod +x "$own/java/bin/java"
  refused "$own/bin/aion" run
  has "$output" "for linux/s390x, but this machine is $(uname -s) $(uname -m)"
}

test_package_takes_the_file_of_aion_run_anywhere() {
  mkdir -p "$own"/{bin,java/bin,scripts}
  cp "$project/package/aion" "$own/bin/"
  # shellcheck disable=SC2016 # of those scripts
  printf '#!/bin/sh\nprintf "%%s|" "$@"\n' | tee "$own"/{java/bin/java,scripts/share-classes} >"$own/scripts/run"
  chmod +x "$own"/{java/bin,scripts}/*
  same "$("$own/bin/aion" run --ports 12000 "my file.yml" --for 5s)" "--ports|12000|--services|my file.yml|--for|5s|"
  same "$("$own/bin/aion" run my.yml --ports 12000 -- echo --help)" "--services|my.yml|--ports|12000|--|echo|--help|"
  refused "$own/bin/aion" run --port 12000
  has "$output" "unknown option --port"
  refused "$own/bin/aion" run a.yml b.yml
  has "$output" "b.yml is a second file"
  refused "$own/bin/aion" run a.yml --ports
  has "$output" "--ports needs a value"
}

package_parts() {
  # shellcheck source=SCRIPTDIR/../../package/content.sh
  . "$project/package/content.sh"
  # shellcheck source=SCRIPTDIR/../../package/debian.sh
  . "$project/package/debian.sh"
  version=1.2.0
}
