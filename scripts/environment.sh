# Sourced by every script: finds the Rust toolchain, installs what the build needs beyond it, and sets
# CARGO_TARGET_DIR and RocksDB's place. Says what it does and why; does nothing twice.
#
#   . scripts/environment.sh          also makes a plain `cargo build --release` work in your shell
#
# The scripts run with `set -o pipefail`, so nothing here pipes into a command that may exit before the end of its input
# (`grep -q`, `head`): the writer would die of SIGPIPE and the pipeline would fail.
#
# tests/setup/run tests this file. It sets SYNDIC_SYSTEM_ROOT, a directory that is searched for libraries instead of /.

# This comes first, because the rest needs a newer bash than macOS has. In zsh, $0 names this file.
# shellcheck source=scripts/lib/require-linux.sh
. "$(dirname "${BASH_SOURCE[0]:-$0}")/lib/require-linux.sh" || return 1

syndic_root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

# Build products live outside the checkout, so that a fresh clone reuses them.
export CARGO_TARGET_DIR="${CARGO_TARGET_DIR:-${XDG_CACHE_HOME:-$HOME/.cache}/syndic/target}"

# Cargo's arguments for a dev build, and those to add where it needs neither the bridge nor the gateway.
syndic_workspace=(--workspace --no-default-features --features syndic-tests/virtual-time)
syndic_without_servers=(--exclude syndic-bridge --exclude syndic-gateway --exclude syndic-bench --exclude syndic-month
  --exclude syndic-grpc-generate)
# The same for an optimised build. It leaves out the OpenAPI derives, which no program runs: nodes serve the recorded description.
syndic_release=(--workspace --release --no-default-features --features syndic-node/jemalloc,syndic-bench/jemalloc,syndic-stages/jemalloc)

syndic_rust_minimum=1.100
unset syndic_apt_obstacle syndic_apt_updated syndic_built_into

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
  local status=0
  syndic_apt_lock
  syndic_apt_update
  syndic_as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq -o Acquire::Retries=3 \
    -o DPkg::Lock::Timeout=600 --no-install-recommends "$@" >&2 || status=$?
  syndic_apt_unlock
  return "$status"
}

# syndic_install_servers REASON SERVER...: installs the servers that are missing. Debian starts and enables a server when
# it installs it, so a temporary policy-rc.d prevents the start, and the service is disabled afterwards.
syndic_install_servers() (
  reason=$1 missing=() policy=/usr/sbin/policy-rc.d status=0
  syndic_apt_lock
  for server in "${@:2}"; do PATH=$PATH:/usr/sbin:/sbin command -v "$server" > /dev/null || missing+=("$server"); done
  [ "${#missing[@]}" -gt 0 ] || exit 0
  if [ ! -e "$policy" ] && syndic_apt_is_usable; then
    trap 'syndic_as_root rm -f "$policy"' EXIT
    printf '#!/bin/sh\nexit 101\n' | syndic_as_root tee "$policy" > /dev/null
    syndic_as_root chmod +x "$policy"
  fi
  syndic_apt_install "$reason" "${missing[@]}" || status=$?
  for server in "${missing[@]}"; do
    [ ! -e "/etc/init.d/$server" ] || syndic_as_root /usr/sbin/update-rc.d "$server" disable >&2
  done
  exit "$status"
)

# Tests that run at the same time install packages, and apt-get fails if another one is running. Calls can be nested.
syndic_apt_lock() {
  syndic_apt_locks=$((${syndic_apt_locks:-0} + 1))
  [ "$syndic_apt_locks" = 1 ] && syndic_apt_can_lock || return 0
  exec 7< /var/lib/dpkg
  flock 7
}

syndic_apt_can_lock() { [ -d /var/lib/dpkg ] && command -v flock > /dev/null; }

syndic_apt_unlock() {
  syndic_apt_locks=$((syndic_apt_locks - 1))
  [ "$syndic_apt_locks" = 0 ] && syndic_apt_can_lock || return 0
  flock --unlock 7
  exec 7<&-
}

syndic_apt_command() { printf 'apt-get update && apt-get install -y --no-install-recommends %s\n' "$*"; }

syndic_apt_hint() {
  if command -v apt-get > /dev/null; then
    syndic_say "hint:  run this as root, then try again: $(syndic_apt_command "$@")"
  else
    syndic_say "hint:  install your system's equivalent of these Debian packages, then try again: $*"
  fi
}

# Prints the version of the toolchain that builds the checkout, such as 1.100.0; nothing if cargo does not run.
syndic_rust_version() {
  local said
  said=$(cd "$syndic_root" && cargo --version 2> /dev/null) || return 0
  if [[ "$said" =~ ^cargo\ ([0-9]+\.[0-9]+\.[0-9]+) ]]; then printf '%s\n' "${BASH_REMATCH[1]}"; fi
}

syndic_rust_is_recent() { [ -n "$1" ] && sort -C -V <<< "$syndic_rust_minimum"$'\n'"$1"; }

syndic_need_rust() {
  local version rustup_environment=${CARGO_HOME:-$HOME/.cargo}/env
  version=$(syndic_rust_version)
  # A shell that was open while rustup was installed finds no cargo, or still the distribution's.
  if ! syndic_rust_is_recent "$version" && [ -f "$rustup_environment" ]; then
    # shellcheck source=/dev/null
    . "$rustup_environment"
    hash -r
    version=$(syndic_rust_version)
  fi
  syndic_rust_is_recent "$version" && return 0
  if [ -n "$version" ]; then
    syndic_say "error: Rust $version is too old: Syndic needs Rust $syndic_rust_minimum or newer"
  else
    syndic_say "error: no working Rust toolchain (cargo) was found: Syndic needs Rust $syndic_rust_minimum or newer"
  fi
  if command -v rustup > /dev/null; then
    syndic_say "hint:  rustup update stable && rustup default stable"
  else
    syndic_say "hint:  curl --proto '=https' --tlsv1.2 -sSf https://sh.rustup.rs | sh"
    command -v curl > /dev/null || syndic_say "hint:  that needs curl; as root: apt-get update && apt-get install -y curl ca-certificates"
  fi
  return 1
}

# Prints the major version of the RocksDB headers in an include directory; nothing if there are none.
syndic_rocksdb_major() {
  [ ! -f "$1/rocksdb/version.h" ] || awk '$1 == "#define" && $2 == "ROCKSDB_MAJOR" { print $3 }' "$1/rocksdb/version.h"
}

# The major versions that Syndic is tested with: Debian 12 has 7, Ubuntu 24.04 has 8, and Debian 13 has 9. An unknown
# version ('') passes.
syndic_rocksdb_fits() { [[ "${1:-7}" == [789] ]]; }

# The system's library links in seconds. Without one that fits, the bundled copy is compiled, once per target directory.
# A ROCKSDB_LIB_DIR that names another directory is left as it is.
syndic_find_rocksdb() {
  local usr=${SYNDIC_SYSTEM_ROOT:-}/usr library major
  library=$(find "$usr/lib" "$usr/lib64" -maxdepth 2 -name librocksdb.so -print -quit 2>/dev/null || true)
  major=$(syndic_rocksdb_major "$usr/include")
  [ -n "$library" ] && syndic_rocksdb_fits "${major:-none}" && [ "${ROCKSDB_LIB_DIR:-${library%/*}}" -ef "${library%/*}" ] || return 1
  export ROCKSDB_LIB_DIR="${ROCKSDB_LIB_DIR:-${library%/*}}"
  if [ "$major" = 7 ]; then
    export ROCKSDB_INCLUDE_DIR="${ROCKSDB_INCLUDE_DIR:-$usr/include}"
  else
    # The bindings compile only with the headers of version 7, so they use the bundled ones: see decision 0053.
    unset ROCKSDB_INCLUDE_DIR
  fi
}

# Catches a wrong ROCKSDB_LIB_DIR now; the linker would report it only at the end of the build.
syndic_check_own_rocksdb() {
  local major=''
  if ! compgen -G "$ROCKSDB_LIB_DIR/librocksdb.*" > /dev/null; then
    syndic_say "error: ROCKSDB_LIB_DIR is $ROCKSDB_LIB_DIR, but there is no librocksdb in it"
    syndic_say "hint:  correct it, or run: unset ROCKSDB_LIB_DIR ROCKSDB_INCLUDE_DIR"
    return 1
  fi
  [ -z "${ROCKSDB_INCLUDE_DIR:-}" ] || major=$(syndic_rocksdb_major "$ROCKSDB_INCLUDE_DIR")
  [ "${major:-7}" = 7 ] || syndic_say "warning: ROCKSDB_INCLUDE_DIR has RocksDB $major, but the bindings need the headers of RocksDB 7: the build may fail unless you unset it"
}

# Prints the major version of the librocksdb-dev that apt would install; nothing if apt knows of none.
syndic_offered_rocksdb() {
  local policy
  # In other locales "Candidate:" is translated.
  policy=$(LC_ALL=C apt-cache policy librocksdb-dev 2> /dev/null) || return 0
  if [[ "$policy" =~ Candidate:\ ([0-9]+:)?([0-9]+)\. ]]; then printf '%s\n' "${BASH_REMATCH[2]}"; fi
}

# Installs RocksDB if apt offers a version that fits, and otherwise announces the bundled one. Another installed version is never replaced.
syndic_install_rocksdb() {
  local installed offered='' why
  installed=$(syndic_rocksdb_major "${SYNDIC_SYSTEM_ROOT:-}/usr/include")
  if ! syndic_rocksdb_fits "$installed"; then
    why="RocksDB $installed is installed, not 7, 8 or 9"
  elif ! command -v apt-get > /dev/null; then
    why='RocksDB is not installed and this system has no apt-get'
  else
    offered=$(syndic_offered_rocksdb)
    # Empty lists offer nothing, and stale ones may offer a version that is gone.
    if syndic_rocksdb_fits "$offered" && [ -z "${syndic_apt_updated:-}" ]; then
      syndic_say "RocksDB is not installed: looking for it with apt-get update"
      if syndic_apt_is_usable; then syndic_apt_update; fi
      offered=$(syndic_offered_rocksdb)
    fi
    if ! syndic_rocksdb_fits "$offered"; then
      why="apt offers RocksDB $offered, not 7, 8 or 9"
    elif ! syndic_apt_is_usable; then
      why="librocksdb-dev cannot be installed ($syndic_apt_obstacle)"
    elif [ -z "$offered" ]; then
      why='apt offers no RocksDB'
    elif syndic_apt_try_install 'the storage engine; much faster than compiling it' librocksdb-dev && syndic_find_rocksdb; then
      return 0
    else
      why='librocksdb-dev could not be installed'
    fi
  fi
  syndic_say "$why: the bundled RocksDB will be compiled, once (about 20 minutes on 2 cores)"
  if syndic_rocksdb_fits "$offered" && syndic_rocksdb_fits "$installed" && [ -n "${syndic_apt_obstacle:-}" ] && command -v apt-get > /dev/null; then
    [ -n "$offered" ] || syndic_say "hint:  the package lists are empty; Debian 12 and 13 and Ubuntu 24.04 offer a RocksDB that saves that time"
    syndic_say "hint:  to use the packaged one, press Ctrl-C and run this as root: $(syndic_apt_command librocksdb-dev)"
  fi
}

syndic_has_libclang() {
  local usr=${SYNDIC_SYSTEM_ROOT:-}/usr
  [ -z "${LIBCLANG_PATH:-}" ] || return 0
  # Stops at the first one found; a pipe or `ls` would fail where one of several places does not exist. libclang-cpp is
  # another library, which comes with the compiler alone.
  [ -n "$(find "$usr/lib" "$usr/lib64" -maxdepth 4 -name 'libclang[-.]*' ! -name 'libclang-cpp*' -name '*.so*' -print -quit 2>/dev/null)" ] || return 1
  # Debian packages the library apart from clang's own headers, without which it cannot parse RocksDB's.
  ! command -v apt-get > /dev/null || compgen -G "$usr/lib/llvm-*/lib/clang/*/include/stdarg.h" > /dev/null
}

# Installs the build tools, which are required whichever RocksDB is used.
syndic_install() {
  local wanted=() reasons='' offered
  if ! command -v cc > /dev/null || { [ -z "${CXX:-}" ] && ! command -v c++ > /dev/null; }; then
    wanted+=(g++) reasons+=', a C and C++ compiler'
  fi
  command -v make > /dev/null || wanted+=(make) reasons+=', make for jemalloc'
  syndic_has_libclang || wanted+=(libclang-dev) reasons+=", libclang for RocksDB's bindings"
  if [ -z "${OPENSSL_DIR:-}${OPENSSL_LIB_DIR:-}" ] && ! pkg-config --exists openssl 2> /dev/null; then
    wanted+=(pkg-config libssl-dev) reasons+=', OpenSSL for connections to PostgreSQL'
  fi
  [ "${#wanted[@]}" -gt 0 ] || return 0
  syndic_apt_try_install "the build needs ${reasons#, }" "${wanted[@]}" && return 0
  syndic_say "error: cannot install ${wanted[*]}: ${syndic_apt_obstacle:-apt-get failed}"
  offered=$(syndic_offered_rocksdb)
  # One command for the administrator, rather than a second one after the next attempt.
  if [ -z "${ROCKSDB_LIB_DIR:-}$(syndic_rocksdb_major "${SYNDIC_SYSTEM_ROOT:-}/usr/include")" ] && [ -n "$offered" ] && syndic_rocksdb_fits "$offered"; then
    wanted+=(librocksdb-dev)
  fi
  syndic_apt_hint "${wanted[@]}"
  return 1
}

# What the tests of failing disks and links need beyond the build: strace makes writes fail, ext4 in a file is a disk of one's own,
# xfs_io or python3 cuts its power; and ip, for nodes in network namespaces.
syndic_install_disk_tools() {
  local wanted=() search="$PATH:/usr/sbin:/sbin"
  PATH=$search command -v strace > /dev/null || wanted+=(strace)
  PATH=$search command -v ip > /dev/null || wanted+=(iproute2)
  PATH=$search command -v mkfs.ext4 > /dev/null || wanted+=(e2fsprogs)
  PATH=$search command -v xfs_io > /dev/null || PATH=$search command -v python3 > /dev/null || wanted+=(xfsprogs)
  [ "${#wanted[@]}" -gt 0 ] || return 0
  syndic_apt_install 'to make disks and links fail in tests' "${wanted[@]}"
}

# What the tests of the pages need: a real browser.
syndic_install_browser() {
  command -v chromium > /dev/null && return 0
  syndic_apt_install 'to test the pages in a real browser' chromium
}

# Cargo judges by file times whether a crate is up to date, and would take what another checkout has built into the same
# target directory for this one's. So after a change of checkout, what differs between the two is built again: all of the
# project's own crates if the two cannot be compared.
syndic_claim_target_directory() {
  local owner=$CARGO_TARGET_DIR/syndic-checkout root previous
  root=$(cd "$syndic_root" && pwd -P)
  previous=$(cat "$owner" 2> /dev/null) || true
  [ "$previous" != "$root" ] || return 0
  "$root/scripts/lib/adopt-builds" "$previous" 2> /dev/null || rm -rf "$CARGO_TARGET_DIR"/{debug,release}/build/syndic-*
  mkdir -p "$CARGO_TARGET_DIR" && printf '%s\n' "$root" > "$owner"
}

syndic_prepare() {
  syndic_need_rust || return 1
  syndic_claim_target_directory || return 1
  syndic_install || return 1
  syndic_find_rocksdb && return 0
  if [ -n "${ROCKSDB_LIB_DIR:-}" ]; then
    syndic_check_own_rocksdb
    return
  fi
  # The bundled sources must be compiled with their own headers.
  unset ROCKSDB_LIB_DIR ROCKSDB_INCLUDE_DIR
  # GCC 13 and newer need this flag. .cargo/config.toml sets it, but only if CXXFLAGS is not set.
  [[ -z "${CXXFLAGS+set}" || "$CXXFLAGS" == *cstdint* ]] || export CXXFLAGS="$CXXFLAGS -include cstdint"
  # Once the bundled one is compiled there is no time left to save, and no reason to ask for a password again.
  compgen -G "$CARGO_TARGET_DIR/*/build/librocksdb-sys/*/out/librocksdb.a" > /dev/null || syndic_install_rocksdb
}

# syndic_cargo ARGS...: runs cargo in the checkout and shows its progress on standard error. A build that is up to date
# prints nothing. Standard output and the exit status are cargo's.
syndic_cargo() (
  set -o pipefail
  cd "$syndic_root" || exit 1
  erase=''
  if [ -t 2 ] && [ "${TERM:-dumb}" != dumb ]; then
    # cargo writes to a pipe, so it has to be told to draw its progress bar, and how wide.
    size=$(stty size <&2 2> /dev/null) || size=''
    [[ "$size" =~ \ ([1-9][0-9]*)$ ]] && columns=${BASH_REMATCH[1]} || columns=80
    export CARGO_TERM_PROGRESS_WHEN=${CARGO_TERM_PROGRESS_WHEN:-always} CARGO_TERM_PROGRESS_WIDTH=$columns
    [ -n "${NO_COLOR:-}" ] || export CARGO_TERM_COLOR=${CARGO_TERM_COLOR:-always}
    erase=$'\033[K'
  fi
  { cargo "$@" 2>&1 >&3 3>&- | syndic_relay_progress "$erase" >&2; } 3>&1
)

# Copies cargo's messages, and adds the elapsed time after every 30 seconds without one. Drops "Finished" if it is the
# only message. The argument is the terminal's sequence to erase a line, or empty.
syndic_relay_progress() {
  local erase=$1 interval=${SYNDIC_PROGRESS_SECONDS:-30} started=$SECONDS spoke=$SECONDS
  local finished=$'^(\033\\[[0-9;]*[mK]| )*Finished' text line='' bar='' busy=0 status elapsed
  while true; do
    status=0
    IFS= read -r -t 0.2 text || status=$?
    line+=$text
    # The progress bar ends with a carriage return and no newline, so it arrives when `read` times out.
    if [ -n "$erase" ] && [[ "$line" == *$'\r'* ]]; then
      bar=${line%$'\r'*} line=${line##*$'\r'}
      bar=${bar##*$'\r'}
      printf '%s%s\r' "$erase" "$bar"
    fi
    if [ "$status" -gt 128 ]; then
      [ $((SECONDS - spoke)) -ge "$interval" ] || continue
      elapsed=$((SECONDS - started))
      printf '%sstill building: %d min %02d s elapsed\n%s' "${bar:+$erase}" $((elapsed / 60)) $((elapsed % 60)) "${bar:+$bar$'\r'}"
    elif [ "$status" != 0 ]; then
      printf '%s%s' "${bar:+$erase}" "$line"
      return 0
    elif [[ "$line" =~ $finished ]]; then
      printf '%s' "${bar:+$erase}"
      [ "$busy" = 0 ] || printf '%s\n' "$line"
      # The rest comes from the program that cargo runs, if any.
      cat
      return 0
    else
      printf '%s%s\n' "${bar:+$erase}" "$line"
      line='' bar=''
    fi
    busy=1 spoke=$SECONDS
  done
}

# syndic_build_arguments [PROGRAM...]: prints cargo's arguments for syndic_build, one a line.
syndic_build_arguments() {
  local program
  # Always the whole workspace and both main programs: for a smaller selection Cargo gives some crates other features or
  # flags than for scripts/test, scripts/bench and scripts/soak, which would then compile them again.
  printf '%s\n' build --locked
  if [ "${SYNDIC_BUILD:-dev}" = release ]; then printf '%s\n' "${syndic_release[@]}"; else printf '%s\n' "${syndic_workspace[@]}"; fi
  printf -- '--bin\n%s\n' syndic syndic-node
  for program in "$@"; do
    [[ "$program" == syndic || "$program" == syndic-node ]] || printf -- '--bin\n%s\n' "$program"
  done
}

# syndic_build [PROGRAM...]: builds the programs (default: syndic and syndic-node) and puts their directory into
# SYNDIC_BIN. It uses Cargo's dev profile, as scripts/test does; SYNDIC_BUILD=release selects the optimised build.
# If the caller has set SYNDIC_BIN, it only checks that the programs are there.
syndic_build() {
  local program directory arguments
  [ $# -gt 0 ] || set -- syndic syndic-node
  if [ -n "${SYNDIC_BIN:-}" ] && [ "$SYNDIC_BIN" != "${syndic_built_into:-}" ]; then
    for program in "$@"; do
      [ ! -x "$SYNDIC_BIN/$program" ] || continue
      syndic_say "error: SYNDIC_BIN is $SYNDIC_BIN, but $program is not there"
      return 1
    done
    return 0
  fi
  directory=$(syndic_program_directory) || return 1
  syndic_prepare || return 1
  SYNDIC_BIN=$directory syndic_built_into=$directory
  for program in "$@"; do
    [ ! -x "$SYNDIC_BIN/$program" ] || continue
    syndic_say "building into $CARGO_TARGET_DIR (the first build takes longest; later ones reuse it)"
    break
  done
  mapfile -t arguments < <(syndic_build_arguments "$@")
  syndic_cargo "${arguments[@]}" >&2
}

# Prints the directory into which syndic_build builds.
syndic_program_directory() {
  case "${SYNDIC_BUILD:-dev}" in
    dev) printf '%s\n' "$CARGO_TARGET_DIR/debug" ;;
    release) printf '%s\n' "$CARGO_TARGET_DIR/release" ;;
    *) syndic_say "error: SYNDIC_BUILD is dev or release, not $SYNDIC_BUILD"; return 1 ;;
  esac
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
  syndic_say "error: source this file: . scripts/environment.sh"
  exit 2
fi
syndic_find_rocksdb || true
