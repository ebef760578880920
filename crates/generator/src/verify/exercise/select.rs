//! Picks the variants of an exercise from the states that have been solved.

use crate::protocol::value::Value;
use std::collections::BTreeMap;

/// What the choice of a state depends on.
pub(super) struct Traits<'a> {
    /// The answer to each part.
    pub answer: &'a [Value],
    /// Whether it has the tricky case.
    pub is_tricky: bool,
}

/// Returns the indices of up to `count` states, the tricky ones first. Each is the one whose
/// answer has been rarest so far, as a whole and then part by part.
pub(super) fn spread_answers(states: &[Traits<'_>], count: usize) -> Vec<usize> {
    let mut chosen = Vec::new();
    let mut left: Vec<usize> = (0..states.len()).collect();
    let mut wholes: BTreeMap<&[Value], usize> = BTreeMap::new();
    let mut parts: BTreeMap<(usize, &Value), usize> = BTreeMap::new();

    while chosen.len() < count {
        let needs_tricky = chosen.len() < count.div_ceil(2);
        let cost = |position: &usize| {
            let Traits { answer, is_tricky } = states[left[*position]];
            let uses = answer
                .iter()
                .enumerate()
                .filter_map(|part| parts.get(&part));
            // The mean, so that states with few parts have no advantage.
            let mean_uses = uses.sum::<usize>() * 100 / answer.len().max(1);
            (
                needs_tricky && !is_tricky,
                wholes.get(answer).copied(),
                mean_uses,
            )
        };
        let Some(position) = (0..left.len()).min_by_key(cost) else {
            break;
        };
        let index = left.remove(position);
        let answer = states[index].answer;
        *wholes.entry(answer).or_default() += 1;
        for part in answer.iter().enumerate() {
            *parts.entry(part).or_default() += 1;
        }
        chosen.push(index);
    }
    chosen
}

/// Whether `count` states can be picked so that no answer is that of more than half of them.
pub(super) fn can_be_even(states: &[Traits<'_>], count: usize) -> bool {
    let mut uses: BTreeMap<&[Value], usize> = BTreeMap::new();
    for state in states {
        *uses.entry(state.answer).or_default() += 1;
    }
    let usable = uses.values().map(|uses| count.div_ceil(2).min(*uses));
    usable.sum::<usize>() >= count
}

#[cfg(test)]
mod tests {
    use super::{Traits, can_be_even, spread_answers};
    use crate::protocol::value::Value;

    #[test]
    fn a_rare_answer_and_a_rare_tricky_case_get_half_of_the_variants() {
        let (yes, no) = ([Value::Truth(true)], [Value::Truth(false)]);
        let state = |index| Traits {
            answer: if index >= 18 { &no } else { &yes },
            is_tricky: index == 7 || index == 19,
        };
        let states: Vec<Traits<'_>> = (0..20).map(state).collect();
        assert_eq!(spread_answers(&states, 4), [7, 19, 0, 18]);
        assert!(can_be_even(&states, 4) && !can_be_even(&states, 6));
    }
}
