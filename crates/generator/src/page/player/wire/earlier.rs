//! The fields that only a deck's copy of an earlier player reads. Ours gets finished frames.

use crate::page::player::wire::json::json_array;
use protocol::value::ActorId;
use scene::Scene;
use scene::appearance::callout::Callout;
use scene::appearance::flight::Arrow;
use scene::play::Play;
use serde::Serialize;

/// The arrows and callouts that earlier players place themselves.
#[derive(Default, Serialize)]
pub(crate) struct EarlierFields<'a> {
    /// By beat; `None` for one without the key `arrows`.
    arrows: Vec<Option<Vec<WireArrow>>>,
    /// Those of the opening, and then those of each beat.
    callouts: Vec<Vec<WireCallout<'a>>>,
}

json_array! {
    /// The nth message from one actor to another.
    struct WireArrow {
        from: ActorId as "number",
        to: ActorId as "number",
        nth: u32,
    }
}

json_array! {
    /// A few words that point at actors, at one of their registers, or at an entry of that.
    struct WireCallout<'a> {
        actors: Vec<ActorId> as "number[]",
        text: &'a str,
        register: Option<&'a str>,
        entry: Option<usize>,
    }
}

impl<'a> EarlierFields<'a> {
    /// Returns `None` for a still picture.
    pub fn new(scene: &'a Scene) -> Option<EarlierFields<'a>> {
        let play = scene.play()?;
        let options = scene.picture.options();
        let mut fields = EarlierFields::default();

        if !options.arrows.is_empty() {
            for beat_index in 0..play.story().beats.len() {
                let arrows = options.arrows.get(&beat_index);
                fields
                    .arrows
                    .push(arrows.map(|arrows| convert_arrows(arrows)));
            }
        }
        for callouts in options.callouts.by_moment().into_iter().flatten() {
            let converted = callouts
                .iter()
                .map(|callout| convert_callout(play, callout));
            fields.callouts.push(converted.collect());
        }
        Some(fields)
    }
}

fn convert_arrows(arrows: &[Arrow]) -> Vec<WireArrow> {
    let converted = arrows.iter().map(|(envelope, _)| WireArrow {
        from: envelope.from,
        to: envelope.to,
        nth: envelope.nth,
    });
    converted.collect()
}

fn convert_callout<'a>(play: &Play, callout: &'a Callout) -> WireCallout<'a> {
    let roster = play.roster();
    let actors = roster
        .actors()
        .filter(|actor| callout.actors.contains(actor));
    WireCallout {
        actors: actors.map(|actor| roster.id(actor)).collect(),
        text: &callout.text,
        register: callout.register.as_deref(),
        entry: callout.entry,
    }
}
