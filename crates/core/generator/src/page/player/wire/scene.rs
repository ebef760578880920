//! A whole scene as its page carries it: the JSON in its element `#scene`.
//!
//! A page that is not baked carries no finished runs. It carries what determines them, and the
//! player simulates them again. For slide 23 of the Paxos deck, that is the rules of Paxos as data,
//! the cast, the story's clicks and delays, the random numbers that time all other messages, and
//! the places in the picture where labels may go.
//!
//! Small records are written as arrays, because every page repeats them. A version of a homework
//! becomes `[permutation, dead, start, fingerprint]`; the player gives these their names again.

use crate::page::player::wire::json::json_array;
use crate::page::player::wire::picture::WirePicture;
use crate::page::player::wire::run::{WireRun, list_role_sizes};
use crate::page::player::wire::story::WireClick;
use crate::page::player::wire::switches::{WireSwitch, list_switches};
use draw::stage::for_player::PictureData;
use protocol::value::ActorId;
use scene::Scene;
use scene::homework::hand_in::fingerprint;
use scene::play::Play;
use serde::Serialize;
use std::collections::BTreeMap;
use ts_rs::TS;

/// The purpose for which a page plays a scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SceneMode {
    /// A reader plays the scene as it is written.
    Playing,
    /// An author records a new story: the old one is left out, and every fault is offered.
    Recording,
}

/// A scene that plays. Its page leaves out the fields that are empty.
#[derive(Serialize, TS)]
#[ts(optional_fields)]
pub struct WireScene<'a> {
    #[serde(flatten)]
    pub(crate) run: WireRun<'a>,
    #[serde(flatten)]
    pub(crate) picture: WirePicture<'a>,
    pub(crate) switches: Vec<WireSwitch<'a>>,
    /// What students are to hand in, instead of a dare.
    pub(crate) homework: Option<WireHomework<'a>>,
    /// The places in the picture of each cast, by the sizes of its roles.
    pub(crate) pictures: Option<BTreeMap<String, PictureData>>,
}

json_array! {
    /// The name of a task, and the versions from which a student's ID picks one.
    struct WireHomework<'a> {
        task: &'a str,
        versions: Vec<WireVersion<'a>>,
    }
}

json_array! {
    /// The start of a task after a renumbering of its actors.
    struct WireVersion<'a> {
        permutation: &'a [u8],
        dead: &'a [ActorId] as "number[]",
        start: Vec<WireClick>,
        fingerprint: String,
    }
}

impl<'a> WireScene<'a> {
    /// Returns `None` for a still picture. The caller adds the places, once it has drawn them.
    pub fn new(scene: &'a Scene, mode: SceneMode) -> Option<WireScene<'a>> {
        let run = scene.run.as_ref()?;
        let original = WireRun::new(run);
        let mut wire = WireScene {
            switches: list_switches(scene, run, &original),
            run: original,
            picture: WirePicture::new(scene, &run.play),
            homework: WireHomework::new(&run.play),
            pictures: None,
        };

        if mode == SceneMode::Recording {
            wire.run.told = None;
            wire.run.found = None;
            wire.run.dare = None;
            wire.homework = None;
            for fault in &mut wire.run.faults {
                fault.is_offered = true;
            }
        }
        Some(wire)
    }

    /// Lists every click that the page can replay, in any of its variants.
    pub(crate) fn list_clicks(&self) -> Vec<&WireClick> {
        let mut clicks = self.run.list_clicks();
        clicks.extend(self.switches.iter().flat_map(WireSwitch::list_clicks));
        if let Some(homework) = &self.homework {
            clicks.extend(homework.versions.iter().flat_map(|version| &version.start));
        }
        clicks
    }
}

impl<'a> WireHomework<'a> {
    fn new(play: &'a Play) -> Option<WireHomework<'a>> {
        let homework = play.homework()?;
        let versions = homework.versions.iter().map(|version| WireVersion {
            permutation: &version.permutation,
            dead: version.opening.dead(),
            start: WireClick::list(version.opening.clicks()),
            fingerprint: fingerprint(&play.with_version(version)),
        });
        Some(WireHomework {
            task: &homework.task,
            versions: versions.collect(),
        })
    }
}

/// Returns the name under which a page has the picture of a cast: the size of each role.
pub(crate) fn name_cast(play: &Play) -> String {
    let sizes: Vec<String> = list_role_sizes(play).iter().map(usize::to_string).collect();
    sizes.join(",")
}
