//! Tries deliberate faults in the agreement core, on one build of a copy that has them all, and says who notices each:
//! the random simulation, a scenario, or nobody.

use clap::Parser;
use rayon::prelude::*;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::time::{Duration, Instant};
use syndic_sim::mutated_copy::{VARIABLE, prepare};
use syndic_sim::mutations::{MUTATIONS, Mutation};
use syndic_sim::pure_copy::cargo;

/// Tries deliberate faults in the agreement core and says which are noticed. What the schedules of each wrote stays in
/// DIR/logs; `SYNDIC_MUTATION=NAME DIR/target/release/simulate --only SEED` replays one.
#[derive(Parser)]
struct Arguments {
    /// Where the copy and its build go; kept, so that the next run builds less.
    #[arg(long)]
    dir: PathBuf,
    /// How many schedules each fault has to survive.
    #[arg(long, default_value_t = 2000)]
    schedules: u64,
    /// The seed of the schedules.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// How many faults are tried at a time.
    #[arg(long, default_value_t = 2)]
    threads: u32,
    /// Only the faults whose name contains this.
    #[arg(long, default_value = "")]
    only: String,
    /// Tries every fault on the scenarios too, not only what the simulation missed.
    #[arg(long)]
    scenarios: bool,
}

/// Longer than the build, or the scenarios, ever take: a fault that never ends counts as noticed.
const RUN_MAX: Duration = Duration::from_secs(1_200);

/// What the simulation said of a fault.
#[derive(Debug, Default)]
struct Noticed {
    /// What went wrong.
    what: String,
    /// How many schedules had passed before.
    passed: String,
}

/// Runs a command with a fault, or none; what it wrote if it failed, nothing if it succeeded.
fn run(command: &mut Command, fault: Option<&str>, log: &Path, limit: Duration) -> io::Result<Option<String>> {
    let output = fs::File::create(log)?;
    command.env_remove(VARIABLE).envs(fault.map(|name| (VARIABLE, name)));
    let mut child = command.stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output).spawn()?;
    let began = Instant::now();
    loop {
        if let Some(status) = child.try_wait()? {
            return if status.success() { Ok(None) } else { fs::read_to_string(log).map(Some) };
        }
        if began.elapsed() > limit {
            child.kill()?;
            child.wait()?;
            return Ok(Some("FAILED: it never ends".to_owned()));
        }
        std::thread::sleep(Duration::from_millis(50));
    }
}

/// The line that says what went wrong, without seeds and times.
fn reason(log: &str) -> String {
    let lines: Vec<&str> = log.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    let panicked = lines.iter().position(|line| line.contains("panicked at")).and_then(|place| lines.get(place + 1));
    let find = |word: &str| lines.iter().find(|line| line.contains(word));
    let line =
        panicked.or_else(|| find("FAILED:")).or_else(|| find("error")).or(lines.last()).copied().unwrap_or_default();
    let text = line.split_once(" ms: ").map_or(line, |(_, what)| what);
    text.chars().filter(|letter| *letter != '|').take(120).collect()
}

/// Runs the schedules.
fn simulate(arguments: &Arguments, fault: Option<&str>, threads: u32, limit: Duration) -> io::Result<Option<Noticed>> {
    let mut simulate = Command::new(arguments.dir.join("target/release/simulate"));
    simulate.args(["--schedules", &arguments.schedules.to_string(), "--seed", &arguments.seed.to_string()]);
    simulate.args(["--threads", &threads.to_string()]);
    let log = arguments.dir.join("logs").join(fault.unwrap_or("none"));
    let Some(log) = run(&mut simulate, fault, &log, limit)? else { return Ok(None) };
    // How often each kind of fault happened is nothing that the core promises.
    if log.contains("FAILED: too few schedules") && !log.contains("FAILED: seed") {
        return Ok(None);
    }
    let passed = log.lines().find_map(|line| line.split_once(" schedules in ")).map_or("", |(count, _)| count);
    Ok(Some(Noticed { what: reason(&log), passed: passed.to_owned() }))
}

/// Tries a fault on the schedules, and says at once what came of it.
fn try_on_schedules(arguments: &Arguments, fault: &Mutation, limit: Duration) -> io::Result<Option<Noticed>> {
    let noticed = simulate(arguments, Some(fault.name), 1, limit)?;
    match &noticed {
        Some(Noticed { what, passed }) => eprintln!("{}: after {passed} schedules: {what}", fault.name),
        None => eprintln!("{}: survived {} schedules", fault.name, arguments.schedules),
    }
    Ok(noticed)
}

/// Runs the scenarios; the first that fails.
fn failing_scenario(arguments: &Arguments, fault: Option<&str>) -> io::Result<Option<String>> {
    let mut test = cargo(&arguments.dir, &["test", "--test", "scenarios"]);
    let log = arguments.dir.join("logs").join(format!("{}-scenarios", fault.unwrap_or("none")));
    let Some(log) = run(&mut test, fault, &log, RUN_MAX)? else { return Ok(None) };
    // Tests that failed are listed by name; compilers indent too.
    let is_name = |name: &&str| name.chars().all(|one| one.is_ascii_alphanumeric() || "_:".contains(one));
    let failed =
        |line: &str| line.strip_prefix("    ").filter(is_name).filter(|name| !name.is_empty()).map(str::to_owned);
    Ok(Some(log.lines().find_map(failed).unwrap_or_else(|| reason(&log))))
}

/// Faults that need more than schedules have (`docs/internals/testing.md`).
const FOR_SCENARIOS: [&str; 13] = [
    "finalized-view-not-guarded",
    "attests-twice",
    "content-after-last-block",
    "certificates-not-resent",
    "timeouts-without-end",
    "leader-never-skipped",
    "leader-skipped-when-back",
    "leader-skipped-without-quorum",
    "leader-never-excused",
    "leader-never-prompt",
    "leader-prompt-after-lost-slot",
    "leader-prompt-after-lost-view",
    "leader-prompt-after-restart",
];
/// So many schedules must notice every other one.
const SCHEDULES_ENOUGH: u64 = 2_000;

/// Builds the copy; how long all schedules take on it without any fault.
fn build(arguments: &Arguments) -> io::Result<Duration> {
    let root = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."));
    prepare(root, &arguments.dir)?;
    let log = arguments.dir.join("logs/build");
    if let Some(what) = run(&mut cargo(&arguments.dir, &["build", "--bin", "simulate"]), None, &log, RUN_MAX)? {
        return Err(io::Error::other(format!("the copy does not build: {} ({})", reason(&what), log.display())));
    }
    let began = Instant::now();
    match simulate(arguments, None, arguments.threads, Duration::MAX)? {
        Some(Noticed { what, .. }) => Err(io::Error::other(format!("without any fault: {what}"))),
        None => Ok(began.elapsed()),
    }
}

/// Tries the faults and prints what came of each; whether all were noticed.
fn mutate(mut arguments: Arguments) -> io::Result<bool> {
    let faults: Vec<&Mutation> = MUTATIONS.iter().filter(|fault| fault.name.contains(&arguments.only)).collect();
    if faults.is_empty() {
        return Err(io::Error::other(format!("there is no fault {}", arguments.only)));
    }
    fs::create_dir_all(arguments.dir.join("logs"))?;
    arguments.dir = fs::canonicalize(&arguments.dir)?;
    // Each fault has one thread, and others beside it.
    let limit = build(&arguments)? * arguments.threads * 5 + Duration::from_secs(60);
    let _ = rayon::ThreadPoolBuilder::new().num_threads(arguments.threads as usize).build_global();
    let tried = faults.par_iter().map(|fault| try_on_schedules(&arguments, fault, limit));
    let simulated: Vec<Option<Noticed>> = tried.collect::<io::Result<_>>()?;
    let is_left = |noticed: &Option<Noticed>| arguments.scenarios || noticed.is_none();
    if simulated.iter().any(is_left)
        && let Some(scenario) = failing_scenario(&arguments, None)?
    {
        return Err(io::Error::other(format!("without any fault: {scenario} fails")));
    }
    let (mut rows, mut escaped) = (Vec::new(), Vec::new());
    for (fault, noticed) in faults.into_iter().zip(simulated) {
        let scenario = if is_left(&noticed) { failing_scenario(&arguments, Some(fault.name))? } else { None };
        let by = match (&noticed, &scenario) {
            (Some(_), None) => "simulation",
            (Some(_), Some(_)) => "both",
            (None, Some(_)) => "scenario",
            (None, None) => "nobody",
        };
        if noticed.is_none() && arguments.schedules >= SCHEDULES_ENOUGH && !FOR_SCENARIOS.contains(&fault.name) {
            escaped.push(fault.name);
        }
        let Noticed { what, passed } = noticed.unwrap_or_default();
        let scenario = scenario.map(|name| format!(" `{name}`")).unwrap_or_default();
        rows.push((by, format!("| `{}` | {} | {by} | {passed} | {what}{scenario} |", fault.name, fault.why)));
    }
    let count = |noticed: &[&str]| rows.iter().filter(|(by, _)| noticed.contains(by)).count();
    let (simulation, scenario, nobody) = (count(&["simulation", "both"]), count(&["scenario"]), count(&["nobody"]));
    println!(
        "{} faults: {simulation} noticed by the simulation, {scenario} by a scenario only, {nobody} by nobody",
        rows.len()
    );
    println!(
        "\n| fault | the rule that it breaks | noticed by | schedules before | as |\n| --- | --- | --- | --- | --- |"
    );
    rows.iter().for_each(|(_, row)| println!("{row}"));
    escaped.iter().for_each(|name| println!("error: no schedule noticed {name}, and one should"));
    Ok(nobody == 0 && escaped.is_empty())
}

fn main() -> ExitCode {
    match mutate(Arguments::parse()) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}
