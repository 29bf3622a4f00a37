# shellcheck shell=bash
# How scripts/test runs its steps, counts them and reports them. Source it after scripts/environment.sh and
# scripts/test-tools.sh, in the root of the checkout. tests/setup/run tests it.

passed=0 failed=0 skipped=0 notes=() left_out=() durations=() failed_logs=() started_names=() started_pids=()
logs=target/test-logs
# nextest writes its report into the checkout, whatever CARGO_TARGET_DIR is.
report=target/nextest/default/junit.xml
# The data sets that tests read and that are not in the repository.
data_sets=(bank-exports berka berka-loans coupons iso20022 points vectors)

# Prints the path of the log of a step or a test.
log_of() { printf '%s/%s.log\n' "$logs" "${1//[^[:alnum:]_]/-}"; }

# logged NAME COMMAND...: runs a command, shows its output, and keeps its log and its duration. Returns its status.
logged() {
  local name=$1 started=$SECONDS log pid status=0
  shift
  log=$(log_of "$name")
  mkdir -p "$logs" && : > "$log"
  printf '==> %s\n' "$name"
  # Not `tee`, which would wait for any background process that the command leaves behind.
  { echo "$BASHPID" && "$@" >> "$log" 2>&1; } | { read -r pid && tail -n +1 -f -s 0.1 --pid="$pid" "$log"; } || status=$?
  local seconds=$((SECONDS - started)) verdict=ok
  [ "$status" = 0 ] || verdict=FAILED
  printf '<== %s: %s, %s s\n\n' "$verdict" "$name" "$seconds"
  durations+=("$(printf '%6d s  %-6s  %s' "$seconds" "$verdict" "$name")")
  return "$status"
}

# count_failure NAME: counts a failed step or test. The closing report shows an excerpt of its log.
count_failure() { failed=$((failed + 1)) notes+=("FAILED: $1") failed_logs+=("$(log_of "$1")"); }

# step NAME COMMAND...: runs a step and counts it. Returns 1 if it fails.
step() {
  if logged "$@"; then passed=$((passed + 1)); else count_failure "$1"; return 1; fi
}

# start_step NAME COMMAND...: starts a step in the background, at the lowest priority, so that it takes only the CPU time
# that the following steps leave. finish_steps waits for all such steps and counts them.
start_step() {
  local name=$1 output
  shift
  output=$(log_of "$name").running
  mkdir -p "$logs"
  (renice -n 19 -p "$BASHPID" > /dev/null && "$@") > "$output" 2>&1 < /dev/null &
  started_names+=("$name") started_pids+=($!)
}

finish_steps() {
  local place name status
  for place in "${!started_pids[@]}"; do
    name=${started_names[place]} status=0
    wait "${started_pids[place]}" || status=$?
    step "$name" show_output "$(log_of "$name").running" "$status" || true
  done
  started_names=() started_pids=()
}

# show_output FILE STATUS: prints and removes a file, and returns STATUS.
show_output() { cat "$1" && rm "$1" && return "$2"; }

# cannot_run COUNT WHAT REASON: reports tests or a step that this machine cannot run.
cannot_run() {
  if [ "${CI:-}" = true ]; then
    failed=$((failed + $1)) notes+=("FAILED: $2 could not run: $3")
  else
    skipped=$((skipped + $1)) notes+=("skipped: $2: $3")
  fi
}

# lacks NEED REASON: leaves out the tests that are marked #[ignore = "needs NEED"]. If `selected` is set, it lists the
# tests of this run, one a line, and only those count.
lacks() {
  local names
  mapfile -t names < <(syndic_ignored_tests "needs $1")
  [ -z "${selected+set}" ] || mapfile -t names < <(printf '%s\n' "${names[@]}" | grep -Fx -- "$selected" | grep .)
  [ "${#names[@]}" -gt 0 ] || return 0
  left_out+=("${names[@]}")
  cannot_run "${#names[@]}" "tests that need $1 (${#names[@]})" "$2"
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

# Prints `seconds binary name` for each test in the report.
test_times() { sed -nE 's/.*<testcase name="([^"]*)" classname="([^"]*)".* time="([0-9.]*)".*/\3 \2 \1/p' "$report"; }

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

# test_step COMMAND...: runs nextest, counts each test, and keeps a log of each one that fails.
test_step() {
  local status=0 test broken=()
  rm -f "$report"
  logged tests "$@" || status=$?
  if [ -f "$report" ]; then
    mapfile -t broken < <(failed_tests)
    passed=$((passed + $(test_times | wc -l) - ${#broken[@]}))
    printf 'The ten slowest tests:\n'
    test_times | sort -rn | awk 'NR <= 10 { printf "%7.1f s  %s %s\n", $1, $2, $3 } END { print "" }'
  elif [ "$status" = 0 ]; then
    echo "error: nextest wrote no report to $report" >> "$(log_of tests)"
    status=1
  fi
  for test in "${broken[@]}"; do
    test_output "$test" > "$(log_of "$test")"
    count_failure "$test"
  done
  [ "$status" = 0 ] || [ "${#broken[@]}" -gt 0 ] || count_failure tests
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

# Ends the run. A CI system may keep only the end of the output, so the causes of failures are repeated here: up to
# 200 lines for each of the first 20, and about 600 in all. Returns 1 if anything failed.
closing_report() {
  local log shown=("${failed_logs[@]:0:20}")
  printf 'Steps (their logs are in %s):\n' "$logs"
  printf '%s\n' "${durations[@]}"
  for log in "${shown[@]}"; do
    printf '\n---- %s\n' "$log"
    excerpt "$log" $((${#shown[@]} > 3 ? 600 / ${#shown[@]} : 200))
  done
  printf '\nfinished in %s min %s s\n' $((SECONDS / 60)) $((SECONDS % 60))
  [ "${#notes[@]}" -eq 0 ] || printf '%s\n' "${notes[@]}"
  printf '%s passed, %s failed, %s skipped\n' "$passed" "$failed" "$skipped"
  [ "$failed" = 0 ]
}
