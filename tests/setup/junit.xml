<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="nextest-run" tests="3" failures="2" errors="0" time="600.012">
    <testsuite name="sample" tests="3" disabled="0" errors="0" failures="2">
        <testcase name="passes" classname="sample" timestamp="2026-01-01T00:00:00.000+00:00" time="0.004">
        </testcase>
        <testcase name="fails" classname="sample" timestamp="2026-01-01T00:00:00.000+00:00" time="0.008">
            <failure message="thread &apos;fails&apos; panicked at src/lib.rs:9:5" type="test failure with exit code 101">thread &apos;fails&apos; panicked at src/lib.rs:9:5:
the totals differ</failure>
            <system-out>
running 1 test
&lt;node&gt; said &quot;no&quot; &amp; left
test fails ... FAILED
</system-out>
            <system-err>
thread &apos;fails&apos; panicked at src/lib.rs:9:5:
the totals differ
stack backtrace:
   1: core::panicking::panic_fmt
   2: sample::fails
</system-err>
        </testcase>
        <testcase name="hangs" classname="sample" timestamp="2026-01-01T00:00:00.000+00:00" time="600.000">
            <failure type="test timeout"/>
            <system-out>
running 1 test
</system-out>
            <system-err>still waiting
</system-err>
        </testcase>
    </testsuite>
</testsuites>
