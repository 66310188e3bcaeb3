# shellcheck shell=bash
# Copies the microservices' programs from next to a services.yml to <home>/<position>/<directoryPath>. The last two parts are a
# microservice's keys in services.yml. Files copied at the previous start are removed first, but files that microservices wrote there are
# kept. Source it after common.sh.

# lay_out FOLDER HOME LIST: copies the programs, and records the copied paths in the file LIST for the next start.
lay_out() {
  local from=$1 home=$2 list_file=$3 position entry
  remove_copies "$home" "$list_file"
  : >"$list_file"
  # Copy the examples' programs first, so that a copy of an example's services.yml works, and the user's programs override those of the
  # same name. Maven puts them in target/runtime, and a package has them in Runtime.
  for entry in "$project"/examples/*/target/runtime "$from/target/runtime"; do
    [ ! -d "$entry" ] || copy_program "$entry" "$home" "Runtime/$(basename "${entry%/target/runtime}")" "$list_file"
  done
  for entry in "$project"/examples/*/Runtime/* "$from"/{Runtime,BackendService,UI}/*; do
    [ ! -e "$entry" ] || copy_program "$entry" "$home" "$(basename "$(dirname "$entry")")/$(basename "$entry")" "$list_file"
  done
}

remove_copies() { # HOME LIST: removes the paths in the file LIST, except folders that still hold other files
  local path
  [ -s "$2" ] || return 0
  while IFS= read -r -d '' path; do
    if [ -d "$1/$path" ] && [ ! -L "$1/$path" ]; then
      rmdir "$1/$path" 2>/dev/null || true
    else
      rm -f "$1/$path"
    fi
  done <"$2"
}

copy_program() { # SOURCE HOME PATH LIST: copies a file or folder to HOME/PATH, and appends the copied paths to the file LIST
  local from to=$2/$3 link
  from=$(readlink -f "$1")
  mkdir -p "$(dirname "$to")"
  if [ ! -d "$from" ]; then
    cp -f "$from" "$to"
    printf '%s\0' "$3" >>"$4"
    return
  fi
  mkdir -p "$to"
  cp -Rf "$from/." "$to/"
  # Make the folders writable, so that they can be cleared at the next start.
  find "$to" -type d ! -perm -u+w -exec chmod u+w {} +
  # Make relative symlinks that point outside the folder absolute, or they would break in the copy.
  while IFS= read -r -d '' link; do
    case $(readlink -f "$from/$link") in
      "$from"/* | '') ;;
      *) [[ $(readlink "$from/$link") == /* ]] || ln -sfn "$(readlink -f "$from/$link")" "$to/$link" ;;
    esac
  done < <(cd "$from" && find . -type l -print0)
  (cd "$from" && find . -depth -print0) | while IFS= read -r -d '' link; do printf '%s\0' "$3${link#.}"; done >>"$4"
}

# copy_example NAME FOLDER: copies an example once, and prints the copy's path. A copy is needed because examples write files and users
# edit them.
copy_example() {
  [[ $1 != */* && -f $project/examples/$1/services.yml ]] ||
    fail "Name one of the examples: $(cd "$project/examples" && dirname -- */services.yml | xargs)"
  if [ ! -d "$2/$1" ]; then
    (umask 077 && mkdir -p "$2" && rm -rf "$2/.new" && tar -c -h -C "$project/examples/$1" --exclude=.venv . | tar -x -C "$2" --one-top-level=.new &&
      mv "$2/.new" "$2/$1") || fail "The example can't be copied to $2."
  fi
  say "  The example runs from $2/$1. Change it there, or delete that folder to start over."
  echo "$2/$1"
}
