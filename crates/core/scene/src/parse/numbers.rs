//! Turns the key `numbers` into variants of a scene with other sizes of roles and other limits.
//!
//! Each combination of numbers is a scene of its own. It is built from the same keys, but without
//! the story, whose sentences could be false. Its demo is a run that breaks a claim, if a search
//! finds one. The page of the scene contains all variants, and `web/player/simulation/strike.js`
//! reads them.

use crate::cast::{ACTORS_PER_ROLE_MAX, Cast};
use crate::play::{AdjustableNumber, Play};
use crate::schema::RawScene;
use diagnostic::reader::Reader;
use diagnostic::suggest;
use table::toml_reader::Spanned;

/// The maximum number of combinations, because each one is searched.
const COMBINATIONS_MAX: usize = 30;

/// A value for each number that readers may change.
pub(crate) type Combination = Vec<(Spanned<String>, u32)>;

/// Resolves the numbers that readers may change. Errors go to `reader`.
pub(crate) fn resolve_adjustable_numbers(
    raw: &RawScene,
    play: &Play,
    cast: &Cast,
    reader: &Reader,
) -> Vec<AdjustableNumber> {
    let numbers: Vec<AdjustableNumber> = raw
        .numbers
        .iter()
        .filter_map(|(name, values)| resolve_adjustable_number(name, values, play, cast, reader))
        .collect();

    let values = numbers.iter().map(|number| number.values.len());
    let combinations: usize = values.product();
    if combinations > COMBINATIONS_MAX
        && let Some(last) = numbers.last()
    {
        let message = format!("there are {combinations} combinations of these numbers");
        let help =
            format!("offer fewer values: the build searches up to {COMBINATIONS_MAX} combinations");
        reader.error(&last.name.span, message, help);
        return Vec::new();
    }
    numbers
}

/// Resolves one entry of `numbers` to a role or a limit.
fn resolve_adjustable_number(
    name: &Spanned<String>,
    values: &[Spanned<u32>],
    play: &Play,
    cast: &Cast,
    reader: &Reader,
) -> Option<AdjustableNumber> {
    let limits = play
        .program()
        .limits
        .iter()
        .map(|(limit, _)| limit.as_str());

    let (label, initial) = if let Some(role) = play.program().find_role(&name.value)
        && let Some(index) = cast.role_index(&name.value)
    {
        let n_max = u32::from(ACTORS_PER_ROLE_MAX);
        if let Some(invalid) = values
            .iter()
            .find(|size| !(1..=n_max).contains(&size.value))
        {
            let message = format!("a cast must have 1 to {n_max} actors per role");
            return reader
                .error(&invalid.span, message, "remove it")
                .into_none();
        }
        let role = &play.program().roles[role];
        let called = role.called.as_ref().map(|called| &called.many);
        let label = called.unwrap_or(&role.plural).clone();
        (label, cast.role_size(index).into())
    } else if let Some(index) = limits.clone().position(|limit| limit == name.value) {
        // Variants would mistake this limit for the size of a role. Only a cast from `after` can
        // have a role that the protocol lacks, and that key has been reported.
        if cast.role_index(&name.value).is_some() {
            return None;
        }
        let initial = play.cluster().limits[index].unsigned_abs();
        (name.value.replace('_', " "), initial)
    } else {
        let message = format!(
            "`{}` is neither a role of this cast nor a limit of `{}`",
            name.value,
            play.protocol()
        );
        let roles = cast.role_names();
        let remedy = suggest::unknown_name_help(&name.value, roles.chain(limits));
        return reader.error(&name.span, message, remedy).into_none();
    };

    // The scene's own value is always on offer, whether or not the author lists it.
    let mut values: Vec<u32> = values
        .iter()
        .map(|choice| choice.value)
        .chain([initial])
        .collect();
    values.sort_unstable();
    values.dedup();

    if values.len() < 2 {
        let message = format!("readers can only choose {initial} here");
        let help = format!(
            "add more values: `{} = [{initial}, {}]`",
            name.value,
            initial + 1
        );
        return reader.error(&name.span, message, help).into_none();
    }
    Some(AdjustableNumber {
        name: name.clone(),
        label,
        values,
        initial,
    })
}

/// Returns what `build_variant` makes of each combination of these numbers. The first combination
/// of which it makes nothing is reported to `reader`.
pub(super) fn build_number_variants<T>(
    numbers: &[AdjustableNumber],
    build_variant: impl Fn(&Combination, &Reader) -> Option<T>,
    reader: &Reader,
) -> Vec<T> {
    let mut variants = Vec::new();
    for combination in all_combinations(numbers) {
        // Its own errors would be about keys that the author has not written.
        let Some(variant) = build_variant(&combination, &Reader::new(&reader.source)) else {
            report_impossible_combination(&combination, numbers, reader);
            break;
        };
        variants.push(variant);
    }
    variants
}

/// Returns the label by which links refer to a combination: `N3-1`. The capital letter keeps it
/// apart from the labels of lines.
pub(super) fn label_of(combination: &Combination) -> String {
    let values: Vec<String> = combination
        .iter()
        .map(|(_, value)| value.to_string())
        .collect();
    format!("N{}", values.join("-"))
}

/// Describes a combination for people: `servers 3, retries 1`.
pub(super) fn describe(combination: &Combination, numbers: &[AdjustableNumber]) -> String {
    let choices: Vec<String> = numbers
        .iter()
        .zip(combination)
        .map(|(number, (_, value))| format!("{} {value}", number.label))
        .collect();
    choices.join(", ")
}

/// Puts an error on the first number that differs from the scene's own.
fn report_impossible_combination(
    combination: &Combination,
    numbers: &[AdjustableNumber],
    reader: &Reader,
) {
    let mut choices = combination.iter().zip(numbers);
    let changed = choices.find(|((_, value), number)| *value != number.initial);
    let ((name, value), _) = changed.expect("the scene itself has been read");

    let message = format!("this scene cannot start with `{} = {value}`", name.value);
    let help = "remove that value, or stop referring to individual actors in this scene";
    reader.error(&name.span, message, help);
}

/// Returns the Cartesian product of the values of these numbers; empty if there are no numbers.
fn all_combinations(numbers: &[AdjustableNumber]) -> Vec<Combination> {
    let mut all = vec![Combination::new()];
    for AdjustableNumber { name, values, .. } in numbers {
        let mut extended = Vec::new();
        for combination in &all {
            for value in values {
                let mut longer = combination.clone();
                longer.push((name.clone(), *value));
                extended.push(longer);
            }
        }
        all = extended;
    }

    // The product of no numbers is one empty combination, which is not a variant.
    all.retain(|combination| !combination.is_empty());
    all
}

/// Returns the variant of a scene that has the numbers of a combination, and its cast.
pub(crate) fn variant_with_numbers(
    combination: &Combination,
    raw: &RawScene,
    cast: &Cast,
) -> (RawScene, Cast) {
    let mut raw = raw.clone_without_run_specific_keys();
    let mut cast = cast.clone();
    for (name, value) in combination {
        match cast.role_index(&name.value) {
            Some(role) => {
                let size = u8::try_from(*value).expect("a role has few actors");
                cast.resize_role(role, size);
            }
            // Of two values for a limit, the later one counts.
            None => raw.limits.push((name.clone(), *value)),
        }
    }
    (raw, cast)
}
