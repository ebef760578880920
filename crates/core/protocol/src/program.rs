//! A checked protocol: every name is resolved to an index, and all types are consistent.
//!
//! This is what runs: the build evaluates it, searches use it, and the page receives it as JSON.
//!
//! Search results are cached under a key that contains the same JSON, without the texts that
//! [`crate::ablation::without_display_texts`] removes. So the names of fields and variants are a
//! stored format, and a new field changes every key unless it is skipped while it has its default.

use crate::ast::{Ast, Operator, Quantifier, Runs};
use crate::claim::{ClaimKind, ClaimScope, Never};
use crate::phrases::Phrases;
use crate::value::Value;
use diagnostic::{Source, Span};
use serde::{Deserialize, Serialize, Serializer};
use std::ops::{IndexMut, Range};
use std::sync::Arc;

// They are parts of `Expr`, but are defined next to the table that describes them.
pub use crate::builtin::{BinaryFunction, Function};

/// A place where the name of a role stands for its only actor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SoleActorUse {
    /// The role.
    pub role: RoleId,
    /// The range of its name in the source.
    pub range: Range<usize>,
}

/// A whole protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Program {
    /// The source that it was compiled from.
    #[serde(skip)]
    pub source: Arc<Source>,
    /// Its AST, to which the conditions of scenes are added.
    #[serde(skip)]
    pub ast: Arc<Ast>,
    /// The template with which sentences join two things: `{first} and {last}`.
    #[serde(skip)]
    pub and_template: String,
    /// The parts of the sentences for rules that have none.
    #[serde(skip)]
    pub phrases: Arc<Phrases>,
    /// All words that registers hold.
    pub words: Vec<String>,
    /// Their translations, if the deck is in another language than the protocol. Otherwise empty.
    #[serde(skip)]
    pub translated_words: Vec<String>,
    /// What pictures write for a register without a value, if not a dash.
    #[serde(skip)]
    pub none_name: Option<String>,
    /// The places where the name of a role stands for its only actor.
    #[serde(skip)]
    pub sole_actor_uses: Vec<SoleActorUse>,
    /// The number of actors of each role, if this is the program of a scene. Otherwise empty.
    #[serde(skip)]
    pub scene_cast: Vec<u8>,
    /// Whether Synod has written it for a story, so that the names of its actions mean nothing.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub generated: bool,
    /// The roles, in the order written.
    pub roles: Vec<Role>,
    /// The records.
    pub records: Vec<Record>,
    /// The names of the messages.
    pub messages: Vec<String>,
    /// For each message, the names that its first rule gives to its values.
    #[serde(skip)]
    pub message_parameter_names: Vec<Vec<String>>,
    /// The message that notifies an actor of a crash, if there is a rule `on crash of p`. An actor
    /// gets it from itself, because a failure detector is a part of each actor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub crash: Option<MessageId>,
    /// Named numbers, which a search can set to other values.
    pub limits: Vec<(String, i32)>,
    /// Its claims, in source order.
    #[serde(flatten, serialize_with = "serialize_claims")]
    pub claims: Vec<Claim>,
    /// The role and the register that say how a run ended.
    pub outcome: Option<(RoleId, RegisterId)>,
    /// Whether this register may hold actors, so that their names are part of search results.
    #[serde(skip)]
    pub outcome_has_names: bool,
    /// The span of the line `channels keep order`, if there is one: then messages from one actor to
    /// another arrive in the order in which they were sent.
    #[serde(serialize_with = "serialize_is_some")]
    pub order: Option<Span>,
    /// The label of that line.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order_label: Option<LabelId>,
    /// Whether there is a line `channels lose nothing`: then every message arrives, unless its
    /// receiver is down.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub loses_nothing: bool,
    /// The searches that `synod verify` runs.
    #[serde(skip)]
    pub searches: Vec<Search>,
    /// The labels, without `@`. A label may belong to several lines.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub labels: Vec<String>,
    /// The labels of lines that are `off`: only some scenes have these lines.
    #[serde(skip)]
    pub off_labels: Vec<LabelId>,
}

/// Named values that are stored and sent together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Record {
    /// Its name.
    pub name: String,
    /// The names of its values.
    pub fields: Vec<String>,
}

/// The index of a role in a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct RoleId(pub u8);

/// The index of a message in a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct MessageId(pub u8);

/// The index of a register in its role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct RegisterId(pub u8);

impl IndexMut<RegisterId> for Vec<Value> {
    fn index_mut(&mut self, register: RegisterId) -> &mut Value {
        &mut self[usize::from(register.0)]
    }
}

/// Implements `Index` for pairs of an ID and a collection, so that an ID cannot index anything
/// else.
macro_rules! index {
    ($($position:ty => $all:ty: $one:ty),+ $(,)?) => {$(
        impl std::ops::Index<$position> for $all {
            type Output = $one;

            #[inline]
            fn index(&self, position: $position) -> &$one {
                &self[usize::from(position.0)]
            }
        }
    )+};
}
pub(crate) use index;

index! {
    RoleId => Vec<Role>: Role,
    MessageId => Vec<String>: String,
    RegisterId => Vec<Register>: Register,
    RegisterId => [Value]: Value,
    RegisterId => Vec<Value>: Value,
    ClaimId => Vec<Claim>: Claim,
}

/// The index of a label in a program.
pub type LabelId = u8;

/// The registers and rules that the actors of a role have in common.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Role {
    /// Its name in the singular.
    pub name: String,
    /// Its name in the plural.
    pub plural: String,
    /// The display names that the deck gives to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub called: Option<RoleName>,
    /// Whether its actors are outside the service, so that they neither crash nor are isolated.
    pub outside: bool,
    /// Its registers.
    pub registers: Vec<Register>,
    /// Its rules, in the order written.
    pub rules: Vec<Rule>,
}

/// The name that a deck gives to a role: any text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct RoleName {
    /// The name of one actor: `Käufer`.
    pub one: String,
    /// The name of several.
    pub many: String,
    /// The names of individual actors, in order. Later actors may have none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<String>,
}

impl RoleName {
    /// Returns the name of the actor with this number, counted from 1, if it has one of its own.
    pub fn actor_name(&self, number: u8) -> Option<&str> {
        self.names
            .get(usize::from(number).checked_sub(1)?)
            .map(String::as_str)
    }
}

/// A state variable of an actor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Register {
    /// Its name.
    pub name: String,
    /// Its initial value.
    pub first: Expr,
    /// Whether it survives a restart.
    pub durable: bool,
    /// How a picture shows it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shown: Option<RegisterText>,
    /// The label of the word `durable`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<LabelId>,
    /// Whether it is declared never to decrease.
    pub never_decreases: bool,
    /// Its range in the source.
    #[serde(skip)]
    pub range: Range<usize>,
}

/// How a picture shows a register.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct RegisterText {
    /// Its name in the picture.
    pub name: String,
    /// The text instead of the value; if it is empty, the value itself is shown.
    pub value: Vec<TextPart>,
}

/// A rule: its trigger, its guards and its statements.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Rule {
    /// The event that runs it.
    pub trigger: Trigger,
    /// The source names of its locals: the values of the message, and the sender if it is named.
    #[serde(skip)]
    pub locals: Vec<String>,
    /// The conditions that must all hold.
    pub guards: Vec<Guard>,
    /// Its statements, in order.
    pub body: Vec<Statement>,
    /// Whether it is an action that reads the registers of other actors.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub looks: bool,
    /// The label of the whole rule.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<LabelId>,
    /// The range of its first line.
    #[serde(skip)]
    pub range: Range<usize>,
}

/// The event that runs a rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Trigger {
    /// A message arrives. Its values are the first locals of the rule, followed by its sender.
    Message {
        /// The name of the message.
        message: MessageId,
        /// How many values it carries.
        carries: u8,
        /// Whether it waits until its receiver acts.
        queued: bool,
    },
    /// The actor acts on its own while the guards hold.
    Action {
        /// Its name.
        name: String,
        /// Whether it happens only when a reader clicks the actor.
        by_hand: bool,
        /// The shortest and the longest wait.
        after: Option<[Duration; 2]>,
        /// Whether it is strongly fair: it happens in the end even if it is enabled only
        /// intermittently.
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        fairly: bool,
        /// If it has a parameter, which is its first local: the set or list from which that is
        /// chosen.
        #[serde(skip_serializing_if = "Option::is_none")]
        choices: Option<Expr>,
        /// The register whose initial value it chooses, as in `vote = any of yes or no`. Such an
        /// action is not a step of the protocol, and is possible only before its actor does
        /// anything.
        #[serde(skip_serializing_if = "Option::is_none")]
        begins: Option<RegisterId>,
    },
    /// The actor restarts after a crash.
    Restart,
}

/// A length of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Duration {
    /// In milliseconds.
    Ms(u32),
    /// As many milliseconds as a limit says.
    Limit {
        /// The index of the limit.
        limit: u8,
    },
}

impl Duration {
    /// Returns the duration in milliseconds, given the values of all limits. It is never 0.
    pub fn to_millis(self, limits: &[i32]) -> u32 {
        match self {
            Duration::Ms(ms) => ms,
            Duration::Limit { limit } => limits[usize::from(limit)].max(1).unsigned_abs(),
        }
    }
}

/// A condition of a rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Guard {
    /// The condition that must hold.
    pub condition: Expr,
    /// Its label.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<LabelId>,
    /// Its range in the source.
    #[serde(skip)]
    pub range: Range<usize>,
}

/// A statement in the body of a rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Statement {
    /// Its operation.
    pub does: Instruction,
    /// The label of the statement and of the lines below it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<LabelId>,
    /// For a `say` with `timed as`: the earlier sentence, which still sets the pace of generated
    /// stories. It is empty if the rule used to say nothing here.
    #[serde(skip)]
    pub timed_as: Option<Vec<TextPart>>,
    /// Its range in the source.
    #[serde(skip)]
    pub range: Range<usize>,
}

/// The kinds of statements.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Instruction {
    /// Sets a register to a value. Statements that change a part of a register, such as `append`,
    /// become this one, with the complete new value.
    Set(RegisterId, Expr),
    /// Sends a message to an actor or to each member of a set. The picture shows the first of these
    /// texts whose condition holds; if there is none, it shows everything that the message carries.
    Send(
        MessageId,
        Vec<Expr>,
        Expr,
        #[serde(skip_serializing_if = "Vec::is_empty")] Vec<(Expr, Vec<TextPart>)>,
    ),
    /// Runs one of two blocks.
    If(Expr, Vec<Statement>, Vec<Statement>),
    /// Runs a block for each member of a set or a list, in order. The fields are the index of the
    /// loop variable among the locals, its name, the set or list, and the block.
    For(u8, #[serde(skip)] String, Expr, Vec<Statement>),
    /// Restarts the timer of the action with this index among the rules.
    Reset(u8),
    /// The sentence that describes what happens.
    Say(Vec<TextPart>),
}

/// A part of a text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum TextPart {
    /// Literal text.
    Words(String),
    /// An interpolated value.
    Value(Expr),
}

/// An expression.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Expr {
    /// A constant.
    Value(Value),
    /// A register of the actor.
    Register(RegisterId),
    /// A value from the message, or a quantified value.
    Local(u8),
    /// The actor itself.
    Me,
    /// All actors of a role.
    Everyone(RoleId),
    /// A named number.
    Limit(u8),
    /// A function of one value.
    Function(Function, Box<Expr>),
    /// A function of two values.
    BinaryFunction(BinaryFunction, Box<Expr>, Box<Expr>),
    /// The first of two values if a condition holds, otherwise the second.
    Conditional(Box<Expr>, Box<Expr>, Box<Expr>),
    /// A record: the index of its type in the program, and its values.
    Record(u8, Vec<Expr>),
    /// A field of a record: the record, the index of its type, and the index of the field. A field
    /// of `none` is `none`.
    Field(Box<Expr>, u8, u8),
    /// A table with an entry for each actor of a role, all with this value.
    Table(RoleId, Box<Expr>),
    /// A copy of a table or a list in which the entry at a key has another value. A list that is
    /// too short is padded with `none`.
    Put(Box<Expr>, Box<Expr>, Box<Expr>),
    /// The actor of a role with this number.
    Actor(RoleId, Box<Expr>),
    /// Logical negation.
    Not(Box<Expr>),
    /// Arithmetic negation.
    Negative(Box<Expr>),
    /// A binary operation.
    Binary(Operator, Box<Expr>, Box<Expr>),
    /// A register of an actor of a role; only in claims, and in actions that look at others.
    RegisterOf(Box<Expr>, RoleId, RegisterId),
    /// The messages of this name that are under way, as a list of records; only in claims.
    UnderWay(MessageId),
    /// A field of such a record: a value of the message or, after these, its sender and its
    /// receiver.
    Carried(Box<Expr>, MessageId, u8),
    /// A quantifier, count or sum over a set or a list: the index of the first local, the source
    /// names of the locals, the set or list, and the body.
    Each(Quantifier, u8, Vec<String>, Box<Expr>, Box<Expr>),
}

impl Function {
    /// Builds the expression that applies this function to an argument.
    pub fn call(self, argument: Expr) -> Expr {
        Expr::Function(self, Box::new(argument))
    }
}

impl BinaryFunction {
    /// Builds the expression that applies this function to two arguments.
    pub fn call(self, first: Expr, second: Expr) -> Expr {
        Expr::BinaryFunction(self, Box::new(first), Box::new(second))
    }
}

/// The index of a claim in a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ClaimId(pub usize);

/// A property that a protocol claims of its runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    /// Its kind.
    pub kind: ClaimKind,
    /// Its name or, if it is about a register, that register: `acceptor.highest`.
    pub name: String,
    /// Whether it is `eventually always`: the condition must hold for ever from some point on.
    pub lasts: bool,
    /// The line `when …`: it applies only to states in which this holds.
    pub when: Option<Condition>,
    /// The condition that holds, may happen or must happen; after `never`, the value that is
    /// watched.
    pub condition: Condition,
    /// The register of each actor of a role, if it is about nothing else. Searches check this on
    /// the step of one actor, whatever the others do.
    pub register: Option<(RoleId, RegisterId)>,
    /// The sentence for a run that breaks or reaches it, with the names of the actors involved;
    /// empty if it has none.
    pub say: Vec<TextPart>,
    /// The span of its name.
    pub span: Span,
}

/// A condition or a value in a claim, for each member that the claim names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition {
    /// The expression, inside one [`Expr::Each`] for each set of names, the first outermost. These
    /// sets do not depend on registers.
    pub body: Expr,
    /// The number of these [`Expr::Each`].
    pub depth: usize,
    /// Where a runtime error in it is reported: at the name of the claim.
    pub range: Range<usize>,
}

/// A search with a given cast.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Search {
    /// The runs that it covers.
    pub runs: Runs<u32>,
    /// The number of actors of each role, in the order of the program.
    pub cast: Vec<u8>,
    /// The limits, in the order of the program.
    pub limits: Vec<i32>,
    /// Whether actors may crash and restart.
    pub crashes: bool,
    /// Whether messages may arrive again.
    pub duplicates: bool,
    /// Whether messages may get lost, where that makes a difference: because channels keep order,
    /// and those behind it still arrive, or because a claim asks what is under way.
    pub losses: bool,
    /// Whether some of these messages arrive if they are sent again and again. This only matters
    /// for what must eventually happen.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub fair_losses: bool,
    /// Whether actors may be isolated for a while; only for runs on a clock.
    pub partitions: bool,
    /// The maximum number of states, if it is given.
    pub states: Option<u32>,
    /// The maximum number of actions by hand in a run, if it is given.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub clicks: Option<u16>,
    /// The maximum number of messages that are under way from one actor to another, if it is given.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub per_channel: Option<u16>,
    /// Its span in the source.
    #[serde(skip)]
    pub span: Span,
}

impl Program {
    /// Returns the index of a claim within the JSON list for its kind.
    pub fn claim_index_in_json(&self, id: ClaimId) -> usize {
        let list = claim_list_index_in_json(&self.claims[id].kind);
        self.claims[..id.0]
            .iter()
            .filter(|claim| claim_list_index_in_json(&claim.kind) == list)
            .count()
    }
}

/// Returns the index of the field of [`ClaimLists`] that holds claims of this kind.
fn claim_list_index_in_json(kind: &ClaimKind) -> u8 {
    match kind {
        ClaimKind::Invariant | ClaimKind::Goal | ClaimKind::Judge { .. } => 0,
        ClaimKind::Possible => 1,
        ClaimKind::Eventually => 2,
        ClaimKind::Never(_) => 3,
    }
}

/// The claims of a program as they are serialized: one list for each way of checking them. Search
/// results are cached under a hash of this JSON, so its shape must not change.
#[derive(Default, Serialize)]
struct ClaimLists<'a> {
    claims: Vec<ClaimJson<'a>>,
    possibles: Vec<FutureJson<ClaimJson<'a>>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    eventuallys: Vec<FutureJson<ValueJson<'a>>>,
    step_invariants: Vec<StepsJson<'a>>,
}

#[derive(Serialize)]
struct ClaimJson<'a> {
    kind: KindJson,
    name: &'a str,
    body: &'a Expr,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    say: &'a [TextPart],
}

#[derive(Serialize)]
enum KindJson {
    Invariant,
    Goal,
    // Serializes as `"Judge": []`. The texts of a judge cannot change the result of a search, so
    // they stay out of the key.
    Judge([(); 0]),
}

#[derive(Serialize)]
struct FutureJson<T> {
    condition: Option<T>,
    goal: T,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    lasts: bool,
}

#[derive(Serialize)]
struct StepsJson<'a> {
    never: Never,
    of: WatchedJson<'a>,
}

#[derive(Serialize)]
enum WatchedJson<'a> {
    Register(RoleId, RegisterId),
    Value(ValueJson<'a>),
}

#[derive(Serialize)]
struct ValueJson<'a> {
    claim: ClaimJson<'a>,
    depth: usize,
}

impl Claim {
    fn to_json<'a>(&'a self, kind: KindJson, condition: &'a Condition) -> ClaimJson<'a> {
        ClaimJson {
            kind,
            name: &self.name,
            body: &condition.body,
            say: &self.say,
        }
    }

    fn to_json_with_loop_depth<'a>(&'a self, condition: &'a Condition) -> ValueJson<'a> {
        ValueJson {
            claim: self.to_json(KindJson::Invariant, condition),
            depth: condition.depth,
        }
    }
}

/// Serializes claims as [`ClaimLists`].
fn serialize_claims<S: Serializer>(claims: &[Claim], serializer: S) -> Result<S::Ok, S::Error> {
    let mut lists = ClaimLists::default();

    for claim in claims {
        let Claim {
            when, condition, ..
        } = claim;

        match &claim.kind {
            ClaimKind::Invariant => {
                let claim = claim.to_json(KindJson::Invariant, condition);
                lists.claims.push(claim);
            }
            ClaimKind::Goal => lists.claims.push(claim.to_json(KindJson::Goal, condition)),
            ClaimKind::Judge { .. } => {
                let claim = claim.to_json(KindJson::Judge([]), condition);
                lists.claims.push(claim);
            }

            ClaimKind::Possible => lists.possibles.push(FutureJson {
                condition: when
                    .as_ref()
                    .map(|when| claim.to_json(KindJson::Goal, when)),
                goal: claim.to_json(KindJson::Goal, condition),
                lasts: false,
            }),
            ClaimKind::Eventually => lists.eventuallys.push(FutureJson {
                condition: when
                    .as_ref()
                    .map(|when| claim.to_json_with_loop_depth(when)),
                goal: claim.to_json_with_loop_depth(condition),
                lasts: claim.lasts,
            }),
            ClaimKind::Never(never) => lists.step_invariants.push(StepsJson {
                never: *never,
                of: match claim.register {
                    Some((role, register)) => WatchedJson::Register(role, register),
                    None => WatchedJson::Value(claim.to_json_with_loop_depth(condition)),
                },
            }),
        }
    }

    lists.serialize(serializer)
}

/// Serializes only whether there is a span, so that moving a line does not invalidate the cache.
fn serialize_is_some<S: Serializer>(span: &Option<Span>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_bool(span.is_some())
}

impl Claim {
    /// Returns whether it must hold in every state.
    pub fn is_invariant(&self) -> bool {
        self.kind == ClaimKind::Invariant
    }

    /// Returns the change that it forbids, if it is a `never` claim.
    pub fn forbidden_change(&self) -> Option<Never> {
        if let ClaimKind::Never(never) = self.kind {
            Some(never)
        } else {
            None
        }
    }

    /// Returns whether it is a `never` claim about a computed value, and not about a single
    /// register.
    pub fn is_never_claim_on_expression(&self) -> bool {
        self.forbidden_change().is_some() && self.register.is_none()
    }

    /// Returns the `when` condition, if there is one, and then the main condition.
    pub fn conditions(&self) -> impl Iterator<Item = &Condition> {
        self.when.iter().chain([&self.condition])
    }
}

impl Register {
    /// Returns its label in the picture, or `None` if the picture does not show it.
    pub fn picture_label(&self) -> Option<&str> {
        let RegisterText { name, .. } = self.shown.as_ref()?;
        Some(if name.is_empty() { &self.name } else { name })
    }

    /// Returns its name for readers: the label in the picture if that labels the plain value, and
    /// otherwise its name in the source.
    pub fn display_name(&self) -> &str {
        let shown = self
            .shown
            .as_ref()
            .filter(|text| text.value.is_empty() && !text.name.is_empty());
        shown.map_or(&self.name, |shown| &shown.name)
    }
}

impl Role {
    /// Returns the name that readers see, in the singular.
    pub fn display_name(&self) -> &str {
        self.called.as_ref().map_or(&self.name, |names| &names.one)
    }

    /// Returns the name that readers see, in the plural.
    pub fn display_plural(&self) -> &str {
        self.called
            .as_ref()
            .map_or(&self.plural, |names| &names.many)
    }

    /// Returns whether its actors read the registers of others.
    pub fn reads_other_actors(&self) -> bool {
        self.rules.iter().any(|rule| rule.looks)
    }

    /// Returns whether its actors do something when they are clicked.
    pub fn has_click_action(&self) -> bool {
        self.rules.iter().any(Rule::is_click_action)
    }

    /// Returns whether a reader who clicks an actor may have to choose an action or a parameter.
    pub fn has_click_choices(&self) -> bool {
        let by_hand = self
            .rules
            .iter()
            .filter(|rule| rule.is_click_action())
            .count();
        by_hand > 1
            || self
                .rules
                .iter()
                .any(|rule| rule.parameter_domain().is_some())
    }
}

impl Rule {
    /// Returns whether it is an action that happens when its actor is clicked.
    pub fn is_click_action(&self) -> bool {
        matches!(
            self.trigger,
            Trigger::Action {
                by_hand: true,
                begins: None,
                ..
            }
        )
    }
}

impl Program {
    /// Returns the role with this name.
    pub fn find_role(&self, name: &str) -> Option<RoleId> {
        self.role_ids().find(|role| self.roles[*role].name == name)
    }

    /// Returns the IDs of all roles.
    pub fn role_ids(&self) -> impl Iterator<Item = RoleId> + use<> {
        (0..).take(self.roles.len()).map(RoleId)
    }

    /// Returns the label with this name.
    pub fn find_label(&self, name: &str) -> Option<LabelId> {
        let index = self.labels.iter().position(|label| label == name)?;
        u8::try_from(index).ok()
    }

    /// Returns the claims with their IDs.
    pub fn claims_with_ids(&self) -> impl Iterator<Item = (ClaimId, &Claim)> + Clone {
        self.claims
            .iter()
            .enumerate()
            .map(|(index, claim)| (ClaimId(index), claim))
    }

    /// Returns the claims of this kind with their IDs.
    pub fn claims_of_kind(&self, kind: &ClaimKind) -> impl Iterator<Item = (ClaimId, &Claim)> {
        self.claims_with_ids()
            .filter(move |(_, claim)| claim.kind == *kind)
    }

    /// Returns whether it has a claim of this kind.
    pub fn has_claim_of_kind(&self, kind: &ClaimKind) -> bool {
        self.claims_of_kind(kind).next().is_some()
    }

    /// Returns the claims that searches evaluate: all except those that only the picture shows, and
    /// those about a single register.
    pub fn claims_evaluated_in_search(&self) -> impl Iterator<Item = &Claim> {
        self.claims.iter().filter(|claim| {
            claim.kind.evaluation_scope() != ClaimScope::Nothing && claim.register.is_none()
        })
    }

    /// Returns whether messages from one actor to another arrive in the order in which they were
    /// sent.
    pub fn has_fifo_channels(&self) -> bool {
        self.order.is_some()
    }

    /// Returns why messages cannot be duplicated, if that is so, and what an author could remove to
    /// allow it. For the same reason, a loss makes a difference, so it must be asked for.
    pub fn why_duplicates_are_impossible(&self) -> Option<(&'static str, &'static str)> {
        if self.has_fifo_channels() {
            Some(("channels keep order", "`channels keep order`"))
        } else if self.loses_nothing {
            Some(("channels lose nothing", "`channels lose nothing`"))
        } else if self.queried_in_flight_message_mask() != 0 {
            Some(("a claim uses `under way`", "that claim"))
        } else {
            None
        }
    }

    /// Returns the rules of all roles.
    pub fn rules(&self) -> impl Iterator<Item = &Rule> + Clone {
        self.roles.iter().flat_map(|role| &role.rules)
    }

    /// Returns whether any search limits the number of clicks.
    pub fn has_click_limit(&self) -> bool {
        self.searches.iter().any(|search| search.clicks.is_some())
    }

    /// Returns whether a crashed actor stays down in a search, as where textbooks assume a perfect
    /// failure detector: there is a rule `on crash of`, but none for a restart.
    pub fn is_crash_stop(&self) -> bool {
        self.crash.is_some() && !self.rules().any(|rule| rule.trigger == Trigger::Restart)
    }

    /// Returns the claim with this name.
    pub fn find_claim(&self, name: &str) -> Option<ClaimId> {
        self.claims
            .iter()
            .position(|claim| claim.name == name)
            .map(ClaimId)
    }
}
