//! Turns the steps of a story into the clicks and deliveries that play them.
//!
//! A message arrives before the next step, with two exceptions: a fault in that step can still hit
//! it, and the messages of one sentence travel together, unless one answers another.

use crate::ParsedScene;
use crate::cast::{Actor, Cast};
use crate::parse::script::program::{action_name, message_name};
use crate::parse::script::steps::{Action, Route, Step};
use diagnostic::Span;
use diagnostic::reader::Reader;
use simulation::fault::Fault;
use std::collections::BTreeSet;
use table::toml_reader::Spanned;

/// Returns the items of `do` for each sentence. Returns `None` after reporting all errors.
pub(crate) fn list_clicks(
    steps: &[Step],
    n_beats: usize,
    opening: &ParsedScene,
    reader: &Reader,
) -> Option<Vec<Vec<Spanned<String>>>> {
    let mut network = Network {
        steps,
        cast: &opening.cast,
        dead: opening.appearance.dead.clone(),
        in_flight: Vec::new(),
        clicks: Vec::new(),
    };
    let mut beats = vec![Vec::new(); n_beats];
    let mut is_valid = true;
    for (index, step) in steps.iter().enumerate() {
        if let Err(StepError { message, help }) = network.take_step(index) {
            reader.error(&step.span, message, help);
            is_valid = false;
        }
        network.deliver_after(index);
        beats[step.beat].append(&mut network.clicks);
    }
    is_valid.then_some(beats)
}

struct StepError {
    message: String,
    help: String,
}

/// The state of a story between two steps.
struct Network<'a> {
    steps: &'a [Step],
    cast: &'a Cast,
    dead: BTreeSet<Actor>,
    in_flight: Vec<InFlight<'a>>,
    /// The clicks of the current step.
    clicks: Vec<Spanned<String>>,
}

#[derive(Clone, Copy)]
struct InFlight<'a> {
    from: Actor,
    to: Actor,
    label: &'a str,
    is_held: bool,
}

impl Network<'_> {
    fn take_step(&mut self, index: usize) -> Result<(), StepError> {
        let Step { span, action, .. } = &self.steps[index];
        match action {
            Action::Send(route, label) => {
                self.click_actors(index, &route.from)?;
                let sent = route
                    .pairs()
                    .into_iter()
                    .filter(|(from, _)| !self.dead.contains(from));
                self.in_flight.extend(sent.map(|(from, to)| InFlight {
                    from,
                    to,
                    label,
                    is_held: false,
                }));
            }
            Action::Set(actors, _) => self.click_actors(index, actors)?,
            Action::ActorFault(fault, actors) => self.hit_actors(*fault, actors, span),
            Action::MessageFault(fault, route) => self.hit_messages(*fault, route, span)?,
            Action::Deliver(actors, label) => {
                let n_delivered = self.deliver(span, |message| {
                    actors.contains(&message.to) && message.label == label
                });
                if n_delivered == 0 {
                    return Err(StepError {
                        message: format!("no message `{label}` is held back for this actor"),
                        help: "remove this step; a message arrives by itself, unless you `hold` it"
                            .into(),
                    });
                }
            }
        }
        Ok(())
    }

    /// Clicks the action of a step on those of its actors that are up.
    fn click_actors(&mut self, index: usize, actors: &[Actor]) -> Result<(), StepError> {
        let alive: Vec<&Actor> = actors
            .iter()
            .filter(|actor| !self.dead.contains(actor))
            .collect();
        if alive.is_empty() {
            let name = self.cast.actor_name(actors[0]);
            return Err(StepError {
                message: format!("`{name}` has crashed, so it cannot send or change anything"),
                help: format!("move this step before the crash, or after \"restart {name}\""),
            });
        }
        for actor in alive {
            let click = format!("{}: {}", self.cast.actor_name(*actor), action_name(index));
            self.add_click(click, &self.steps[index].span);
        }
        Ok(())
    }

    /// Clicks a fault on the `named` actors, or on all if none is named.
    fn hit_actors(&mut self, fault: Fault, named: &[Actor], span: &Span) {
        let hit = self
            .cast
            .actors()
            .filter(|actor| named.is_empty() || named.contains(actor));
        match fault {
            Fault::Kill => self.dead.extend(hit),
            Fault::Restart => self.dead = &self.dead - &hit.collect(),
            _ => {}
        }
        let names: Vec<String> = named
            .iter()
            .map(|actor| self.cast.actor_name(*actor))
            .collect();
        self.add_click(format!("{} {}", fault.info().name, names.join(", ")), span);
    }

    /// Clicks a fault on the message between each sender and receiver of a route.
    fn hit_messages(&mut self, fault: Fault, route: &Route, span: &Span) -> Result<(), StepError> {
        let verb = fault.info().name;
        let mut has_hit = false;
        for (from, to) in route.pairs() {
            let on_route = |message: &InFlight<'_>| message.from == from && message.to == to;
            let Some(oldest) = self.in_flight.iter().position(on_route) else {
                continue;
            };

            // A fault always hits the oldest message, which would then be the wrong one.
            if self.in_flight[oldest + 1..].iter().any(on_route) {
                let label = self.in_flight[oldest].label;
                return Err(StepError {
                    message: format!(
                        "`{label}` is still on the same way, \
                         so this fault has two messages to choose from"
                    ),
                    help: format!(
                        "let it arrive first: \"{} gets {label}\"",
                        self.cast.actor_name(to)
                    ),
                });
            }

            match fault {
                Fault::Hold => self.in_flight[oldest].is_held = true,
                Fault::Duplicate => self.in_flight.push(self.in_flight[oldest]),
                _ => drop(self.in_flight.remove(oldest)),
            }
            let [from, to] = [from, to].map(|actor| self.cast.actor_name(actor));
            self.add_click(format!("{verb} {from} > {to}"), span);
            has_hit = true;
        }

        if has_hit {
            return Ok(());
        }
        Err(StepError {
            message: "no message is on this way".into(),
            help: format!(
                "add its text, as in \"{verb} a > b: hello\", \
                 or put this step right after the one that sends it"
            ),
        })
    }

    /// Delivers the messages that arrive before the next step.
    fn deliver_after(&mut self, index: usize) {
        let step = &self.steps[index];
        let later = &self.steps[index + 1..];
        if let Some(next) = later.first()
            && next.beat == step.beat
            && self.keeps_travelling_during(&next.action)
        {
            return;
        }

        // The faults that come next still need their messages.
        let faults = later.iter().map_while(|next| match &next.action {
            Action::MessageFault(_, route) => Some(route.pairs()),
            _ => None,
        });
        let awaited: Vec<(Actor, Actor)> = faults.flatten().collect();
        self.deliver(&step.span, |message| {
            !message.is_held && !awaited.contains(&(message.from, message.to))
        });
    }

    /// Whether the messages in flight stay so during the next action of the same sentence.
    fn keeps_travelling_during(&self, action: &Action) -> bool {
        match action {
            Action::Send(route, _) => self.in_flight.iter().all(|message| {
                let is_answered = route.from.contains(&message.to);
                !is_answered && !route.pairs().contains(&(message.from, message.to))
            }),
            Action::MessageFault(..) => true,
            _ => false,
        }
    }

    /// Delivers the messages that pass a test, and returns their number.
    fn deliver(&mut self, span: &Span, arrives: impl Fn(&InFlight<'_>) -> bool) -> usize {
        let arriving: Vec<_> = self
            .in_flight
            .extract_if(.., |message| arrives(message))
            .collect();
        for message in &arriving {
            let [from, to] = [message.from, message.to].map(|actor| self.cast.actor_name(actor));
            let name = message_name(self.steps, message.label);
            self.add_click(format!("{to} gets {name} from {from}"), span);
        }
        arriving.len()
    }

    fn add_click(&mut self, click: String, span: &Span) {
        self.clicks.push(Spanned {
            value: click,
            span: span.clone(),
        });
    }
}
