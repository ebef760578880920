//! Plays thousands of random runs in Rust and serialises them as JSON lines, against which
//! `tests/player/compare.mjs` checks the JavaScript player. Also provides the protocols and scenes
//! that other tests share.

use crate::suite::quick_or_full;
use diagnostic::{Diagnostics, Source, has_errors, report};
use draw::diagram::space_time_diagram;
use draw::style::look::RoleLooks;
use generator::page::player::wire::json::to_non_empty_fields;
use generator::page::player::wire::scene::{SceneMode, WireScene};
use generator::page::player::wire::story::WireClick;
use generator::page::templates::built_in;
use protocol::evaluate::{ActionChoice, RuntimeError};
use protocol::format;
use protocol::program::RoleName;
use protocol::value::ActorId;
use scene::Scene;
use scene::assemble;
use scene::cast::RoleNames;
use scene::parse;
use scene::parse::setup::SceneEnvironment;
use scene::picture::describe;
use scene::play::link;
use scene::play::verdict;
use scene::play::{Play, Protocols};
use scene::run::Run;
use scene::texts::SceneTexts;
use serde_json::{Value, json};
use simulation::fault::Fault;
use simulation::rng::SeededRng;
use simulation::settle::ACTS_MAX;
use simulation::timeline::{Click, ClickAction, Event, RUN_MS_MAX, RunConfig, Timeline, Until};
use simulation::world::{Connectivity, World};
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::Arc;
use story::sentences;
use verify::cache::ResultCache;
use verify::{self, SearchMode};
use words::Words;

/// The number of runs of each scene.
fn runs_per_scene() -> u32 {
    quick_or_full(15, 120)
}

/// The number of runs of a scene whose runs never end.
fn runs_per_endless_scene() -> u32 {
    quick_or_full(8, 60)
}

/// The number of runs of a scene with switches, and of each variant with one line struck out.
fn runs_per_variant() -> u32 {
    quick_or_full(2, 8)
}

/// A protocol with runtime errors and with actors that never stop acting.
pub const LIMITS: &str = include_str!("../player/limits.protocol");
/// A protocol that uses lists and sets.
const LISTS: &str = include_str!("../player/lists.protocol");
/// A protocol that uses records, tables and loops.
const TABLES: &str = include_str!("../player/tables.protocol");
/// A protocol whose channels keep messages in order.
const ORDERED: &str = include_str!("../player/ordered.protocol");
/// A protocol whose actions have parameters.
pub const CHOICES: &str = include_str!("../player/choices.protocol");
/// Scenes that play [`CHOICES`].
const CHOICES_SCENES: &str = "[scene.choices]\nprotocol = \"choices\"\ncast = { node = 3 }\ndrive = \"auto\"\n\
    faults = [\"kill\", \"restart\"]\nseeds = [3, 4]\nswitches = true\n\
    [scene.choices-told]\nprotocol = \"choices\"\ncast = { node = 3 }\nseeds = [5, 6]\nstory = [\n\
    { say = \"One.\", do = [\"node 1: cast yes\", \"node 1: propose 2\"] },\n\
    { say = \"Two.\", do = \"node 1: help node 3\", until = \"node 3 gets job\" }]\n";
/// A protocol that chooses members of sets.
pub const RANKS: &str = include_str!("../player/ranks.protocol");
/// Scenes that play [`RANKS`].
const RANKS_SCENES: &str = "[scene.ranks]\nprotocol = \"ranks\"\ncast = { node = 3 }\ndrive = \"auto\"\n\
    faults = [\"kill\", \"restart\"]\nseeds = [3, 4]\n\
    [scene.ranks-steps]\nprotocol = \"ranks\"\ncast = { node = 2 }\nseeds = [5, 6]\n\
    find = \"ahead\"\n";
/// A protocol whose registers have several possible initial values.
pub const INITIAL_VALUES: &str = include_str!("../player/beginnings.protocol");
/// Scenes that play [`INITIAL_VALUES`].
const INITIAL_VALUES_SCENES: &str = "[scene.beginnings]\nprotocol = \"beginnings\"\ndrive = \"auto\"\n\
    cast = { coordinator = 1, participant = 3 }\nfaults = [\"kill\", \"restart\"]\n\
    seeds = [3, 4, 5, 6]\nswitches = true\n\
    [scene.beginnings-steps]\nprotocol = \"beginnings\"\n\
    cast = { coordinator = 1, participant = 2 }\nseeds = [3, 4, 5, 6]\n\
    start = [\"participant 1: vote no\"]\n";
/// A protocol whose claims count messages in flight.
pub const TOKENS: &str = include_str!("../player/tokens.protocol");
/// Scenes that play [`TOKENS`].
const TOKENS_SCENES: &str = "[scene.tokens]\nprotocol = \"tokens\"\ndrive = \"auto\"\ncast = { node = 3 }\n\
    faults = [\"kill\", \"restart\", \"drop\", \"isolate\"]\nseeds = [3, 4]\nswitches = true\n\
    [scene.tokens-found]\nprotocol = \"tokens\"\ncast = { node = 3 }\nfind = \"long_way\"\n";
/// A protocol in which a traitor sends a different order to each receiver.
pub const GENERALS: &str = include_str!("../protocols/byzantine.protocol");
/// Scenes that play [`GENERALS`].
const GENERALS_SCENES: &str = "[scene.generals]\nprotocol = \"generals\"\ndrive = \"auto\"\n\
    cast = { commander = 1, lieutenant = 3 }\nseeds = [3, 4, 5]\n\
    [scene.generals-steps]\nprotocol = \"generals\"\ncast = { commander = 1, lieutenant = 2 }\n\
    seeds = [3, 4]\nstory = [{ say = \"A lie.\", do = [\"commander 1: loyal no\", \
    \"commander 1: deceive lieutenant 1: retreat, lieutenant 2: attack\"], \
    until = \"lieutenant gets order\" }]\n";
/// A protocol in which actors are notified of crashes.
const CRASHES: &str = include_str!("../player/crashes.protocol");
/// Scenes that play [`CRASHES`].
const CRASHES_SCENES: &str = "[scene.crashes]\nprotocol = \"crashes\"\ncast = { node = 4 }\ndrive = \"auto\"\n\
    faults = [\"kill\", \"restart\", \"drop\"]\nseeds = [3, 4]\ndead = [\"node 4\"]\n\
    switches = true\n\
    [scene.crashes-steps]\nprotocol = \"crashes\"\ncast = { node = 3 }\n\
    faults = [\"kill\", \"isolate\"]\ndead = [\"node 1\", \"node 2\"]\n";
/// Scenes that play [`ORDERED`].
const ORDERED_SCENES: &str = "[scene.in-order]\nprotocol = \"ordered\"\ncast = { client = 2, box = 2 }\n\
    drive = \"auto\"\nfaults = [\"kill\", \"restart\", \"drop\", \"isolate\"]\nseeds = [3, 4]\n\
    [scene.in-order-steps]\nprotocol = \"ordered\"\ncast = { client = 2, box = 2 }\n\
    faults = [\"kill\", \"restart\", \"drop\"]\nseeds = [5, 6]\n\
    [scene.in-order-found]\nprotocol = \"ordered\"\ncast = { client = 1, box = 2 }\n\
    find = \"heard_in_order\"\n";
/// A protocol whose messages readers deliver by hand.
const SEAT: &str = include_str!("../../lessons/one-seat/protocols/ask.protocol");
/// Scenes that play [`SEAT`].
const SEAT_SCENES: &str = "[scene.delivered]\nprotocol = \"seat\"\ndrive = \"network\"\n\
    cast = { customer = 2, server = 3 }\nwaits = [\"ask\", \"book\"]\n\
    start = [\"customer 1\", \"customer 2\"]\nfaults = [\"kill\", \"restart\"]\n\
    limits = { attempts = 4 }\n\
    [scene.delivered-all]\nprotocol = \"seat\"\ndrive = \"network\"\n\
    cast = { customer = 1, server = 2 }\nlimits = { attempts = 6 }\n";
/// A protocol whose actors send to their neighbours.
const RING: &str = include_str!("../protocols/ring.protocol");
/// A scene that plays [`RING`].
const RING_SCENES: &str = "[scene.ring]\nprotocol = \"ring\"\ncast = { node = 4 }\ndrive = \"auto\"\n\
    faults = [\"kill\", \"restart\", \"duplicate\"]\nseeds = [3, 4]\n";
/// Protocols whose actors read each other's registers.
const DIJKSTRA: &str = include_str!("../protocols/dijkstra.protocol");
const BAKERY: &str = include_str!("../protocols/bakery.protocol");
/// Scenes that play [`DIJKSTRA`] and [`BAKERY`]. In the first, `k` is too small, which leads to a
/// loop.
const SHARED_MEMORY_SCENES: &str = "[scene.dijkstra-few]\nprotocol = \"dijkstra\"\ncast = { node = 4 }\n\
    drive = \"auto\"\nlimits = { k = 2 }\nfind = \"repaired\"\n\
    [scene.dijkstra]\nprotocol = \"dijkstra\"\ncast = { node = 4 }\ndrive = \"auto\"\n\
    seeds = [3, 4, 5]\n\
    [scene.bakery]\nprotocol = \"bakery\"\ncast = { process = 3 }\n\
    faults = [\"kill\", \"restart\"]\nseeds = [3, 4]\n";
/// A protocol that can deadlock: two eaters need two forks each, and each may get only one.
pub const FORKS: &str = "role fork\n    owner = none  \"belongs to\"\n    on ask() from n\n        \
    when owner = none\n        owner = n\n        send yours() to n\nrole eater\n    \
    has = 0  \"forks\"\n    asked = {}\n    action ask(f in forks - asked) by hand\n        \
    when count(asked) < 2\n        \
    add f to asked\n        send ask() to f\n    on yours()\n        has = has + 1\n\
    channels lose nothing\npossible a_meal\n    some e in eaters: e.has = 2\n    \
    say \"{forks} are taken, and nobody has both.\"\n";
/// A scene that shows the deadlock of [`FORKS`].
const FORKS_SCENES: &str = "[scene.stuck]\nprotocol = \"forks\"\ncast = { fork = 2, eater = 2 }\n\
    drive = \"auto\"\nfind = \"a_meal\"\n";
/// Protocols with `eventually` claims.
const PHILOSOPHERS: &str = include_str!("../protocols/philosophers.protocol");
const TOKEN: &str = include_str!("../protocols/token.protocol");
/// Scenes that violate an `eventually` claim: one ends in a loop, and the other just stops.
const LIVENESS_SCENES: &str = "[scene.starving]\nprotocol = \"philosophers\"\nwithout = [\"clean\"]\n\
    cast = { philosopher = 3 }\nfind = \"nobody_starves\"\n\
    [scene.no-turn]\nprotocol = \"token\"\ncast = { node = 3 }\nfaults = [\"drop\"]\n\
    find = \"a_turn\"\n";
/// Scenes that play [`TABLES`].
const TABLES_SCENES: &str = "[scene.tables]\nprotocol = \"tables\"\ncast = { client = 3, box = 2 }\n\
    faults = [\"kill\", \"restart\", \"drop\"]\nseeds = [3, 4]\n\
    [scene.late-tables]\nprotocol = \"tables\"\ncast = { client = 2, box = 2 }\ndrive = \"auto\"\n\
    seeds = [5, 6]\nstart = [\"client 1\", \"client 2\"]\n";
/// Scenes that play [`LISTS`].
const LISTS_SCENES: &str = "[scene.lists]\nprotocol = \"lists\"\ncast = { client = 3, keeper = 2 }\n\
    faults = [\"kill\", \"restart\", \"drop\", \"isolate\", \"duplicate\"]\nseeds = [3, 4]\n\
    [scene.lists-found]\nprotocol = \"lists\"\ncast = { client = 2, keeper = 3 }\nfind = \"all_know\"\n";
/// Scenes of Paxos that violate a claim, or whose run is found by a search.
const PAXOS_VERDICT_SCENES: &str = "[scene.careless]\nprotocol = \"paxos\"\nwithout = [\"adopt\", \"majority\", \"keep-promise\", \"keep-request\"]\n\
    cast = { client = 2, proposer = 2, acceptor = 2, learner = 2 }\ndrive = \"auto\"\n\
    [scene.duel]\nprotocol = \"paxos\"\ncast = { client = 2, proposer = 2, acceptor = 3, learner = 1 }\n\
    find = \"duel\"\n";
/// Scenes of Paxos with many actors.
pub const LARGE_SCENES: &str = include_str!("../player/large.toml");
/// Scenes in which readers may strike out lines: guards, statements, nested statements, durable
/// registers, and rules. For some lines, a search finds a violation. The scenes cover both values
/// of `drive`.
const SWITCH_SCENES: &str = "[scene.switched]\nprotocol = \"paxos\"\nswitches = true\n\
    cast = { client = 1, proposer = 2, acceptor = 2, learner = 1 }\nfaults = [\"kill\", \"restart\"]\n\
    budget = { states = 30000, orders = 2000 }\n\
    [scene.switched-servers]\nprotocol = \"raft\"\ncast = { server = 3 }\ndrive = \"auto\"\n\
    faults = [\"kill\", \"restart\"]\nswitches = true\nseeds = [3, 4]\n\
    budget = { states = 10000, orders = 500 }\n\
    [scene.switched-boxes]\nprotocol = \"switches\"\ncast = { client = 2, box = 2 }\n\
    drive = \"auto\"\nfaults = [\"kill\", \"restart\"]\nswitches = true\nseeds = [3, 4]\n\
    [scene.switched-steps]\nprotocol = \"switches\"\ncast = { client = 2, box = 2 }\n\
    faults = [\"kill\", \"restart\", \"drop\"]\nswitches = true\n\
    [scene.turned]\nprotocol = \"numbers\"\ncast = { client = 1, box = 2 }\ndrive = \"auto\"\n\
    numbers = { quorum = [1], box = [3], pause = [200] }\nfaults = [\"kill\", \"restart\"]\n\
    seeds = [3, 4]\n";
/// A scene with two lines that readers may restore, and the same scene with one of them restored.
const RESTORED_LINE_SCENES: &str = "[scene.lacking]\nprotocol = \"paxos\"\nwithout = [\"adopt\", \"majority\", \"fence\"]\n\
    switches = [\"adopt\", \"majority\"]\ndrive = \"auto\"\n\
    cast = { client = 2, proposer = 2, acceptor = 2, learner = 1 }\n\
    [scene.with-one]\nprotocol = \"paxos\"\nwithout = [\"adopt\", \"fence\"]\ndrive = \"auto\"\n\
    cast = { client = 2, proposer = 2, acceptor = 2, learner = 1 }\n";
/// Scenes that play [`LIMITS`].
pub const ENDLESS_SCENES: &str = "[scene.endless]\nprotocol = \"limits\"\ncast = { client = 5, worker = 3 }\n\
    drive = \"auto\"\nfaults = [\"restart\"]\ndead = [\"worker 3\"]\nseeds = [1, 2]\n\
    [scene.endless-steps]\nprotocol = \"limits\"\ncast = { client = 5, worker = 2 }\nfaults = [\"kill\", \"drop\"]\n\
    demo = [\"kill client 1\"]\n";

/// Returns the scenes of the bank deck, by name.
pub fn bank_scenes() -> BTreeMap<String, Scene> {
    parse_deck_scenes(&read_bank_file("scenes.toml"))
}

/// Returns the scenes of Paxos with many actors, by name.
pub fn large_scenes() -> BTreeMap<String, Scene> {
    parse_deck_scenes(LARGE_SCENES.as_bytes())
}

/// Parses scenes that play the protocols of the bank deck.
pub fn parse_deck_scenes(scenes_toml: &[u8]) -> BTreeMap<String, Scene> {
    parse_deck_scenes_in_language("en", scenes_toml)
}

/// Parses scenes that play the protocols of the bank deck, with the texts of `language`.
pub fn parse_deck_scenes_in_language(
    language: &str,
    scenes_toml: &[u8],
) -> BTreeMap<String, Scene> {
    let protocols = [
        "single",
        "broadcast",
        "primary",
        "once",
        "careless",
        "attempts",
        "paxos",
    ];
    let protocols =
        protocols.map(|name| (name, read_bank_file(&format!("protocols/{name}.protocol"))));
    parse_scenes(language, &protocols, scenes_toml)
}

/// Reads a file of the bank deck.
pub fn read_bank_file(path: &str) -> Vec<u8> {
    read_repository_file(&format!("tests/kept/bank/content/{path}"))
}

/// Returns the built-in interface texts of a language.
pub fn built_in_words(language: &str) -> Words {
    built_in::load_words_for_language(
        language,
        &built_in::template_files(),
        &mut Diagnostics::new(),
    )
}

/// Reads a file, given its path from the root of the repository.
pub fn read_repository_file(path: &str) -> Vec<u8> {
    std::fs::read(format!("{}/{path}", env!("SYNOD_ROOT"))).expect("it is there")
}

/// Returns the scenes that play [`LIMITS`], by name.
pub fn endless_scenes() -> BTreeMap<String, Scene> {
    parse_scenes(
        "en",
        &[("limits", LIMITS.into())],
        ENDLESS_SCENES.as_bytes(),
    )
}

/// Returns the scenes that cover the other features of the protocol language, by name.
fn feature_scenes(language: &str) -> BTreeMap<String, Scene> {
    let texts = [
        ("lists", LISTS.into()),
        ("tables", TABLES.into()),
        ("choices", CHOICES.into()),
        ("ranks", RANKS.into()),
        ("crashes", CRASHES.into()),
        ("ordered", ORDERED.into()),
        ("ring", RING.into()),
        ("beginnings", INITIAL_VALUES.into()),
        ("tokens", TOKENS.into()),
        ("generals", GENERALS.into()),
        ("dijkstra", DIJKSTRA.into()),
        ("bakery", BAKERY.into()),
        ("forks", FORKS.into()),
        ("philosophers", PHILOSOPHERS.into()),
        ("token", TOKEN.into()),
        ("seat", SEAT.into()),
    ];
    let scenes = [
        LISTS_SCENES,
        TABLES_SCENES,
        CHOICES_SCENES,
        RANKS_SCENES,
        CRASHES_SCENES,
        ORDERED_SCENES,
        RING_SCENES,
        INITIAL_VALUES_SCENES,
        TOKENS_SCENES,
        GENERALS_SCENES,
        LIVENESS_SCENES,
        SHARED_MEMORY_SCENES,
        FORKS_SCENES,
        SEAT_SCENES,
    ]
    .concat();
    parse_scenes(language, &texts, scenes.as_bytes())
}

fn parse_protocols(named_sources: &[(&str, Vec<u8>)], diagnostics: &mut Diagnostics) -> Protocols {
    let mut protocols = Protocols::new();
    for (name, text) in named_sources {
        let source = Source::from_bytes(&format!("{name}.protocol"), text, diagnostics);
        let program = protocol::compile(&source).map_err(|errors| diagnostics.extend(errors));
        protocols.insert(name.to_string(), program.ok().map(Into::into));
    }
    protocols
}

/// Returns the display names of roles for a language. English uses the names in the protocols.
fn role_display_names(language: &str) -> RoleNames {
    let all = match language {
        "de" => vec![
            ("client", "Käufer", "Käufer"),
            ("acceptor", "Frau Wähler", "Wählerinnen"),
        ],
        "es" => vec![
            ("server", "Alicia", "Alicias"),
            ("learner", "l'élève", "élèves"),
        ],
        _ => Vec::new(),
    };
    let name = |one: &str, many: &str| RoleName {
        one: one.into(),
        many: many.into(),
        names: Vec::new(),
    };
    all.into_iter()
        .map(|(role, one, many)| (role.to_string(), name(one, many)))
        .collect()
}

/// Parses protocols and the scenes that play them, and returns the scenes by name. Panics on
/// errors.
pub fn parse_scenes(
    language: &str,
    protocol_sources: &[(&str, Vec<u8>)],
    scenes: &[u8],
) -> BTreeMap<String, Scene> {
    let mut diagnostics = Diagnostics::new();
    let protocols = parse_protocols(protocol_sources, &mut diagnostics);
    let (words, names) = (built_in_words(language), role_display_names(language));
    assemble_scenes(scenes, (&protocols, words, names), false, diagnostics)
}

/// Builds scenes without rendering their texts, and with searches only if `runs_searches`.
fn assemble_scenes(
    scenes_toml: &[u8],
    (protocols, words, role_names): (&Protocols, Words, RoleNames),
    runs_searches: bool,
    mut diagnostics: Diagnostics,
) -> BTreeMap<String, Scene> {
    let source = Source::from_bytes("scenes.toml", scenes_toml, &mut diagnostics);
    let deck = SceneEnvironment {
        value_names: &Default::default(),
        protocols,
        words: &Arc::new(words),
        role_names: &role_names,
        translation: None,
        role_settings: &[],
    };
    let parsed = parse::parse_scenes(&source, deck, &mut diagnostics);
    let verified = runs_searches.then(|| {
        verify::verify(
            &Protocols::new(),
            &parsed,
            &mut ResultCache::default(),
            SearchMode::Run.into(),
            &mut |_| ControlFlow::Continue(()),
            &mut diagnostics,
        )
    });
    let results = verified.unwrap_or_default().findings;
    let texts = vec![SceneTexts::default(); parsed.len()];
    let assembler = assemble::Assembler::new(parsed, texts, &results, &mut diagnostics);
    let scenes = assembler.finish(assemble::ChosenColours::default(), &mut diagnostics);
    // Warnings do not matter here, such as the advice to replace a demo with a story.
    assert!(
        !has_errors(&diagnostics),
        "{}",
        report::render(&diagnostics)
    );
    let named = scenes.into_iter().map(|it| (it.parsed.name.clone(), it));
    named.collect()
}

/// Returns the reference runs as JSON lines, and their number. Each playable scene has a header
/// line, followed by one line for each of its runs.
pub fn all_reference_runs() -> (String, u32) {
    sample_reference_runs(1)
}

/// Returns reference runs in the same format, but only one in `divisor` for each scene.
pub fn sample_reference_runs(divisor: u32) -> (String, u32) {
    let mut lines = String::new();
    let mut count = 0;
    let mut add = |line: Value, name: &str, base_scene: &Play, scene: &Play, runs: u32| {
        lines.push_str(&format!("{line}\n"));
        lines.extend(
            (0..runs).map(|run_index| record_random_run(name, base_scene, scene, run_index)),
        );
        count += runs;
    };
    let all = [
        (bank_scenes(), runs_per_scene()),
        (large_scenes(), runs_per_scene()),
        (
            parse_deck_scenes(PAXOS_VERDICT_SCENES.as_bytes()),
            runs_per_scene(),
        ),
        (feature_scenes("en"), runs_per_scene()),
        (endless_scenes(), runs_per_endless_scene()),
        (verified_switch_scenes(), runs_per_variant()),
    ];
    for (name, scene, runs) in all.into_iter().flat_map(|(scenes, runs)| {
        scenes
            .into_iter()
            .map(move |(name, scene)| (name, scene, runs))
    }) {
        let Some(run) = &scene.run else { continue };
        let (play, runs) = (&run.play, runs.div_ceil(divisor));
        add(scene_header_json(&scene), &name, play, play, runs);
        for Run {
            play: variant,
            findings,
            ..
        } in &run.switch_variants
        {
            let label = variant.variant_label().expect("it lacks a line");
            // Without a search result, the page shows the demo of the complete scene.
            let drawn = if findings.summary.is_empty() {
                Vec::new()
            } else {
                diagram_elements(variant)
            };
            // A variant either omits one more line or enables one that is `off`.
            let without: Vec<&String> = play
                .switches()
                .offered()
                .filter(|label| variant.switches().omits(label))
                .collect();
            assert!(
                play.switches().omits(label) != without.iter().any(|omitted| *omitted == label),
                "{label} has changed"
            );
            let line = json!({ "without": without, "diagram": drawn });
            add(line, &name, play, variant, runs);
        }
        for variant in scene.number_variants.iter().filter_map(Scene::play) {
            let drawn = match variant.story().verdict {
                Some(_) => diagram_elements(variant),
                None => Vec::new(),
            };
            let line = json!({ "without": [variant.variant_label()], "diagram": drawn });
            add(line, &name, play, variant, runs);
        }
    }
    // Restoring a line in the page must give the same runs as a scene that never omitted it.
    let put_back = parse_deck_scenes(RESTORED_LINE_SCENES.as_bytes());
    let play = |name: &str| put_back[name].play().expect("it plays");
    let (lacking, with_one) = (play("lacking"), play("with-one"));
    add(
        scene_header_json(&put_back["lacking"]),
        "lacking",
        lacking,
        lacking,
        runs_per_variant(),
    );
    let line = json!({ "without": ["adopt"], "diagram": diagram_elements(with_one) });
    add(line, "lacking", with_one, with_one, runs_per_variant());
    (lines, count)
}

/// Returns reference runs for a few scenes in another language. Runs that end in an error are left
/// out, because Rust has those messages only in English.
pub fn reference_runs_in_language(language: &str) -> (String, u32) {
    let mut lines = String::new();
    let mut count = 0;
    let breaking = parse_deck_scenes_in_language(language, PAXOS_VERDICT_SCENES.as_bytes());
    for (name, scene) in breaking.into_iter().chain(feature_scenes(language)) {
        let Some(play) = scene.play() else { continue };
        let runs = (0..runs_per_scene() / 5)
            .map(|run_index| record_random_run(&name, play, play, run_index));
        let runs: Vec<String> = runs.filter(|run| run.contains(r#""fault":null"#)).collect();
        count += runs.len() as u32;
        lines.push_str(&format!("{}\n{}", scene_header_json(&scene), runs.concat()));
    }
    (lines, count)
}

/// Returns the line that makes the player open a scene, with the diagram and beats that it must
/// show.
fn scene_header_json(scene: &Scene) -> Value {
    let play = scene.play().expect("it plays");
    let wire = to_non_empty_fields(&WireScene::new(scene, SceneMode::Playing).expect("it plays"));
    json!({ "scene": wire, "diagram": diagram_elements(play), "beats": generated_beat_texts(play) })
}

/// Returns the scenes of [`SWITCH_SCENES`], with their search results.
fn verified_switch_scenes() -> BTreeMap<String, Scene> {
    let mut found = Diagnostics::new();
    let texts = [
        ("paxos", read_bank_file("protocols/paxos.protocol")),
        (
            "raft",
            read_repository_file("tests/protocols/raft.protocol"),
        ),
        (
            "switches",
            read_repository_file("tests/player/switches.protocol"),
        ),
        (
            "numbers",
            read_repository_file("tests/player/numbers.protocol"),
        ),
    ];
    let protocols = parse_protocols(&texts, &mut found);
    let deck = (&protocols, built_in_words("en"), RoleNames::new());
    assemble_scenes(SWITCH_SCENES.as_bytes(), deck, true, found)
}

/// Plays a run of random clicks, and returns it as a JSON line. `base_scene` is the scene in the
/// page, and `scene` is the same or one of its variants. Run 0 is the slide's story. Other even
/// runs start with the story and leave it at a random time.
fn record_random_run(name: &str, base_scene: &Play, scene: &Play, run_index: u32) -> String {
    let mut rng = SeededRng::new([run_index, 0, 0, 9]);
    // For a variant, the page narrates the run that a search found, if there is one.
    let (story, story_scene) =
        match scene.variant_label().is_some() && scene.story().verdict.is_some() {
            true => (1, scene),
            false => (0, base_scene),
        };
    let seed = if run_index == 0 {
        0
    } else {
        rng.next_below(scene.timings().len() as u32)
    };
    // Run 0 leaves only after the longest possible run has ended, so it plays the whole story.
    let leaves_story_at = match run_index {
        _ if story_scene.story().beats.is_empty() => None,
        0 => Some(RUN_MS_MAX + 1),
        _ => run_index.is_multiple_of(2).then(|| {
            rng.next_below(
                story_scene
                    .story()
                    .schedule
                    .beat_ends_ms
                    .last()
                    .unwrap_or(&0)
                    + 2_000,
            )
        }),
    };
    let mut clicks = match run_index {
        0 => Vec::new(),
        _ => random_clicks(
            scene,
            if name.contains("endless") { 6 } else { 12 },
            &mut rng,
        ),
    };
    if let Some(at) = leaves_story_at {
        clicks.iter_mut().for_each(|click| click.time_ms += at);
        clicks.insert(
            0,
            Click {
                time_ms: at,
                action: ClickAction::LeaveStory(story),
            },
        );
    }
    // Every third run is cut off at a random time, to compare unfinished runs as well.
    let until = if run_index % 3 == 2 {
        Some(rng.next_below(8_000))
    } else {
        None
    };
    let end = until.map_or(Until::Rest, Until::Time);
    let told = leaves_story_at.map(|_| &story_scene.story().schedule);
    // A reader who never leaves the story has not clicked anything.
    let played_clicks = if run_index == 0 { &[][..] } else { &clicks };
    let (run, fault) = play_until_error(
        RunConfig {
            story: told,
            ..scene.run_config(seed as usize)
        },
        played_clicks,
        end,
    );
    let ends = || {
        let repeats = run
            .cycle_start_ms
            .map(|_| scene.words().text("comes_round").to_string());
        describe::describe_reached_limit(scene, seed as usize, &run).or(repeats)
    };
    let end = if until.is_none() && fault.is_none() {
        ends()
    } else {
        None
    };
    let events: Vec<String> = format_events(scene, &run);
    let allowed: Vec<Click> = clicks
        .iter()
        .filter(|click| link::is_click_allowed_for_reader(scene, click))
        .cloned()
        .collect();
    let verdict = verdict::find_first_violation_or_goal(scene, &run.events);
    let story =
        sentences::describe_events(scene.words(), scene.rules(), &run.events, verdict.as_ref())
            .into_iter();
    let story: Vec<String> = story
        .map(|moment| {
            format!(
                "{}\t{}\t{}",
                moment.time_ms, moment.actor.0, moment.sentence
            )
        })
        .collect();
    let verdict = verdict.map_or(String::new(), |verdict| {
        format!(
            "{} {} {}",
            verdict.time_ms, events[verdict.event_index], verdict.text
        )
    });
    let run = json!({
        "name": name, "seed": seed, "clicks": WireClick::list(&clicks), "until": until.unwrap_or(600_000),
        "events": events, "idle": run.ignored_clicks, "fault": fault.as_ref().map(player_error_text), "end": end,
        "verdict": verdict,
        "link": link::encode_run(seed as usize, &clicks), "allowed": WireClick::list(&allowed), "story": story,
    });
    format!("{run}\n")
}

/// Returns the sentences of the slide's story if they were generated from the protocol, and nothing
/// if the author wrote them.
fn generated_beat_texts(scene: &Play) -> Vec<&str> {
    let beats = scene
        .story()
        .beats
        .iter()
        .filter(|_| !scene.story().has_authored_sentences());
    beats.map(|beat| beat.text.as_str()).collect()
}

/// Draws the space-time diagram of the slide's story, and returns its positioned texts and its
/// lines, sorted.
fn diagram_elements(scene: &Play) -> Vec<String> {
    let roles: Vec<String> = scene
        .program()
        .roles
        .iter()
        .map(|role| role.name.clone())
        .collect();
    let looks = RoleLooks::assign_to_roles(&roles, true, &[], &mut Diagnostics::new());
    let svg = space_time_diagram::draw_space_time_diagram(
        scene,
        &looks,
        &describe::describe_story_events(scene),
    );
    let attribute = |tag: &str, name: &str| {
        let (_, rest) = tag.split_once(&format!(" {name}=\""))?;
        Some(rest.split_once('"')?.0.to_string())
    };
    let mut parts: Vec<String> = Vec::new();
    let (_, drawn) = svg
        .split_once("class=\"lanes\"")
        .expect("the names of lanes stand before them");
    for tag in drawn.split('<') {
        if let Some(d) = attribute(tag, "d").filter(|_| tag.starts_with("path ")) {
            parts.extend(split_subpaths(&d));
        }
        if let (Some(x), Some(y)) = (attribute(tag, "x"), attribute(tag, "y")) {
            let words = tag.split_once('>').map_or("", |(_, words)| words.trim());
            parts.push(format!("{x} {y} {words}"));
        }
    }
    parts.sort();
    parts
}

/// Splits the data of an SVG path at each move command.
fn split_subpaths(path_data: &str) -> Vec<String> {
    path_data
        .split('M')
        .skip(1)
        .map(|line| format!("M{line}"))
        .collect()
}

/// Plays a run. If there is an error, returns it with the run up to that point.
fn play_until_error(
    stage: RunConfig<'_>,
    clicks: &[Click],
    until: Until,
) -> (Timeline, Option<RuntimeError>) {
    let mut run = Timeline::start(stage).expect("it opens");
    let fault = run.play_clicks(stage, clicks, until).err();
    (run, fault)
}

/// Returns the text that the player shows for a runtime error, or a part of that text.
fn player_error_text(error: &RuntimeError) -> String {
    match error.message.as_str() {
        cut if cut.starts_with("the run still goes on ") => {
            cut.replace("the run still goes on after", "A slide simulates at most")
                + ", so the run stops here."
        }
        never if never.ends_with("never stops acting") => {
            format!(" acted {ACTS_MAX} times in the same instant and would never stop.")
        }
        other => format!("cannot continue: {other}."),
    }
}

/// Generates random clicks. Each draws one of `n_kinds` kinds: the first five are faults and
/// explicit choices, and the rest let an actor act.
fn random_clicks(scene: &Play, n_kinds: u32, rng: &mut SeededRng) -> Vec<Click> {
    let size = u32::from(scene.cluster().actor_count());
    let mut at = 0;
    let mut clicks = Vec::new();
    for _ in 0..rng.next_below(25) {
        // The first factor is often zero, so that many clicks happen at the same time.
        at += rng.next_below(4) * rng.next_below(900);
        let mut random_actor = || ActorId(rng.next_below(size) as u8);
        let (one, other) = (random_actor(), random_actor());
        let act = match rng.next_below(n_kinds) {
            2.. if rng.next_below(6)
                > if scene.drive().has_manual_delivery() {
                    0
                } else {
                    4
                } =>
            {
                ClickAction::Deliver(one, other, rng.next_below(3))
            }
            0 if rng.next_below(2) == 0 => ClickAction::ActorFault(
                [Fault::Isolate, Fault::Split][rng.next_below(2) as usize],
                one,
            ),
            0 => ClickAction::ActorFault(Fault::Kill, one),
            1 if rng.next_below(3) > 0 => ClickAction::ActorFault(Fault::Heal, one),
            1 | 2 => ClickAction::ActorFault(Fault::Restart, one),
            3 if rng.next_below(2) == 0 => {
                let fault = [Fault::Duplicate, Fault::Hold][rng.next_below(2) as usize];
                ClickAction::MessageFault(fault, one, other, rng.next_below(2))
            }
            3 => ClickAction::MessageFault(Fault::Drop, one, other, rng.next_below(2)),
            4 => {
                let rules = &scene.program().roles[scene.cluster().role_of(one)].rules;
                let rule = rng.next_below(rules.len() as u32) as usize;
                let has_choice = rules[rule].parameter_domain().is_some();
                let nth = if has_choice {
                    rng.next_below(3) as usize
                } else {
                    0
                };
                ClickAction::Do(
                    one,
                    ActionChoice {
                        rule,
                        parameter_index: nth,
                    },
                )
            }
            _ => ClickAction::Act(one),
        };
        clicks.push(Click {
            time_ms: at,
            action: act,
        });
    }
    clicks
}

/// Formats each event and the state after it, in the same format as `tests/player/compare.mjs`.
fn format_events(scene: &Play, run: &Timeline) -> Vec<String> {
    let mut world = scene.opening().world().clone();
    let format_event = |event: &Event| {
        world
            .apply(scene.rules(), event.step)
            .expect("it was played before");
        let (happened, lost) = (&event.outcome, u8::from(event.outcome.lost));
        let state = format_world(scene, &world);
        format!(
            "{}\t{}\t{}\t{lost}\t{state}",
            event.time_ms, happened.actor.0, happened.sentence
        )
    };
    run.events.iter().map(format_event).collect()
}

fn format_world(scene: &Play, world: &World) -> String {
    let actors = world.actors.iter().map(|actor| {
        let values: Vec<String> = actor
            .registers
            .iter()
            .map(|value| format::format_machine_readable(scene.program(), scene.cluster(), value))
            .collect();
        let alive = if actor.alive { "" } else { "†" };
        let isolated = match actor.network {
            Connectivity::Connected => "",
            Connectivity::Isolated => "‡",
            Connectivity::SplitOff => "§",
        };
        format!(
            "{isolated}{alive}{} {}",
            values.join(" "),
            actor.inbox.len()
        )
    });
    actors.collect::<Vec<_>>().join("|")
}
