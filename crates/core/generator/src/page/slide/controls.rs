//! Turns a run into the texts and controls around its picture.

use crate::comments::shown_program;
use crate::page::context::{
    AnswerContext, CastVariant, DareContext, EndingContext, NumberContext, PlayContext,
};
use crate::page::slide::script::Player;
use crate::page::slide::sentences::{list_earlier_violations, story_sentences_html};
use crate::page::slide::{homework, listing};
use crate::rules::algorithm::AlgorithmFigure;
use crate::rules::view;
use deck::slides::Slide;
use draw::diagram::space_time_diagram;
use draw::style::look::RoleLooks;
use markup::code::highlight::escape_html;
use protocol::format;
use protocol::program::LabelId;
use scene::Scene;
use scene::picture::describe;
use scene::play::Play;
use scene::play::link;
use scene::run::conclusion::judge_world;
use scene::run::{DareSolution, Run};
use simulation::claims;
use simulation::fault::{FAULTS, FaultTarget};
use std::collections::BTreeMap;
use words::Words;

/// Builds the template variables of a scene that plays.
pub(super) fn build_play_context(
    scene: &Scene,
    run: &Run,
    answers: Vec<AnswerContext>,
    casts: Vec<CastVariant>,
    looks: &RoleLooks,
    player: Player,
) -> PlayContext {
    let play = &run.play;
    let story = describe::describe_story_events(play);
    let judgements = judge_world(play, play.opening().world()).into_iter();
    let judged = judgements.map(|judgement| judgement.text.to_string());
    let comparison = scene.picture.traffic().comparison.as_ref();

    let mut listing = String::new();
    let mut rules = Default::default();
    if !play.is_scripted() {
        listing = render_listing(play, looks);
        if player.baked.is_none() {
            rules = view::render_rules(run, &scene.picture);
        }
    }
    let dare = run.findings.dare.as_ref();

    PlayContext {
        judged: judged.collect(),
        comparing_judge: comparison.map(|comparison| comparison.judge),
        lanes: space_time_diagram::draw_space_time_diagram(play, looks, &story),
        story: story.into_iter().map(|moment| moment.sentence).collect(),
        told: story_sentences_html(scene, play),
        causes: list_earlier_violations(play.story()),
        about: render_introduction(run, play),
        listing,
        rules,
        algorithm: run
            .algorithm
            .iter()
            .map(|algorithm| AlgorithmFigure::offered_by(play, algorithm).render_whole(looks))
            .collect(),
        opens: opening_view(play),
        answers,
        controls: control_html_by_key(run),
        values: !play.controls().values.is_empty(),
        network: play.drive().has_manual_delivery(),
        found: play.search().query().is_some() && !play.search().is_dare(),
        message_hint: describe_message_faults(play).unwrap_or_default(),
        dare: dare.map(|dare| build_dare_context(run, dare)),
        goal: homework::build_goal_table(play),
        endings: build_ending_contexts(run),
        reveal: play.controls().reveal.map(|(actor, register)| {
            let value = &play.opening().world().actors[actor].registers[register];
            format::format_value(play.program(), play.cluster(), value)
        }),
        numbers: build_number_contexts(play),
        casts,
        scripted: play.is_scripted(),
        seeds: play.timings().len(),
        scene: player.json,
        baked: player.baked,
    }
}

/// Returns the name of the view that is open when the slide appears.
fn opening_view(play: &Play) -> Option<&'static str> {
    if play.controls().opens_rule {
        Some("rule")
    } else {
        play.controls().opens_values.then_some("values")
    }
}

/// Lists the answers from which readers choose.
pub(crate) fn build_answer_contexts(slide: &Slide, scene: Option<&Scene>) -> Vec<AnswerContext> {
    scene
        .iter()
        .flat_map(|scene| scene.answers_on(slide))
        .map(|answer| AnswerContext {
            say: answer.html.clone(),
            right: answer.is_right == Some(true),
        })
        .collect()
}

/// Returns the comments that a protocol addresses to readers. Homework shows no comments.
fn render_introduction(run: &Run, play: &Play) -> String {
    match play.homework() {
        Some(_) => String::new(),
        None => run.texts.introduction.html.clone(),
    }
}

/// Renders the protocol, with marks on the lines that the scene disables or readers may toggle.
fn render_listing(play: &Play, looks: &RoleLooks) -> String {
    let program = play.switches().full();
    let label_id = |label: &String| program.find_label(label);
    let disabled: Vec<LabelId> = program
        .labels
        .iter()
        .filter(|label| play.switches().omits(label))
        .filter_map(label_id)
        .collect();
    let switches: Vec<LabelId> = play.switches().offered().filter_map(label_id).collect();
    listing::render_protocol_listing(&shown_program(program, play), &disabled, &switches, looks)
}

/// Returns the HTML of the controls of a scene, by the name of their key.
fn control_html_by_key(run: &Run) -> BTreeMap<&'static str, Vec<String>> {
    let mut controls = BTreeMap::new();
    for (key, texts) in run.play.controls().texts_by_key() {
        let html = texts.iter().map(|text| run.texts.html_of(text).to_string());
        controls.insert(key.name(), html.collect());
    }
    controls
}

/// Says what a click can do to a message, which has no ring to show that. Where readers deliver
/// messages, these are buttons already.
pub(super) fn describe_message_faults(play: &Play) -> Option<String> {
    if play.drive().has_manual_delivery() || play.controls().is_guided || play.is_scripted() {
        return None;
    }
    let words = play.words();
    let offered = FAULTS
        .iter()
        .filter(|info| info.target == FaultTarget::Message && play.faults().contains(info.fault));
    let verbs: Vec<&str> = offered.map(|info| words.text(info.name)).collect();
    let does = match verbs.split_last()? {
        (only, []) => (*only).to_string(),
        (last, first) => words.format_text("or", &[("first", &first.join(", ")), ("last", last)]),
    };
    Some(words.format_text("message_hint", &[("does", &does)]))
}

/// Lists the numbers that readers may change.
fn build_number_contexts(play: &Play) -> Vec<NumberContext> {
    play.numbers()
        .iter()
        .map(|number| NumberContext {
            name: number.label.clone(),
            values: number.values.clone(),
            now: number.initial,
        })
        .collect()
}

fn build_dare_context(Run { play, texts, .. }: &Run, dare: &DareSolution) -> DareContext {
    let least = match &dare.run {
        Some(moves) => {
            let n_moves = moves.len().to_string();
            play.words().format_text("possible_in", &[("n", &n_moves)])
        }
        None => String::new(),
    };
    let never = match &play.controls().never {
        Some(text) => texts.html_of(text).to_string(),
        None => escape_html(play.words().text("nobody_can")),
    };
    DareContext { least, never }
}

fn build_ending_contexts(Run { play, findings, .. }: &Run) -> Vec<EndingContext> {
    let Some(word) = play.search().endings_heading() else {
        return Vec::new();
    };

    let runs = findings
        .endings
        .iter()
        .filter(|(_, run)| is_playable_run(play, run));
    runs.map(|(outcome, run)| EndingContext {
        words: format_outcome(play.words(), word, outcome),
        run: run.clone(),
        outcome: outcome.clone(),
    })
    .collect()
}

/// Whether the page would play a run. The runs come from the cache of search results, a file that
/// anyone could have edited.
fn is_playable_run(play: &Play, run_fragment: &str) -> bool {
    link::decode_run(run_fragment).is_some_and(|(seed, clicks)| {
        seed < play.timings().len()
            && clicks
                .iter()
                .all(|click| link::is_click_allowed_for_reader(play, click))
    })
}

/// Formats an outcome from [`claims::format_world_outcome`] in the language of the page: `learnt 1
/// and 2`.
fn format_outcome(words: &Words, label: &str, outcome: &str) -> String {
    if outcome == claims::NO_VALUE {
        return words.format_text("ends_with_none", &[("word", label)]);
    }

    let values = outcome
        .split(claims::VALUE_SEPARATOR)
        .map(|value| words.translate_register_value(value).to_string());
    format!("{label} {}", words.join_with_and(values))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::templates::built_in;
    use diagnostic::Diagnostics;
    use std::sync::Arc;

    #[test]
    fn an_outcome_is_formatted_in_the_language_of_its_page() {
        let sources = built_in::template_files();
        let source = |language| Arc::clone(&sources[&words::language_file_path(language)]);
        let label = |language, word, outcome| {
            let mut diagnostics = Diagnostics::new();
            let words = Words::parse(language, &source(language), &source("en"), &mut diagnostics);
            format_outcome(&words, word, outcome)
        };
        assert_eq!(label("en", "learnt", "none"), "nothing learnt");
        assert_eq!(label("en", "learnt", "1 and 2"), "learnt 1 and 2");
        assert_eq!(label("de", "gelernt", "none"), "nichts gelernt");
        assert_eq!(label("de", "gelernt", "1 and 2"), "gelernt 1 und 2");
    }
}
