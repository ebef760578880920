//! The AST of a protocol: names are not resolved yet, and types are not known yet.

use crate::claim::ClaimKind;
use serde::Serialize;
use std::ops::Range;

/// A name and its range in the source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ident {
    /// The name.
    pub text: String,
    /// Its range in the source.
    pub range: Range<usize>,
}

/// `@adopt`, `@cut off`: the label of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    /// Its name, without the `@`. The range includes it.
    pub name: Ident,
    /// Whether the line is disabled, unless a scene enables it.
    pub is_off: bool,
}

/// A whole protocol.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ast {
    /// `record entry(term, value)`.
    pub records: Vec<RecordNode>,
    /// `role proposer`, in order.
    pub roles: Vec<RoleNode>,
    /// `limit tries = 3`.
    pub limits: Vec<(Ident, i32)>,
    /// `invariant agreement`, `never decreases acceptor.highest`, in order.
    pub claims: Vec<ClaimNode>,
    /// `outcome learner.request`.
    pub outcome: Option<(Ident, Ident)>,
    /// The range of `channels keep order`, and its label.
    pub keeps_order: Option<(Range<usize>, Option<Label>)>,
    /// The range of `channels lose nothing`.
    pub loses_nothing: Option<Range<usize>>,
    /// `search every order of …`.
    pub searches: Vec<SearchNode>,
}

/// Named values that are stored and sent together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordNode {
    /// Its name.
    pub name: Ident,
    /// The names of its values.
    pub fields: Vec<Ident>,
}

/// The registers and rules that the actors of a role have in common.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoleNode {
    /// Its name in the singular: `acceptor`.
    pub name: Ident,
    /// Its name in the plural, if the text gives it.
    pub plural: Option<Ident>,
    /// Whether its actors are outside the service.
    pub outside: bool,
    /// Its registers.
    pub registers: Vec<RegisterNode>,
    /// Its rules, in the order written.
    pub rules: Vec<RuleNode>,
}

/// `highest = -1 durable "highest" @label`, `next[server] = 1`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegisterNode {
    /// Its name.
    pub name: Ident,
    /// If it is a table: the role whose actors each have an entry in it.
    pub table_role: Option<Ident>,
    /// Its initial value, or the initial value of each of its entries.
    pub initial: ExprNode,
    /// If it may begin with any of several values, `any of yes or no`: the set or list of these.
    pub any_of: Option<ExprNode>,
    /// The words that it may hold, if it holds words: `idle or preparing`.
    pub words: Vec<Ident>,
    /// Whether it survives a restart.
    pub durable: bool,
    /// How a picture shows it; if `None`, it is not shown.
    pub display: Option<Text>,
    /// The label of the word `durable`.
    pub label: Option<Label>,
    /// The range of its line.
    pub range: Range<usize>,
}

/// An `on` or an `action`, with its guards and statements.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleNode {
    /// The event that runs it.
    pub head: RuleHead,
    /// The conditions that must all hold.
    pub guards: Vec<GuardNode>,
    /// Its statements, in order.
    pub body: Vec<StatementNode>,
    /// The label of the whole rule.
    pub label: Option<Label>,
    /// The range of its first line.
    pub range: Range<usize>,
}

/// A time in milliseconds: a number, or the name of a limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Duration {
    /// `1500`
    Ms(i32),
    /// `patience`
    Limit(Ident),
}

/// The event that runs a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RuleHead {
    /// `on promise(s, voted, v) from a, queued`.
    Message {
        /// The message's name.
        name: Ident,
        /// Names for the values that it carries.
        parameters: Vec<Ident>,
        /// A name for its sender.
        from: Option<Ident>,
        /// Whether it waits until its receiver acts.
        queued: bool,
    },
    /// `action prepare`, `action help(n in others) by hand`.
    Action {
        /// The action's name.
        name: Ident,
        /// Its parameter, and the set or list from which that is chosen.
        parameter: Option<(Ident, ExprNode)>,
        /// Whether it happens only when a reader clicks the actor.
        by_hand: bool,
        /// The shortest and the longest wait.
        after: Option<[Duration; 2]>,
        /// Whether it is strongly fair: it happens in the end even if it is enabled only
        /// intermittently.
        fairly: bool,
    },
    /// `on crash of p`: a name for the actor that has crashed.
    Crash(Ident),
    /// `on restart`.
    Restart,
}

/// `when s > highest @fence`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GuardNode {
    /// The condition that must hold.
    pub condition: ExprNode,
    /// The label of this guard.
    pub label: Option<Label>,
    /// The range of its line.
    pub range: Range<usize>,
}

/// A statement in the body of a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatementNode {
    /// Its operation.
    pub kind: StatementKind,
    /// The label of the statement and of the lines below it.
    pub label: Option<Label>,
    /// The range of its line.
    pub range: Range<usize>,
}

/// The words that begin a statement, unless it begins with the name of a register.
pub const STATEMENT_KEYWORDS: [&str; 11] = [
    "add", "append", "cut", "drop", "else", "for", "if", "remove", "reset", "say", "send",
];

/// The kinds of statements.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StatementKind {
    /// `highest = s`, `next[f] = n`.
    Set(Target, ExprNode),
    /// `add a to prepared`.
    Add(ExprNode, Target),
    /// `append v to log`.
    Append(ExprNode, Target),
    /// `append each of entries to log`.
    AppendEach(ExprNode, Target),
    /// `drop first of queue`.
    DropFirst(Target),
    /// `remove a from prepared`.
    Remove(ExprNode, Target),
    /// `cut log to n`.
    Cut(Target, ExprNode),
    /// `send prepare(serial) to acceptors`, and the texts for the picture, which shows the first
    /// one whose condition holds.
    Send(
        Ident,
        Vec<ExprNode>,
        ExprNode,
        Vec<(Option<ExprNode>, Text)>,
    ),
    /// `if …`, `else`.
    If(ExprNode, Vec<StatementNode>, Vec<StatementNode>),
    /// `for f in others`.
    For(Ident, ExprNode, Vec<StatementNode>),
    /// `reset timeout`.
    Reset(Ident),
    /// `say "…"`, and the text after `timed as`, if there is one.
    Say(Text, Option<Text>),
}

/// The target of an assignment: a register, or one entry of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    /// The register.
    pub register: Ident,
    /// The index or key in its list or table, if only one entry changes.
    pub key: Option<ExprNode>,
}

/// A string literal with interpolated values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Text {
    /// Its parts in order.
    pub parts: Vec<TextPartNode>,
    /// Its range in the source, including the quotes.
    pub range: Range<usize>,
}

/// A part of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TextPartNode {
    /// Literal text.
    Words(String),
    /// `{serial}`.
    Value(ExprNode),
}

/// An expression and its range in the source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExprNode {
    /// The expression.
    pub kind: ExprKind,
    /// Its range in the source.
    pub range: Range<usize>,
}

/// The kinds of expressions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExprKind {
    /// `3`.
    Number(i32),
    /// `serial`, `self`, `acceptors`, `idle`.
    Name(String),
    /// `none`.
    None,
    /// `{}`, `{a, b}`.
    Set(Vec<ExprNode>),
    /// `[]`, `[1, 2]`.
    List(Vec<ExprNode>),
    /// `majority(acceptors)`, `client(v)`.
    Call(Ident, Vec<ExprNode>),
    /// `a.request`, `log[1].term`.
    Field(Box<ExprNode>, Ident),
    /// `v if voted > 0 else none`: the condition, then the values.
    Conditional(Box<ExprNode>, Box<ExprNode>, Box<ExprNode>),
    /// `log[2]`.
    Index(Box<ExprNode>, Box<ExprNode>),
    /// `not x`.
    Not(Box<ExprNode>),
    /// `-x`.
    Negative(Box<ExprNode>),
    /// `a + b`.
    Binary(Operator, Box<ExprNode>, Box<ExprNode>),
    /// `log from 2`.
    Suffix(Box<ExprNode>, Box<ExprNode>),
    /// `1 to 3`: only as the domain of a loop or a quantifier.
    Range(Box<ExprNode>, Box<ExprNode>),
    /// `any of 0 to 1`: a value that an action chooses, once or for each receiver of a message.
    AnyOf(Box<ExprNode>),
    /// `vote under way`, `vote(v) from a to b under way`.
    UnderWay(Box<MessagePattern>),
    /// `all a, b in learners: …`, `some c in clients, s in servers: …`, `count(a in votes: …)`,
    /// `sum(…)`, `{a in servers: …}`, `first(a in queue by …)`.
    Each(Quantifier, Vec<(Vec<Ident>, ExprNode)>, Box<ExprNode>),
}

/// A pattern for messages in flight, which binds names to their parts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessagePattern {
    /// The name of the messages.
    pub name: Ident,
    /// Names for the values that they carry, if any are given.
    pub carries: Option<Vec<Ident>>,
    /// A name for the sender.
    pub from: Option<Ident>,
    /// A name for the receiver.
    pub to: Option<Ident>,
}

/// The kind of a loop expression over a set, a list or the actors of a role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Quantifier {
    /// Whether something holds for all of them.
    All,
    /// Whether it holds for at least one.
    Some,
    /// For how many it holds.
    Count,
    /// The sum of their numbers.
    Sum,
    /// The set of the members for which it holds.
    Filter,
    /// The member with the smallest number; of several, the first one. `none` if there is nobody.
    First,
    /// The member with the largest number; of several, the last one. `none` if there is nobody.
    Last,
}

/// A binary operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Operator {
    Or,
    And,
    Equal,
    Unequal,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    In,
    Plus,
    Minus,
    Times,
    Divided,
    Remainder,
}

/// A property that a protocol claims of its runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClaimNode {
    /// Its kind.
    pub kind: ClaimKind,
    /// Its name. `never decreases acceptor.highest` has none.
    pub name: Option<Ident>,
    /// `eventually always`: from some point on, it holds for ever.
    pub lasts: bool,
    /// `for s in servers`: it is about each of these members.
    pub bindings: Bindings,
    /// `when …`: the states that it is about.
    pub when: Option<ExprNode>,
    /// The condition that holds, may happen or must happen; after `never`, the value that is
    /// watched.
    pub condition: ExprNode,
    /// `say "…"`: the sentence for a run that breaks or reaches it.
    pub say: Option<Text>,
}

/// Loop variables, and the sets or lists that they range over: `s in servers, i in 1 to 3`.
pub type Bindings = Vec<(Vec<Ident>, ExprNode)>;

/// The runs that a search covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Runs<Count> {
    /// `every order`: anything that can happen next may happen next.
    Every,
    /// `1000 orders`: this many random ones.
    Orders(Count),
    /// `1000 runs`: this many runs on a clock.
    Timed(Count),
}

/// `search every order of 2 proposers, 3 acceptors, tries 1, crashes`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchNode {
    /// The runs that it covers.
    pub runs: Runs<i32>,
    /// `3 acceptors`.
    pub cast: Vec<(i32, Ident)>,
    /// `tries 1`.
    pub limits: Vec<(Ident, i32)>,
    /// `crashes`: actors may crash and restart.
    pub crashes: bool,
    /// `duplicates`: messages may arrive again.
    pub duplicates: bool,
    /// `losses`: where channels keep order, a message may get lost while those behind it still
    /// arrive.
    pub losses: bool,
    /// `fair losses`: a message that is sent again and again arrives in the end.
    pub fair_losses: bool,
    /// `partitions`: on a clock, actors may be isolated and healed.
    pub partitions: bool,
    /// `3 messages per channel`.
    pub per_channel: Option<i32>,
    /// The range of its line.
    pub range: Range<usize>,
}
