//! Finds and decodes the links that students hand in. `web/player/games/hand_in.js` writes them.
//!
//! `#homework=1/TASK/STUDENT/MOVES/FINGERPRINT/CHECKSUM` begins with the number of its format. The
//! names are percent-encoded with `_` in place of `%`, so that no mail program or course page
//! decodes them. The moves are clicks as in [`crate::play::link`], without their times.
//!
//! The checksum only detects accidents. A forged link gains nothing, because its moves are
//! replayed.

use crate::homework::wrappers::unwrap_layers;
use crate::play::Play;
use crate::play::link;
use crate::play::link::MOVE_MS;
use percent_encoding::percent_decode_str;
use protocol::ablation;
use serde_json::json;
use sha2::{Digest, Sha256};
use simulation::fault::FAULTS;
use simulation::timeline::{ClickAction, RUN_MS_MAX};

/// What is wrong with a link that lacks its end.
pub const CUT_OFF: &str = "the link is cut off";
/// What is wrong with a link to a run.
pub const ORDINARY_LINK: &str = "this is an ordinary link, not the one from “Hand in”";

const PREFIX: &str = "homework=";
const FORMAT: &str = "1";
/// The number of parts of a link before its checksum.
const CHECKED_PARTS: usize = 5;
const CHECKSUM_DIGITS: usize = 8;
const FINGERPRINT_BYTES: usize = 5;
/// The maximum size of the text around a link, in bytes.
const TEXT_BYTES_MAX: usize = 65_536;
/// The maximum number of links that are read in one text.
const LINKS_MAX: usize = 10;
/// The page stops a run after this many moves.
const MOVES_MAX: usize = (RUN_MS_MAX / MOVE_MS) as usize;
/// The parameters of the 32-bit FNV hash.
const FNV_OFFSET_BASIS: u32 = 0x811c_9dc5;
const FNV_PRIME: u32 = 0x0100_0193;

/// A link that a student has handed in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandIn {
    /// The name of the scene.
    pub task: String,
    /// The ID that the student has entered.
    pub student: String,
    /// The moves, in order.
    pub moves: Vec<ClickAction>,
    /// The [`fingerprint`] of the student's version.
    pub fingerprint: String,
}

/// Returns the different intact links in a text, or else one entry that says what is wrong with it.
pub fn find_links(text: &str) -> Vec<Result<HandIn, String>> {
    if text.len() > TEXT_BYTES_MAX {
        let kilobytes = TEXT_BYTES_MAX / 1000;
        return vec![Err(format!("the text is larger than {kilobytes} kB"))];
    }

    let mut intact = Vec::new();
    let mut damage = "there is no homework link".to_string();
    // Every layer is searched. If one was unwrapped wrongly, the checksum rejects its links.
    for text in unwrap_layers(text) {
        let mut links = text.split(PREFIX).skip(1).take(LINKS_MAX).map(parse_link);
        for link in links.clone().filter(Result::is_ok) {
            if !intact.contains(&link) {
                intact.push(link);
            }
        }
        if let Some(error) = links.find_map(Result::err) {
            damage = error;
        } else if text.contains("#run=") {
            damage = ORDINARY_LINK.to_string();
        }
    }
    if intact.is_empty() {
        intact.push(Err(damage));
    }
    intact
}

/// Returns which of a task's versions a student gets.
pub fn version_index(student: &str, n_versions: usize) -> usize {
    // The low bits of this hash depend only on the low bits of each byte.
    (hash(student) >> u8::BITS) as usize % n_versions
}

/// Returns a hash of the rules, the start and the goal of a version. No prose is a part of it.
///
/// Links that have been handed in contain it, so what is hashed is a stored format.
pub fn fingerprint(version: &Play) -> String {
    let program = version.program();
    let roles = ablation::roles_without_texts(program);
    let is_instant: Vec<bool> = (0..program.messages.len())
        .map(|message| version.delivers_instantly(message))
        .collect();
    let faults: Vec<&str> = FAULTS
        .iter()
        .filter(|info| version.faults().contains(info.fault))
        .map(|info| info.name)
        .collect();
    let start: Vec<_> = version
        .opening()
        .clicks()
        .iter()
        .map(|click| link::encode_move(click.action))
        .collect();
    let goal = version.search().query().map(|find| {
        let claim = &program.claims[find.claim];
        json!([
            claim.is_invariant(),
            claim.forbidden_change(),
            claim.condition.body
        ])
    });

    let task = json!([
        roles,
        version.cluster(),
        is_instant,
        faults,
        version.opening().dead(),
        start,
        goal
    ]);
    let digest = Sha256::digest(task.to_string());
    let bytes = digest[..FINGERPRINT_BYTES].iter();
    bytes.map(|byte| format!("{byte:02x}")).collect()
}

/// Parses what follows [`PREFIX`], and ignores any text after the link.
fn parse_link(text: &str) -> Result<HandIn, String> {
    let parts: Vec<&str> = text.splitn(CHECKED_PARTS + 1, '/').collect();
    if parts[0].parse::<u32>().is_ok() && parts[0] != FORMAT {
        return Err("the link is from a newer version of Synod".to_string());
    }

    let cut_off = || CUT_OFF.to_string();
    let &[_, task, student, moves, fingerprint, rest] = &parts[..] else {
        return Err(cut_off());
    };
    let checksum = rest.get(..CHECKSUM_DIGITS).ok_or_else(cut_off)?;
    if checksum != format!("{:08x}", hash(&parts[..CHECKED_PARTS].join("/"))) {
        return Err("a part of the link is missing or has been changed".to_string());
    }

    let words: Vec<&str> = moves.split('.').filter(|word| !word.is_empty()).collect();
    if words.len() > MOVES_MAX {
        return Err(format!("the link has more than {MOVES_MAX} moves"));
    }
    let moves: Option<Vec<ClickAction>> = words.into_iter().map(link::decode_move).collect();
    Ok(HandIn {
        task: decode_name(task),
        student: decode_name(student),
        moves: moves.ok_or("the link has a move that does not exist")?,
        fingerprint: fingerprint.to_string(),
    })
}

fn decode_name(text: &str) -> String {
    let encoded = text.replace('_', "%");
    percent_decode_str(&encoded)
        .decode_utf8_lossy()
        .into_owned()
}

/// FNV-1a. Pages need the same hash, and a browser offers SHA-256 only on secure sites.
fn hash(text: &str) -> u32 {
    let mut hash = FNV_OFFSET_BASIS;
    for byte in text.bytes() {
        hash = (hash ^ u32::from(byte)).wrapping_mul(FNV_PRIME);
    }
    hash
}
