# shellcheck shell=bash disable=SC2016,SC2154
# Tests of scripts/lib/test-steps.sh and scripts/lib/test-tools.sh. Part of tests/setup/run, which defines the machine.

# Runs commands as scripts/test does, and then its closing report.
run_steps() {
  with_flock
  cp "$checkout"/scripts/lib/test-{steps,tools}.sh "$machine/checkout/scripts/lib/"
  run 'cd "$MACHINE/checkout"; . scripts/lib/test-tools.sh; . scripts/lib/test-steps.sh'$'\n'"$1"$'\necho CLOSING; closing_report'
  sed '0,/^CLOSING$/d' "$machine/out" > "$machine/closing"
  tail -n 1 "$machine/out" > "$machine/last"
}

select_tests() { printf '%s\n' "$@" > "$machine/checkout/target/test-logs/selection"; }

# Two tests that need data, in crates at different depths, and one that does not.
tests_that_need_data() {
  local tree=$machine/checkout
  mkdir -p "$tree"/{types/src,tests/sim/tests/deep,target}
  printf '    #[ignore = "needs data"]\n    fn first() {}\n    fn other() {}\n' > "$tree/types/src/lib.rs"
  printf '#[ignore = "needs data"]\n#[allow(unused)]\nasync fn second() {}\n' > "$tree/tests/sim/tests/deep/main.rs"
  cp "$tree/types/src/lib.rs" "$tree/target/"
  ln -s types "$tree/link"
  mkdir "$tree/target/test-logs"
  select_tests 'types tests::first' 'types tests::other' 'sim second'
}

test_ci_skips_the_data_tests_in_a_clone_without_the_shared_folder() {
  tests_that_need_data
  run_steps 'CI=true; check_data; cannot_run 1 pages "no browser"'
  is last '0 passed, 1 failed, 2 skipped'
  is checkout/target/test-logs/selection 'types tests::other'
}

test_ci_requires_the_data_where_it_is_expected() {
  tests_that_need_data
  check() { select_tests 'types tests::first' 'sim second'; run_steps "$1; check_data"; is last "$2"; }
  check 'CI=true' '0 passed, 0 failed, 2 skipped'
  exits 0
  check 'CI=true SYNDIC_DATA=/nonexistent' '0 passed, 2 failed, 0 skipped'
  exits 1
  mkdir -p "$machine"/shared/data/{bank-exports,berka,berka-loans,coupons,points,vectors}
  check 'CI=true' '0 passed, 2 failed, 0 skipped'
  has closing 'could not run: iso20022 not found'
  check 'CI=' '0 passed, 0 failed, 2 skipped'
  mkdir "$machine/shared/data/iso20022"
  check 'CI=true' '0 passed, 0 failed, 0 skipped'
}

test_only_selected_tests_count_as_skipped() {
  tests_that_need_data
  select_tests 'types tests::other' 'sim second'
  run_steps check_data
  is last '0 passed, 0 failed, 1 skipped'
  run_steps check_data
  is last '0 passed, 0 failed, 0 skipped'
}

test_the_list_of_data_sets_is_complete() {
  run_steps 'printf "%s\n" "${data_sets[@]}" > "$MACHINE/listed-data"'
  is listed-data "$({
    grep -hoE '(syndic|find)_data "?[a-z0-9-]+' "$checkout"/{scripts/demo*,examples/*/demo}
    grep -rhoE --include='*.rs' --exclude-dir={target,node_modules,.git} 'testkit::data\((&format!\()?"[a-z0-9-]+' "$checkout"
  } | sed 's/.*[ "]//' | LC_ALL=C sort -u)"
}

test_a_failed_step_is_logged_in_full_and_ends_the_run_with_a_bounded_excerpt() {
  run_steps 'noisy() { seq -f "before %g" 3000; echo "error: the cause" >&2; seq -f "after %g" 3000; return 3; }
    step "a: noisy" noisy || true; step quiet echo fine'
  exits 1
  is last '1 passed, 1 failed, 0 skipped'
  has out 'after 1500'
  [ "$(wc -l < "$machine/checkout/target/test-logs/a--noisy.log")" = 6001 ] || failed 'the log is incomplete'
  for text in 'error: the cause' 'after 3000' ' s  FAILED  a: noisy' ' s  ok      quiet'; do has closing "$text"; done
  lacks closing fine
  [ "$(wc -l < "$machine/closing")" -lt 220 ] || failed 'the excerpt is too long'
}

test_the_excerpts_of_many_failures_are_bounded_together() {
  run_steps 'noisy() { seq 1000; return 1; }; for n in $(seq 6); do step "step $n" noisy || true; done'
  is last '0 passed, 6 failed, 0 skipped'
  [ "$(grep -cx 1000 "$machine/closing")" = 6 ] || failed 'expected the end of each log'
  [ "$(wc -l < "$machine/closing")" -lt 650 ] || failed 'the excerpts are too long'
}

test_a_step_does_not_wait_for_a_process_that_it_leaves_behind() {
  run_steps 'leave() { sleep 60 & echo $! > "$MACHINE/pid"; }; step leaving leave; kill "$(< "$MACHINE/pid")"'
  exits 0
  [ "$(awk '$5 == "ok" { print $1 }' "$machine/closing")" -lt 60 ] || failed 'it waited'
}

# junit.xml is a report in nextest's format: one test passes, one fails an assertion, and one times out.
test_failed_tests_end_the_run_with_their_output() {
  cp "$here/junit.xml" "$machine/"
  run_steps 'nextest() { mkdir -p "${report%/*}"; cp "$MACHINE/junit.xml" "$report"; return 100; }; test_step default nextest'
  exits 1
  is last '1 passed, 2 failed, 0 skipped'
  for text in 'FAILED: sample fails' '<node> said "no" & left' 'the totals differ' '(test timeout)' 'still waiting'; do
    has closing "$text"
  done
  lacks closing 'core::panicking'
}

test_nextest_without_a_report_is_a_failure() {
  run_steps 'test_step default true'
  is last '0 passed, 1 failed, 0 skipped'
  has closing 'nextest wrote no report'
  run_steps 'test_step default bash -c "echo error: no such filter; exit 94"'
  is last '0 passed, 1 failed, 0 skipped'
  has closing 'no such filter'
}

test_a_crate_that_two_builds_compile_differently_is_named() {
  artifact() { printf '{"reason":"compiler-artifact","package_id":"%s","features":[%s],"fresh":%s}\n' "$@"; }
  local compare='step shared syndic_artifacts_are_among "$MACHINE/part" "$MACHINE/whole" || true'
  { artifact tokio '"net"' false; artifact proptest '' false; } > "$machine/whole"
  artifact tokio '"net"' true > "$machine/part"
  run_steps "$compare"
  exits 0
  artifact tokio '' true > "$machine/part"
  run_steps "$compare"
  exits 1
  has closing '"package_id":"tokio"'
  : > "$machine/part"
  run_steps "$compare"
  exits 1
}

test_a_continued_run_repeats_the_earlier_failures_and_adds_up_the_counts() {
  run_steps continue_report
  has closing 'FAILED: the previous run ended without a report'
  run_steps 'step first bash -c "echo the cause; exit 1" || true; step second true'
  run_steps 'continue_report; step third true'
  exits 1
  is last '2 passed, 1 failed, 0 skipped'
  has closing 'the cause'
}

test_queues_run_side_by_side_and_their_steps_one_at_a_time() {
  run_steps 'alone() { mkdir busy && sleep 0.2 && rm -r busy; }
    meet() { touch "$1"; until [ -e "$2" ]; do [ "$SECONDS" -lt 60 ] || return 1; sleep 0.05; done; }
    start_step one a alone; start_step one b alone; start_step one c meet c d; start_step two d meet d c
    start_step two e bash -c "echo the cause; exit 3"; finish_steps'
  is last '4 passed, 1 failed, 0 skipped'
  has closing 'the cause'
}

test_a_step_keeps_its_status_after_the_shell_has_forgotten_its_process() {
  run_steps 'start_step one a true; start_step one b false; wait; finish_steps'
  is last '1 passed, 1 failed, 0 skipped'
  has closing 'FAILED: b'
}

test_a_step_reports_cpu_time_apart_from_elapsed_time() {
  run_steps 'start_step one waits sleep 2; step works bash -c "ulimit -t 2; while :; do :; done" || true; finish_steps'
  awk '$6 == "waits" && $1 >= 2 && $3 == 0 || $6 == "works" && $3 >= 1 { rows++ } END { exit rows != 2 }' \
    "$machine/closing" || failed 'wrong times'
}
