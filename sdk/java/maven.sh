# shellcheck shell=bash
# Sourced by `check` and `conformance`.

java_root=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# These make short runs start faster.
java_options=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC)

# Waits until no other script builds here, and keeps the lock until this shell exits.
java_lock() {
  mkdir -p "$java_root/target"
  exec 8> "$java_root/target/lock"
  flock 8
}

# Runs Maven quietly, with its output on standard error. All versions are pinned, so it downloads each file once.
java_maven() {
  if ! command -v mvn > /dev/null; then
    echo 'error: the Java SDK needs JDK 25 and Maven 3.10, and mvn is not on the PATH' >&2
    return 1
  fi
  MAVEN_OPTS="${java_options[*]} -Djansi.noreset=true ${MAVEN_OPTS:-}" mvn --batch-mode --quiet "$@" >&2
}
