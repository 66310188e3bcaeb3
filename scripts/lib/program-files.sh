# shellcheck shell=bash
# Copies the microservices' programs from next to a services.yml to <home>/<position>/<directoryPath>. The last two parts are a
# microservice's keys in services.yml. Files copied at the previous start are removed first, but files that microservices wrote or changed
# there are kept. Source it after common.sh.

# lay_out FOLDER HOME LIST: copies the programs. For the next start, records the copied paths in the file LIST, and their checksums in LIST.sums.
lay_out() {
  local from=$1 home=$2 list_file=$3 entry kept_files=()
  local -A copied=()
  remove_copies "$home" "$list_file"
  : >"$list_file"
  rm -f "$list_file.sums"
  # Copy the examples' programs first, so that a copy of an example's services.yml works, and the user's programs override those of the
  # same name. Maven puts them in target/runtime, and a package has them in Runtime.
  for entry in "$project"/examples/*/target/runtime "$from/target/runtime"; do
    [ ! -d "$entry" ] || copy_program "$entry" "$home" "Runtime/$(basename "${entry%/target/runtime}")" "$list_file"
  done
  for entry in "$project"/examples/*/Runtime/* "$from"/{Runtime,BackendService,UI}/*; do
    [ ! -e "$entry" ] || copy_program "$entry" "$home" "$(basename "$(dirname "$entry")")/$(basename "$entry")" "$list_file"
  done
  checksums "$home" "$list_file" >"$list_file.new" && mv "$list_file.new" "$list_file.sums"
  [ ${#kept_files[@]} -eq 0 ] ||
    echo "  AION did not overwrite these files, because they were modified in $home. To use your versions instead, delete them there: ${kept_files[*]}" >&2
}

checksums() { # HOME LIST: prints the checksum and path of each regular file in LIST. Omits Python's bytecode, which changes at each start.
  local path
  while IFS= read -r -d '' path; do
    [[ ! -f $1/$path || -L $1/$path || $path == */__pycache__/* ]] || printf '%s\0' "$path"
  done <"$2" | env -C "$1" xargs -0 -r sha256sum -z || true
}

remove_copies() { # HOME LIST: removes the paths in the file LIST, except changed files, and folders that still hold other files
  local path
  local -A changed=()
  [ -s "$2" ] || return 0
  # The checksums are missing after an interrupted start, and older than LIST after a start of an earlier release.
  if [ -e "$2.sums" ] && [ ! "$2" -nt "$2.sums" ]; then
    while IFS= read -r -d '' path; do changed[${path#*  }]=yes; done < <(checksums "$1" "$2" | LC_ALL=C grep -z -v -x -F -f <(tr '\0' '\n' <"$2.sums"))
  fi
  while IFS= read -r -d '' path; do
    if [ -d "$1/$path" ] && [ ! -L "$1/$path" ]; then
      rmdir "$1/$path" 2>/dev/null || true
    elif [ -z "${changed[$path]:-}" ]; then
      rm -f "$1/$path"
    fi
  done <"$2"
}

# may_copy SOURCE HOME PATH LIST: fails if HOME/PATH is a different file that this start has not copied. Otherwise appends PATH to the file
# LIST. Updates `copied` and `kept_files` of lay_out.
may_copy() {
  if [[ -f $2/$3 && ! -L $2/$3 && -z ${copied[$3]:-} ]] && ! cmp -s "$1" "$2/$3"; then
    kept_files+=("$3")
    return 1
  fi
  copied[$3]=yes
  printf '%s\0' "$3" >>"$4"
}

copy_program() { # SOURCE HOME PATH LIST: copies a file or folder to HOME/PATH, and appends the copied paths to the file LIST
  local from to=$2/$3 path files=() links=()
  from=$(readlink -f "$1")
  mkdir -p "$(dirname "$to")"
  if [ ! -d "$from" ]; then
    ! may_copy "$from" "$2" "$3" "$4" || cp -f "$from" "$to"
    return
  fi
  # The copied folders are writable, so that they can be cleared at the next start.
  mkdir -p "$to"
  (cd "$from" && find . -type d -print0) | env -C "$to" xargs -0 mkdir -p
  while IFS= read -r -d '' path; do
    may_copy "$from/$path" "$2" "$3${path#.}" "$4" || continue
    [[ -d $from/$path && ! -L $from/$path ]] || files+=("$path")
    [ ! -L "$from/$path" ] || links+=("$path")
  done < <(cd "$from" && find . -depth -print0)
  [ ${#files[@]} -eq 0 ] || printf '%s\0' "${files[@]}" | env -C "$from" xargs -0 cp -Rf --parents -t "$(readlink -f "$to")"
  # Make relative symlinks that point outside the folder absolute, or they would break in the copy.
  for path in "${links[@]}"; do
    case $(readlink -f "$from/$path") in
      "$from"/* | '') ;;
      *) [[ $(readlink "$from/$path") == /* ]] || ln -sfn "$(readlink -f "$from/$path")" "$to/$path" ;;
    esac
  done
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
