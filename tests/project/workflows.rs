//! Checks the workflows in `.github/workflows`, and the one that authors copy from the
//! documentation, as far as that is possible without GitHub.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;
use support::files::list_folder;
use yaml_rust2::{Yaml, YamlLoader};

/// The path by which other workflows call the test workflow.
const TEST_WORKFLOW: &str = "./.github/workflows/tests.yml";

/// The first version of each action that runs on Node 24. Runners have no older Node any more.
const MIN_ACTION_VERSIONS: [(&str, u32); 7] = [
    ("actions/cache", 5),
    ("actions/checkout", 5),
    ("actions/deploy-pages", 5),
    ("actions/download-artifact", 7),
    ("actions/setup-node", 5),
    ("actions/upload-artifact", 6),
    ("actions/upload-pages-artifact", 5),
];

#[test]
fn runners_have_what_every_action_needs_and_every_called_workflow_exists() {
    for (name, workflow) in workflows_with_docs_example() {
        for (job, content) in jobs_by_name(&workflow) {
            let steps = content["steps"].as_vec().into_iter().flatten();
            for used in steps
                .chain([content])
                .filter_map(|step| step["uses"].as_str())
            {
                let place = format!("{name}, {job}: {used}");
                if used.starts_with("./") {
                    assert!(
                        repository_root().join(used).is_file(),
                        "{place} is not there"
                    );
                    continue;
                }
                let (action, version) = used.split_once('@').unwrap_or((used, ""));
                let known = MIN_ACTION_VERSIONS
                    .iter()
                    .find(|(known, _)| *known == action);
                let (_, first) = known.unwrap_or_else(|| panic!("{place}: add it to the list"));
                let version = version
                    .strip_prefix('v')
                    .and_then(|number| number.parse().ok());
                assert!(
                    version.is_some_and(|version: u32| version >= *first),
                    "{place} is too old"
                );
            }
        }
    }
}

/// GitHub retires runners with a version in their name after a few years.
#[test]
fn jobs_run_on_the_latest_runners() {
    for (name, workflow) in workflows_with_docs_example() {
        for (job, content) in jobs_by_name(&workflow) {
            let Some(runner) = content["runs-on"].as_str() else {
                continue;
            };
            let variants = content["strategy"]["matrix"]["include"]
                .as_vec()
                .into_iter()
                .flatten();
            let mut runners: Vec<&str> = variants.filter_map(|it| it["runner"].as_str()).collect();
            if runner != "${{ matrix.runner }}" {
                runners = vec![runner];
            }
            // There is no such name for these processors.
            let suffixes = ["-latest", "-arm", "-intel"];
            let is_latest = |runner: &&str| suffixes.iter().any(|it| runner.ends_with(it));
            let are_latest = runners.iter().all(is_latest);
            assert!(
                are_latest && !runners.is_empty(),
                "{name}, {job}: {runners:?}"
            );
        }
    }
}

#[test]
fn jobs_run_something_and_wait_for_jobs_that_exist() {
    for (name, workflow) in workflows_with_docs_example() {
        assert!(!workflow["on"].is_badvalue(), "{name} never runs");
        for (job, content) in jobs_by_name(&workflow) {
            let does = content["steps"]
                .as_vec()
                .is_some_and(|steps| !steps.is_empty());
            assert!(
                does != content["uses"].as_str().is_some(),
                "{name}: what does {job} do?"
            );
            assert!(
                does == content["runs-on"].as_str().is_some(),
                "{name}: where does {job} run?"
            );
            for needed in needed_jobs(content) {
                assert!(
                    jobs_by_name(&workflow).contains_key(needed),
                    "{name}: {job} needs {needed}"
                );
            }
        }
    }
}

/// Every job that can write to pages or releases waits for the tests.
#[test]
fn nothing_is_published_before_the_tests_have_passed() {
    let mut publishing = 0;
    for (name, workflow) in repository_workflows() {
        let grants = |of: &Yaml| {
            let all = of["permissions"].as_str() == Some("write-all");
            let scopes = of["permissions"].as_hash().into_iter().flatten();
            all || scopes
                .into_iter()
                .any(|(_, may)| may.as_str() == Some("write"))
        };
        assert!(!grants(&workflow), "{name} lets every job write");
        let jobs = jobs_by_name(&workflow);
        for (job, content) in jobs.iter().filter(|(_, content)| grants(content)) {
            let tested = needed_jobs(content)
                .any(|needed| jobs[needed]["uses"].as_str() == Some(TEST_WORKFLOW));
            assert!(tested, "{name}: {job} does not wait for the tests");
            assert!(
                content["if"].is_badvalue(),
                "{name}: {job} may run after tests that failed"
            );
            publishing += 1;
        }
    }
    assert_eq!(publishing, 4, "Pages, GitHub, PyPI and npm");
}

#[test]
fn every_platform_is_tried_before_anything_is_released() {
    let release = &repository_workflows()["release.yml"];
    let jobs = jobs_by_name(release);
    for job in ["github", "pypi", "npm", "crates-io"] {
        let needed: Vec<&str> = needed_jobs(jobs[job]).collect();
        assert_eq!(needed, ["test", "build", "extras"], "{job}");
    }

    let steps = jobs["build"]["steps"].as_vec().expect("it has steps");
    let tries = |step: &Yaml| {
        let command = step["run"].as_str().unwrap_or_default();
        command.starts_with("tools/release/try-packages") && step["if"].is_badvalue()
    };
    assert!(steps.iter().any(tries));

    // The npm launcher depends on a package for each of these.
    let packed = include_str!("../../tools/release/targets.js").split(": { os:");
    let packed = packed.filter_map(|text| text.strip_suffix('"')?.rsplit('"').next());
    let matrix = jobs["build"]["strategy"]["matrix"]["include"].as_vec();
    let built = matrix.into_iter().flatten();
    let built: Vec<&str> = built.filter_map(|it| it["target"].as_str()).collect();
    assert_eq!((built.len(), built), (5, packed.collect()));
}

#[test]
fn the_tests_run_for_every_push_and_every_pull_request() {
    let workflows = repository_workflows();
    let (tests, pages) = (&workflows["tests.yml"], &workflows["pages.yml"]);
    let runs = |step: &Yaml| step["run"].as_str() == Some("tests/run");
    assert!(jobs_by_name(tests).values().any(|job| {
        job["steps"]
            .as_vec()
            .is_some_and(|all| all.iter().any(runs))
    }));
    assert!(
        tests["on"]
            .as_hash()
            .is_some_and(|on| on.contains_key(&Yaml::from_str("pull_request")))
    );
    // Every branch runs exactly one of the two workflows.
    assert_eq!(
        tests["on"]["push"]["branches-ignore"],
        pages["on"]["push"]["branches"]
    );
    assert!(
        jobs_by_name(pages)
            .values()
            .any(|job| job["uses"].as_str() == Some(TEST_WORKFLOW))
    );
}

/// `tests/run` denies warnings only on the version in `Cargo.toml`.
#[test]
fn ci_pins_the_version_of_rust_whose_warnings_count() {
    let workflows = repository_workflows();
    let pinned = concat!("rust:", env!("CARGO_PKG_RUST_VERSION"), "-");
    for (name, job) in [("tests.yml", "test"), ("nightly.yml", "part")] {
        let image = workflows[name]["jobs"][job]["container"].as_str();
        assert!(image.is_some_and(|it| it.starts_with(pinned)), "{name}");
    }
}

/// The nightly workflow runs what `tests/run parts` lists.
#[test]
fn every_folder_of_tests_is_a_part_of_the_full_suite() {
    let tests = repository_root().join("tests");
    let listed = Command::new(tests.join("run")).arg("parts").output();
    let listed = String::from_utf8(listed.expect("it starts").stdout).expect("it is text");
    for folder in [tests.join("browser"), tests] {
        for (name, path) in list_folder(&folder) {
            let is_subject = path.join("mod.rs").is_file();
            assert!(!is_subject || listed.lines().any(|it| it == name), "{name}");
        }
    }
}

#[test]
fn the_tests_open_the_studio_in_a_browser() {
    let workflows = repository_workflows();
    let jobs = jobs_by_name(&workflows["tests.yml"]);
    let steps = jobs["test"]["steps"].as_vec().into_iter().flatten();
    let commands = steps.filter_map(|step| step["run"].as_str());
    let mut after_build = commands.skip_while(|command| *command != "src/studio/build");
    let words = ["--test browser", "--ignored", "studio::"];
    assert!(after_build.any(|command| words.iter().all(|word| command.contains(word))));

    // Cargo also succeeds if no test has this name.
    let scenarios = fs::read_to_string(repository_root().join("tests/browser/main.rs"));
    assert!(scenarios.expect("it is text").contains("mod studio;"));
}

#[test]
fn scripts_that_workflows_run_exist() {
    for (name, workflow) in repository_workflows() {
        for (job, content) in jobs_by_name(&workflow) {
            let steps = content["steps"].as_vec().into_iter().flatten();
            for line in steps
                .filter_map(|step| step["run"].as_str())
                .flat_map(str::lines)
            {
                for script in scripts_in_command(line) {
                    let exists = repository_root().join(script).is_file();
                    assert!(exists, "{name}, {job}: {script} is not there");
                }
            }
        }
    }
}

/// The files of the project that a line of shell runs, directly or through an interpreter.
fn scripts_in_command(line: &str) -> Vec<&str> {
    let commands = line.split(['&', '|', ';', '(']);
    let programs = commands.filter_map(|command| {
        let mut words = command.split_whitespace();
        let runs_next = ["bash", "do", "else", "node", "python3", "sh", "then"];
        words
            .find(|word| !runs_next.contains(word) && !word.contains('=') && !word.starts_with('-'))
    });
    // A program without a slash is installed on the machine.
    let is_path = |c: char| c.is_alphanumeric() || "/._-".contains(c);
    programs
        .filter(|it| it.contains('/') && it.chars().all(is_path))
        .collect()
}

#[test]
fn scripts_are_found_anywhere_in_a_command() {
    let line = "a/b c/d && A=1 node --e f/g.js h/i | ls j/k";
    assert_eq!(scripts_in_command(line), ["a/b", "f/g.js"]);
}

/// Returns the workflows of this repository and the example in the documentation.
fn workflows_with_docs_example() -> BTreeMap<String, Yaml> {
    let name = "docs/publishing.md";
    let page = fs::read_to_string(repository_root().join(name)).expect("it is text");
    let (_, rest) = page
        .split_once("```yaml\n")
        .expect("the page has a workflow");
    let (workflow, _) = rest.split_once("```").expect("the workflow ends");
    let mut all = repository_workflows();
    all.insert(name.to_string(), parse_workflow(name, workflow));
    all
}

fn parse_workflow(name: &str, text: &str) -> Yaml {
    let documents = YamlLoader::load_from_str(text);
    let mut documents = documents.unwrap_or_else(|error| panic!("{name}: {error}"));
    assert_eq!(documents.len(), 1, "{name}");
    documents.remove(0)
}

fn repository_workflows() -> BTreeMap<String, Yaml> {
    let entries =
        fs::read_dir(repository_root().join(".github/workflows")).expect("the folder is there");
    let workflows: BTreeMap<String, Yaml> = entries
        .map(|entry| {
            let entry = entry.expect("it can be listed");
            let name = entry.file_name().to_string_lossy().into_owned();
            let text = fs::read_to_string(entry.path()).expect("it is text");
            let workflow = parse_workflow(&name, &text);
            (name, workflow)
        })
        .collect();
    assert!(!workflows.is_empty(), "the workflows are somewhere else");
    workflows
}

fn jobs_by_name(workflow: &Yaml) -> BTreeMap<&str, &Yaml> {
    let jobs = workflow["jobs"].as_hash().expect("a workflow has jobs");
    jobs.iter()
        .map(|(name, job)| (name.as_str().expect("a name is text"), job))
        .collect()
}

/// Returns the jobs that a job waits for. `needs` may be a single name or a list.
fn needed_jobs(job: &Yaml) -> impl Iterator<Item = &str> {
    let all = job["needs"].as_vec().into_iter().flatten();
    all.chain([&job["needs"]]).filter_map(Yaml::as_str)
}

fn repository_root() -> PathBuf {
    PathBuf::from(env!("SYNOD_ROOT"))
}
