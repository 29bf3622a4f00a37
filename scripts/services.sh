#!/usr/bin/env bash
# Runs Kafka, PostgreSQL and SeaweedFS servers for tests and demonstrations: on loopback, with their data in DIR.
#
#   scripts/services.sh postgres-start DIR PORT   prints the connection string
#   scripts/services.sh kafka-start DIR PORT      prints the bootstrap address; the controller uses PORT+1
#   scripts/services.sh seaweedfs-start DIR PORT  prints rclone's variables for the remote `store`; uses ports to PORT+7
#   scripts/services.sh postgres-stop|postgres-kill|kafka-stop|kafka-kill|seaweedfs-stop|seaweedfs-kill DIR
#   scripts/services.sh postgres-install|kafka-install|seaweedfs-install|grpcurl-install
#
# `start` installs what is missing, keeps the data of an earlier run, and returns when the server is ready. `kill` sends
# SIGKILL. `install` prints where the programs are. Each command is also a function, such as syndic_postgres_start, for
# scripts that source this file after scripts/environment.sh. Settings in DIR/extra.properties override Kafka's.
# With DIR/require-tls.crt and DIR/require-tls.key, PostgreSQL accepts only TLS connections.

# shellcheck source=scripts/lib/require-linux.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib/require-linux.sh"

syndic_services_cache=${XDG_CACHE_HOME:-$HOME/.cache}/syndic/tools
syndic_kafka_version=4.4.0
syndic_seaweedfs_version=4.18
syndic_grpcurl_version=1.9.3

# ---- processes ----

# Whether a process exists and is not a zombie.
syndic_is_running() {
  local stat
  read -r stat 2> /dev/null < "/proc/$1/stat" && [[ "${stat##*) }" != Z* ]]
}

# Prints the id of the server that was started in DIR. Returns 1 if it has ended, even if its id was reused since.
syndic_service_pid() {
  local pid
  [ -f "$1/pid" ] && pid=$(< "$1/pid") && syndic_is_running "$pid" || return 1
  [ "/proc/$pid/fd/2" -ef "$1/server.log" ] || grep -qzxF -- "$(realpath -- "$1/data")" "/proc/$pid/cmdline" || return 1
  printf '%s\n' "$pid"
}

# syndic_service_launch DIR COMMAND...: starts a server in a session of its own, so that Ctrl-C does not reach it.
syndic_service_launch() {
  local dir=$1
  shift
  (cd / && exec setsid "$@") < /dev/null >> "$dir/server.log" 2>&1 &
  printf '%s\n' "$!" > "$dir/pid"
}

# syndic_service_await DIR NAME CHECK...: waits until the command CHECK succeeds. If it does not, the server is ended.
syndic_service_await() {
  local dir=$1 name=$2 deadline=$((SECONDS + 300)) pid
  shift 2
  pid=$(< "$dir/pid")
  until "$@"; do
    if ! syndic_is_running "$pid" || [ "$SECONDS" -ge "$deadline" ]; then
      tail -n 20 "$dir/server.log" >&2
      syndic_say "error: $name did not start; its log is $dir/server.log"
      "syndic_${name,,}_kill" "$dir"
      return 1
    fi
    sleep 0.1
  done
}

# syndic_await_exit PID...: returns 1 if one of the processes is still running after a minute.
syndic_await_exit() {
  local pid deadline=$((SECONDS + 60))
  for pid in "$@"; do
    while syndic_is_running "$pid"; do
      [ "$SECONDS" -lt "$deadline" ] || return 1
      sleep 0.05
    done
  done
}

syndic_service_kill() {
  local pid
  pid=$(syndic_service_pid "$1") || return 0
  kill -KILL "$pid"
  syndic_await_exit "$pid"
}

syndic_service_stop() {
  local pid
  pid=$(syndic_service_pid "$1") || return 0
  kill -TERM "$pid"
  syndic_await_exit "$pid" || syndic_service_kill "$1"
}

# ---- PostgreSQL ----

syndic_postgres_find() {
  local initdb
  initdb=$(compgen -G '/usr/lib/postgresql/*/bin/initdb' | sort -V | tail -n 1) && [ -n "$initdb" ] || return 1
  printf '%s\n' "${initdb%/*}"
}

# Prints the directory of the server's programs. Debian's package would create and start a cluster, which is turned off
# for this installation.
syndic_postgres_install() {
  local setting=/etc/postgresql-common/createcluster.d/syndic.conf status=0
  syndic_postgres_find && return 0
  syndic_apt_install 'tests and demonstrations run PostgreSQL' postgresql-common || return 1
  syndic_as_root mkdir -p "${setting%/*}" || return 1
  syndic_as_root tee "$setting" <<< 'create_main_cluster = false' > /dev/null || return 1
  syndic_apt_install 'tests and demonstrations run PostgreSQL' postgresql || status=1
  syndic_as_root rm -f "$setting"
  [ "$status" = 0 ] && syndic_postgres_find
}

syndic_postgres_start() {
  local dir port=$2 bin data outside as=() tls=()
  bin=$(syndic_postgres_install) && mkdir -p -- "$1" && dir=$(realpath -- "$1") || return 1
  if syndic_service_pid "$dir" > /dev/null; then
    syndic_say "error: PostgreSQL is already running in $dir"
    return 1
  fi
  [ -e "$dir/data" ] || mkdir -m 700 "$dir/data" || return 1
  [ -f "$dir/password" ] || (umask 077 && od -An -N16 -tx1 /dev/urandom | tr -d ' ' > "$dir/password") || return 1
  # PostgreSQL refuses to run as root. If its own user cannot reach DIR, the data is in /var/tmp until it is stopped.
  if [ "$(id -u)" = 0 ]; then
    as=(setpriv --reuid postgres --regid postgres --clear-groups)
    if [ ! -L "$dir/data" ] && ! "${as[@]}" test -x "$dir"; then
      outside=$(mktemp -d /var/tmp/syndic-postgres.XXXXXX) && mv -T "$dir/data" "$outside" || return 1
      ln -s "$outside" "$dir/data" || return 1
    fi
    chown postgres: "$dir/data/"
  fi
  data=$(realpath "$dir/data")
  if [ ! -f "$data/PG_VERSION" ]; then
    (
      cd / && "${as[@]}" "$bin/initdb" -D "$data" -U syndic -E UTF8 --locale C --no-sync &&
        "${as[@]}" "$bin/postgres" --single -D "$data" postgres <<< "ALTER ROLE syndic PASSWORD '$(< "$dir/password")'"
    ) >> "$dir/server.log" 2>&1 || { tail -n 20 "$dir/server.log" >&2; return 1; }
    echo 'host all all 127.0.0.1/32 scram-sha-256' > "$data/pg_hba.conf"
  fi
  if [ -f "$dir/require-tls.crt" ]; then
    install -m 600 -o "$(stat -c %u "$data")" "$dir"/require-tls.{crt,key} "$data" || return 1
    echo 'hostssl all all 127.0.0.1/32 scram-sha-256' > "$data/pg_hba.conf"
    tls=(-c ssl=on -c ssl_cert_file=require-tls.crt -c ssl_key_file=require-tls.key)
  fi
  rm -f "$data/postmaster.pid"
  syndic_service_launch "$dir" "${as[@]}" "$bin/postgres" -D "$data" -h 127.0.0.1 -p "$port" -k '' "${tls[@]}"
  syndic_service_await "$dir" Postgres grep -qs '^ready' "$data/postmaster.pid" || return 1
  printf 'host=127.0.0.1 port=%s user=syndic password=%s dbname=postgres\n' "$port" "$(< "$dir/password")"
}

# Kills the server and all its backends, as a crash of the machine would.
syndic_postgres_kill() {
  local pid children
  pid=$(syndic_service_pid "$1") || return 0
  kill -STOP "$pid"
  mapfile -t children < <(grep -lsx "PPid:.$pid" /proc/[0-9]*/status | cut -d/ -f3)
  kill -KILL "$pid" "${children[@]}" 2> /dev/null || true
  syndic_await_exit "$pid" "${children[@]}"
}

syndic_postgres_stop() {
  local pid outside
  if pid=$(syndic_service_pid "$1"); then
    kill -INT "$pid"
    syndic_await_exit "$pid" || syndic_postgres_kill "$1" || return 1
  fi
  if [ -L "$1/data" ] && outside=$(readlink "$1/data") && [[ "$outside" == /var/tmp/syndic-postgres.* ]]; then
    rm "$1/data" && mv -T "$outside" "$1/data"
  fi
}

# ---- Kafka ----

# Prints the directory of the broker's jars.
syndic_kafka_install() {
  local jars=$syndic_services_cache/kafka-$syndic_kafka_version work status=0
  command -v java > /dev/null || { syndic_say 'error: Kafka needs Java 25, and java is not on the PATH'; return 1; }
  if [ ! -d "$jars" ]; then
    command -v mvn > /dev/null || { syndic_say 'error: downloading Kafka needs Maven 3.10'; return 1; }
    syndic_say "downloading Kafka $syndic_kafka_version from Maven Central into $jars"
    mkdir -p "$syndic_services_cache" && work=$(mktemp -d "$jars.XXXXXX") || return 1
    cat > "$work/pom.xml" <<XML
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>local</groupId><artifactId>broker</artifactId><version>1</version>
  <dependencies>
    <!-- This comes first, so that its slf4j-api replaces Kafka's older one. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>2.0.20</version></dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>$syndic_kafka_version</version>
    </dependency>
  </dependencies>
</project>
XML
    mvn -B -q -f "$work/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
      -DoutputDirectory="$work/jars" >&2 && { mv -T "$work/jars" "$jars" || [ -d "$jars" ]; } || status=1
    rm -rf "$work"
  fi
  [ "$status" = 0 ] && printf '%s\n' "$jars"
}

syndic_kafka_configuration() {
  cat <<TEXT
process.roles=broker,controller
node.id=1
listeners=PLAINTEXT://127.0.0.1:$2,CONTROLLER://127.0.0.1:$(($2 + 1))
controller.listener.names=CONTROLLER
controller.quorum.voters=1@127.0.0.1:$(($2 + 1))
log.dirs=$1/data
num.partitions=4
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
group.initial.rebalance.delay.ms=0
log.cleaner.dedupe.buffer.size=2097152
broker.heartbeat.interval.ms=500
broker.session.timeout.ms=3000
TEXT
}

syndic_kafka_start() {
  local dir port=$2 jars java
  jars=$(syndic_kafka_install) && mkdir -p -- "$1" && dir=$(realpath -- "$1") || return 1
  if syndic_service_pid "$dir" > /dev/null; then
    syndic_say "error: Kafka is already running in $dir"
    return 1
  fi
  java=(java -Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp "$jars/*")
  syndic_kafka_configuration "$dir" "$port" > "$dir/server.properties"
  [ ! -f "$dir/extra.properties" ] || cat "$dir/extra.properties" >> "$dir/server.properties"
  [ ! -f "$dir/server.log" ] || mv "$dir/server.log" "$dir/previous.log"
  if [ ! -f "$dir/data/meta.properties" ]; then
    "${java[@]}" kafka.tools.StorageTool format --cluster-id c3luZGljLXRlc3Qta2Fma2E --config "$dir/server.properties" \
      > "$dir/server.log" 2>&1 || { tail -n 20 "$dir/server.log" >&2; return 1; }
  fi
  syndic_service_launch "$dir" "${java[@]}" kafka.Kafka "$dir/server.properties"
  syndic_service_await "$dir" Kafka grep -qs 'Kafka Server started' "$dir/server.log" || return 1
  printf '127.0.0.1:%s\n' "$port"
}

syndic_kafka_kill() { syndic_service_kill "$1"; }
syndic_kafka_stop() { syndic_service_stop "$1"; }

# ---- SeaweedFS ----

# Prints the directory of weed, rclone and age. Debian has no SeaweedFS.
syndic_seaweedfs_install() {
  local prefix=$syndic_services_cache/seaweedfs-$syndic_seaweedfs_version
  if [ ! -x "$prefix/bin/weed" ]; then
    command -v micromamba > /dev/null || { syndic_say 'error: installing SeaweedFS needs micromamba'; return 1; }
    syndic_say "installing SeaweedFS, rclone and age from conda-forge into $prefix"
    micromamba create -y -q -p "$prefix" --override-channels -c conda-forge "seaweedfs=$syndic_seaweedfs_version" \
      rclone age >&2 || { rm -rf "$prefix"; return 1; }
  fi
  printf '%s\n' "$prefix/bin"
}

# syndic_seaweedfs_answers BIN VARIABLE=VALUE...: whether an object can be stored.
syndic_seaweedfs_answers() {
  env "${@:2}" "$1/rclone" --config /dev/null --retries 1 --low-level-retries 1 rcat store:ready/ready <<< yes 2> /dev/null
}

syndic_seaweedfs_start() {
  local dir port=$2 bin secret remote=RCLONE_CONFIG_STORE variables
  bin=$(syndic_seaweedfs_install) && mkdir -p -- "$1/data" && dir=$(realpath -- "$1") || return 1
  if syndic_service_pid "$dir" > /dev/null; then
    syndic_say "error: SeaweedFS is already running in $dir"
    return 1
  fi
  secret=$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')
  (umask 077 && cat > "$dir/s3.json") <<JSON || return 1
{"identities": [{"name": "syndic", "credentials": [{"accessKey": "syndic", "secretKey": "$secret"}],
  "actions": ["Admin", "Read", "Write", "List"]}]}
JSON
  syndic_service_launch "$dir" "$bin/weed" server -dir "$dir/data" -ip 127.0.0.1 -master.telemetry=false \
    -master.volumeSizeLimitMB 1024 -volume.max 64 -volume.minFreeSpace 100MiB -volume.preStopSeconds 0 \
    -s3 -s3.config "$dir/s3.json" -s3.port.iceberg 0 -s3.localSocket "$dir/s3.sock" -filer.localSocket "$dir/filer.sock" \
    -s3.port "$port" -master.port $((port + 1)) -volume.port $((port + 2)) -filer.port $((port + 3)) \
    -s3.port.grpc $((port + 4)) -master.port.grpc $((port + 5)) -volume.port.grpc $((port + 6)) -filer.port.grpc $((port + 7))
  variables=("${remote}_TYPE=s3" "${remote}_PROVIDER=SeaweedFS" "${remote}_ENDPOINT=http://127.0.0.1:$port"
    "${remote}_ACCESS_KEY_ID=syndic" "${remote}_SECRET_ACCESS_KEY=$secret")
  syndic_service_await "$dir" SeaweedFS syndic_seaweedfs_answers "$bin" "${variables[@]}" || return 1
  printf '%s\n' "${variables[@]}"
}

syndic_seaweedfs_kill() { syndic_service_kill "$1"; }
syndic_seaweedfs_stop() { syndic_service_stop "$1"; }

# ---- grpcurl ----

# Prints the path of grpcurl: conda-forge's newest build if micromamba is installed, and otherwise one that Go compiles,
# which takes two minutes.
syndic_grpcurl_install() {
  local prefix=$syndic_services_cache/grpcurl-$syndic_grpcurl_version
  if [ ! -x "$prefix/bin/grpcurl" ] && command -v micromamba > /dev/null; then
    syndic_say "installing grpcurl from conda-forge into $prefix"
    micromamba create -y -q -p "$prefix" -c conda-forge "grpcurl=$syndic_grpcurl_version" >&2 || rm -rf "$prefix"
  fi
  if [ ! -x "$prefix/bin/grpcurl" ]; then
    syndic_say "compiling grpcurl $syndic_grpcurl_version into $prefix"
    GOBIN=$prefix/bin go install "github.com/fullstorydev/grpcurl/cmd/grpcurl@v$syndic_grpcurl_version" >&2 || return 1
  fi
  printf '%s\n' "$prefix/bin/grpcurl"
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
  set -euo pipefail
  . "$(dirname "$0")/environment.sh"
  case "$#:${1:-}:${3:-}" in
    3:postgres-start:[1-9]* | 3:kafka-start:[1-9]* | 2:postgres-stop: | 2:postgres-kill: | 2:kafka-stop: | \
      2:kafka-kill: | 3:seaweedfs-start:[1-9]* | 2:seaweedfs-stop: | 2:seaweedfs-kill: | 1:seaweedfs-install: | \
      1:postgres-install: | 1:kafka-install: | 1:grpcurl-install:)
      [[ "${3:-1}" =~ ^[0-9]{1,5}$ ]] || { syndic_say "error: $3 is not a port"; exit 2; }
      "syndic_${1/-/_}" "${@:2}" ;;
    *)
      sed -n '2,/^$/s/^# \?//p' "$0" >&2
      [[ "${1:-}" =~ ^(-h|--help)$ ]] || exit 2 ;;
  esac
fi
