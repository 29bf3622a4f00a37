# shellcheck shell=bash
# What the demonstrations share. Source it after environment.sh, and call parse_options first.
# shellcheck disable=SC2034,SC2154 # The scripts and this file read each other's variables.

# ---- options and errors ----

fail() { syndic_say "error: $1"; [ $# -lt 2 ] || syndic_say "hint:  $2"; exit 1; }

# Reports a usage error.
wrong() { syndic_say "error: $1"; syndic_say "hint:  $usage, or scripts/demo --help"; exit 2; }

# parse_options NAME BASE_PORT SYNOPSIS ARGUMENT...: sets dir, base_port and json (0 or 1), and the array `options`, which
# passes --json on to an example. SYNOPSIS declares what else the demonstration takes: `[--seed N]` sets the variable
# seed, whose default the caller has set, and `[FILE]` allows other arguments, which go into the array `operands`.
parse_options() {
  demo_name=$1 dir=./demo-$1 base_port=$2 json=0 options=() operands=()
  usage="scripts/demo $1 ${3:+$3 }[--dir D] [--base-port P] [--json]"
  shift 3
  local variable
  while [ $# -gt 0 ]; do
    if [[ "$1" == -h || "$1" == --help ]]; then
      sed -n '2,/^set /s/^# \{0,1\}//p' "$syndic_root/scripts/demo"
      exit 0
    elif [ "$1" = --json ]; then
      json=1 options=(--json)
    elif [[ "$1" =~ ^--[a-z-]+$ && "$usage" == *"[$1 "* ]]; then
      [ $# -ge 2 ] || wrong "$1 needs a value"
      variable=${1#--}
      printf -v "${variable//-/_}" '%s' "$2"
      shift
    elif [[ "$1" != -* && "$usage" == *'[FILE]'* ]]; then
      operands+=("$1")
    else
      wrong "there is no option $1"
    fi
    shift
  done
  check_network_options
}

check_seed() { [[ "$seed" =~ ^[0-9]{1,15}$ ]] || wrong "--seed must be a whole number of at most 15 digits, not $seed"; }

# Checks --dir and --base-port before the build starts. Makes dir absolute, and sets typed_dir and typed_testnet, which
# are quoted for commands that the user is to type.
check_network_options() {
  [ -n "$dir" ] || wrong '--dir needs a value'
  if ! [[ "$base_port" =~ ^[1-9][0-9]{3,4}$ ]] || [ "$base_port" -lt 1024 ] || [ "$base_port" -gt 65000 ]; then
    wrong "--base-port must be from 1024 to 65000, not $base_port"
  fi
  printf -v typed_dir '%q' "${dir%/}"
  # The way to scripts/ as the user typed it. scripts/demo starts an example's script as scripts/../examples/NAME/demo.
  local typed_scripts
  typed_scripts=$(dirname "${0/\/..\/examples\/$demo_name\/demo//demo}")
  [ -f "$typed_scripts/testnet" ] || typed_scripts=$syndic_root/scripts
  printf -v typed_testnet '%q' "$typed_scripts/testnet"
  case "$dir" in /*) ;; *) dir=$PWD/${dir#./} ;; esac
}

require_new_network() {
  [ ! -f "$dir/members" ] || fail "$typed_dir already has a network, and this demonstration needs a new one" \
    "delete it with: $typed_testnet reset --dir $typed_dir, or choose another --dir and --base-port"
}

# ---- programs and data ----

# build_binaries [PROGRAM...]: calls syndic_build. The demonstrations change directory, so SYNDIC_BIN is made absolute.
# shellcheck disable=SC2120 # Most demonstrations need only the default programs.
build_binaries() {
  syndic_build "$@"
  SYNDIC_BIN=$(cd "$SYNDIC_BIN" && pwd)
  export SYNDIC_BIN
}

require_python() {
  command -v python3 > /dev/null || syndic_apt_install 'the demonstration is written in Python' python3
  python3 -c 'import sys; sys.exit(sys.version_info < (3, 15))' ||
    fail "Python 3.15 or newer is required, but python3 is $(python3 --version)"
}

# Sets `temporary` to a directory that is deleted on exit.
make_temporary() {
  temporary=$(mktemp -d)
  trap 'rm -rf "$temporary"' EXIT
}

# say_generated WHAT: tells the user that data sets were not found.
say_generated() {
  syndic_say "note:  using generated data, because ${SYNDIC_DATA:-../shared/data} has no $1; set SYNDIC_DATA to the directory with the real files (see examples/)"
}

# find_data SET/FILE DIRECTORY: sets `data` to the path of a file of a data set. If the file is missing, it generates
# one in the directory, and adds --generated to `options`.
find_data() {
  data=$(syndic_data "$1") && return 0
  say_generated "$1"
  "$syndic_root/scripts/sample-data" "${1%/*}" "$2"
  data=$2/$1 options+=(--generated)
}

# ---- the network ----

# start_clock TIME: gives the nodes and commands that start from now on one simulated clock, which an example can move.
# Its link is in `temporary`, so the nodes return to the machine's time on exit.
start_clock() {
  command -v cc > /dev/null || syndic_apt_install 'to compile the simulated clock' gcc libc6-dev
  cc -shared -fPIC -o "$temporary/clock.so" "$syndic_root/scripts/clock.c"
  ln -s -- "$(($(date -u -d "$1" +%s) - $(date +%s)))" "$temporary/ahead"
  export SYNDIC_NODE_CLOCK_JUMPS=follow LD_PRELOAD="$temporary/clock.so" CLOCK_AHEAD_LINK="$temporary/ahead"
  # The examples count days in UTC, and `collect-file` compares the collection date of a pain.008 with the local date.
  export TZ=UTC
  options+=(--clock-link "$CLOCK_AHEAD_LINK")
}

# start_network OPTION...: starts the nodes, and sets `node` to the URL of the first one of a new network. Standard output
# of `testnet up` is its own "What to type next", which does not belong in the middle of a demonstration.
start_network() {
  "$syndic_root/scripts/testnet" up --dir "$dir" --no-payment "$@" > /dev/null
  node=http://127.0.0.1:$((base_port + 100))
}

# run_syndic ARGUMENT...: runs a command that must succeed, and shows its notes only if it fails.
run_syndic() {
  "$SYNDIC_BIN/syndic" --node "$node" "$@" 2> "$dir/step.log" || { cat "$dir/step.log" >&2; fail "syndic $* failed"; }
}

# run_example OPTION...: runs examples/NAME/demo.py, and exits with its status if it fails.
run_example() {
  local status=0
  python3 -B "$syndic_root/examples/$demo_name/demo.py" --dir "$dir" --syndic "$SYNDIC_BIN/syndic" "$@" "${options[@]}" || status=$?
  [ "$status" = 0 ] || { say_how_to_stop >&2; exit "$status"; }
}

# ---- output ----

# say_next_steps COMMAND...: suggests commands for the running network, on standard error.
say_next_steps() {
  printf '\nWhat to type next:\n'
  printf '  %s\n' "export PATH=$(printf '%q' "$SYNDIC_BIN"):\"\$PATH\"" "export SYNDIC_NODE=$node" "$@"
  if [ "$SYNDIC_BIN" -ef "$CARGO_TARGET_DIR/debug" ]; then
    echo 'These programs are a quick build for trying things out; docs/operate/install.md describes the optimised one.'
  fi
  echo
} >&2

say_how_to_stop() { echo "The nodes are still running. Stop them with: $typed_testnet down --dir $typed_dir"; }

# Prints the first field of this name in the JSON on standard input, without quotes. It reads all its input: under
# pipefail, `head` would make the pipeline fail whenever the writer gets SIGPIPE.
json_field() { grep -oE "\"$1\":(\"[^\"]*\"|[a-z0-9.-]+)" | sed -n 1p | cut -d: -f2- | tr -d '"'; }
