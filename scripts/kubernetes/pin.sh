# shellcheck shell=bash
# Pins imported images on a node. At 85 % disk usage the kubelet deletes unused images, and a node without a registry can't pull them
# again. Sourced by check.sh.

pin_label=io.cri-containerd.pinned

# pin_images TAR...: pins these images in containerd. Fails unless the caller's variable `load` holds a command such as
# `ctr images import`. Unpins earlier versions of AION's images, which would otherwise fill the disk.
pin_images() {
  local ctr names name
  [[ $load == *" images import" ]] || return 1
  read -r -a ctr <<<"${load% import}"
  names=$(for name; do image_names_in "$name"; done)
  [ -n "$names" ] || return 1
  for name in $names; do "${ctr[@]}" label "$name" "$pin_label=pinned" >/dev/null || return; done
  for name in $("${ctr[@]}" list -q); do
    # Unpin an older version of an image of AION or of its example: one whose name is in the archives, but with a different tag.
    if [[ ${name##*/} =~ ^aion-|^(host-sensor|load-watch|recorder|alert-report):.*-[0-9a-f]{12}$ && $names == *"${name%:*}:"* ]] && ! grep -qxF "$name" <<<"$names"; then
      "${ctr[@]}" label "$name" "$pin_label=" >/dev/null || return
    fi
  done
  # Also tag AION's images as latest, which is the tag that k8s/overlays use.
  for name in $names; do
    [[ ${name##*/} != aion-* || $name == *:latest ]] || "${ctr[@]}" tag --force "$name" "${name%:*}:latest" >/dev/null || return
  done
}

# image_names_in TAR: prints the fully qualified image names, as containerd lists them. The first component is a registry if it is
# localhost, or has a dot or a port.
image_names_in() {
  tar -xOf "$1" manifest.json | tr -d ' \n' | grep -o '"RepoTags":\[[^]]*' | cut -d'[' -f2 | grep -o '[^",]*' |
    sed -E '\#/#!s#^#library/#; \#^([^/]*[.:][^/]*|localhost)/#!s#^#docker.io/#'
}
