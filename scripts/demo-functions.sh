# shellcheck shell=bash
# What the demonstrations share. Sourced after environment.sh, by a script that defines `wrong` for usage errors and sets
# here, dir and base_port.
# shellcheck disable=SC2154

fail() { syndic_say "error: $1"; [ $# -lt 2 ] || syndic_say "hint:  $2"; exit 1; }

# Checks --dir and --base-port before the build can take minutes. Makes dir absolute, and sets typed_dir and typed_testnet,
# which are quoted for commands that the user is to type.
check_network_options() {
  [ -n "$dir" ] || wrong '--dir needs a value'
  if ! [[ "$base_port" =~ ^[1-9][0-9]{3,4}$ ]] || [ "$base_port" -lt 1024 ] || [ "$base_port" -gt 65000 ]; then
    wrong "--base-port must be from 1024 to 65000, not $base_port"
  fi
  printf -v typed_dir '%q' "${dir%/}"
  printf -v typed_testnet '%q' "$(dirname "$0")/testnet"
  case "$dir" in /*) ;; *) dir=$PWD/${dir#./} ;; esac
}

require_new_network() {
  [ ! -f "$dir/members" ] || fail "$typed_dir already has a network, and this demonstration needs a new one" \
    "delete it with: $typed_testnet reset --dir $typed_dir, or choose another --dir and --base-port"
}

# Builds the binaries if necessary. The demonstrations change directory, so SYNDIC_BIN is made absolute.
build_binaries() {
  syndic_build
  SYNDIC_BIN=$(cd "$SYNDIC_BIN" && pwd)
  export SYNDIC_BIN
}

# Standard output of `testnet up` is its own "What to type next", which does not belong in the middle of a demonstration.
start_network() { "$here/testnet" up --dir "$dir" --no-payment "$@" > /dev/null; }

say_how_to_stop() { echo "The nodes are still running. Stop them with: $typed_testnet down --dir $typed_dir"; }

# say_generated WHAT: tells the user that data sets were not found.
say_generated() {
  syndic_say "note:  using generated data, because ${SYNDIC_DATA:-../shared/data} has no $1; set SYNDIC_DATA to the directory with the real files (see examples/)"
}

# Prints the first field of this name in the JSON on standard input, without quotes. It reads all its input: under
# pipefail, `head` would make the pipeline fail whenever the writer gets SIGPIPE.
json_field() { grep -oE "\"$1\":(\"[^\"]*\"|[a-z0-9.-]+)" | sed -n 1p | cut -d: -f2- | tr -d '"'; }
