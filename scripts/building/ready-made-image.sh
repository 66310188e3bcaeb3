# shellcheck shell=bash
# Builds the image of the built-in connectors from wheels, using Jib. Nothing in the image is executed, so neither Docker nor an emulator
# is needed for a single platform. Sourced by scripts/images, which sets `folder` (for the output), `goal` (for Jib), `version`, and its
# options `prefix`, `ready_made` and `if_needed`.

image_python=3.13

# ready_made_names: lists the connectors to include. A connector with large packages, such as `model`, has a file named `heavy`, and is
# included only if $ready_made names it. That choice is saved, so that a later build without names does not remove the connector.
ready_made_names() {
  local file name requested
  mkdir -p "$folder"
  if [ -n "$ready_made" ]; then
    echo "${ready_made//,/ }" >"$folder/ready-made"
  elif [ ! -f "$folder/ready-made" ]; then
    # Earlier versions did not record the image's connectors, so assume all.
    if compgen -G "$folder/*/aion-ready-made.tar" >/dev/null; then echo all; fi >"$folder/ready-made"
  fi
  requested=" $(cat "$folder/ready-made") "
  for file in "$project"/microservices/*/settings.json; do
    name=$(basename "${file%/*}")
    if [[ ! -e ${file%/*}/heavy || $requested == " all " || $requested == *" $name "* ]]; then printf '%s ' "$name"; fi
  done
}

# ready_made_image PLATFORMS: builds the image, and tags it with `latest` and a hash of its sources. Each step is checked explicitly,
# because `set -e` has no effect in a function called from a condition.
ready_made_image() {
  local image log=$project/.run/log/ready-made-image.log output_folder=$folder/${1#linux/} names
  local work=$project/target/ready-made-image from=python:$image_python-slim options stamp plain_http
  names=$(ready_made_names)
  image=$prefix/aion-ready-made:$version-$({ echo "$names" && ready_made_sources | tar -xO && cat "$here"/building/ready-made-image.*; } | sha256sum | cut -c 1-12)
  mkdir -p "$(dirname "$log")"
  # A multi-platform image needs Docker, because Jib puts the same files on all platforms but the wheels differ.
  if [[ $1 == *,* ]]; then
    step "Image of the ready-made microservices for $1, with Docker" "$log" \
      env PREFIX="$prefix" ONLY="$names" BASE='' "$project/microservices/image" latest -t "$image" --platform "$1" --push &&
      echo "{\"image\":\"$image\"}" >"$folder/all/aion-ready-made.json"
    return
  fi
  [ "$(docker image inspect -f '{{.Os}}/{{.Architecture}}' "$from" 2>/dev/null)" != "$1" ] || from=docker://$from
  options=("jib:$goal" "-Djib.from.image=$from" "-Djib.from.platforms=$1" "-Djib.to.image=$image" "-Djib.outputPaths.tar=$output_folder/aion-ready-made.tar"
    -Djib.to.tags=latest "-Djib.outputPaths.imageJson=$output_folder/aion-ready-made.json"
    "-Dimage.work=$work" "-Dimage.python=$image_python" "-Djib-plugin.version=$jib_version")
  stamp=${options[*]}
  [ "$if_needed" = no ] || [ "$(cat "$output_folder/ready-made-built" 2>/dev/null)" != "$stamp" ] || return 0
  allow_local_registry "$1" || return
  offer_venv
  rm -rf "$work" "$output_folder/ready-made-built"
  mkdir -p "$work/classes" "$work/root/aion" "$output_folder"
  # shellcheck disable=SC2086 # words
  step "Packages of the ready-made microservices for $1" "$log" ready_made_files "$work" "$1" $names || return
  maven_pom=$here/building/ready-made-image.xml maven "Image of the ready-made microservices on $from" "$log" "${options[@]}" "${plain_http[@]}" || return
  echo "$stamp" >"$output_folder/ready-made-built"
  rm -rf "$work"
}

# ready_made_sources: writes a tar archive of microservices and of the Python client (aion) to standard output.
ready_made_sources() {
  tar -c --sort=name --exclude={__pycache__,'.*','test*',conftest.py,Dockerfile,image,lock,README.md} \
    -C "$project" microservices -C "$project/clients/python/src" aion
}

# ready_made_files WORK PLATFORM NAME...: fills WORK/root/aion, so that microservices/run considers these connectors installed.
ready_made_files() {
  local root=$1/root/aion wheel name lock
  local environment=$root/ready-made/python$image_python
  local packages=$environment/lib/python$image_python/site-packages
  PYTHON=$image_python PLATFORM=$2 "$project/microservices/run" --wheels "$1/wheels" "${@:3}" || return
  for wheel in "$1"/wheels/*.whl; do python3 -m zipfile -e "$wheel" "$packages" || return; done
  ready_made_sources | tar -x -C "$root" && mv "$root/aion" "$packages/" || return
  for name in . "${@:3}"; do
    for lock in "$root/microservices/$name"/*requirements.lock.txt; do
      [ ! -f "$lock" ] || install -D "$lock" "$environment/installed/$name/$(basename "$lock" .lock.txt).txt" || return
    done
  done
  mkdir "$environment/bin" && printf '#!/bin/sh\nexec python3 "$@"\n' >"$environment/bin/python" &&
    python3 "$here/building/notices.py" "$root"
}
