# shellcheck shell=bash
# Writes the folder that a user commits for GitOps: the manifest, and a kustomization that adds their services.yml. Sourced by scripts/k8s.
# `manifest` is the generated file with AION's Kubernetes objects, `into` is the folder, and `with` lists the chosen k8s/components.
# `pipeline` is the path of the user's services.yml, or empty.

generated_header='# Written by make build-*. Put your own changes into a kustomization that has this folder as its resource.'
server_side_options=(--server-side --force-conflicts)

# choose_folder: sets `into`, and sets `pipeline` if that folder has a services.yml. It validates the folder early, because building the
# images takes minutes.
choose_folder() {
  into=$(realpath -m "${into:-$generated/git/$name}") pipeline=''
  [ ! -e "$into/kustomization.yaml" ] || grep -qF "$generated_header" "$into/kustomization.yaml" ||
    fail "$into has a kustomization.yaml of your own. Nothing was written." "  Set INTO to another folder, and add that folder to the resources of your kustomization."
  [ ! -f "$into/project.yml" ] || pipeline=$into/project.yml
  [ ! -f "$into/services.yml" ] || pipeline=$into/services.yml
  [ -z "$pipeline" ] || [[ " $with " == *" services-config-map "* ]] || with="${with:+$with }services-config-map"
}

# write_folder: writes aion.yml and kustomization.yaml, which puts services.yml and its files into a ConfigMap. It records the folder in
# $manifest.pipeline for apply_pipeline.
write_folder() {
  local files='' bytes=0 apply=apply
  if [ -n "$pipeline" ]; then echo "$into" >"$manifest.pipeline"; else rm -f "$manifest.pipeline"; fi
  if [ -n "$pipeline" ]; then
    files=$("$("$here/jdk")/bin/java" -cp "$project/aionctl/target/aionctl.jar" io.aion.ctl.ConfigMapFiles "$pipeline" | drop_ignored_files) ||
      fail "Nothing was written to $into."
    bytes=$(cd "$into" && cut -d= -f2 <<<"$files" | xargs cat -- | wc -c)
    [ "$bytes" -le 1048576 ] || fail "$pipeline and its files have $((bytes / 1024)) KiB, but a ConfigMap holds 1024 KiB. Nothing was written." \
      "  Put the largest files into an image, or into the folder on the node: docs/kubernetes/git.md"
    keep_for_flux <<<"$files"
  fi
  # Large files need server-side apply. Client-side apply copies the object into an annotation of at most 256 KiB, and JSON escaping can
  # double its size.
  [ "$bytes" -le 128000 ] || apply+=" ${server_side_options[*]}"
  mkdir -p "$into"
  cp "$manifest" "$into/aion.yml"
  {
    printf '%s\n' "$generated_header" "apiVersion: kustomize.config.k8s.io/v1beta1" "kind: Kustomization" "resources: [aion.yml]"
    [ -z "$pipeline" ] || cat <<T
configMapGenerator:
  - name: aion-services
    namespace: $namespace
    options:
      disableNameSuffixHash: true
      annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled, argocd.argoproj.io/sync-options: ServerSideApply=true}
    files:
      - ${files//$'\n'/$'\n      - '}
T
  } >"$into/kustomization.yaml"
  "$kubectl" kustomize "$into" >/dev/null || fail "kubectl can't render $into." "  If a link there leads out of the folder, replace it with a copy."
  good "Wrote the kustomization for Git:  kubectl $apply -k $(shorter "$into")"
}

# drop_ignored_files: removes the KEY=PATH lines of files that Git ignores. They may be secrets, and would be missing from a checkout.
drop_ignored_files() (
  local key path
  cd "$into" || exit
  # Use a temporary repository if the folder is not tracked by one, so that its own .gitignore files still apply.
  if ! git rev-parse --git-dir >/dev/null 2>&1 || git check-ignore -q "$pipeline"; then
    GIT_DIR=$(mktemp -d)
    export GIT_DIR GIT_WORK_TREE=$into
    trap 'rm -rf "$GIT_DIR"' EXIT
    git init -q 2>/dev/null || say "  Git is not installed, so .gitignore has no effect on the ConfigMap."
  fi
  while IFS='=' read -r key path; do
    [[ /$path != */.git* ]] || continue
    if [ "$into/$path" != "$pipeline" ] && is_ignored "$path"; then say "  Left out of the ConfigMap, because it is not for Git: $path"; else echo "$key=$path"; fi
  done
)
# is_ignored PATH: asks Git in the file's own folder, which may be a submodule. A .env file counts as ignored until the user adds it to
# Git.
is_ignored() (
  cd "./$(dirname -- "$1")" || exit
  git check-ignore -q -- "${1##*/}" || { [ "${1##*/}" = .env ] && [ -z "$(git ls-files .env)" ]; }
) 2>/dev/null

# Flux excludes these files from a checkout by default. The defaults apply only if no .sourceignore in the repository has a pattern.
flux_exclusions=('*.'{jpg,jpeg,gif,png,wmv,flv,tar.gz,zip} .github/ .circleci/ {.travis,.gitlab-ci,appveyor,.drone,codeship-services,codeship-steps,.goreleaser}.yml
  {cloudbuild,.sops,.flux}.yaml)

# keep_for_flux: reads KEY=PATH lines, and updates .sourceignore so that Flux does not exclude those files.
keep_for_flux() {
  local lines files repository_root
  files=$(cat)
  repository_root=$(git -C "$into" rev-parse --show-toplevel 2>/dev/null) || repository_root=$into
  if ! grep -qs '^[^!#]' {"$repository_root","$into"}/.sourceignore; then
    # The defaults apply. Remove the folder's .sourceignore, which earlier versions of this script wrote even when it was not needed.
    rm -f "$into/.sourceignore"
    grep -qFf <(printf '%s\n' "${flux_exclusions[@]#\*}") <<<"$files" || return 0
    lines=$(cat "$repository_root/.sourceignore" 2>/dev/null) || true
    printf '%s\n' "# The default exclusions of Flux." "${flux_exclusions[@]}" "$lines" >"$repository_root/.sourceignore"
    say "  Wrote Flux's default exclusions to $repository_root/.sourceignore. Commit that file too."
  fi
  # Append a "!/PATH" exception for each file, without duplicates. `awk 1` adds a missing final line break.
  lines=$({ awk 1 "$into/.sourceignore" 2>/dev/null || true; awk -F= '{ print "!/" $NF }' <<<"$files"; } | awk '!/^!/ || !seen[$0]++')
  echo "$lines" >"$into/.sourceignore"
}

# apply_pipeline: applies the current services.yml and its files from the folder of the last build. The label selector excludes AION's own
# objects.
apply_pipeline() {
  [ -f "$manifest.pipeline" ] || return 0
  "$kubectl" apply "${server_side_options[@]}" -k "$(cat "$manifest.pipeline")" -l '!app.kubernetes.io/part-of' >&2
}
