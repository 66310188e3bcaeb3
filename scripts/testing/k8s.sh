# shellcheck shell=bash
# Tests of scripts/k8s and scripts/images that need no cluster. Sourced by scripts/test.
# shellcheck source=../kubernetes/services.sh
. "$here/kubernetes/services.sh"

k8s() { AION_GENERATED=$own/generated AION_IMAGES=$own/images KUBECONFIG=/none "$here/k8s" "$@"; }

test_k8s_asks_for_the_node() {
  refused k8s render master
  has "$output" "HOST is missing"
  has "$output" "make build-master HOST="
  refused k8s apply worker
  has "$output" "make apply-worker HOST="
  refused k8s render worker --host 'two words'
  has "$output" "name of a node"
  refused k8s render worker --host prj
  has "$output" "is reserved"
  refused k8s render single --namespace elsewhere
  has "$output" "prj or default"
}

test_k8s_says_what_was_not_made_before() {
  refused env KUBECTL=no-such-kubectl "$here/k8s" status
  has "$output" "kubectl is needed"
  has_kubectl || return 0
  refused k8s apply master --host edge
  has "$output" "make build-master HOST=edge"
  refused k8s apply single --namespace default
  has "$output" "make build-single"
  refused k8s render master --host edge --with nonsense
  has "$output" "There are:"
  refused k8s render master --host edge --with restricted
  has "$output" "needs volume-claim"
  refused k8s status
  has "$output" "Kubernetes does not answer"
}

test_k8s_status_fails_on_a_trouble_but_not_on_a_warning() {
  # shellcheck source=/dev/null
  . "$here/kubernetes/status.sh"
  local warning='{"code":"warning","text":"total has a warning","at":""}'
  output=$(troubles_in "{\"troubles\":[$warning]}")
  has "$output" "total has a warning"
  refused troubles_in "{\"troubles\":[$warning,{\"code\":\"down\",\"at\":\"\"}]}"
}

test_images_refuse_what_can_not_be() {
  refused "$here/images" --to nowhere
  has "$output" "tar, engine or registry"
  refused "$here/images" --to registry
  has "$output" "needs a registry in --prefix"
  refused "$here/images" --platform windows/amd64
  has "$output" "linux/amd64 and linux/arm64"
  refused "$here/images" --base tar:///no/such/file
  has "$output" "/no/such/file"
}

# Every overlay as kubectl renders it, so that a change shows in all that it changes. After a change:
# AION_UPDATE=yes scripts/test k8s
test_k8s_renders_what_was_agreed() {
  has_kubectl || return 0
  images_as_built
  local line
  for line in single:--namespace:prj single:--namespace:default master:--host:master worker:--host:Edge_1.local; do
    (
      IFS=: read -r what option value <<<"$line"
      rendered_with "$what" "$option" "$value" ""
      compare "$name"
    ) || exit 1
  done
  (rendered_with master --host master "ferretdb envoy servicemonitor nodes plain-text-devices rabbitmq-ports" && compare master-with-parts) || exit 1
  (rendered_with master --host master "mongo-4.4 mysql mongo-express fluentd tls devices ingress" && compare master-with-tools) || exit 1
  (rendered_with worker --host Edge_1.local "nodes" && same "$(grep -c 'name: aion-servicebroker-nodes-edge-1-local$' "$manifest")" 3) || exit 1
  (rendered_with master --host master "standby services-config-map backup" && compare master-with-standby) || exit 1
  (rendered_with master --host master "original-tools" && compare master-with-original-tools) || exit 1
  lacks "$(cat "$own"/generated/*.yml)" amqp://
}

test_k8s_names_each_build_and_pulls_none_from_docker_hub() {
  has_kubectl || return 0
  images_as_built
  local image from
  policies() { grep -A 1 'image: .*/aion-' | sed -n 's/.*imagePullPolicy: //p' | sort -u; }
  built_as() { # PREFIX TAG PUSHED
    for image in $(service_images) aion-ready-made; do
      printf '{"image":"%s","imageId":"sha256:1","imageDigest":"sha256:2","imagePushed":%s}' "$1/$image$2" "$3" >"$own/images/amd64/$image.json"
    done
    rendered_with master --host edge "volume-claim backup"
  }
  # Jib does not write the tag latest.
  built_as plant:5000/aion '' true
  same "$(grep -o 'plant:5000/aion/.*' "$manifest" | sort -u)" "$({ service_images && echo aion-ready-made; } | sed 's|.*|plant:5000/aion/&:latest@sha256:2|' | sort)"
  same "$(for_node | policies)" IfNotPresent
  built_as latonaio :1.0-abc false
  lacks "$(cat "$manifest")" @sha256
  has "$(cat "$manifest")" "value: latonaio/aion-ready-made:1.0-abc"
  same "$(for_node | policies)" Never
  # A user's overlay that moves the images to a registry can pull them.
  mkdir "$own/overlay"
  cp "$manifest" "$own/overlay/aion.yml"
  for from in aion.yml "$(realpath --relative-to="$own/overlay" "$project/k8s/overlays/prj")"; do
    { echo "resources: [$from]" && echo images: && service_images | sed 's|.*|- {name: latonaio/&, newName: plant/&}|'; } >"$own/overlay/kustomization.yaml"
    same "$("${KUBECTL:-kubectl}" kustomize "$own/overlay" | grep -A 1 'image: plant/' | policies)" IfNotPresent
  done
}

test_k8s_puts_all_data_on_one_claim() {
  has_kubectl || return 0
  images_as_built
  rendered_with master --host edge "volume-claim mysql tls mongo-express mongo-4.4 backup restricted quota"
  has "$(objects Namespace)" "enforce: restricted"
  has "$(objects LimitRange)" "namespace: prj"
  lacks "$(cat "$manifest")" hostPath
  lacks "$(cat "$manifest")" nodeSelector
  same "$(grep -c 'claimName: aion$' "$manifest")" "$(grep -c ' podAffinity:' "$manifest")"
  same "$(sed -n 's|.*subPath: volumes/||p' "$manifest" | sort | paste -sd' ' -)" "mongo mysql rabbitmq redis"
  same "$(grep -o 'image: .*servicebroker.*' "$manifest" | sort -u)" "image: latonaio/aion-servicebroker:1.0"
}

test_k8s_spreads_two_services_and_leaves_the_servers_to_the_user() {
  has_kubectl || return 0
  images_as_built
  refused k8s render master --host edge --with "cluster tls"
  has "$output" "you bring the servers"
  rendered_with master --host edge "cluster restricted quota backup"
  lacks "$(objects CronJob)" affinity
  same "$(grep -c 'mountPath: /etc/aion-ca$' "$manifest")" "$(grep -c '^kind: Deployment$' "$manifest")"
  lacks "$(cat "$manifest")" hostPath
  lacks "$(cat "$manifest")" mongodb://
  same "$(objects StatefulSet)" ""
  same "$(grep -c 'replicas: 2$' "$manifest")" 2
  same "$(grep -c ' podAffinity:' "$manifest")" "$(grep -c 'replicas: 1$' "$manifest")"
  has "$(objects Service)" 'aion.io/runs-rules: "yes"'
  has "$(objects ClusterRole)" leases
  same "$(objects RoleBinding | grep -c 'namespace: prj$')" 8
}

# A pod waits forever if the pod that it must run beside is missing from the manifest.
test_k8s_renders_each_pair_of_components() {
  has_kubectl || return 0
  images_as_built
  local all first second wanted
  read -ra all <<<"$(load_render && components)"
  for first in "${all[@]}"; do
    for second in "${all[@]}"; do
      [[ $first < $second ]] || continue
      (
        # A pair that is refused with a reason is fine.
        (with="$first $second" overlay=master && load_render && can_render) >/dev/null 2>&1 || exit 0
        rendered_with master --host edge "$first $second" >/dev/null
        echo "$first $second" >>"$own/rendered"
        for wanted in $(grep -A 5 ' podAffinity:' "$manifest" | sed -n 's|.*app.kubernetes.io/name: ||p' | sort -u); do
          has "$(objects Deployment && objects StatefulSet)" "app.kubernetes.io/name: $wanted"
        done
      ) || echo "WITH=\"$first $second\" gives a wrong manifest." >>"$own/wrong"
    done
  done
  [ ! -e "$own/wrong" ] || bad "$(cat "$own/wrong")"
  has "$(cat "$own/rendered")" "backup cluster"
}

test_k8s_applies_the_name_that_the_originals_workers_dial() {
  has_kubectl || return 0
  images_as_built
  refused k8s render worker --host edge --with original-tools
  has "$output" "is for the master"
  rendered_with single --namespace default original-tools
  same "$(objects Namespace | sed -n 's/^  name: //p' | paste -sd' ' -)" "default master"
  has "$(objects Service)" "externalName: aion-original-tools.default.svc.cluster.local"
}

# first_start_with NODES RUNTIME: prints what k8s/aion-start.sh has scripts/k8s do on an empty cluster, which has these nodes. For a subshell.
first_start_with() {
  mkdir -p "$own/bin"
  cat >"$own/bin/kubectl" <<T
#!/usr/bin/env bash
case "\$*" in
  "get nodes"*) for node in $1; do echo "\$node \$node True"; done ;;
  "get node "*) echo "$2" ;;
esac
T
  printf '#!/bin/sh\necho "$*"\n' >"$own/bin/k8s"
  printf '#!/bin/sh\nexec "$@"\n' >"$own/bin/sudo"
  printf '#!/bin/sh\necho Edge\n' >"$own/bin/uname"
  printf '#!/bin/sh\necho 1000\n' >"$own/bin/id"
  chmod +x "$own"/bin/*
  local PATH=$own/bin:$PATH AION_GENERATED=$own/generated AION_IMAGES=$own/images KUBECTL=kubectl part
  for part in place render cluster first-start; do
    # shellcheck source=/dev/null
    . "$here/kubernetes/$part.sh"
  done
  # shellcheck disable=SC2034 # for what was sourced
  local here=$own/bin command=start host='' namespace='' load='' root=$own/disk
  place single
  first_start 2>"$own/said"
}

test_k8s_start_sets_up_a_new_cluster() {
  mkdir -p "$own/images/amd64" "$own/generated"
  touch "$own/images/amd64/one.tar"
  same "$(first_start_with edge containerd://2.1.4-k3s1)" "render single --namespace prj
directories --namespace prj --root $own/disk
apply single --namespace prj --load sudo k3s ctr images import"
  same "$(first_start_with far containerd://2.1.4)" "render single --namespace prj
apply single --namespace prj --load "
  # The real script, which must refuse before it builds anything.
  same "$(first_start_with "one two" '')" ""
  refused env KUBECTL="$own/bin/kubectl" AION_GENERATED="$own/generated" sh "$project/k8s/aion-start.sh"
  has "$output" "make build-master HOST=node"
  echo "# aion: place=master namespace=prj host=edge" >"$own/generated/master.yml"
  has "$(first_start_with "edge two" containerd://2.1.4)" "apply master --namespace prj --load sudo ctr -n k8s.io images import"
  refused make -C "$project" docker-build
  has "$output" "sh k8s/aion-start.sh"
}

# join_with TRUST: the answer to the call that joins is lost. From then on the worker lists TRUST.
# shellcheck disable=SC2034,SC2329 # for what is sourced
join_with() (
  # shellcheck source=/dev/null
  . "$here/kubernetes/join.sh"
  kubectl='echo' namespace=edge host=edge trust='[]' later=$1
  reach() { :; }
  until_true() { "${@:2}"; }
  ask_aion() {
    answer=$trust
    [ "$2 $3" != "POST /api/trust" ] || { trust=$later && return 1; }
  }
  join_master 2>&1
)

test_k8s_looks_again_before_it_reports_a_failed_join() {
  has "$(join_with '[{"masterFault":""}]')" "edge has joined the master."
  refused join_with '[]'
  has "$output" "edge has not joined"
}

test_k8s_lets_in_an_ingress_controller_on_the_host_network() {
  has_kubectl || return 0
  images_as_built
  rendered_with master --host master ingress
  local policy
  policy=$(awk '/^---/ { found = 0 } /^  name: aion-page$/ { found = 1 } found' "$manifest")
  has "$policy" "port: http"
  lacks "$policy" "from:"
}

# As `kubectl apply -k` and tools that follow a repository do it: without an option of kustomize.
test_k8s_overlays_render_by_themselves() {
  has_kubectl || return 0
  local overlay
  for overlay in "$project"/k8s/overlays/*/; do
    "${KUBECTL:-kubectl}" kustomize "$overlay" >"$own/all.yml" 2>"$own/said" || bad "$overlay:" "$(cat "$own/said")"
    has "$(cat "$own/all.yml")" "path: /var/lib/aion/$(basename "$overlay" | sed s/master/prj/)/volumes/rabbitmq"
    has "$(cat "$own/all.yml")" "consumer_timeout = "
  done
}

# written_into FOLDER: what `make build-master INTO=` does after the images.
# shellcheck disable=SC2034 # for what is sourced
written_into() (
  # shellcheck source=/dev/null
  . "$here/kubernetes/kustomization.sh"
  rendered_with master --host edge ""
  into=$1
  choose_folder && render && write_folder
)

test_k8s_writes_a_kustomization_that_needs_no_clone() {
  has_kubectl || return 0
  [ -f "$project/aionctl/target/aionctl.jar" ] || { left_out "aionctl is not built"; return 0; }
  images_as_built
  local plant="$own/my plant" all
  cp -RL "$project/examples/fridges" "$plant"
  printf 'SQLite format 3\0' >"$plant/shop.db"
  mkdir "$plant/staff" && touch "$plant"/{staff/list.txt,private.txt,simulator/__init__.py}
  written_into "$plant" 2>"$own/said" || bad "$(cat "$own/said")"
  same "$(sed -n 's/^ *- .*=//p' "$plant/kustomization.yaml" | paste -sd' ' -)" \
    "services.yml limits.csv $(cd "$plant" && LC_ALL=C && echo simulator/*.py)"
  mv "$plant" "$own/elsewhere"
  all=$("${KUBECTL:-kubectl}" kustomize "$own/elsewhere")
  has "$all" "image: latonaio/aion-servicebroker:1.0"
  has "$all" "kubernetes.io/hostname: edge"
  has "$all" AION_SERVICE_BROKER_SERVICES_CONFIG_MAP
  has "$all" "simulator..main.py:"
  touch "$own/elsewhere/simulator/two words.py"
  refused written_into "$own/elsewhere"
  has "$output" "simulator/two words.py can't be in a ConfigMap"
  echo "resources: []" >"$own/elsewhere/kustomization.yaml"
  refused written_into "$own/elsewhere"
  has "$output" "a kustomization.yaml of your own"
}

test_k8s_writes_a_kustomization_that_is_safe_for_git() {
  has_kubectl || return 0
  [ -f "$project/aionctl/target/aionctl.jar" ] || { left_out "aionctl is not built"; return 0; }
  images_as_built
  local plant=$own/repository/plant
  listed() { written_into "$plant" 2>"$own/said" && sed -n 's/^ *- .*=//p' "$plant/kustomization.yaml" | paste -sd' ' -; }
  mkdir -p "$plant/watch/keys"
  # shellcheck disable=SC2016 # for AION
  echo 'microservices: {watch: {command: [./watch/run], fromFolder: yes, env: {DB: influx, PASSWORD: "${secret:influx}"}}}' >"$plant/services.yml"
  touch "$plant"/{influx,watch/{run,.env,.gitattributes,keys/one,own.pem}}
  head -c 300000 /dev/urandom >"$plant/watch/mask.png"
  echo keys/ >"$plant/.gitignore"
  printf notes/ >"$plant/.sourceignore"
  same "$(listed)" "services.yml watch/mask.png watch/own.pem watch/run"
  has "$(cat "$own/said")" "not for Git: watch/keys/one"
  has "$(cat "$own/said")" "kubectl apply --server-side"
  git init -q "$own/repository"
  echo '*.pem' >"$own/repository/.gitignore"
  git -C "$plant" add -f watch/.env
  same "$(listed)" "services.yml watch/.env watch/mask.png watch/run"
  same "$(grep -x -e notes/ -e '!/watch/mask.png' "$plant/.sourceignore")" $'notes/\n!/watch/mask.png'
  same "$("${KUBECTL:-kubectl}" kustomize "$plant" | rewritten_by_flux)" ""
  head -c 1100000 /dev/zero >"$plant/watch/mask.png"
  refused written_into "$plant"
  has "$output" "a ConfigMap holds 1024 KiB"
}

test_k8s_components_survive_the_variables_of_flux() {
  has_kubectl || return 0
  images_as_built
  rendered_with master --host edge "volume-claim mysql tls mongo-express fluentd envoy backup ingress servicemonitor"
  same "$(rewritten_by_flux <"$manifest")" ""
}
rewritten_by_flux() { awk -v RS='\n---\n' '/\$[{$]/ && !/fluxcd.io\/substitute: disabled/' | sed -n 's/^  name: //p'; }

test_k8s_keeps_the_default_exclusions_of_flux() {
  # shellcheck source=/dev/null
  . "$here/kubernetes/kustomization.sh"
  local into=$own/repository/plant
  mkdir -p "$into" && git init -q "$own/repository"
  echo '!/services.yml' >"$into/.sourceignore"
  keep_for_flux <<<services.yml=services.yml
  same "$(find "$own" -name .sourceignore)" ""
  keep_for_flux <<<mask.png=mask.png
  keep_for_flux <<<mask.png=mask.png
  # Flux reads these files by Git's rules.
  touch "$own/repository"/{.sops.yaml,photo.png} "$into"/{mask,other}.png
  same "$(git -C "$own/repository" ls-files --others --exclude-per-directory=.sourceignore -x .sourceignore)" plant/mask.png
}

test_k8s_gives_the_operator_the_suggested_alerts() {
  diff <(sed '1,/^spec:/d; s/^  //' "$project/k8s/components/servicemonitor/rules.yaml") <(sed 1d "$project/config/monitoring/prometheus-rules.yml") >&2
}

test_images_refuse_an_unverified_base_for_a_local_registry() {
  mkdir -p "$own/failing"
  printf '#!/bin/sh\necho "$*" >>"%s"\nexit 1\n' "$own/docker-calls" >"$own/failing/docker"
  chmod +x "$own/failing/docker"
  refused env PATH="$own/failing:$PATH" AION_IMAGES="$own/images" "$here/images" --to registry --prefix localhost:1/aion --platform linux/amd64,linux/arm64
  has "$(cat "$own/docker-calls")" "buildx imagetools create -t localhost:1/aion/base eclipse-temurin:25-jre"
  has "$output" "without verifying"
}

test_system_test_fails_without_the_cluster_that_it_was_asked_for() {
  refused env AION_CLUSTER= KUBECONFIG=/none "$here/system-test" short
  has "$output" "Can't test AION on a cluster"
}

# rendered_with WHAT OPTION VALUE PARTS: in this shell, and without building images.
rendered_with() {
  export AION_GENERATED=$own/generated AION_IMAGES=$own/images
  command=render host='' namespace='' with=$4
  printf -v "${2#--}" %s "$3"
  load_render
  place "$1"
  can_render
  render 2>/dev/null
}

load_render() {
  local part
  for part in place render cluster; do
    # shellcheck source=/dev/null
    . "$here/kubernetes/$part.sh"
  done
}

# compare NAME: k8s/golden has prj whole, and of every other one how it differs from prj in its namespace. The differences have no
# line numbers, so a change in k8s/base changes prj.yml alone.
compare() {
  local golden=$project/k8s/golden/$1.diff found=$own/$1.diff
  if [ "$1" = prj ]; then
    golden=$project/k8s/golden/prj.yml found=$manifest
  else
    sed "s/^\( *namespace:\) prj$/\1 $namespace/" "$project/k8s/golden/prj.yml" | { diff -U 1 - "$manifest" || true; } | sed '1,2d; s/^@@.*/@@/' >"$found"
  fi
  [ "${AION_UPDATE:-}" != yes ] || cp "$found" "$golden"
  diff -u "$golden" "$found" >"$own/diff" || bad "k8s/golden/${golden##*/} is not what is rendered (AION_UPDATE=yes scripts/test k8s writes it):" "$(head -n 40 "$own/diff")"
}

# A kubectl that keeps Secrets as files of $own/secrets, one for each of their values.
a_store_of_secrets() {
  mkdir -p "$own/bin" "$own/secrets"
  cat >"$own/bin/kubectl" <<T
#!/usr/bin/env bash
cd "$own/secrets"
said="\$*"
case "\$said" in
  *"get namespace"* | *version*) ;;
  *"get secret"*jsonpath={.data*) name=\${said#*secret }; name=\${name%% *}; key=\${said#*.data.}; key=\${key%\}}
    [ ! -f "\$name" ] || base64 <"\$name.\${key//\\\\/}" ;;
  *"get secret"*) name=\${said#*secret }; [ -f "\${name%% *}" ] ;;
  create* | replace*) all=\$(cat); name=\$(sed -n 's/.*{name: \([a-z-]*\),.*/\1/p' <<<"\$all")
    [[ \$1 != create || ! -f \$name ]] && touch "\$name" && echo "\$1 \$name" >>log
    sed -n 's/^  \([a-z.]*\): \(.*\)/\1 \2/p' <<<"\$all" | while read -r key value; do base64 -d <<<"\$value" >"\$name.\$key"; done ;;
esac
T
  chmod +x "$own/bin/kubectl"
}

test_k8s_certificates_are_made_and_renewed() {
  command -v openssl >/dev/null || { left_out "openssl is not installed"; return 0; }
  a_store_of_secrets
  local tls=$own/secrets/aion-rabbitmq-tls first
  KUBECTL=$own/bin/kubectl k8s certificates 2>"$own/said" || bad "$(cat "$own/said")"
  openssl verify -CAfile "$tls.ca.crt" -purpose sslserver -verify_hostname rabbitmq "$tls.tls.crt" >/dev/null || bad "not valid"
  openssl verify -CAfile "$tls.ca.crt" -verify_hostname rabbitmq.prj.svc "$tls.tls.crt" >/dev/null || bad "not valid for its other name"
  ! openssl verify -CAfile "$tls.ca.crt" -verify_hostname elsewhere "$tls.tls.crt" >/dev/null 2>&1 || bad "valid for any name"
  same "$(openssl pkey -in "$tls.tls.key" -pubout)" "$(openssl x509 -in "$tls.tls.crt" -noout -pubkey)"
  first=$(cat "$tls.tls.crt")
  # Renewed by the same authority: whoever believed the first believes the second.
  cp "$tls.ca.crt" "$own/ca.crt"
  KUBECTL=$own/bin/kubectl k8s certificates 2>"$own/said" || bad "$(cat "$own/said")"
  lacks "$(cat "$tls.tls.crt")" "$first"
  openssl verify -CAfile "$own/ca.crt" "$tls.tls.crt" >/dev/null || bad "another authority"
  # An authority that ends first is followed by another; the earlier one is believed beside it.
  AION_CERTIFICATE_DAYS=4000 KUBECTL=$own/bin/kubectl k8s certificates 2>"$own/said" || bad "$(cat "$own/said")"
  same "$(grep -c BEGIN "$tls.ca.crt")" 2
  openssl verify -CAfile "$tls.ca.crt" "$tls.tls.crt" >/dev/null || bad "not valid"
  printf '%s\n' "$first" | openssl verify -CAfile "$tls.ca.crt" >/dev/null || bad "the earlier one is no longer believed"
  same "$(paste -sd' ' "$own/secrets/log")" "create aion-authority create aion-rabbitmq-tls replace aion-rabbitmq-tls replace aion-authority replace aion-rabbitmq-tls"
  # Nothing is left of them outside of the Secrets.
  same "$(find "$own" -name '*.key' -not -path '*/secrets/*')" ""
}

# a_node CPUINFO IMAGES [KERNEL]: a kubectl that knows one such node.
a_node() {
  local has="registry/aion-servicebroker redis:8.2 mongo:4.4.18 $2"
  mkdir -p "$own/bin"
  cat >"$own/bin/kubectl" <<T
#!/usr/bin/env bash
case "\$*" in
  *"create -f"*) cat >"$own/pod" ;;
  kustomize*) exec ${KUBECTL:-kubectl} "\$@" ;;
  *"get services"*) printf '{ip: "10.0.0.1", hostnames: ["rabbitmq"]}, ' ;;
  *"get events"*) ;;
  *kernelVersion*) echo '${3:-6.1.0-37-amd64}' ;;
  *"get pod"*) i=0; echo "folders|registry/aion-servicebroker||Completed"
    for image in \$(sed -n 's/.* image: "\([^"]*\)".*/\1/p' "$own/pod"); do
      i=\$((i + 1))
      case " $has " in *" \$image "*) echo "image-\$i|\$image||Completed" ;; *) echo "image-\$i|\$image|ErrImagePull|" ;; esac
    done ;;
  *logs*) sed -n 's/.*grep -qE .\(.*\). .proc.cpuinfo.*/\1/p' "$own/pod" | { read -r needs; echo '$1' | grep -qE "\$needs" || echo old-processor; }
    echo looked ;;
esac
T
  chmod +x "$own/bin/kubectl"
  for part in place render cluster check; do
    # shellcheck source=/dev/null
    . "$here/kubernetes/$part.sh"
  done
  # shellcheck disable=SC2034 # for what was sourced
  kubectl=$own/bin/kubectl manifest=$own/manifest namespace=prj node=edge host=edge directories_advice=make
  printf '%s\n' "      - image: registry/aion-servicebroker" "      - image: redis:8.2" "      - image: mongo:8.0" "        name: processor" \
    "          path: /var/lib/aion/prj/volumes/mongo" >"$manifest"
}

# What follows from the processor: features of a Raspberry Pi 4, a 5, a Celeron and a newer one.
test_k8s_chooses_the_mongodb_for_the_processor() {
  local old_arm='Features : fp asimd evtstrm crc32 cpuid' new_arm='Features : fp asimd crc32 atomics fphp asimdhp dcpop asimddp'
  a_node "$old_arm" ''
  (check 2>"$own/said" && same "$mongo" mongo:4.4.18) || bad "$(cat "$own/said")"
  has "$(cat "$own/said")" "Using mongo:4.4.18 instead"
  lacks "$(cat "$own/pod")" mongo:8.0
  a_node 'flags : fpu sse4_2 popcnt aes' ''
  (check 2>"$own/said" && same "$mongo" mongo:4.4.18) || bad "$(cat "$own/said")"
  a_node 'flags : fpu sse4_2 avx avx2' mongo:8.0
  (check 2>"$own/said" && same "$mongo" '') || bad "$(cat "$own/said")"
  a_node "$new_arm" mongo:8.0
  (check 2>"$own/said" && same "$mongo" '') || bad "$(cat "$own/said")"
  a_node "$new_arm" ''
  refused check
  has "$output" "no image mongo:8.0"
  # Chosen by its user: nothing is chosen for them.
  a_node "$old_arm" ''
  printf '%s\n' "      - image: registry/aion-servicebroker" "      - image: mongo:4.4.18" >"$manifest"
  (check 2>"$own/said" && same "$mongo" '') || bad "$(cat "$own/said")"
  has "$(cat "$project/k8s/base/mongo/statefulset.yaml")" "'$mongo_needs'"
}

test_k8s_refuses_mongodb_8_on_a_kernel_that_it_crashes_on() {
  local kernel
  for kernel in 6.19.14-200.fc43.x86_64 7.0.0-14-generic 7.0.13; do
    a_node 'flags : avx' mongo:8.0 "$kernel"
    refused check
    has "$output" "WITH=mongo-7.0"
  done
  for kernel in 6.18.7 6.1.0-37-amd64 7.0.14 7.1.5-arch1-1; do
    a_node 'flags : avx' mongo:8.0 "$kernel"
    (check 2>"$own/said") || bad "$(cat "$own/said")"
  done
  a_node 'flags : avx' mongo:7.0 7.0.0-14-generic
  sed -i s/mongo:8.0/mongo:7.0/ "$manifest"
  (check 2>"$own/said") || bad "$(cat "$own/said")"
}

test_k8s_does_not_start_empty_beside_a_claim() {
  a_node 'flags : avx' mongo:8.0
  sed -i 's|^  \*"get events"|  *persistentvolumeclaim*) echo persistentvolumeclaim/aion ;;\n&|' "$own/bin/kubectl"
  refused check
  has "$output" "volume-claim in WITH"
}

test_k8s_does_not_switch_the_servers_of_a_running_aion() {
  a_node 'flags : avx' mongo:8.0
  sed -i 's|^  \*"get events"|  *"get deployment aion-servicebroker"*) echo secrets: aion-redis aion-mongodb ;;\n&|' "$own/bin/kubectl"
  refused check
  has "$output" "other servers"
}

test_k8s_says_that_it_lowers_pod_security() {
  a_node 'flags : avx' mongo:8.0
  sed -i 's|^  \*"get events"|  *"get namespace"*) echo restricted ;;\n&|' "$own/bin/kubectl"
  has "$(check 2>&1)" "from restricted to privileged"
}

test_k8s_applies_the_mongodb_that_was_chosen() {
  has_kubectl || return 0
  images_as_built
  (
    rendered_with master --host master ""
    has "$(cat "$manifest")" mongo:8.0
    real=$manifest
    a_node 'flags : fpu' ''
    manifest=$real mongo=''
    for_node >"$own/new"
    mongo=mongo:4.4.18
    for_node "$(service_addresses)" >"$own/old"
  ) || exit 1
  has "$(cat "$own/new")" "image: mongo:8.0"
  has "$(cat "$own/new")" "name: processor"
  has "$(cat "$own/old")" "image: mongo:4.4.18"
  lacks "$(cat "$own/old")" mongo:8.0
  lacks "$(cat "$own/old")" "name: processor"
  has "$(cat "$own/old")" 'ip: 10.0.0.1'
}

test_k8s_pins_the_imported_images_and_frees_aions_earlier_ones() {
  # shellcheck source=/dev/null
  . "$here/kubernetes/pin.sh"
  echo '[{"RepoTags":["redis:8.2","latonaio/aion-avis:2"]},{"RepoTags":["plant:5000/camera:2"]}]' >"$own/manifest.json"
  tar -C "$own" -cf "$own/images.tar" manifest.json
  # shellcheck disable=SC2329 # called by its name
  ctr() { if [ "$2" = list ]; then printf '%s\n' docker.io/latonaio/aion-avis:{1,2} plant:5000/camera:1; else echo "$3 ${4#*pinned}${5:+ $5}" >>"$own/labels"; fi; }
  load="ctr images import" pin_images "$own/images.tar"
  same "$(cat "$own/labels")" "docker.io/library/redis:8.2 =pinned
docker.io/latonaio/aion-avis:2 =pinned
plant:5000/camera:2 =pinned
docker.io/latonaio/aion-avis:1 =
--force docker.io/latonaio/aion-avis:2 docker.io/latonaio/aion-avis:latest"
  load="docker load -i" refused pin_images "$own/images.tar"
}

# The command of Redis's container, on this machine's Redis.
test_k8s_redis_starts_after_a_power_cut() {
  has_kubectl || return 0
  command -v redis-server redis-check-aof >/dev/null || { left_out "not installed: redis-server"; return 0; }
  server_parts pod
  a_redis_survives_zeros pod
}
pod_redis_up() {
  local command
  command=$("${KUBECTL:-kubectl}" annotate --local -f "$project/k8s/base/redis/statefulset.yaml" any=one -o 'jsonpath={.spec.template.spec.containers[0].command[2]}')
  command=${command/6379/$(port redis)}
  command=${command//\/etc\/aion-redis/$state/settings}
  command=${command//\/data/$state/redis}
  mkdir -p "$state/settings" "$state/redis"
  cp "$project"/config/redis/* "$state/settings"
  redis_user >"$state/settings/user.conf"
  detached "$state/log/redis.log" sh -c "${command/'"*"'/127.0.0.1}"
  remember "$state/run/redis.pid" "$detached_pid"
  until_true 30 redis_answers_or_ended && cat "$state/log/redis.log" >&2
}
pod_down() { packages_down; }
append_zeros_pod() { append_zeros_packages; }

images_as_built() {
  local image
  mkdir -p "$own/images/amd64"
  echo amd64 >"$own/images/last"
  for image in $(service_images); do
    echo "{\"image\":\"latonaio/$image:1.0\",\"imageId\":\"sha256:$image\",\"tags\":[\"1.0\"]}" >"$own/images/amd64/$image.json"
  done
}

test_k8s_directories_belong_to_aions_group() {
  [ "$(id -u)" -eq 0 ] || { left_out "only root can make them"; return; }
  k8s directories --host Edge_1 --root "$own/disk" 2>/dev/null
  local home=$own/disk/var/lib/aion/edge-1
  same "$(stat -c '%a %u %g' "$home/config" "$home/Data" | sort -u)" "2775 10010 10010"
  same "$(stat -c '%a %u' "$home/token" "$home/devices" "$home/volumes/rabbitmq" | paste -sd' ' -)" "600 10010 700 10010 700 10010"
  echo kept >"$home/config/services.yml"
  local token
  token=$(cat "$home/token")
  k8s directories --host edge-1 --root "$own/disk" 2>/dev/null
  same "$(cat "$home/config/services.yml")" kept
  same "$(cat "$home/token")" "$token"
}

has_kubectl() { command -v "${KUBECTL:-kubectl}" >/dev/null || { left_out "kubectl is not installed"; return 1; }; }
