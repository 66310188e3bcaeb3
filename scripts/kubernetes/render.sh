# shellcheck shell=bash
# One manifest out of k8s/base, the node's name, and what the images that were built are called. Sourced by scripts/k8s.

# can_render: before images are built, which takes minutes.
can_render() {
  local component
  need_kubectl
  for component in $with; do
    [ -f "$project/k8s/components/$component/kustomization.yaml" ] && [ "$component" != pods ] || fail "There is no component '$component' (WITH=)." \
      "There are: $(components)"
    [ "$component $overlay" != "original-tools worker" ] || fail "The component original-tools is for the master, or for single mode."
    ! with_cluster || [[ ! $component =~ ^(ferretdb|mongo-.*|tls|rabbitmq-ports)$ ]] ||
      fail "The component $component needs AION's own servers, but with the component cluster you bring the servers." "  Remove one of them from WITH."
  done
  [[ " $with " != *" devices "* || " $with " != *" plain-text-devices "* ]] ||
    fail "The component plain-text-devices replaces the component devices." "  Remove one of them from WITH."
  [[ " $with " != *" restricted "* ]] || { with_claim && [[ " $with " != *" fluentd "* ]]; } ||
    fail "The component restricted forbids folders of the node. So it needs volume-claim in WITH, and does not go with fluentd."
}

render() {
  local folder=$generated/$name built
  built=$(built_images)
  mkdir -p "$folder"
  kustomization "$built" >"$folder/kustomization.yaml"
  if with_claim; then
    folder+=.claim
    mkdir -p "$folder"
    claim_kustomization "$built" >"$folder/kustomization.yaml"
  fi
  {
    echo "# Made by scripts/k8s; scripts/k8s apply reads the next line."
    echo "# aion: place=$name namespace=$namespace host=$host"
    "$kubectl" kustomize "$folder" | without_taken_ports && master_name
  } >"$manifest.new" || {
    rm -f "$manifest.new"
    fail "kubectl can't render $folder."
  }
  mv "$manifest.new" "$manifest"
  good "Rendered $(shorter "$manifest")${host:+ for node $host}, namespace $namespace"
}

# without_taken_ports: a port of the nodes belongs to the whole cluster. The master has those that are written down, and Kubernetes
# chooses others for workers.
without_taken_ports() { if [ "$overlay" = worker ]; then sed '/^ *nodePort: /d'; else cat; fi; }

# never_from_docker_hub: for manifests whose pull policy follows the image, on the same line or the next. latonaio is the default
# prefix, but on Docker Hub it belongs to someone else. Use it only when applying: a user's overlay may rename the images of a rendered file.
never_from_docker_hub() { sed -E '/image: "?latonaio\/aion-/{/imagePullPolicy/!n; s/IfNotPresent/Never/;}'; }

# master_name: what the component original-tools has outside of AION's namespace.
master_name() {
  [[ " $with " != *" original-tools "* ]] || sed "1s/.*/---/; s/NAMESPACE/$namespace/" "$project/k8s/components/original-tools/master.yaml"
}

components() { (cd "$project/k8s/components" && for component in */; do [ "$component" = pods/ ] || printf '%s ' "${component%/}"; done); }
shorter() { echo "${1#"$PWD"/}"; }

# built_images: a line for each of AION's own images in k8s/base: its name there, its name as built, and a sum over what was
# built, by which a new image under an old name makes new pods.
built_images() {
  local folder=${AION_IMAGES:-$generated/images} image files file
  for image in $(service_images); do
    files=()
    while read -r file; do files+=("$folder/$file/$image.json"); done < <(cat "$folder/last" 2>/dev/null)
    [ -f "${files[0]:-}" ] || fail "The image $image is not built." "  make images"
    echo "$image $(reference_in "${files[0]}") $(grep -ho '"imageId":"[^"]*"' "${files[@]}" | sha256sum | cut -c 1-16)"
  done
}

# reference_in JSON: NAME:TAG of what Jib has built, with @DIGEST if it was pushed. An imported image can't be found by that digest.
reference_in() {
  local image digest=''
  image=$(sed 's/.*"image":"\([^"]*\)".*/\1/' "$1")
  [[ ${image##*/} == *:* ]] || image+=:latest
  grep -q '"imagePushed":false' "$1" || digest=$(sed -n 's/.*"imageDigest":"\([^"]*\)".*/@\1/p' "$1")
  echo "$image$digest"
}

# ready_made_variable: tells the service broker the ready-mades' image of this build, if it has one.
ready_made_variable() {
  local folder=${AION_IMAGES:-$generated/images} file
  file=$folder/$(head -n 1 "$folder/last")/aion-ready-made.json
  [ ! -f "$file" ] || echo ", {name: AION_SERVICE_BROKER_KUBERNETES_READY_MADE_IMAGE, value: \"$(reference_in "$file")\"}"
}

# kustomization IMAGES
kustomization() {
  local image built sum
  echo "# Made by scripts/k8s."
  echo "apiVersion: kustomize.config.k8s.io/v1beta1"
  echo "kind: Kustomization"
  echo "resources: [$(relative base)]"
  echo "namespace: $namespace"
  if [ -n "$with" ]; then
    echo "components:"
    for component in $with; do [[ $component =~ ^(volume-claim|cluster)$ ]] || echo "  - $(relative "components/$component")"; done
    ! with_cluster || [[ " $with " == *" nodes "* ]] || echo "  - $(relative components/nodes)"
  fi
  # Also what the components bring: by this label it is applied, and found again.
  echo "labels: [{pairs: {app.kubernetes.io/part-of: aion}, includeTemplates: true}]"
  echo "transformers: [$(relative places)]"
  image_names "$1"
  echo "patches:"
  while read -r image built sum; do
    echo "  - target: {kind: Deployment, name: $image}"
    echo "    patch: '- {op: add, path: /spec/template/metadata/annotations, value: {aion.io/build: \"$sum\"}}'"
  done <<<"$1"
  # Images of microservices come from where AION's own do.
  cat <<T
  - target: {kind: Deployment, name: aion-servicebroker}
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: aion-servicebroker}
      spec: {template: {spec: {containers: [{name: aion-servicebroker, env: [{name: REPOSITORY_PREFIX, value: "$(prefix_of "$1")"}$(ready_made_variable)]}]}}}
T
  [ -z "$host" ] || with_claim || cat <<T
  - target: {kind: Deployment|StatefulSet}
    patch: '- {op: add, path: /spec/template/spec/nodeSelector, value: {kubernetes.io/hostname: "$host"}}'
T
}

# image_names IMAGES
image_names() {
  local image built sum digest
  echo "images:"
  while read -r image built sum; do
    IFS=@ read -r built digest <<<"$built"
    echo "  - {name: latonaio/$image, newName: \"${built%:*}\", newTag: \"${built##*:}\", digest: \"$digest\"}"
  done <<<"$1"
}

with_claim() { [[ " $with " == *" volume-claim "* ]] || with_cluster; }
with_cluster() { [[ " $with " == *" cluster "* ]]; }

# claim_kustomization IMAGES: the components volume-claim and cluster over all else. `host` is then only the node that the pods prefer.
claim_kustomization() {
  echo "resources: [../$name]"
  echo "components: [$(relative components/volume-claim)$(! with_cluster || echo ", $(relative components/cluster)")]"
  ! with_cluster || echo "namespace: $namespace"
  image_names "$1"
  [ -z "$host" ] || cat <<T
patches:
  - target: {kind: Deployment|StatefulSet, labelSelector: app.kubernetes.io/name!=mongo-express}
    patch: |
      - op: add
        path: /spec/template/spec/affinity/nodeAffinity
        value:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ["$host"]}]}}
T
}

# prefix_of IMAGES: what stands before the names of images as they were built.
prefix_of() {
  local image built sum
  read -r image built sum < <(grep '^aion-servicebroker ' <<<"$1")
  echo "${built%/*}"
}

# relative PATH: of k8s, as seen from the folder that is rendered.
relative() { realpath --relative-to="$generated/$name" "$project/k8s/$1"; }

# rendered: whether `manifest` is there and for this host; without --host, `host` becomes the one it is for.
rendered() {
  local line for
  need_kubectl
  line=$(sed -n 's/^# aion: //p' "$manifest" 2>/dev/null || true)
  [ -n "$line" ] || fail "There is no manifest yet: $(shorter "$manifest")." "  $build${host:+ HOST=$host}"
  for=${line##*host=}
  [ -n "$host" ] || host=$for
  [ "$for" = "$host" ] || fail "$(shorter "$manifest") was rendered for the node '$for', not for '$host'." "  $build HOST=$host"
}
