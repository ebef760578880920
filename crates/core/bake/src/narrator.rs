//! Turns the events after a reader's click into the sentences that the slide shows.
//!
//! Every event has a sentence, but three replicas that do the same need only one. So an event is
//! told if it is a client's reply, if nothing like it has been said, if it makes the current
//! sentence untrue, or if that sentence has been read. For one click on slide 5 of the Paxos deck:
//!
//! ```text
//! time  event                            what the slide says
//!    1  client 1 asks                    Client 1 sends Request 1 to all replicas.
//!  780  replica 2 gets the request       Replica 2 processes Request 1.
//! 1140  replica 1 gets the request       (the same again)
//! 1560  client 1 gets a reply            Client 1 is served, because one reply is enough.
//! 1920  client 1 gets another            (it changes nothing, and has been said)
//! ```
//!
//! The run slows down until each sentence has been read, so a sentence costs time, but no sentence
//! is ever cut short. When the run rests, the protocol's judge says what has come of it.
//!
//! The simulator's narrator uses the same constants. The test `script_types` writes them to
//! `web/player/source/narrator_constants.js`.

use crate::recording::Recording;
use protocol::format::actor_display_name;
use protocol::value::ActorId;
use scene::Picture;
use scene::picture::describe::describe_reached_limit;
use scene::picture::frames::beats::PlayedEvent;
use scene::play::Play;
use scene::run::conclusion::find_conclusion;
use simulation::settle::Drive;
use simulation::world::{Envelope, Step, World, is_queued_on_arrival};
use story::sentences::{describe_event, describe_idle_arrival};
use words::capitalize_sentences;

/// How long it takes to read a word, in milliseconds.
pub const WORD_MS: u32 = 200;
/// The shortest time for a sentence, in milliseconds.
pub const SENTENCE_MS_MIN: u32 = 1500;
/// The most words of a click's sentence together with that of its result.
pub const WORDS_MAX: usize = 24;
/// Fewer events than this after the last reply are told one by one, rather than summed up.
pub const SUMMED_UP_MIN: usize = 6;
/// So are those that are over within this time, in milliseconds.
pub const SUMMED_UP_MS_MIN: u32 = 3000;
/// The signs with which a protocol marks its important sentences.
pub const SIGNS: [char; 3] = ['✓', '✕', '⇐'];

/// What the slide says from some time on.
#[derive(Clone, Debug)]
pub(crate) struct Sentence {
    pub time_ms: u32,
    pub kind: SentenceKind,
    pub text: String,
    /// The index of the event that it is about.
    pub event: Option<usize>,
    /// Why the run does not go on.
    pub note: Option<String>,
    /// The actors that stand out, if it is an ending.
    pub look: Vec<ActorId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SentenceKind {
    /// A click, a reply or something new. The forward button stops at it.
    Step,
    /// Something that happens between steps.
    Filler,
    /// It stands for all that follows the outcome, which plays quickly.
    Summary,
    Ending,
}

/// Tells one run.
#[derive(Clone, Copy)]
pub(crate) struct Narrator<'a> {
    pub play: &'a Play,
    pub picture: &'a Picture,
    pub recording: &'a Recording,
    /// All events of the recording.
    pub events: &'a [PlayedEvent<'a>],
}

/// An event that has something to say.
#[derive(Clone, Debug)]
pub(crate) struct News {
    pub event: usize,
    pub time_ms: u32,
    pub text: String,
}

impl Narrator<'_> {
    /// Returns the sentences from the last click on. Each begins later than the one before.
    /// `can_go_on` says whether anybody could still act once the run rests.
    pub fn tell(self, can_go_on: bool) -> Vec<Sentence> {
        let click_ms = self.recording.clicks.last().map(|click| click.time_ms);
        let all = self.list_news(click_ms.unwrap_or(0));
        let n_at_click = all.partition_point(|news| Some(news.time_ms) == click_ms);
        let later = self.keep_main_news(&all[n_at_click..]);

        let mut sentences = Vec::new();
        sentences.extend(click_ms.map(|time_ms| self.tell_click(time_ms, &all[..n_at_click])));
        let n_told = self.count_up_to_outcome(&later);
        for news in &later[..n_told] {
            if let Some(kind) = self.classify(news, &sentences) {
                append(&mut sentences, Sentence::about(news, kind));
            }
        }
        self.join_click_and_result(&mut sentences);

        if let Some(first) = later.get(n_told) {
            let text = self.play.words().text("rest_of_run");
            let summary = Sentence::new(first.time_ms, SentenceKind::Summary, text);
            append(&mut sentences, summary);
        }
        if !sentences.is_empty()
            && let Some(ending) = self.find_ending(&all, can_go_on)
        {
            append(&mut sentences, ending);
        }
        sentences
    }

    /// Lists the events from a time on that have a sentence, unless that only repeats itself.
    pub fn list_news(self, start_ms: u32) -> Vec<News> {
        let mut all = Vec::new();
        for (index, played) in self.events.iter().enumerate() {
            if played.event.time_ms >= start_ms
                && !played.only_repeats(&self.events[..index])
                && let Some(text) = self.describe(index)
            {
                all.push(News {
                    event: index,
                    time_ms: played.event.time_ms,
                    text,
                });
            }
        }
        all
    }

    fn describe(self, event: usize) -> Option<String> {
        let (words, rules) = (self.play.words(), self.play.rules());
        let played = self.events[event].event;
        let idle = || describe_idle_arrival(words, rules, played).filter(|_| self.is_idle(event));
        describe_event(words, rules, played).or_else(idle)
    }

    /// Whether a message has been handled or refused without changing a register or a timer.
    fn is_idle(self, event: usize) -> bool {
        let played = &self.events[event];
        let (step, outcome) = (played.event.step, &played.event.outcome);
        let Some(Envelope { message, .. }) = &outcome.envelope else {
            return false;
        };
        let is_handled = match step {
            Step::Deliver(_) => {
                !outcome.lost && !is_queued_on_arrival(self.play.rules(), outcome.actor, message)
            }
            Step::Act(_) => true,
            _ => false,
        };
        let is_notice = self.play.program().crash == Some(message.name);
        is_handled
            && !is_notice
            && !self.picture.is_scripted()
            && played.changed.is_empty()
            && outcome.resets.is_empty()
    }

    /// Whether an event takes the place of an earlier one as the last word: it refuses a message
    /// that is no mere answer, or it loses the only one that the earlier event has sent.
    fn undoes(self, later: usize, earlier: Option<usize>) -> bool {
        let outcome = &self.events[later].event.outcome;
        let Some(envelope) = &outcome.envelope else {
            return false;
        };
        if outcome.lost {
            return earlier
                .is_some_and(|index| self.events[index].event.outcome.sent[..] == [envelope.id]);
        }
        let is_answer = self
            .events
            .iter()
            .map(|entry| &entry.event.outcome)
            .any(|cause| {
                let is_asked = cause
                    .envelope
                    .as_ref()
                    .is_some_and(|request| request.from == outcome.actor);
                is_asked && cause.sent.contains(&envelope.id)
            });
        self.is_idle(later) && !is_answer
    }

    /// Of all that an actor does at one moment, keeps what has a sign, or else its last change.
    fn keep_main_news(self, all: &[News]) -> Vec<News> {
        let moments = all.chunk_by(|one, next| {
            one.time_ms == next.time_ms && self.actor_of(one.event) == self.actor_of(next.event)
        });
        let rank = |news: &&News| {
            let is_visible = self.events[news.event].has_visible_effect(self.play);
            (news.text.starts_with(SIGNS), is_visible)
        };
        moments
            .filter_map(|moment| moment.iter().max_by_key(rank).cloned())
            .collect()
    }

    /// No click goes without a word, even if its rule is silent.
    fn tell_click(self, time_ms: u32, at_click: &[News]) -> Sentence {
        let Some(first) = at_click.first() else {
            let text = self.play.words().text("no_visible_change");
            return Sentence::new(time_ms, SentenceKind::Step, text);
        };

        let mut sentence = Sentence::about(first, SentenceKind::Step);
        for news in &at_click[1..] {
            let longer = format!("{} {}", sentence.text, news.text);
            if count_words(&longer) <= WORDS_MAX {
                sentence.text = longer;
            }
        }
        sentence
    }

    /// Returns how an event is told after the sentences so far, or `None` if it is not.
    fn classify(self, news: &News, so_far: &[Sentence]) -> Option<SentenceKind> {
        let wording = strip_numbers(&news.text);
        let is_new = so_far
            .iter()
            .all(|said| strip_numbers(&said.text) != wording);
        let Some(current) = so_far.last() else {
            return Some(SentenceKind::Step);
        };

        if is_new || self.is_reply(news.event) {
            // Where actors wait for clicks, one click is one step.
            let is_step = self.play.drive() != Drive::Step;
            return Some(if is_step {
                SentenceKind::Step
            } else {
                SentenceKind::Filler
            });
        }
        let is_read = news.time_ms >= current.time_ms + reading_ms(&current.text);
        let is_visible = self.events[news.event].has_visible_effect(self.play);
        // The second of three acknowledgements only adds to what the first has said.
        let is_echo = !is_visible && strip_numbers(&current.text) == wording;
        let is_outdated = !is_echo
            && current
                .event
                .is_some_and(|told| self.outdates(news.event, told));
        (is_outdated || (is_read && is_visible)).then_some(SentenceKind::Filler)
    }

    /// If a click has one result, its sentence stays, so that both can be read at rest.
    fn join_click_and_result(self, sentences: &mut [Sentence]) {
        if let [click, result] = sentences
            && self.play.drive() == Drive::Step
            && let Some((told, later)) = click.event.zip(result.event)
            && !self.outdates(later, told)
            && count_words(&click.text) + count_words(&result.text) <= WORDS_MAX
        {
            result.text = format!("{} {}", click.text, result.text);
            result.event = click.event;
        }
    }

    /// Counts the events that are told in full. After the last reply, a long rest is summed up.
    fn count_up_to_outcome(self, all: &[News]) -> usize {
        let Some(last_reply) = all.iter().rposition(|news| self.is_reply(news.event)) else {
            return all.len();
        };
        let rest = &all[last_reply + 1..];
        let is_long = rest.len() >= SUMMED_UP_MIN
            && rest[rest.len() - 1].time_ms - rest[0].time_ms >= SUMMED_UP_MS_MIN;
        if is_long { last_reply + 1 } else { all.len() }
    }

    /// Returns what has come of the run, unless it only waits for the next click.
    fn find_ending(self, all: &[News], can_go_on: bool) -> Option<Sentence> {
        let Narrator {
            play, recording, ..
        } = self;
        let world = &recording.timeline.world;
        let conclusion = find_conclusion(play, world);
        if can_go_on && !conclusion.as_ref().is_some_and(|found| found.is_final) {
            return None;
        }

        let time_ms = recording.end_ms() + 1;
        let limit = describe_reached_limit(play, recording.seed, &recording.timeline);
        if let Some(conclusion) = conclusion {
            let mut ending = Sentence::new(time_ms, SentenceKind::Ending, &conclusion.text);
            // That the losers have run out of tries would only cast doubt on a success.
            if conclusion.text.starts_with('✓') {
                ending.look = self.list_result_holders();
            } else {
                ending.note = limit;
            }
            return Some(ending);
        }

        let reason = limit.unwrap_or_else(|| play.words().text("nothing_more_happens").into());
        let notes = say_who_is_down(play, world).into_iter().chain([reason]);
        Some(Sentence {
            time_ms,
            note: Some(notes.collect::<Vec<_>>().join(" ")),
            ..self.find_last_true_sentence(all)
        })
    }

    /// Lists the actors that show the result of a run: the running ones of the role that has the
    /// protocol's `outcome`, and the clients that have a reply. Without the former, it lists none.
    fn list_result_holders(self) -> Vec<ActorId> {
        let (play, world) = (self.play, &self.recording.timeline.world);
        let role = play.program().outcome.map(|(role, _)| role);
        let holds_outcome = |actor: &ActorId| {
            Some(play.cluster().role_of(*actor)) == role
                && world.actors[*actor].alive
                && !self.picture.hides_role(play.roster().actor(*actor).role)
        };

        let mut holders: Vec<ActorId> = play.cluster().actors().filter(holds_outcome).collect();
        if !holders.is_empty() {
            let replies = (0..self.events.len()).filter(|event| self.is_reply(*event));
            holders.extend(replies.map(|event| self.actor_of(event)));
        }
        holders
    }

    /// Returns a reply or a success that is still true, or else the last change. Only the first two
    /// keep their sign, because any other may be beside the point. A later refusal or loss takes
    /// the place of any of these but a reply.
    fn find_last_true_sentence(self, all: &[News]) -> Sentence {
        // What an actor does at one moment has one sentence, which only later moments outdate.
        let all = self.keep_main_news(all);
        let is_still_true = |news: &&News| {
            let mut later = self.recording.n_events_at(news.time_ms)..self.events.len();
            later.all(|later| !self.outdates(later, news.event))
        };
        let mut still_true = all.iter().filter(is_still_true);
        let is_outcome = |news: &&News| self.is_reply(news.event) || news.text.starts_with('✓');
        let outcome = still_true.clone().rfind(is_outcome);
        let is_change = |news: &&News| {
            !self.is_idle(news.event) && self.events[news.event].has_visible_effect(self.play)
        };
        let best = outcome.or_else(|| still_true.clone().rfind(is_change));

        let earlier = best.map(|news| news.event);
        let undoing = all.iter().rfind(|news| {
            earlier.is_none_or(|index| index < news.event && !self.is_reply(index))
                && self.undoes(news.event, earlier)
        });
        if let (Some(outcome), None) = (outcome, undoing) {
            return Sentence::about(outcome, SentenceKind::Ending);
        }

        let Some(last) = undoing.or(best).or_else(|| still_true.next_back()) else {
            let text = self.play.words().text("no_visible_change");
            return Sentence::new(0, SentenceKind::Ending, text);
        };
        Sentence {
            text: last.text.trim_start_matches(SIGNS).trim().to_string(),
            ..Sentence::about(last, SentenceKind::Ending)
        }
    }

    /// Whether a message settles the request of a client that the reader can see: it changes the
    /// client, which asks nothing further. A monitor only listens, so it gets no replies.
    fn is_reply(self, event: usize) -> bool {
        let played = &self.events[event];
        let actor = self.actor_of(event);
        let is_client = World::is_outside_service(self.play.rules(), actor)
            && !self
                .picture
                .hides_role(self.play.roster().actor(actor).role);
        let has_arrived = played.event.outcome.envelope.is_some();
        let has_asked = self.recording.world_before(event).has_sent(actor);
        is_client
            && has_asked
            && has_arrived
            && !played.changed.is_empty()
            && played.sent.is_empty()
    }

    /// Whether a later event makes the sentence about an earlier one untrue of the picture. If the
    /// earlier one has changed nothing, as a refusal does, any change of its actor may.
    fn outdates(self, later: usize, earlier: usize) -> bool {
        let told = &self.events[earlier].changed;
        let mut changed = self.events[later].changed.iter();
        self.actor_of(later) == self.actor_of(earlier)
            && changed.any(|register| told.is_empty() || told.contains(register))
    }

    fn actor_of(self, event: usize) -> ActorId {
        self.events[event].event.outcome.actor
    }
}

impl Sentence {
    fn new(time_ms: u32, kind: SentenceKind, text: &str) -> Sentence {
        Sentence {
            time_ms,
            kind,
            text: text.to_string(),
            event: None,
            note: None,
            look: Vec::new(),
        }
    }

    fn about(news: &News, kind: SentenceKind) -> Sentence {
        Sentence {
            event: Some(news.event),
            ..Sentence::new(news.time_ms, kind, &news.text)
        }
    }
}

/// Returns how long a text has to be shown, in milliseconds. Chinese and Japanese have no spaces,
/// so each of their characters counts as a word.
pub(crate) fn reading_ms(text: &str) -> u32 {
    let ideographs = text
        .chars()
        .filter(|c| ('\u{3040}'..='\u{9fff}').contains(c));
    let n_words = count_words(text) + ideographs.count();
    SENTENCE_MS_MIN.max(WORD_MS * n_words as u32)
}

/// Adds a sentence at a millisecond of its own, so that the time alone says where a reader is.
fn append(sentences: &mut Vec<Sentence>, mut sentence: Sentence) {
    if let Some(last) = sentences.last() {
        sentence.time_ms = sentence.time_ms.max(last.time_ms + 1);
    }
    sentences.push(sentence);
}

fn count_words(text: &str) -> usize {
    text.split_whitespace().count()
}

fn strip_numbers(text: &str) -> String {
    text.replace(|letter: char| letter.is_ascii_digit(), "")
}

fn say_who_is_down(play: &Play, world: &World) -> Option<String> {
    let actors = play.cluster().actors();
    let names: Vec<String> = actors
        .filter(|actor| !world.actors[*actor].alive)
        .map(|actor| actor_display_name(play.program(), play.cluster(), actor))
        .collect();
    let key = match names.len() {
        0 => return None,
        1 => "is_down",
        _ => "are_down",
    };

    let who = play.words().join_with_and(names.into_iter());
    Some(capitalize_sentences(
        &play.words().format_text(key, &[("who", &who)]),
    ))
}
