//! Picks the variants of an exercise from the states that have been solved.

use protocol::value::Value;
use std::collections::BTreeMap;

/// What the choice of a state depends on.
pub(super) struct Traits<'a> {
    /// The answer to each part.
    pub answer: &'a [Value],
    /// Whether it has the tricky case.
    pub is_tricky: bool,
}

/// Returns the indices of up to `count` states, the tricky ones first. The choice is greedy: each
/// is the one whose answer has been rarest so far, as a whole and then part by part.
pub(super) fn spread_answers(states: &[Traits<'_>], count: usize) -> Vec<usize> {
    let mut chosen = Vec::new();
    let mut remaining: Vec<usize> = (0..states.len()).collect();
    let mut uses = AnswerUses::default();

    while chosen.len() < count {
        let needs_tricky = chosen.len() < count.div_ceil(2);
        let cost = |position: &usize| uses.cost_of(&states[remaining[*position]], needs_tricky);
        let Some(position) = (0..remaining.len()).min_by_key(cost) else {
            break;
        };

        let index = remaining.remove(position);
        uses.record(states[index].answer);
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

/// How often each answer occurs among the states that have been chosen.
#[derive(Default)]
struct AnswerUses<'a> {
    wholes: BTreeMap<&'a [Value], usize>,
    /// By the index of a part and its value.
    parts: BTreeMap<(usize, &'a Value), usize>,
}

/// What speaks against choosing a state. The fields are compared in this order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SelectionCost {
    lacks_tricky_case: bool,
    whole_uses: usize,
    /// In hundredths. It is a mean, so that states with few parts have no advantage.
    mean_part_uses: usize,
}

impl<'a> AnswerUses<'a> {
    fn record(&mut self, answer: &'a [Value]) {
        *self.wholes.entry(answer).or_default() += 1;
        for part in answer.iter().enumerate() {
            *self.parts.entry(part).or_default() += 1;
        }
    }

    fn cost_of(&self, state: &Traits<'a>, needs_tricky: bool) -> SelectionCost {
        let parts = state.answer.iter().enumerate();
        let part_uses: usize = parts.filter_map(|part| self.parts.get(&part)).sum();
        SelectionCost {
            lacks_tricky_case: needs_tricky && !state.is_tricky,
            whole_uses: self.wholes.get(state.answer).copied().unwrap_or(0),
            mean_part_uses: part_uses * 100 / state.answer.len().max(1),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Traits, can_be_even, spread_answers};
    use protocol::value::Value;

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
