# shellcheck shell=bash source-path=SCRIPTDIR
# Tests copying microservice programs from the folder of a services.yml into the AION home. Sourced by scripts/test.

laid_out() {
  # shellcheck source=../lib/program-files.sh
  . "$here/lib/program-files.sh"
  lay_out "$own/my" "$own/home" "$own/list"
}

test_programs_are_what_the_user_has() {
  mkdir -p "$own/my/Runtime/rules/rules.d" "$own/home" "$own/models"
  echo model >"$own/models/model.txt"
  touch "$own/my/Runtime/rules/rules.d/10-stop-belt" "$own/my/Runtime/rules/rules.d/20-lamp"
  ln -s ../../../models/model.txt "$own/my/Runtime/rules/model.txt"
  ln -s rules.d/20-lamp "$own/my/Runtime/rules/lamp"
  mkdir "$own/reader" && echo run >"$own/reader/run" && ln -s ../../reader "$own/my/Runtime/reader"
  laid_out
  same "$(cat "$own/home/Runtime/rules/model.txt")" model
  same "$(readlink "$own/home/Runtime/rules/lamp")" rules.d/20-lamp
  same "$(cat "$own/home/Runtime/reader/run")" run

  # Deleted files are removed from the copy, but files that a microservice has written stay.
  echo 7 >"$own/home/Runtime/rules/counter"
  rm "$own/my/Runtime/rules/rules.d/10-stop-belt" "$own/my/Runtime/reader"
  laid_out
  same "$(ls "$own/home/Runtime/rules/rules.d")" 20-lamp
  same "$(cat "$own/home/Runtime/rules/counter")" 7
  [ ! -e "$own/home/Runtime/reader" ] || bad "a program that was removed is still there"
}

test_programs_keep_the_files_that_they_have_changed() {
  local mine=$own/my/Runtime/scale copy=$own/home/Runtime/scale
  mkdir -p "$mine/__pycache__" "$own/home"
  echo 0 | tee "$mine"/{run,'zero point',dropped,__pycache__/a.pyc} >/dev/null
  laid_out
  echo 7 | tee "$copy"/{'zero point',dropped,written,__pycache__/a.pyc} >/dev/null
  echo 1 | tee "$mine"/{run,written} >/dev/null
  rm "$mine/dropped"
  for _ in first second; do
    has "$(laid_out 2>&1)" "Runtime/scale/zero point"
    same "$(cat "$copy"/{run,'zero point',dropped,written,__pycache__/a.pyc} | xargs)" "1 7 7 7 0"
  done
  rm "$copy"/{'zero point',written}
  same "$(laid_out 2>&1)" ""
  same "$(cat "$copy"/{'zero point',written} | xargs)" "0 1"
}

test_programs_may_be_read_only() {
  mkdir -p "$own/my/Runtime/scale" "$own/home"
  echo first >"$own/my/Runtime/scale/run"
  chmod 444 "$own/my/Runtime/scale/run"
  chmod 555 "$own/my/Runtime/scale"
  # Runs as another user, because root can write to anything.
  chmod 755 "$own" "$work"
  chmod 777 "$own/home" "$own"
  as_nobody
  chmod 755 "$own/my/Runtime/scale"
  rm -f "$own/my/Runtime/scale/run"
  echo second >"$own/my/Runtime/scale/run"
  chmod 555 "$own/my/Runtime/scale"
  as_nobody
  same "$(cat "$own/home/Runtime/scale/run")" second
  chmod -R u+w "$own/my" "$own/home"
}
as_nobody() {
  local as=()
  [ "$(id -u)" -ne 0 ] || as=(setpriv --reuid 65534 --regid 65534 --clear-groups)
  "${as[@]}" bash -euc "project=/none own=$own; $(cat "$here/lib/program-files.sh"); lay_out \"\$own/my\" \"\$own/home\" \"\$own/list\"" 2>"$own/said" || bad "$(cat "$own/said")"
}

# Also covers a package, in which the examples' programs have the same layout as on a device.
test_programs_of_the_examples_are_there_for_a_copy_of_their_file() {
  local project=$own/aion
  mkdir -p "$project"/examples/{host-watch/Runtime/host-watch,other/target/runtime} "$own/my/Runtime/other" "$own/home"
  echo the example >"$project/examples/host-watch/Runtime/host-watch/run"
  echo the example >"$project/examples/other/target/runtime/run"
  echo mine >"$own/my/Runtime/other/run"
  laid_out
  same "$(cat "$own/home/Runtime/host-watch/run")" "the example"
  same "$(cat "$own/home/Runtime/other/run")" mine
}

# People start a project with `cp -r`, so each example has its own copy of the simulator's shared files.
test_examples_need_no_file_outside_their_folder() {
  local file
  same "$(find "$project/examples" \( -name '.?*' -o -name node_modules -o -name target \) -prune -o -type l -print)" ""
  for file in "$project"/examples/*/simulator/{mail_server,modbus_server,surroundings}.py; do
    cmp "$file" "$project/examples/press/simulator/${file##*/}" >&2
  done
  # The empty files prevent the downloads.
  mkdir -p "$own/door/files"
  touch "$own"/door/files/{people.avi,ssd-mobilenet-v2.tflite}
  cp "$project/examples/door-counter/fetch" "$own/door/"
  "$own/door/fetch"
}
