# Sourced by every script: finds the Rust toolchain, installs what the build needs beyond it, and sets
# CARGO_TARGET_DIR and RocksDB's place. Says what it does and why; does nothing twice.
#
#   . scripts/environment.sh          also makes a plain `cargo build --release` work in your shell

syndic_root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

# Build products live outside the checkout, so that a fresh clone reuses them.
export CARGO_TARGET_DIR="${CARGO_TARGET_DIR:-${XDG_CACHE_HOME:-$HOME/.cache}/syndic/target}"

syndic_say() { printf '%s\n' "$*" >&2; }

# syndic_data RELATIVE_PATH: prints the path of a file or directory of the data sets that are not in the repository.
# Returns 1 if it is not there.
syndic_data() {
  local base=${SYNDIC_DATA:-$syndic_root/../shared/data}
  [ -e "$base/$1" ] || return 1
  printf '%s\n' "$base/$1"
}

# Runs a command as root, through sudo if necessary.
syndic_as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

# Whether apt-get can be run as root; if not, syndic_apt_obstacle says why. Asks sudo only once, so that a refused
# password is not asked for again.
syndic_apt_is_usable() {
  if [ -z "${syndic_apt_obstacle+set}" ]; then
    syndic_apt_obstacle=''
    if ! command -v apt-get > /dev/null; then
      syndic_apt_obstacle='this system has no apt-get'
    elif [ "$(id -u)" != 0 ]; then
      if ! command -v sudo > /dev/null; then
        syndic_apt_obstacle='you are not root and sudo is not installed'
      elif ! sudo true; then
        syndic_apt_obstacle='sudo was refused'
      fi
    fi
  fi
  [ -z "$syndic_apt_obstacle" ]
}

# Refreshes the package lists, once. A failure is not fatal: one unreachable source does not affect the others.
syndic_apt_update() {
  [ -z "${syndic_apt_updated:-}" ] || return 0
  syndic_apt_updated=1
  syndic_as_root apt-get update -qq >&2 || true
}

# syndic_apt_install REASON PACKAGE...: installs Debian packages, and says which and why. REASON completes the sentence
# "installing strace with apt-get: ...". If they cannot be installed, it prints the command to run and returns 1.
syndic_apt_install() {
  local reason=$1
  shift
  [ $# -gt 0 ] || return 0
  syndic_apt_try_install "$reason" "$@" && return 0
  syndic_say "error: cannot install $* ($reason): ${syndic_apt_obstacle:-apt-get failed}"
  syndic_apt_hint "$@"
  return 1
}

# The same, but leaves it to the caller to report a failure.
syndic_apt_try_install() {
  local reason=$1
  shift
  # Said before sudo can ask for a password.
  ! command -v apt-get > /dev/null || syndic_say "installing $* with apt-get: $reason"
  syndic_apt_is_usable || return 1
  syndic_apt_update
  syndic_as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq -o Acquire::Retries=3 --no-install-recommends "$@" >&2
}

syndic_apt_hint() {
  if command -v apt-get > /dev/null; then
    syndic_say "hint:  run this as root, then try again: apt-get update && apt-get install -y --no-install-recommends $*"
  else
    syndic_say "hint:  install your system's equivalent of these Debian packages, then try again: $*"
  fi
}

syndic_need_rust() {
  if [ -f "$HOME/.cargo/env" ] && ! command -v cargo >/dev/null; then . "$HOME/.cargo/env"; fi
  if ! command -v cargo >/dev/null; then
    syndic_say "error: there is no Rust toolchain (cargo) on this machine"
    syndic_say "hint:  curl --proto '=https' --tlsv1.2 -sSf https://sh.rustup.rs | sh     (Rust 1.88 or newer)"
    return 1
  fi
}

# RocksDB's bindings are made for version 7: Debian 12's library fits and links in seconds. Elsewhere the bundled
# copy is compiled, once per target directory.
syndic_find_rocksdb() {
  local header=/usr/include/rocksdb/version.h library
  library=$(find /usr/lib /usr/lib64 -maxdepth 2 -name librocksdb.so -print -quit 2>/dev/null || true)
  if [ -n "$library" ] && [ -f "$header" ] && grep -qE '^#define ROCKSDB_MAJOR 7$' "$header"; then
    export ROCKSDB_LIB_DIR="${ROCKSDB_LIB_DIR:-$(dirname "$library")}"
    export ROCKSDB_INCLUDE_DIR="${ROCKSDB_INCLUDE_DIR:-/usr/include}"
    return 0
  fi
  return 1
}

syndic_install() {
  local wanted=() runner=()
  command -v g++ >/dev/null || wanted+=(g++)
  # Stops at the first one found; a pipe or `ls` would fail where one of several places does not exist. libclang-cpp is
  # another library, which comes with the compiler alone.
  [ -n "$(find /usr/lib /usr/lib64 -maxdepth 4 -name 'libclang[-.]*' ! -name 'libclang-cpp*' -name '*.so*' -print -quit 2>/dev/null)" ] || wanted+=(libclang-dev)
  syndic_find_rocksdb || {
    if command -v apt-cache >/dev/null && apt-cache policy librocksdb-dev 2>/dev/null | grep -qE 'Candidate: 7\.'; then
      wanted+=(librocksdb-dev)
    fi
  }
  if [ "${#wanted[@]}" -gt 0 ]; then
    if ! command -v apt-get >/dev/null; then
      syndic_say "error: missing: ${wanted[*]}; install what your system calls these and try again"
      return 1
    fi
    [ "$(id -u)" = 0 ] || runner=(sudo)
    syndic_say "installing ${wanted[*]} (C++ compiler for RocksDB, libclang for its bindings, RocksDB itself) with apt-get"
    "${runner[@]}" apt-get update -qq >&2 || true
    "${runner[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${wanted[@]}" >&2 || return 1
  fi
}

# What the tests of failing disks and links need beyond the build: strace makes writes fail, ext4 in a file is a disk of one's own,
# xfs_io or python3 cuts its power; and ip, for nodes in network namespaces.
syndic_install_disk_tools() {
  local wanted=() runner=() search="$PATH:/usr/sbin:/sbin"
  PATH=$search command -v strace > /dev/null || wanted+=(strace)
  PATH=$search command -v ip > /dev/null || wanted+=(iproute2)
  PATH=$search command -v mkfs.ext4 > /dev/null || wanted+=(e2fsprogs)
  PATH=$search command -v xfs_io > /dev/null || PATH=$search command -v python3 > /dev/null || wanted+=(xfsprogs)
  [ "${#wanted[@]}" -gt 0 ] || return 0
  command -v apt-get > /dev/null || { syndic_say "error: missing: ${wanted[*]}"; return 1; }
  [ "$(id -u)" = 0 ] || runner=(sudo)
  syndic_say "installing ${wanted[*]} (to make disks and links fail in tests) with apt-get"
  ${runner[@]+"${runner[@]}"} apt-get update -qq >&2 || true
  ${runner[@]+"${runner[@]}"} env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${wanted[@]}" >&2
}

# What the tests of the pages need: a real browser and its driver.
syndic_install_browser() {
  command -v chromedriver > /dev/null && return 0
  command -v apt-get > /dev/null || { syndic_say "error: missing: chromedriver"; return 1; }
  local runner=()
  [ "$(id -u)" = 0 ] || runner=(sudo)
  syndic_say "installing chromium and chromium-driver (to test the pages in a real browser) with apt-get"
  ${runner[@]+"${runner[@]}"} apt-get update -qq >&2 || true
  ${runner[@]+"${runner[@]}"} env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq -o Acquire::Retries=3 --no-install-recommends chromium chromium-driver >&2
}

syndic_prepare() {
  syndic_need_rust || return 1
  # A fresh package list is needed to know which RocksDB the distribution has.
  if ! syndic_find_rocksdb && command -v apt-get >/dev/null && ! apt-cache policy librocksdb-dev 2>/dev/null | grep -q 'Candidate: [0-9]'; then
    if [ "$(id -u)" = 0 ]; then apt-get update -qq >&2 || true; else sudo apt-get update -qq >&2 || true; fi
  fi
  syndic_install || return 1
  if ! syndic_find_rocksdb; then
    unset ROCKSDB_LIB_DIR ROCKSDB_INCLUDE_DIR
    syndic_say "this system has no RocksDB 7 library: the bundled one will be compiled, about 15 minutes on 2 cores, once"
  fi
}

# Builds the two programs and puts their directory into SYNDIC_BIN. If SYNDIC_BIN is set, the programs there are used.
syndic_build() {
  if [ -n "${SYNDIC_BIN:-}" ]; then
    [ -x "$SYNDIC_BIN/syndic" ] && [ -x "$SYNDIC_BIN/syndic-node" ] && return 0
    syndic_say "error: SYNDIC_BIN is $SYNDIC_BIN, but syndic and syndic-node are not there"
    return 1
  fi
  syndic_prepare || return 1
  SYNDIC_BIN="$CARGO_TARGET_DIR/release"
  if [ ! -x "$SYNDIC_BIN/syndic-node" ]; then
    syndic_say "building (about 6 minutes on 2 cores the first time, into $CARGO_TARGET_DIR)"
  fi
  # What cargo says when it builds or waits for another cargo goes through; that there was nothing to do does not.
  (set -o pipefail; cd "$syndic_root" && cargo build --release --locked -p syndic-node -p syndic-cli 2>&1 | { grep -v --line-buffered '^ *Finished ' || true; } >&2) || return 1
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
  syndic_say "error: source this file: . scripts/environment.sh"
  exit 2
fi
syndic_find_rocksdb || true
