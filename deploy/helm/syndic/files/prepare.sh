# shellcheck shell=bash
# The init container of a node's pod: creates the keys at the first start, prints their public part, and waits for the genesis.
#
#   prepare.sh validator|standby|replica OPTION_OF_INIT...
#
# Keys are created only if all volumes of the pod are empty, and a vote journal only together with a new vote key. After a
# partial loss this script creates nothing, and the node says which file is missing.
set -euo pipefail
shopt -s nullglob
# The first process of a container ignores a signal that it has no handler for.
trap 'exit 143' TERM
role=$1
shift
home=/var/lib/syndic journal=/var/lib/syndic-journal
node_key=/etc/syndic/node-key/node.key genesis=/etc/syndic/genesis/genesis.json
cd "$home"

is_new() {
  local volumes=("$home") found
  [ "$role" = replica ] || volumes+=("$journal")
  found=$(find "${volumes[@]}" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name 'genesis.json*') || exit 1
  [ -z "$found" ]
}

await_genesis() {
  [ -e "$genesis" ] || [ -e genesis.json ] || echo 'waiting for genesis.json in the ConfigMap that genesisConfigMap names' >&2
  until [ -e "$genesis" ] || [ -e genesis.json ]; do sleep 1; done
  if [ -e "$genesis" ] && ! cmp -s "$genesis" genesis.json; then
    cp "$genesis" genesis.json.new
    mv -f genesis.json.new genesis.json
  fi
}

create() {
  local said
  if [ "$role" = validator ] && [ -e "$node_key" ]; then
    syndic-node new-vote-key >&2
    return
  fi
  case "$role" in
    validator)
      [[ " $* " == *' --operator-key='* ]] || { echo 'error: a new validator needs operatorKeys or nodeKeySecret' >&2; exit 1; }
      syndic-node init --journal "$journal" "$@" > /dev/null ;;
    standby)
      await_genesis
      syndic-node init --standby --join genesis.json --node-key "$node_key" --journal "$journal" "$@" > /dev/null
      rm node.key ;;
    replica)
      await_genesis
      said=$(syndic-node init --replica --join genesis.json "$@")
      sed -n 's/^ *replicas = "\(.*\)"$/\1/p' <<< "$said" > replica.pub ;;
  esac
  # The configuration is in the ConfigMap.
  rm node.toml
  sync --file-system .
}

if is_new; then create "$@"; fi
# The kubelet makes a volume's files writable for fsGroup, and the node refuses such a key file.
for key in *.key; do chmod 600 "$key"; done
case "$role" in
  validator) public=institution.json ;;
  standby) public=standby.json ;;
  replica) public=replica.pub ;;
esac
[ ! -e "$public" ] || cat "$public"
await_genesis
