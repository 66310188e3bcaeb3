# shellcheck shell=bash
# The folder that a user commits: the manifest, and a kustomization that adds their services.yml. Sourced by scripts/k8s.

written_by_build='# Written by make build-*. Put your own changes into a kustomization that has this folder as its resource.'

# choose_folder: sets `into`, and `pipeline` if that folder has one. It refuses before images are built, which takes minutes.
choose_folder() {
  into=$(realpath -m "${into:-$generated/git/$name}") pipeline=''
  [ ! -e "$into/kustomization.yaml" ] || grep -qF "$written_by_build" "$into/kustomization.yaml" ||
    fail "$into has a kustomization.yaml of your own. Nothing was written." "  Name another folder in INTO, and list it among your resources."
  [ ! -f "$into/project.yml" ] || pipeline=$into/project.yml
  [ ! -f "$into/services.yml" ] || pipeline=$into/services.yml
  [ -z "$pipeline" ] || [[ " $with " == *" services-config-map "* ]] || with="${with:+$with }services-config-map"
}

write_folder() {
  local files=''
  if [ -n "$pipeline" ]; then echo "$into" >"$manifest.pipeline"; else rm -f "$manifest.pipeline"; fi
  [ -z "$pipeline" ] ||
    files=$("$("$here/jdk")/bin/java" -cp "$project/aionctl/target/aionctl.jar" io.aion.ctl.ConfigMapFiles "$pipeline") ||
    fail "Nothing was written to $into."
  mkdir -p "$into"
  cp "$manifest" "$into/aion.yml"
  {
    printf '%s\n' "$written_by_build" "apiVersion: kustomize.config.k8s.io/v1beta1" "kind: Kustomization" "resources: [aion.yml]"
    [ -z "$pipeline" ] || cat <<T
configMapGenerator:
  - name: aion-services
    namespace: $namespace
    options: {disableNameSuffixHash: true}
    files:
      - ${files//$'\n'/$'\n      - '}
T
  } >"$into/kustomization.yaml"
  "$kubectl" kustomize "$into" >/dev/null || fail "kubectl can't render $into." "  If a link there leads out of the folder, replace it with a copy."
  good "Wrote the kustomization for Git:  kubectl apply -k $(shorter "$into")"
}

# apply_pipeline: the services.yml of the folder that was built, with its files, as they are now.
apply_pipeline() {
  [ -f "$manifest.pipeline" ] || return 0
  "$kubectl" apply -k "$(cat "$manifest.pipeline")" -l '!app.kubernetes.io/part-of' >&2
}
