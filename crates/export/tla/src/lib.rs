//! Turns a checked program into a TLA+ module for TLC, and each of its searches into a
//! configuration.
//!
//! This lets an independent model checker confirm our verdicts, and gives students a way from
//! pseudocode to TLA+. The module is meant to be read, so it keeps the protocol's names, and each
//! rule becomes one action. For example, the Paxos rule `on prepare(serial)`, with the guard `when
//! serial > promised` and the statement `promised = serial`, begins like this:
//!
//! ```text
//! AcceptorOnPrepare1(self, m) ==
//!     LET me == acceptor[self] IN
//!     /\ m.serial > me.promised
//!     /\ acceptor' = [acceptor EXCEPT ![self].promised = m.serial]
//! ```
//!
//! `tests/golden/tla/paxos.tla` has the whole result. Start with [`export_module`], and go on to
//! `module.rs` for the outline, `action.rs` for rules and `term.rs` for expressions.
//!
//! # What always holds
//!
//! The module describes what `synod verify` searches, before any reduction: a state consists of the
//! registers of every actor and the messages in flight, so that TLC counts exactly as many distinct
//! states. These are the points in which the two could differ:
//!
//! - A message that changes nothing and sends nothing is not a step: it stays in flight. Losing it
//!   leads nowhere else. Where channels lose nothing, a claim asks what is under way or something
//!   must eventually happen, its arrival is a step that removes it, and so is its loss.
//! - Messages in flight are a bag; where they may arrive again, they are a set, and they stay.
//! - A crash and the restart after it are one step, unless a claim uses `alive(a)`.
//! - An action that waits for a click or for time may happen at any moment, and so may the handling
//!   of a queued message.
//! - A rule that causes a runtime error, such as the first of an empty list, causes an error in TLC
//!   too. (A list that grows beyond the language's limit does not.)
//! - Channels that keep order are refused, because messages in flight are not sequences in the
//!   module.
//! - Every message arrives, if something must eventually happen. TLC cannot say this of each
//!   message, because it must know beforehand what a condition is about. So the module says that of
//!   the messages of one type from one actor to another, some arrive as long as there are any. This
//!   is weaker only if the actor keeps sending other messages of that type for ever.
//! - What must eventually happen is not checked in searches with `duplicates`.
//! - A search with `clicks` counts them in a variable, and so does ours. Where a channel holds only
//!   so many messages, a step that would send more is not possible.
//! - A `for` whose iterations depend on each other is refused: see [`check_exportable`].
//!
//! TLC refuses to compare values of different kinds. The language's types keep them apart within a
//! register and within a value of a message, but not between messages; so each type of message has
//! a bag of its own. `none` is a model value, which TLC compares with anything.

mod action;
mod claims;
mod config;
mod definitions;
mod effect;
mod formula;
mod kinds;
mod module;
mod names;
mod scope;
mod step;
mod term;

use crate::term::Translator;
use diagnostic::{Diagnostic, Diagnostics};
use protocol::ablation;
use protocol::ast::Runs;
use protocol::claim::ClaimKind;
use protocol::order::are_iterations_independent;
use protocol::program::{Instruction, Program};
use protocol::visit;

/// The files of a module: their names and texts, the module first.
pub type ModuleFiles = Vec<(String, String)>;

/// Modules that come with TLC, whose names ours cannot have.
const STANDARD_MODULES: [&str; 12] = [
    "Bags",
    "FiniteSets",
    "Integers",
    "Json",
    "Naturals",
    "Randomization",
    "Reals",
    "RealTime",
    "Sequences",
    "TLC",
    "TLCExt",
    "Toolbox",
];

/// Turns a program into a TLA+ module, named after the protocol, and a configuration for each of
/// its searches of every order.
pub fn export_module(protocol_name: &str, program: &Program) -> ModuleFiles {
    // `eventually` and the capacity of a channel depend on exactly which messages are in flight.
    // `loses_nothing` makes every arrival and every loss a step of the module, so it is set for
    // both.
    let is_reliable = program.loses_nothing || program.has_claim_of_kind(&ClaimKind::Eventually);

    let mut program = ablation::without_off_lines(program).into_owned();
    for search in &mut program.searches {
        program.loses_nothing |= search.per_channel.is_some();
        search.losses |= search.per_channel.is_some() && !is_reliable;
    }

    let program = &Program {
        loses_nothing: program.loses_nothing || is_reliable,
        ..program
    };

    let module = to_module_name(protocol_name);
    let mut translator = Translator::new(program);
    let text = module::render_module(&module, protocol_name, &mut translator);
    let mut files = vec![(format!("{module}.tla"), text)];

    let searches = program
        .searches
        .iter()
        .filter(|search| search.runs == Runs::Every);
    for (number, search) in (1..).zip(searches) {
        let config = config::render_config(&translator, search);
        files.push((format!("{module}-{number}.cfg"), config));
    }
    files
}

/// Reports everything that cannot be written in TLA+, with help.
pub fn check_exportable(program: &Program) -> Diagnostics {
    let program = &*ablation::without_off_lines(program);
    let mut diagnostics = Diagnostics::new();

    if let Some(span) = &program.order {
        let message = "`channels keep order` cannot be exported to TLA+";
        let help = "the TLA+ module treats messages in flight as unordered; remove this line, or \
                    add sequence numbers and a guard that accepts only the next one";
        diagnostics.push(Diagnostic::error(span.clone(), message).help(help));
    }

    for rule in program.rules() {
        visit::walk_statements(&rule.body, &mut |statement| {
            if let Instruction::For(member, _, _, block) = &statement.does
                && !are_iterations_independent(*member, block)
            {
                let span = program.source.span(statement.range.clone());
                let message = "this loop cannot be exported to TLA+, because its iterations may \
                               depend on each other";
                let help = "a `for` loop can be exported if each iteration only sends messages, \
                            changes its own table entry or adds to a set";
                diagnostics.push(Diagnostic::error(span, message).help(help));
            }
        });
    }
    diagnostics
}

/// Turns the name of a protocol into that of a module: letters, digits and `_`, at least one
/// letter.
fn to_module_name(protocol_name: &str) -> String {
    let letter = |c: char| if c.is_ascii_alphanumeric() { c } else { '_' };
    let mut name: String = protocol_name.chars().map(letter).collect();

    if !name.contains(|c: char| c.is_ascii_alphabetic()) {
        name.insert_str(0, "protocol_");
    }
    if STANDARD_MODULES.contains(&name.as_str()) {
        name.push('_');
    }
    name
}

#[cfg(test)]
mod tests {
    use super::{export_module, to_module_name};
    use diagnostic::{Diagnostics, Source};

    /// Exports a role whose action has this guard and body, and returns the lines of the module.
    fn exported_lines(guard: &str, body: &str) -> Vec<String> {
        let text = format!(
            "limit most = 3\n\nrole server\n    got = none\n    log = []\n    seen = {{}}\n\
             \x20   n = 0\n\n\
             \x20   action go\n        when {guard}\n        {body}\n\n\
             \x20   action tell\n        when n = 8\n        send take(n) to self\n\n\
             \x20   on take(v) from s\n        got = v\n\n\
             goal reached\n    some a in servers: a.n = 9\n"
        );
        let mut diagnostics = Diagnostics::new();
        let source = Source::from_bytes("x.protocol", text.as_bytes(), &mut diagnostics);
        let program = protocol::compile(&source);
        let program = program.unwrap_or_else(|diagnostics| panic!("{text}\n{diagnostics:#?}"));
        export_module("x", &program)[0]
            .1
            .lines()
            .map(str::to_string)
            .collect()
    }

    #[test]
    fn expressions_keep_their_meaning() {
        let own = "send take(got) to self";
        for (guard, expected) in [
            ("n = 1 + 2 - 3", "me.n = (1 + 2) - 3"),
            ("n - (1 - 2) = -1", "me.n - (1 - 2) = -1"),
            ("n * 2 + 1 = (n + 2) * 2", "me.n * 2 + 1 = (me.n + 2) * 2"),
            ("n - -1 = 0", "me.n - (-1) = 0"),
            ("n / 2 = 0", r"me.n \div 2 = 0"),
            ("2 / n = 0", "Div(2, me.n) = 0"),
            (
                "n / count(servers) = 0",
                r"me.n \div Cardinality(servers) = 0",
            ),
            (
                "count(seen) = count(log)",
                "Cardinality(me.seen) = Len(me.log)",
            ),
            ("not n = 1", "~(me.n = 1)"),
            (
                "n = 1 or n = 2 or n = 3",
                r"me.n = 1 \/ me.n = 2 \/ me.n = 3",
            ),
            (
                "n = 1 or n = 2 and n != 3",
                r"me.n = 1 \/ (me.n = 2 /\ me.n # 3)",
            ),
            ("self in seen", r"self \in me.seen"),
            (
                "max(n, most) >= majority(servers)",
                "Max(me.n, most) >= Majority(servers)",
            ),
            // TLC tries both sides of a disjunction.
            (
                "got = none or got < 3",
                "(me.got = none \\/ me.got < 3) = TRUE",
            ),
            ("n = 1 or most < 3", r"me.n = 1 \/ most < 3"),
        ] {
            let lines = exported_lines(guard, own);
            let expected = format!("    /\\ {expected}");
            assert!(
                lines.contains(&expected),
                "{guard}: {expected}\n{}",
                lines.join("\n")
            );
        }
        let both = exported_lines("n = 1 and (n = 2 or n = 3)", own);
        assert!(
            both.contains(&r"    /\ me.n = 2 \/ me.n = 3".to_string()),
            "{}",
            both.join("\n")
        );
    }

    #[test]
    fn lines_of_a_rule_see_what_the_lines_before_them_did() {
        for (does, expected) in [
            (
                "n = 1\n        got = n",
                vec!["![self].n   = 1,", "![self].got = 1]"],
            ),
            (
                "n = n + 1\n        got = n",
                vec!["n == me.n + 1", "![self].n   = n,"],
            ),
            (
                "if n = 1\n            n = 2\n        else if n = 2\n            got = n",
                vec![
                    "holds == me.n = 1",
                    "![self].n   = IF holds THEN 2 ELSE me.n,",
                    "IF holds THEN me.got ELSE (IF me.n = 2 THEN me.n ELSE me.got)]",
                ],
            ),
            (
                "append n to log\n        drop first of log",
                vec![
                    "log == Append(me.log, me.n)",
                    "EXCEPT ![self].log = Tail(log)]",
                ],
            ),
            (
                "if n = 1\n            send take(n) to self\n        send take(2) to servers",
                vec![
                    "network' = With(With(network,",
                    "IF me.n = 1 THEN {[type |-> \"take\", from |-> self, to |-> self, v |-> me.n]} \
                     ELSE {}),",
                ],
            ),
        ] {
            let text = exported_lines("n < 9", does).join("\n");
            for expected in expected {
                assert!(text.contains(expected), "{does}: {expected}\n{text}");
            }
        }
    }

    #[test]
    fn a_module_is_called_as_its_protocol_where_that_is_a_name() {
        for (protocol, module) in [
            ("paxos", "paxos"),
            ("two-phase", "two_phase"),
            ("42", "protocol_42"),
            ("Bags", "Bags_"),
        ] {
            assert_eq!(to_module_name(protocol), module);
        }
    }
}
