//! The exercises of the lessons about reads, mutual exclusion and the last seat, solved by the
//! rules of the papers.

use super::{Data, Variant, variants_of};

/// The value of the register before any write.
const INITIAL_VALUE: i32 = 100;

#[test]
fn a_history_is_linearizable_if_some_legal_order_respects_real_time() {
    for variant in variants_of("reads", "linearizable") {
        let expected = is_linearizable(&read_history(&variant));
        assert_eq!(variant.can, [expected], "{variant:?}");
    }
}

#[test]
fn a_read_can_return_any_value_that_keeps_the_history_linearizable() {
    for variant in variants_of("reads", "may-return") {
        let mut history = read_history(&variant);
        let mut expected = Vec::new();
        for value in &variant.members {
            history[3].value = value.number();
            expected.push(is_linearizable(&history));
        }
        assert_eq!(variant.can, expected, "{variant:?}");
        assert!(expected.contains(&true), "{variant:?}");
    }
}

#[test]
fn a_process_defers_if_it_is_inside_or_has_an_earlier_request() {
    for variant in variants_of("mutual-exclusion", "who-defers") {
        let states = variant.all("process", "state");
        let timestamps = read_numbers(&variant, "process", "asked");
        let request = |process: usize| (timestamps[process - 1], process);
        let defers = |process: usize| {
            let state = &states[process - 1];
            state.is("inside") || (state.is("waiting") && request(process) < request(3))
        };
        assert_eq!(variant.can, [1, 2, 4, 5].map(defers), "{variant:?}");
    }
}

#[test]
fn a_process_can_enter_next_if_no_pending_request_is_earlier_than_its_own() {
    for variant in variants_of("mutual-exclusion", "who-enters") {
        let timestamps = variant.all("process", "asked");
        let clocks = read_numbers(&variant, "process", "clock");
        // An idle process does best if it asks at once.
        let request = |index: usize| match &timestamps[index] {
            Data::None => (clocks[index] + 1, index),
            timestamp => (timestamp.number(), index),
        };
        let can_enter = |index: usize| {
            (0..3).all(|other| timestamps[other] == Data::None || request(index) <= request(other))
        };
        assert_eq!(variant.can, [0, 1, 2].map(can_enter), "{variant:?}");
    }
}

#[test]
fn an_acceptor_accepts_unless_it_has_promised_a_higher_number() {
    for variant in variants_of("one-seat", "who-votes") {
        let number = read_numbers(&variant, "customer", "attempt")[0];
        let promises = read_numbers(&variant, "server", "asked");
        let expected: Vec<bool> = promises.iter().map(|&it| it <= number).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn a_proposer_adopts_the_highest_vote_of_some_majority() {
    for variant in variants_of("one-seat", "who-gets-it") {
        let numbers = read_numbers(&variant, "server", "at");
        let values = variant.all("server", "sold");
        let proposals = [(0, 1), (0, 2), (1, 2)].map(|(a, b): (usize, usize)| {
            let highest = if numbers[a] > numbers[b] { a } else { b };
            match numbers[highest] {
                0 => Data::Actor(3),
                _ => values[highest].clone(),
            }
        });
        let expected = [1, 2, 3].map(|customer| proposals.contains(&Data::Actor(customer)));
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

/// A completed read or write of the register.
struct Operation {
    is_write: bool,
    value: i32,
    call_time: i32,
    return_time: i32,
}

fn read_numbers(variant: &Variant, role: &str, register: &str) -> Vec<i32> {
    let values = variant.all(role, register);
    values.iter().map(Data::number).collect()
}

fn read_history(variant: &Variant) -> Vec<Operation> {
    let kinds = variant.all("request", "does");
    let values = read_numbers(variant, "request", "amount");
    let calls = read_numbers(variant, "request", "begins");
    let lengths = read_numbers(variant, "request", "length");
    let operation = |index: usize| Operation {
        is_write: kinds[index].is("writes"),
        value: values[index],
        call_time: calls[index],
        return_time: calls[index] + lengths[index],
    };
    (0..kinds.len()).map(operation).collect()
}

/// Tests every order of the operations against the definition by Herlihy and Wing.
fn is_linearizable(history: &[Operation]) -> bool {
    list_permutations(history.len()).iter().any(|order| {
        let mut value = INITIAL_VALUE;
        order.iter().enumerate().all(|(position, &index)| {
            let operation = &history[index];
            if operation.is_write {
                value = operation.value;
            }
            let mut later = order[position + 1..].iter().map(|&it| &history[it]);
            operation.value == value && later.all(|it| it.return_time > operation.call_time)
        })
    })
}

/// Returns every order of the numbers below `count`.
fn list_permutations(count: usize) -> Vec<Vec<usize>> {
    if count == 0 {
        return vec![Vec::new()];
    }
    let mut permutations = Vec::new();
    for shorter in list_permutations(count - 1) {
        for position in 0..count {
            let mut permutation = shorter.clone();
            permutation.insert(position, count - 1);
            permutations.push(permutation);
        }
    }
    permutations
}
