# shellcheck shell=bash
# A real Kubernetes API server, and in place of a kubelet, functions that run a StatefulSet's containers as that server
# describes them. The caller is root, is in its work directory, and has network, mount and PID namespaces of its own.
#
# A pod has a network namespace and an address. A container is a chroot into ./bundle/rootfs with a PID namespace. A
# Service is a name in /etc/hosts. Nothing schedules or restarts pods, and there are no cgroups or seccomp filters.

gateway=10.77.0.1
declare -A pod_addresses=()

fail() { printf 'error: %s\n' "$1" >&2; exit 1; }

# await TEXT COMMAND...: waits until the command succeeds.
await() {
  local deadline=$((SECONDS + 180)) file
  until "${@:2}" > said 2>&1; do
    for file in pods/*/pid; do
      [ ! -e "$file" ] || [ -d "/proc/$(< "$file")" ] || fail "${file%/*} ended while waiting for $1"
    done
    [ "$SECONDS" -lt "$deadline" ] || { cat said >&2; fail "timed out waiting for $1"; }
    sleep 0.5
  done
}

start_cluster() {
  local token
  mount -t tmpfs tmpfs /run
  echo '127.0.0.1 localhost' > hosts
  mount --bind hosts /etc/hosts
  ip link set lo up
  ip link add name pods type bridge
  ip address add "$gateway/24" dev pods
  ip link set pods up

  mkdir cluster
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" > cluster/tokens
  openssl genrsa -out cluster/accounts.key 2048 2> /dev/null
  etcd --data-dir cluster/etcd > cluster/etcd.log 2>&1 &
  # conda-forge's etcd is too old to keep the watch cache up to date.
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 --advertise-address "$gateway" \
    --watch-cache=false \
    --cert-dir cluster --token-auth-file cluster/tokens --authorization-mode RBAC --service-cluster-ip-range 10.78.0.0/24 \
    --service-account-issuer https://cluster.invalid --service-account-key-file cluster/accounts.key \
    --service-account-signing-key-file cluster/accounts.key > cluster/apiserver.log 2>&1 &
  export KUBECONFIG=$PWD/cluster/kubeconfig
  {
    kubectl config set-cluster test --server https://127.0.0.1:6443 --certificate-authority cluster/apiserver.crt
    kubectl config set-credentials test --token "$token"
    kubectl config set-context test --cluster test --user test --namespace syndic
    kubectl config use-context test
  } > /dev/null
  await 'the API server' kubectl get --raw /readyz
}

# Reads a stream of objects, and prints a list of one pod for each workload, as its controller would create it.
pods_of() {
  jq -s '{apiVersion: "v1", kind: "List", items: [.[] | .items[]? // . | select(.kind == "StatefulSet" or .kind == "CronJob")
    | .metadata.name as $name | (.spec.jobTemplate.spec // .spec) as $spec | $spec.template
    | .apiVersion = "v1" | .kind = "Pod" | .metadata.name = "\($name)-0"
    | .spec.volumes += [$spec.volumeClaimTemplates[]?.metadata.name | {name: ., persistentVolumeClaim: {claimName: .}}]]}'
}

# Writes a pod's ConfigMaps and Secrets to its volumes, as the kubelet does about once a minute.
pod_sync() {
  local pod=pods/$1 group volume kind name mode optional content key value
  group=$(jq .spec.securityContext.fsGroup "$pod/pod.json")
  while read -r volume kind name mode optional; do
    mkdir -p "$pod/volumes/$volume/..data"
    content=$(kubectl get "$kind" "$name" --ignore-not-found="$optional" -o json)
    while read -r key value; do
      base64 -d <<< "$value" | install -g "$group" -m "$(printf %o "$mode")" /dev/stdin "$pod/volumes/$volume/..new"
      mv "$pod/volumes/$volume/"{..new,"..data/$key"}
      ln -sf "..data/$key" "$pod/volumes/$volume/$key"
    done < <(jq -r '.kind as $kind | .data | to_entries[]
      | "\(.key) \(if $kind == "Secret" then .value else .value | @base64 end)"' <<< "$content")
  done < <(jq -r '.spec.volumes[] | .name as $volume | to_entries[] | select(.key == "configMap" or .key == "secret")
    | "\($volume) \(.key) \(.value | "\(.name // .secretName) \(.defaultMode) \(.optional // false)")"' "$pod/pod.json")
}

# Gives each Service the addresses of the pods that it selects.
resolve_services() {
  local services pod
  services=$(kubectl get services -o json)
  for pod in "${!pod_addresses[@]}"; do
    jq -r --arg address "${pod_addresses[$pod]}" --slurpfile pod "pods/$pod/pod.json" '.items[]
      | select(.spec.selector | to_entries | all(.value == $pod[0].metadata.labels[.key])) | "\($address) \(.metadata.name)"' \
      <<< "$services"
  done > hosts.new
  echo '127.0.0.1 localhost' | cat - hosts.new > hosts
}

# container_query POD CONTAINER FILTER
container_query() {
  jq -r --arg name "$2" ".spec as \$pod | (.spec.initContainers + .spec.containers)[] | select(.name == \$name) | $3" \
    "pods/$1/pod.json"
}

# container_prefix POD CONTAINER: sets `prefix` to a command that takes on the container's user and environment.
container_prefix() {
  local secret
  # shellcheck disable=SC2016 # jq expands it.
  mapfile -t prefix < <(container_query "$1" "$2" '$pod.securityContext as $user | "setpriv", "--no-new-privs",
    "--bounding-set=-all", "--reuid=\($user.runAsUser)", "--regid=\($user.runAsGroup)", "--groups=\($user.fsGroup)",
    "env", "-i", "--chdir=\(.workingDir)"')
  mapfile -t -O "${#prefix[@]}" prefix < <(jq -r '.process.env[]' bundle/config.json)
  for secret in $(container_query "$1" "$2" '.envFrom[]?.secretRef.name'); do
    mapfile -t -O "${#prefix[@]}" prefix < <(kubectl get secret "$secret" -o json |
      jq -r '.data | to_entries[] | "\(.key)=\(.value | @base64d)"')
  done
  mapfile -t -O "${#prefix[@]}" prefix < <(container_query "$1" "$2" '.env[]? | "\(.name)=\(.value)"')
}

# container_run POD CONTAINER: becomes the container's parent process.
container_run() {
  local prefix command mounts
  container_prefix "$1" "$2"
  mapfile -t command < <(container_query "$1" "$2" '(.command + .args)[]')
  mounts=$(container_query "$1" "$2" '.volumeMounts[] | "\(.name) \(.mountPath) \(if .readOnly then "ro" else "rw" end)"')
  # shellcheck disable=SC2016 # The inner shell expands it.
  exec ip netns exec "$1" unshare --mount --uts --pid --kill-child bash -euc '
    root=bundle/rootfs
    echo "$1" > /proc/sys/kernel/hostname
    while read -r _ path _; do mkdir -p "$root$path"; done <<< "$2"
    touch "$root/etc/hosts"
    mount --bind -o ro "$root" "$root"
    mount -t proc proc "$root/proc"
    mount -t tmpfs -o mode=755 tmpfs "$root/dev"
    cp -a /dev/{null,zero,random,urandom,fd,stdin,stdout,stderr} "$root/dev/"
    mount --bind -o ro hosts "$root/etc/hosts"
    while read -r volume path access; do mount --bind -o "$access" "pods/$1/volumes/$volume" "$root$path"; done <<< "$2"
    exec chroot "$root" "${@:3}"' container "$1" "$mounts" "${prefix[@]}" "${command[@]}"
}

# Starts a pod of a StatefulSet in the background. Its output is in pods/POD/CONTAINER.log, and its volumes outlive it.
pod_start() {
  local pod=pods/$1 volume container number=$((${#pod_addresses[@]} + 10))
  mkdir -p "$pod"
  rm -f "$pod"/*.log
  kubectl get statefulset "${1%-*}" -o json | pods_of | jq '.items[0]' > "$pod/pod.json"
  if [ -z "${pod_addresses[$1]:-}" ]; then
    pod_addresses[$1]=${gateway%.*}.$number
    ip netns add "$1"
    ip link add name "pod$number" master pods up type veth peer name eth0 netns "$1"
    ip -n "$1" address add "${pod_addresses[$1]}/24" dev eth0
    ip -n "$1" link set eth0 up
    ip -n "$1" link set lo up
  fi
  # The kubelet gives a volume to fsGroup like this. Some drivers do it at every start.
  for volume in $(jq -r '.spec.volumes[] | select(.persistentVolumeClaim or .emptyDir) | .name' "$pod/pod.json"); do
    mkdir -p "$pod/volumes/$volume/lost+found"
    chgrp -R "$(jq .spec.securityContext.fsGroup "$pod/pod.json")" "$pod/volumes/$volume"
    chmod -R ug+rw "$pod/volumes/$volume"
    find "$pod/volumes/$volume" -type d -exec chmod g+xs {} +
  done
  pod_sync "$1"
  resolve_services
  (
    for container in $(jq -r '.spec.initContainers[]?.name' "$pod/pod.json"); do
      (container_run "$1" "$container") > "$pod/$container.log" 2>&1 || exit
    done
    container=$(jq -r '.spec.containers[0].name' "$pod/pod.json")
    container_run "$1" "$container" > "$pod/$container.log" 2>&1
  ) < /dev/null &
  echo "$!" > "$pod/pid"
}

# Waits for the end of a pod, and returns its exit status.
pod_wait() {
  local parent
  parent=$(< "pods/$1/pid")
  rm "pods/$1/pid"
  await "the end of $1" test ! -d "/proc/$parent"
  wait "$parent"
}

# Sends SIGTERM to the pod's main container, which must exit with status 0.
pod_stop() {
  kill -TERM "$(pgrep --parent "$(< "pods/$1/pid")")"
  pod_wait "$1" || fail "$1 did not stop cleanly"
}

# pod_exec POD COMMAND...: like `kubectl exec`, in the container `node`.
pod_exec() {
  local prefix
  container_prefix "$1" node
  nsenter --target "$(pgrep --parent "$(< "pods/$1/pid")")" --mount --net --pid --uts --root --wd "${prefix[@]}" "${@:2}"
}

# Whether all probes of the pod's main container succeed.
pod_is_ready() {
  local target targets
  targets=$(jq -er '.spec.containers[0] | .ports as $ports | (.startupProbe, .livenessProbe, .readinessProbe).httpGet // empty
    | .port as $name | "\($ports[] | select(.name == $name).containerPort)\(.path)"' "pods/$1/pod.json") || return 1
  for target in $targets; do curl -sS --fail-with-body -m 5 "http://${pod_addresses[$1]}:$target" || return 1; done
}
