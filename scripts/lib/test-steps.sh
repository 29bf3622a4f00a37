# shellcheck shell=bash
# How scripts/test runs its steps, counts them and reports them. Source it after scripts/environment.sh and
# scripts/lib/test-tools.sh, in the root of the checkout. tests/setup/run tests it.

passed=0 failed=0 skipped=0 notes=() durations=() failed_logs=() started_names=() started_pids=()
earlier_seconds=0
logs=target/test-logs
# The tests to run, as lines `package test`. A list of tests is always a file, because Linux limits an argument to 128 KiB.
selection=$PWD/$logs/selection
# The data sets that tests read and that are not in the repository.
data_sets=(bank-exports berka berka-loans coupons iso20022 points vectors)

# Prints the path of the log of a step or a test.
log_of() { printf '%s/%s.log\n' "$logs" "${1//[^[:alnum:]_]/-}"; }

# timed LOG COMMAND...: appends a command's output to LOG, and writes its elapsed, user and system seconds to LOG.time.
timed() {
  local TIMEFORMAT='%0R %0U %0S'
  { time { ("${@:2}") >> "$1" 2>&1; }; } 2> "$1.time"
}

# conclude NAME STATUS: reports the end of a timed step, and keeps its times for the closing report. Returns STATUS.
conclude() {
  local seconds=0 user=0 system=0 verdict=ok
  read -r seconds user system < <(tail -n 1 "$(log_of "$1").time") || true
  rm -f "$(log_of "$1").time"
  [ "$2" = 0 ] || verdict=FAILED
  printf '<== %s: %s, %s s\n\n' "$verdict" "$1" "$seconds"
  durations+=("$(printf '%6d s %6d s  %-6s  %s' "$seconds" $((user + system)) "$verdict" "$1")")
  return "$2"
}

# logged NAME COMMAND...: runs a command, shows its output, and keeps its log and its times. Returns its status.
logged() {
  local name=$1 log pid status=0
  shift
  log=$(log_of "$name")
  mkdir -p "$logs" && : > "$log"
  printf '==> %s\n' "$name"
  # Not `tee`, which would wait for any background process that the command leaves behind.
  { echo "$BASHPID" && timed "$log" "$@"; } | { read -r pid && tail -n +1 -f -s 0.1 --pid="$pid" "$log"; } || status=$?
  conclude "$name" "$status"
}

# count_failure NAME: counts a failed step or test. The closing report shows an excerpt of its log.
count_failure() { failed=$((failed + 1)) notes+=("FAILED: $1") failed_logs+=("$(log_of "$1")"); }

# step NAME COMMAND...: runs a step and counts it. Returns 1 if it fails.
step() {
  if logged "$@"; then passed=$((passed + 1)); else count_failure "$1"; return 1; fi
}

# start_step QUEUE NAME COMMAND...: starts a step in the background. The steps of one queue run one at a time, in any
# order. A queue named idle-* has the lowest priority, so it takes only the CPU time that other steps leave.
start_step() {
  local queue=$1 name=$2 log
  shift 2
  log=$(log_of "$name")
  mkdir -p "$logs" && : > "$log" && rm -f "$log.status"
  (
    # A background job would ignore Ctrl-C.
    trap 'exit 130' INT
    [[ "$queue" != idle-* ]] || renice -n 19 -p "$BASHPID" > /dev/null
    flock 6
    status=0
    timed "$log" "$@" || status=$?
    flock --unlock 6
    echo "$status" > "$log.status"
  ) 6> "$logs/.$queue" < /dev/null &
  started_names+=("$name") started_pids+=($!)
}

# Waits for the background steps, shows their output and counts them.
finish_steps() {
  local place name log status
  for place in "${!started_pids[@]}"; do
    name=${started_names[place]}
    log=$(log_of "$name")
    printf '==> %s\n' "$name"
    # Not the status of `wait`: bash forgets an ended child when another one gets its process id, as happens in a long run.
    [ -e "$log.status" ] || wait "${started_pids[place]}" || true
    status=$(cat "$log.status" 2>> "$log") || status=1
    rm -f "$log.status"
    cat "$log"
    if conclude "$name" "$status"; then passed=$((passed + 1)); else count_failure "$name"; fi
  done
  started_names=() started_pids=()
}

# cannot_run COUNT WHAT REASON: reports tests or a step that this machine cannot run.
cannot_run() {
  if [ "${CI:-}" = true ]; then
    failed=$((failed + $1)) notes+=("FAILED: $2 could not run: $3")
  else
    skipped=$((skipped + $1)) notes+=("skipped: $2: $3")
  fi
}

# selecting FILE COMMAND...: replaces FILE with the output of one part of the selection. If it fails, the run ends here,
# because it would otherwise run the wrong tests.
selecting() {
  local file=$1 name='the selection of tests'
  mkdir -p "$logs"
  if "${@:2}" > "$file.new" 2> "$(log_of "$name")"; then mv "$file.new" "$file"; return; fi
  echo "error: failed: ${*:2}" >> "$(log_of "$name")"
  count_failure "$name"
  finish_steps
  closing_report 'stopped: no further test was run' || exit 1
}

# tests_that are|are-not FILE REASON...: prints the tests of FILE that are, or are not, marked #[ignore = "REASON"].
tests_that() {
  syndic_ignored_tests "${@:3}" > "$logs/.marked" &&
    awk -v wanted="$1" 'FILENAME == ARGV[1] { marked[$0]; next }
      { name = $2; sub(/.*::/, "", name) }
      (name in marked) == (wanted == "are")' "$logs/.marked" "$2"
}

# leave_out REASON...: removes the tests that are marked #[ignore = "REASON"] from the selection.
leave_out() { selecting "$selection" tests_that are-not "$selection" "$@"; }

# lacks NEED REASON: leaves out the selected tests that are marked #[ignore = "needs NEED"], and reports them.
lacks() {
  local count
  selecting "$logs/.lacking" tests_that are "$selection" "needs $1"
  count=$(wc -l < "$logs/.lacking")
  [ "$count" -gt 0 ] || return 0
  leave_out "needs $1"
  cannot_run "$count" "tests that need $1 ($count)" "$2"
}

# Leaves out the tests of other people's data unless all of it is there. CI requires the data only where it is
# expected: SYNDIC_DATA is set, or the folder ../shared exists.
check_data() {
  local name missing=() CI=${CI:-}
  for name in "${data_sets[@]}"; do
    syndic_data "$name" > /dev/null || missing+=("$name")
  done
  [ -n "${SYNDIC_DATA:-}" ] || [ -e ../shared ] || CI=false
  [ "${#missing[@]}" -eq 0 ] || lacks data "${missing[*]} not found; set SYNDIC_DATA (see docs/internals/testing.md)"
}

# Prints `binary name` for each failed test in the report.
failed_tests() {
  awk -F '"' '/^ *<testcase / { test = $4 " " $2 } /^ *<(failure|error)[ \/>]/ { print test }' "$report"
}

# test_output 'BINARY NAME': prints how a test failed, and its standard output and standard error.
test_output() {
  awk -F '"' -v wanted="$1" '/^ *<testcase / { is_wanted = ($4 " " $2 == wanted) }
    !is_wanted { next }
    /^ *<(failure|error) / { match($0, /type="[^"]*/); print "(" substr($0, RSTART + 6, RLENGTH - 6) ")" }
    sub(/^ *<system-(out|err)>/, "") { is_output = 1 }
    is_output { if (sub(/<\/system-(out|err)>.*/, "")) is_output = 0; print }' "$report" |
    sed "s/&quot;/\"/g; s/&apos;/'/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\&/g"
}

# logged_tests NAME COMMAND...: `logged` for tests that scripts/lib/test-runner measures into the file `times`. It adds a row
# to the closing report for each group of tests: a package, or a module of the system tests.
logged_tests() {
  local status=0
  times=$PWD/$(log_of "$1").tests
  mkdir -p "$logs" && : > "$times"
  SYNDIC_TEST_TIMES=$times SYNDIC_TEST_SELECTION=$selection logged "$@" || status=$?
  printf 'The ten slowest tests (elapsed, CPU):\n'
  LC_ALL=C sort -k 2rn "$times" | awk 'NR <= 10 { printf "%6d s %6d s  %s %s\n", $2, $3 + $4, $5, $6 } END { print "" }'
  mapfile -t -O "${#durations[@]}" durations < <(LC_ALL=C awk '{ group = $5 }
    $5 == "syndic-tests" && match($6, /^(process::[^:]*|dev|cluster|repo|formats)::/) { group = substr($6, 1, RLENGTH - 2) }
    { count[group]++; elapsed[group] += $2; cpu[group] += $3 + $4 }
    END { for (group in count) printf "%6d s %6d s            %s (%d)\n", elapsed[group], cpu[group], group, count[group] }
    ' "$times" | sort -rn)
  return "$status"
}

# test_step PROFILE COMMAND...: runs nextest, counts each test, and keeps a log of each one that fails.
test_step() {
  # nextest writes its report into the checkout, whatever CARGO_TARGET_DIR is.
  local name="tests: $1" report=target/nextest/$1/junit.xml status=0 test broken=()
  rm -f "$report"
  logged_tests "$name" "${@:2}" || status=$?
  if [ -f "$report" ]; then
    mapfile -t broken < <(failed_tests)
    passed=$((passed + $(sed -n '/^ *<testcase /p' "$report" | wc -l) - ${#broken[@]}))
  elif [ "$status" = 0 ]; then
    echo "error: nextest wrote no report to $report" >> "$(log_of "$name")"
    status=1
  fi
  for test in "${broken[@]}"; do
    test_output "$test" > "$(log_of "$test")"
    count_failure "$test"
  done
  [ "$status" = 0 ] || [ "${#broken[@]}" -gt 0 ] || count_failure "$name"
}

# cargo_test_step COMMAND...: the same for `cargo test`, where scripts/lib/test-runner keeps the results and the logs.
cargo_test_step() {
  local name='tests: default' status=0 result test before=$failed
  logged_tests "$name" "$@" || status=$?
  while read -r result _ _ _ test; do
    if [ "$result" = 0 ]; then passed=$((passed + 1)); else count_failure "$test"; fi
  done < "$times"
  [[ "$status" = 0 && -s "$times" ]] || [ "$failed" != "$before" ] || count_failure "$name"
}

# as_a_newcomer COMMAND...: runs a command without the outside data and the tools that a newcomer may lack, on every machine.
as_a_newcomer() {
  local tool directory=$PWD/$logs/.absent
  mkdir -p "$directory"
  for tool in curl go java jq node openssl python3; do
    printf '#!/bin/sh\necho "error: the default tier may not run %s: see .config/nextest.toml" >&2\nexit 127\n' "$tool" \
      > "$directory/$tool"
  done
  chmod +x "$directory"/*
  PATH=$directory:$PATH SYNDIC_DATA=$directory/data "$@"
}

# excerpt FILE LINES: prints at most that many lines of a log: its end, and what follows its first sign of a failure.
# The standard library's frames of a backtrace are left out.
excerpt() {
  awk -v most="$2" '/^ +[0-9]+: +<?(std|core|alloc|test|__rustc)::/ || /^ +at \/rustc\// { next }
    { line[++count] = substr($0, 1, 400) }
    !first && /panicked at|FAIL|^(error|Error|Traceback|not ok)|error:|ERROR\]/ { first = count }
    END {
      start = count - most + 1
      if (start > 1 && first && first < start) {
        half = int(most / 2)
        for (i = first; i < first + half; i++) print line[i]
        start += half
      }
      if (start > 1) print "[...]"
      for (i = start > 1 ? start : 1; i <= count; i++) print line[i]
    }' "$1"
}

# Takes over the results of the previous run, so that one closing report covers both.
continue_report() {
  if [ -f "$logs/.results" ]; then
    # shellcheck source=/dev/null
    . "$logs/.results"
  else
    failed=1 notes=('FAILED: the previous run ended without a report')
  fi
}

# closing_report [LINE...]: ends the run, with these lines before the counts. A CI system may keep only the end of the
# output, so the causes of failures are repeated here: up to 200 lines for each of the first 20, and about 600 in all.
# Returns 1 if anything failed.
closing_report() {
  local log shown=("${failed_logs[@]:0:20}")
  earlier_seconds=$((earlier_seconds + SECONDS))
  mkdir -p "$logs"
  declare -p passed failed skipped notes durations failed_logs earlier_seconds | sed 's/^declare /&-g /' > "$logs/.results"
  printf ' Elapsed      CPU          Step (logs are in %s), or sum of a group of tests\n' "$logs"
  printf '%s\n' "${durations[@]}"
  for log in "${shown[@]}"; do
    printf '\n---- %s\n' "$log"
    excerpt "$log" $((${#shown[@]} > 3 ? 600 / ${#shown[@]} : 200))
  done
  # For a CI system that keeps only a few lines.
  for log in "${shown[@]:0:5}"; do
    awk '/^stack backtrace/ { left = 0 } /panicked at/ { print "\n" FILENAME ":"; left = 4 } left-- > 0 { print substr($0, 1, 400); if (!left) exit }' "$log"
  done
  printf '\nfinished in %s min %s s\n' $((earlier_seconds / 60)) $((earlier_seconds % 60))
  notes+=("$@")
  [ "${#notes[@]}" -eq 0 ] || printf '%s\n' "${notes[@]}"
  printf '%s passed, %s failed, %s skipped\n' "$passed" "$failed" "$skipped"
  [ "$failed" = 0 ]
}
