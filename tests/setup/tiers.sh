# shellcheck shell=bash disable=SC2016,SC2154
# Tests of scripts/test, scripts/lib/test-runner and .ci/run. Part of tests/setup/run, which defines the machine.

# newcomer TEST...: a user without root or nextest, whose first demonstration has worked, in a checkout with these tests.
newcomer() {
  with_flock
  installed librocksdb-dev
  given user 1000 sudo refused tests "$(printf '%s\n' "$@")"
  cp -r "$checkout"/{scripts,.config,.ci} "$machine/checkout/"
  ln -s "$here/test-program" "$machine/"
  mkdir -p "$machine/target/debug"
  stub target/debug/simulate
}

# stub PATH [COMMAND]: a program that records its call.
stub() {
  printf '#!/bin/sh\necho "${0##*/}" "$@" >> "$MACHINE/calls"\n%s\n' "${2:-}" > "$machine/$1"
  chmod +x "$machine/$1"
}

run_suite() {
  run "cd \"\$MACHINE/checkout\"; $1"
  tail -n 1 "$machine/out" > "$machine/last"
  sed -n '/^ Elapsed /,$p' "$machine/out" > "$machine/closing"
}

test_a_newcomer_installs_nothing_and_is_told_what_was_left_out() {
  local tour=process::usage::readme::every_command_of_the_readme_works_as_it_stands
  newcomer cluster::votes dev::{pays,first,long,in_an_hsm} dev::guides::the_examples_of_a_guide process::faults::floods $tour
  tests_that_need_data
  printf '#[ignore = "soak"]\nfn long() {}\n#[ignore = "needs softhsm"]\nfn in_an_hsm() {}\n' > "$machine/checkout/more.rs"
  run_suite 'scripts/test --schedules 7; sort -o "$MACHINE/ran" "$MACHINE/ran"'
  exits 0
  is ran $'cluster::votes\ndev::pays\n'$tour
  is last '5 passed, 0 failed, 0 skipped'
  for text in 'left out: ' 'scripts/test all' ' cluster (1)' ' process::usage (1)'; do has closing "$text"; done
  for text in apt- sudo 'cargo install' 'cargo clippy'; do lacks calls "$text"; done
  has calls 'simulate --schedules 7 --seed 1'
  ! grep -E '^cargo (build|test)' "$machine/calls" | grep -v 'exclude syndic-bridge' || failed 'it built the bridge'
}

test_lists_of_tests_may_be_longer_than_an_argument() {
  local long=a_test_whose_name_is_a_whole_sentence_about_the_behaviour_of_the_ledger_number_
  newcomer dev::pays "$(seq -f "dev::$long%g" 3000)"
  seq -f '#[ignore = "needs data"]'$'\n'"fn $long%g() {}" 3000 > "$machine/checkout/more.rs"
  run_suite scripts/test
  exits 0
  is ran dev::pays
}

test_the_default_tier_does_not_see_the_outside_data() {
  newcomer dev::reads_data
  mkdir -p "$machine/shared/data"
  run_suite scripts/test
  has closing 'FAILED: syndic-tests dev::reads_data'
  run_suite 'SYNDIC_DATA=$MACHINE/shared/data scripts/test'
  has closing 'FAILED: syndic-tests dev::reads_data'
}

test_a_failure_while_selecting_tests_stops_the_run() {
  local broken
  newcomer dev::pays
  for broken in bin/xargs test-program; do
    rm -f "$machine"/{bin/xargs,"$broken"}
    stub "$broken" 'echo the cause >&2; exit 1'
    run_suite scripts/test
    exits 1
    for text in 'FAILED: the selection of tests' 'the cause'; do has closing "$text"; done
    [ ! -e "$machine/ran" ] || failed 'a test ran'
  done
}

test_without_nextest_every_kind_of_failure_is_counted_and_not_retried() {
  newcomer dev::{fails,dies,runs_jq,pays}
  stub bin/jq
  run_suite scripts/test
  exits 1
  is last '3 passed, 3 failed, 0 skipped'
  for text in 'the totals differ' 'FAILED: syndic-tests dev::dies' 'may not run jq'; do has closing "$text"; done
  [ "$(wc -l < "$machine/ran")" = 4 ] || failed 'expected each test once'
  given tests dev::hangs
  run_suite 'SYNDIC_TEST_SECONDS=1 scripts/test'
  is last '2 passed, 1 failed, 0 skipped'
  has closing 'timeout: sending signal'
}

test_a_run_without_tests_or_with_a_broken_build_fails() {
  newcomer process::faults::floods
  run_suite scripts/test
  exits 1
  has closing 'FAILED: tests'
  given build broken
  run_suite scripts/test
  is last '0 passed, 1 failed, 0 skipped'
}

test_ci_runs_both_parts_and_fails_if_either_does() {
  newcomer
  stub checkout/scripts/lib/test-install
  for case in 'true:0' '[ $# = 0 ]:1' '[ $# != 0 ]:1'; do
    stub checkout/scripts/test "${case%:*}"
    : > "$machine/calls"
    run_suite .ci/run
    exits "${case#*:}"
    sed -i /^test-install/d "$machine/calls"
    is calls $'test\ntest rest --continue'
  done
}

test_every_test_that_the_default_profile_adds_exists() {
  local name names
  mapfile -t names < <(sed -n 's,^  + test(/.*::\(.*\)\$/)$,\1,p' "$checkout/.config/nextest.toml")
  [ "${#names[@]}" -gt 0 ] || failed 'found no names'
  for name in "${names[@]}"; do grep -rq "fn $name(" "$checkout/tests/tests" || failed "there is no test $name"; done
}
