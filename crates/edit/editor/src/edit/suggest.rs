//! Generates conditions that hold for selected values of a world, each with an English description.
//!
//! The same values can be described in several ways: "replica 1 has balance 110", or "two replicas
//! differ in balance". A condition is a conjunction of facts about one value or about two.
//! It is stated for exactly the selected actors, for some actors, or for all actors of a role.

use crate::edit::template::Template;
use diagnostic::with_article;
use protocol::format;
use protocol::program::{RegisterId, RoleId};
use protocol::value::{ActorId, Value, actors_in_set};
use serde::{Deserialize, Serialize};
use simulation::world::{Rules, World};
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// With several values, only this many facts about each are used. Each combination uses the facts
/// of the same rank, because all mixtures would be exponentially many.
const RANKS_MAX: usize = 4;
/// The maximum number of values that are all compared with each other.
const COMPARED_MAX: usize = 4;
/// The maximum number of members of a list or set that get a fact of their own.
const MEMBERS_MAX: usize = 3;

/// A condition in the protocol language, with its description.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Condition {
    /// Its meaning in plain English.
    pub description: String,
    /// The same for the `say` line of a claim, in which `{a}` names a bound actor.
    pub say: String,
    /// Its source code.
    pub expression: String,
    /// The source code of its negation.
    pub negation: String,
}

/// Conditions about the same values. Each list has the most likely one first.
#[derive(Debug, Default)]
pub struct Suggestions {
    /// Those about all actors of a role.
    pub universal: Vec<Condition>,
    /// Those about any actors of the selected roles.
    pub existential: Vec<Condition>,
    /// Those about exactly the selected actors.
    pub specific: Vec<Condition>,
}

/// Generates conditions about these values of `world`. `initial` is the protocol's first world.
pub fn generate_conditions(
    rules: Rules<'_>,
    initial: &World,
    world: &World,
    values: &[(ActorId, RegisterId)],
) -> Suggestions {
    if values.is_empty() {
        return Suggestions::default();
    }
    let mut actors: Vec<ActorId> = values.iter().map(|(actor, _)| *actor).collect();
    // Unlike sorting, this keeps the order of selection, in which descriptions name the actors.
    let mut seen = BTreeSet::new();
    actors.retain(|actor| seen.insert(*actor));

    let values = values.iter().map(|(actor, register)| SelectedValue {
        actor: actors.iter().position(|other| other == actor).unwrap_or(0),
        register: &rules.role(*actor).registers[*register].name,
        label: rules.role(*actor).registers[*register].display_name(),
        value: &world.actors[*actor].registers[*register],
        initial: &initial.actors[*actor].registers[*register],
    });
    let selection = ValueSelection {
        rules,
        values: values.collect(),
        actors,
    };

    let combinations = selection.list_fact_combinations();
    Suggestions {
        universal: selection.universal_conditions(),
        existential: combinations
            .iter()
            .filter_map(|facts| selection.existential_condition(facts))
            .collect(),
        specific: combinations
            .iter()
            .map(|facts| selection.condition_for_selected_actors(facts))
            .collect(),
    }
}

impl Condition {
    /// Returns the condition that both hold.
    pub fn conjoin(&self, other: &Condition) -> Condition {
        Condition {
            description: format!("{}, and {}", self.description, other.description),
            say: format!("{}, and {}", self.say, other.say),
            expression: format!("{} and {}", self.expression, other.expression),
            negation: format!("{} or {}", self.negation, other.negation),
        }
    }

    /// Creates a condition whose description names no bound actor.
    fn new(description: String, expression: String, negation: String) -> Condition {
        Condition {
            say: description.clone(),
            description,
            expression,
            negation,
        }
    }
}

/// Something that is true of one value, or of two.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Fact {
    statement: Statement,
    /// The statement is true if all of these are.
    comparisons: Vec<Comparison>,
}

/// A fact in English. Its form decides how it can be merged with others.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Statement {
    /// `ACTOR has PROPERTY`, where the property mentions no actor.
    Has { actor: usize, property: String },
    /// `ACTOR and ACTOR PREDICATE`.
    Pair {
        actors: [usize; 2],
        predicate: Template,
    },
    /// Any other sentence.
    Other(Template),
}

/// Two operands and their relation: `ACTOR.balance = 110`.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Comparison {
    left: Template,
    relation: Relation,
    right: Template,
}

/// A relation of the protocol language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Relation {
    Equal,
    NotEqual,
    Less,
    AtLeast,
    Greater,
    AtMost,
    In,
    NotIn,
    Agree,
    Disagree,
}

/// A value that the author has selected.
struct SelectedValue<'w> {
    /// The index of its actor in [`ValueSelection::actors`].
    actor: usize,
    /// The name of its register.
    register: &'w str,
    /// The name of that register in the picture.
    label: &'w str,
    value: &'w Value,
    /// The value of the register in the protocol's first world.
    initial: &'w Value,
}

/// The selected values, and their actors in the order of selection.
struct ValueSelection<'w> {
    rules: Rules<'w>,
    actors: Vec<ActorId>,
    values: Vec<SelectedValue<'w>>,
}

impl Statement {
    fn to_template(&self) -> Template {
        let actor = Template::from_actor;
        match self {
            Statement::Has {
                actor: index,
                property,
            } => actor(*index) + " has " + property.as_str(),
            Statement::Pair { actors, predicate } => {
                actor(actors[0]) + " and " + &actor(actors[1]) + " " + predicate
            }
            Statement::Other(sentence) => sentence.clone(),
        }
    }

    fn as_property(&self) -> Option<&str> {
        match self {
            Statement::Has { property, .. } => Some(property),
            _ => None,
        }
    }
}

impl Comparison {
    fn new(left: Template, relation: Relation, right: Template) -> Comparison {
        Comparison {
            left,
            relation,
            right,
        }
    }
}

impl Relation {
    fn negate(self) -> Relation {
        match self {
            Relation::Equal => Relation::NotEqual,
            Relation::NotEqual => Relation::Equal,
            Relation::Less => Relation::AtLeast,
            Relation::AtLeast => Relation::Less,
            Relation::Greater => Relation::AtMost,
            Relation::AtMost => Relation::Greater,
            Relation::In => Relation::NotIn,
            Relation::NotIn => Relation::In,
            Relation::Agree => Relation::Disagree,
            Relation::Disagree => Relation::Agree,
        }
    }

    fn to_source(self, left: &str, right: &str) -> String {
        match self {
            Relation::Equal => format!("{left} = {right}"),
            Relation::NotEqual => format!("{left} != {right}"),
            Relation::Less => format!("{left} < {right}"),
            Relation::AtLeast => format!("{left} >= {right}"),
            Relation::Greater => format!("{left} > {right}"),
            Relation::AtMost => format!("{left} <= {right}"),
            Relation::In => format!("{left} in {right}"),
            Relation::NotIn => format!("not {left} in {right}"),
            Relation::Agree => format!("agree({left}, {right})"),
            Relation::Disagree => format!("not agree({left}, {right})"),
        }
    }
}

impl SelectedValue<'_> {
    /// Returns `ACTOR.register`.
    fn to_operand(&self) -> Template {
        Template::from_actor(self.actor) + "." + self.register
    }

    /// Returns `count(ACTOR.register)`.
    fn to_count_operand(&self) -> Template {
        Template::from_text("count(") + &self.to_operand() + ")"
    }

    /// Returns the name of the register as readers see it.
    fn register_label(&self) -> String {
        self.label.replace('_', " ")
    }

    /// Compares the register with a constant, given as source code.
    fn compare_with_literal(&self, relation: Relation, literal: &str) -> Comparison {
        Comparison::new(self.to_operand(), relation, Template::from_text(literal))
    }

    /// Returns the fact that the actor has `property`.
    fn property_fact(&self, property: String, comparisons: Vec<Comparison>) -> Fact {
        let actor = self.actor;
        Fact {
            statement: Statement::Has { actor, property },
            comparisons,
        }
    }
}

impl<'w> ValueSelection<'w> {
    /// Lists the sets of facts that cover each value once, the most likely set first.
    fn list_fact_combinations(&self) -> Vec<Vec<Fact>> {
        let values: Vec<&SelectedValue<'_>> = self.values.iter().collect();
        let n_ranks = match values[..] {
            [only] => self.facts_about_value(only).len(),
            _ => RANKS_MAX,
        };
        let mut combinations = Vec::new();
        for rank in 0..n_ranks {
            self.extend_combination(&values, rank, &mut Vec::new(), &mut combinations);
        }
        combinations
    }

    /// Adds to `combinations` each way of extending `facts` to the `remaining` values. A value is
    /// covered by its own fact of this `rank`, or by a fact that relates it to another value.
    fn extend_combination(
        &self,
        remaining: &[&SelectedValue<'_>],
        rank: usize,
        facts: &mut Vec<Fact>,
        combinations: &mut Vec<Vec<Fact>>,
    ) {
        let Some((first, rest)) = remaining.split_first() else {
            if !combinations.contains(facts) {
                combinations.push(facts.clone());
            }
            return;
        };

        let own_facts = self.facts_about_value(first);
        // A value with fewer facts falls back on its most likely one.
        if let Some(fact) = own_facts.get(rank).or(own_facts.first()) {
            facts.push(fact.clone());
            self.extend_combination(rest, rank, facts, combinations);
            facts.pop();
        }

        for (index, partner) in rest.iter().enumerate() {
            // Many values have too many pairings, so only the obvious one is tried: the same
            // register of two actors.
            let are_many = self.values.len() > COMPARED_MAX;
            if are_many && (first.register != partner.register || self.actors.len() > 2) {
                continue;
            }
            let rest = [&rest[..index], &rest[index + 1..]].concat();
            for fact in self.facts_about_pair(first, partner) {
                facts.push(fact);
                self.extend_combination(&rest, rank, facts, combinations);
                facts.pop();
            }
        }
    }

    /// Lists the facts about one value, the most likely one first.
    fn facts_about_value(&self, selected: &SelectedValue<'_>) -> Vec<Fact> {
        let elements = match selected.value {
            Value::List(elements) => elements.clone(),
            Value::Set(set) => actors_in_set(*set).map(Value::Actor).collect(),
            Value::Table(first, entries) => {
                return self.facts_about_table(selected, *first, entries);
            }
            _ => Vec::new(),
        };
        let name = selected.register_label();
        let mut facts = Vec::new();

        if let Some(literal) = self.value_to_source(selected.value) {
            let property = format!("{name} {}", self.display_value(selected.value));
            let comparison = selected.compare_with_literal(Relation::Equal, &literal);
            facts.push(selected.property_fact(property, vec![comparison]));
        }

        if selected.value != selected.initial
            && let Some(initial) = self.value_to_source(selected.initial)
        {
            let property = match selected.initial {
                Value::None => format!("some {name}"),
                _ if !elements.is_empty() => format!("something in {name}"),
                other => {
                    let other = self.display_value(other);
                    format!("{} other than {other}", with_article(&name))
                }
            };
            let comparison = selected.compare_with_literal(Relation::NotEqual, &initial);
            facts.push(selected.property_fact(property, vec![comparison]));
        }

        facts.extend(self.facts_about_elements(selected, &elements));
        facts
    }

    /// Lists the facts about the size and the first elements of a list or a set.
    fn facts_about_elements(&self, selected: &SelectedValue<'_>, elements: &[Value]) -> Vec<Fact> {
        let name = selected.register_label();
        let mut facts = Vec::new();
        let mut add = |property, left, relation, right| {
            facts.push(
                selected.property_fact(property, vec![Comparison::new(left, relation, right)]),
            );
        };

        let count = elements.len();
        let count_literal = || Template::from_text(&count.to_string());
        // "1 or more" is left out: for a register that starts empty, "something in" says that.
        if count > 1 {
            add(
                format!("{count} or more in {name}"),
                selected.to_count_operand(),
                Relation::AtLeast,
                count_literal(),
            );
        }
        if count > 0 {
            add(
                format!("{count} in {name}"),
                selected.to_count_operand(),
                Relation::Equal,
                count_literal(),
            );
        }

        for (index, element) in elements.iter().enumerate().take(MEMBERS_MAX) {
            let Some(literal) = self.value_to_source(element) else {
                break;
            };
            let literal = Template::from_text(&literal);
            let text = self.display_value(element);
            if index == 0 && matches!(selected.value, Value::List(_)) {
                let property = format!("{text} first in {name}");
                // Lists of the protocol language count from 1.
                let head = selected.to_operand() + "[1]";
                add(property, head, Relation::Equal, literal.clone());
            }
            let property = format!("{text} in {name}");
            add(property, literal, Relation::In, selected.to_operand());
        }
        facts
    }

    /// Lists the fact about a whole table, and one about each entry. `first` is the first key.
    fn facts_about_table(
        &self,
        selected: &SelectedValue<'_>,
        first: ActorId,
        entries: &[Value],
    ) -> Vec<Fact> {
        let name = selected.register_label();
        // The keys of a table are the actors of one role, whose ids are consecutive.
        let keys = (first.0..).map(|id| Value::Actor(ActorId(id)));
        let entry_facts = keys.zip(entries).filter_map(|(key, value)| {
            let entry = selected.to_operand() + "[" + self.value_to_source(&key)?.as_str() + "]";
            let literal = Template::from_text(&self.value_to_source(value)?);
            let value = self.display_value(value);
            let key = self.display_value(&key);
            let comparisons = vec![Comparison::new(entry, Relation::Equal, literal)];
            Some(selected.property_fact(format!("{name} {value} for {key}"), comparisons))
        });
        let entry_facts: Vec<Fact> = entry_facts.collect();

        // The language has no literal for a table.
        let comparisons = entry_facts.iter().flat_map(|fact| fact.comparisons.clone());
        let property = format!("{name} {}", self.display_value(selected.value));
        let whole = selected.property_fact(property, comparisons.collect());
        [vec![whole], entry_facts].concat()
    }

    /// Lists the facts that relate two values.
    fn facts_about_pair(&self, left: &SelectedValue<'_>, right: &SelectedValue<'_>) -> Vec<Fact> {
        let pair = ValuePair { left, right };
        let operands = || [left.to_operand(), right.to_operand()];
        let differ = || pair.relation_fact("differ in", Relation::NotEqual);

        match (left.value, right.value) {
            (Value::None, _) | (_, Value::None) => Vec::new(),

            // Only the entries for the two actors themselves are compared.
            (Value::Table(first, lefts), Value::Table(_, rights)) => {
                let keys = [left.actor, right.actor].into_iter();
                let facts = keys.filter_map(|key| {
                    let index = usize::from(self.actors[key].0.checked_sub(first.0)?);
                    let order = lefts.get(index)?.cmp(rights.get(index)?);
                    let entries =
                        operands().map(|table| table + "[" + &Template::from_actor(key) + "]");
                    Some(pair.order_fact(entries, order, Some(key)))
                });
                facts.collect()
            }

            (Value::Number(a), Value::Number(b)) => {
                let mut facts = vec![pair.order_fact(operands(), a.cmp(b), None)];
                if a != b {
                    facts.push(differ());
                }
                facts
            }

            (Value::List(list), Value::Number(number)) => {
                let order = list.len().cmp(&usize::try_from(*number).unwrap_or(0));
                vec![pair.order_fact([left.to_count_operand(), right.to_operand()], order, None)]
            }

            (Value::Word(_) | Value::Actor(_), Value::List(list)) => {
                vec![pair.membership_fact(list.contains(left.value))]
            }

            // The remaining facts only make sense for two registers of the same name.
            _ if left.register != right.register => Vec::new(),
            (a, b) if a == b => vec![pair.order_fact(operands(), Ordering::Equal, None)],

            (Value::List(lefts), Value::List(rights)) => {
                // `zip` stops at the shorter list, so this asks whether either one begins the
                // other.
                let is_prefix = lefts.iter().zip(rights).all(|(a, b)| a == b);
                if is_prefix {
                    vec![differ()]
                } else {
                    vec![
                        pair.relation_fact("disagree in", Relation::Disagree),
                        differ(),
                    ]
                }
            }

            _ => {
                let mut facts = vec![differ()];
                facts.extend(self.fact_that_only_owner_has_value(left, right));
                facts.extend(self.fact_that_only_owner_has_value(right, left));
                facts
            }
        }
    }

    /// Returns the fact that `owner` has its value, and `other` does not.
    fn fact_that_only_owner_has_value(
        &self,
        owner: &SelectedValue<'_>,
        other: &SelectedValue<'_>,
    ) -> Option<Fact> {
        let literal = self.value_to_source(owner.value)?;
        let name = owner.register_label();
        let value = self.display_value(owner.value);
        let sentence = Template::from_actor(owner.actor)
            + format!(" has {name} {value}, but ").as_str()
            + &Template::from_actor(other.actor)
            + " has not";
        Some(Fact {
            statement: Statement::Other(sentence),
            comparisons: vec![
                owner.compare_with_literal(Relation::Equal, &literal),
                other.compare_with_literal(Relation::NotEqual, &literal),
            ],
        })
    }

    /// States the facts for exactly the selected actors.
    fn condition_for_selected_actors(&self, facts: &[Fact]) -> Condition {
        let actor = |index: usize| Value::Actor(self.actors[index]);
        let description = facts_to_sentence(facts, |index| self.display_value(&actor(index)));
        let (expression, negation) =
            render_conjunction_and_negation(collect_comparisons(facts), |index| {
                self.value_to_source(&actor(index)).unwrap_or_default()
            });
        Condition::new(description, expression, negation)
    }

    /// States the facts for any actors of the same roles. Returns `None` if there are no others.
    fn existential_condition(&self, facts: &[Fact]) -> Option<Condition> {
        let Rules { program, cluster } = self.rules;
        let variables = self.list_unused_variable_names();
        let mut by_role: BTreeMap<RoleId, Vec<usize>> = BTreeMap::new();
        for (index, actor) in self.actors.iter().enumerate() {
            by_role
                .entry(cluster.role_of(*actor))
                .or_default()
                .push(index);
        }
        let are_unique = by_role
            .keys()
            .all(|role| cluster.actors_of_role(*role).count() == 1);
        if variables.len() < self.actors.len() || are_unique {
            return None;
        }

        // Without these, one actor could be bound to both variables.
        let mut distinct = Vec::new();
        for actors in by_role.values() {
            for (position, first) in actors.iter().enumerate() {
                let others = actors[position + 1..].iter();
                for second in others.filter(|second| self.have_same_values(*first, **second)) {
                    let [first, second] = [*first, *second].map(Template::from_actor);
                    distinct.push(Comparison::new(first, Relation::NotEqual, second));
                }
            }
        }
        let comparisons = distinct.iter().chain(collect_comparisons(facts));
        let (body, negation) =
            render_conjunction_and_negation(comparisons, |index| variables[index].clone());

        let bindings = by_role.iter().map(|(role, actors)| {
            let names: Vec<&str> = actors.iter().map(|index| &*variables[*index]).collect();
            format!("{} in {}", names.join(", "), program.roles[*role].plural)
        });
        let bindings = bindings.collect::<Vec<_>>().join(", ");
        Some(Condition {
            description: self.describe_facts_using_role_names(facts),
            say: facts_to_sentence(facts, |index| format!("{{{}}}", variables[index])),
            expression: format!("some {bindings}: {body}"),
            negation: format!("all {bindings}: {negation}"),
        })
    }

    /// Whether two actors agree in all registers that are selected for both.
    fn have_same_values(&self, first: usize, second: usize) -> bool {
        self.values_of_actor(first).all(|a| {
            let mut others = self.values_of_actor(second);
            others.all(|b| a.register != b.register || a.value == b.value)
        })
    }

    fn values_of_actor(&self, actor: usize) -> impl Iterator<Item = &SelectedValue<'w>> {
        self.values.iter().filter(move |value| value.actor == actor)
    }

    /// Describes facts with roles instead of names: `two servers have state leader`, or `a client
    /// has request x, and a server has request y`.
    fn describe_facts_using_role_names(&self, facts: &[Fact]) -> String {
        let role = |index: usize| self.rules.role(self.actors[index]);
        let are_peers = self.actors.len() == 2 && role(0).name == role(1).name;
        let statements = merge_statements_by_actor(facts);
        let is_shared = |property: &str| {
            let owners = statements.iter().filter_map(Statement::as_property);
            are_peers && owners.filter(|other| *other == property).count() == 2
        };

        let mut mentioned: Vec<usize> = Vec::new();
        let mut sentences: Vec<String> = Vec::new();
        for statement in &statements {
            let both = match mentioned.len() {
                2 => Template::from_text("they "),
                _ => Template::from_text(&format!("two {} ", role(0).plural)),
            };
            let sentence = match statement {
                // The first actor's sentence has already said this of both.
                Statement::Has { actor: 1, property } if is_shared(property) => continue,
                Statement::Has { property, .. } if is_shared(property) => {
                    both + "have " + property.as_str()
                }
                Statement::Pair {
                    actors: [0, 1],
                    predicate,
                } if are_peers => both + predicate,
                _ => statement.to_template(),
            };
            // A sentence with "two servers" or "they" has introduced both actors.
            if !sentence.mentions_actors() {
                mentioned = vec![0, 1];
            }
            sentences.push(sentence.render(|actor| self.actor_noun_phrase(actor, &mut mentioned)));
        }
        sentences.join(", and ")
    }

    /// Returns `a server`, `another server` or `the first server`, and adds it to `mentioned`.
    fn actor_noun_phrase(&self, actor: usize, mentioned: &mut Vec<usize>) -> String {
        let role_name = |index: usize| &self.rules.role(self.actors[index]).name;
        let name = role_name(actor);
        let mut peers = mentioned.clone();
        peers.retain(|other| role_name(*other) == name);
        if !mentioned.contains(&actor) {
            mentioned.push(actor);
        }

        match peers.iter().position(|other| *other == actor) {
            None if peers.is_empty() => with_article(name),
            None => format!("another {name}"),
            Some(_) if peers.len() == 1 => format!("the {name}"),
            Some(0) => format!("the first {name}"),
            Some(1) => format!("the second {name}"),
            Some(_) => format!("the last {name}"),
        }
    }

    /// Lists conditions about a whole role, if exactly its actors are selected.
    fn universal_conditions(&self) -> Vec<Condition> {
        let Rules { program, cluster } = self.rules;
        let role = cluster.role_of(self.actors[0]);
        let plural = &program.roles[role].plural;
        let n_actors = cluster.actors_of_role(role).count();
        let is_one_role = self
            .actors
            .iter()
            .all(|actor| cluster.role_of(*actor) == role);
        if !is_one_role || self.actors.len() < n_actors || n_actors == 1 {
            return Vec::new();
        }
        let [a, b, ..] = &self.list_unused_variable_names()[..] else {
            return Vec::new();
        };

        let mut conditions = Vec::new();
        let first = &self.values[0];
        let name = first.register;
        let are_all_equal = self
            .values
            .iter()
            .all(|other| other.register == name && other.value == first.value);
        if are_all_equal {
            conditions.push(Condition::new(
                format!("all {plural} have the same {}", first.register_label()),
                format!("all {a}, {b} in {plural}: {a}.{name} = {b}.{name}"),
                format!("some {a}, {b} in {plural}: {a}.{name} != {b}.{name}"),
            ));
        }

        let shared = self.facts_true_of_all_actors();
        for rank in 0..RANKS_MAX {
            let facts = shared
                .iter()
                .map(|ranked| ranked.get(rank).or(ranked.first()).cloned());
            let Some(facts) = facts.collect::<Option<Vec<Fact>>>() else {
                break;
            };
            let properties = facts.iter().filter_map(|fact| fact.statement.as_property());
            let properties = properties.collect::<Vec<_>>().join(" and have ");
            let (body, negation) =
                render_conjunction_and_negation(collect_comparisons(&facts), |_| a.clone());
            conditions.push(Condition::new(
                format!("all {plural} have {properties}"),
                format!("all {a} in {plural}: {body}"),
                format!("some {a} in {plural}: {negation}"),
            ));
        }

        conditions.extend(self.sum_condition(plural, a));
        conditions
    }

    /// For each value of the first actor, lists its facts that are true of all other actors, too.
    fn facts_true_of_all_actors(&self) -> Vec<Vec<Fact>> {
        let others = self.values.iter().filter(|value| value.actor != 0);
        let facts = others.flat_map(|value| self.facts_about_value(value));
        let statements: Vec<Statement> = facts.map(|fact| fact.statement).collect();

        let mut shared = Vec::new();
        for value in self.values_of_actor(0) {
            let mut facts = self.facts_about_value(value);
            facts.retain(|fact| self.is_stated_of_other_actors(fact, &statements));
            shared.push(facts);
        }
        shared
    }

    /// Whether `statements` give every actor but the first the property that `fact` is about.
    fn is_stated_of_other_actors(&self, fact: &Fact, statements: &[Statement]) -> bool {
        let Some(property) = fact.statement.as_property() else {
            return false;
        };
        (1..self.actors.len()).all(|actor| {
            let property = property.to_string();
            statements.contains(&Statement::Has { actor, property })
        })
    }

    /// Returns `sum(a in accounts: a.balance) = 110`, if the same numbers are selected for all.
    fn sum_condition(&self, plural: &str, variable: &str) -> Option<Condition> {
        let numbers = self.values.iter().map(|selected| match selected.value {
            Value::Number(number) => Some(*number),
            _ => None,
        });
        let total = numbers.sum::<Option<i32>>()?;

        let names: BTreeSet<&str> = self.values.iter().map(|value| value.register).collect();
        // The sum covers each of these registers of each actor, so all of them must be selected.
        if names.len() * self.actors.len() != self.values.len() {
            return None;
        }

        let terms: Vec<String> = names
            .iter()
            .map(|name| format!("{variable}.{name}"))
            .collect();
        let sum = format!("sum({variable} in {plural}: {})", terms.join(" + "));
        let labels = Vec::from_iter(names).join(" and ").replace('_', " ");
        Some(Condition::new(
            format!("the {plural} have {labels} {total} together"),
            format!("{sum} = {total}"),
            format!("{sum} != {total}"),
        ))
    }

    /// Lists the letters that the protocol uses neither as a value nor as a limit.
    fn list_unused_variable_names(&self) -> Vec<String> {
        let Rules { program, .. } = self.rules;
        let limits = program.limits.iter().map(|(name, _)| name);
        let used: BTreeSet<&String> = program.words.iter().chain(limits).collect();
        let letters = ('a'..='z').map(|letter| letter.to_string());
        letters.filter(|letter| !used.contains(letter)).collect()
    }

    /// Formats a value for a description.
    fn display_value(&self, value: &Value) -> String {
        let Rules { program, cluster } = self.rules;
        match value {
            Value::Actor(actor) => format::actor_source_name(program, cluster, *actor),
            _ => format::format_untranslated(program, cluster, value),
        }
    }

    /// Returns the literal for a value, if the protocol language has one.
    fn value_to_source(&self, value: &Value) -> Option<String> {
        let Rules { program, cluster } = self.rules;
        let join = |values: &[Value]| {
            let literals = values.iter().map(|value| self.value_to_source(value));
            Some(literals.collect::<Option<Vec<String>>>()?.join(", "))
        };
        Some(match value {
            Value::None => "none".to_string(),
            Value::Number(number) => number.to_string(),
            Value::Word(word) => program.words[usize::from(*word)].clone(),
            Value::Actor(actor) => {
                let role = &program.roles[cluster.role_of(*actor)].name;
                format!("{role}({})", cluster.number_in_role(*actor))
            }
            Value::Set(set) => {
                let actors: Vec<Value> = actors_in_set(*set).map(Value::Actor).collect();
                format!("{{{}}}", join(&actors)?)
            }
            Value::List(list) => format!("[{}]", join(list)?),
            Value::Record(_) | Value::Table(..) | Value::Truth(_) => return None,
        })
    }
}

/// Two selected values that a fact relates.
struct ValuePair<'s> {
    left: &'s SelectedValue<'s>,
    right: &'s SelectedValue<'s>,
}

impl ValuePair<'_> {
    /// Returns a fact like `ACTOR and ACTOR differ in balance`.
    fn relation_fact(&self, verb: &str, relation: Relation) -> Fact {
        let ValuePair { left, right } = self;
        let statement = Statement::Pair {
            actors: [left.actor, right.actor],
            predicate: Template::from_text(&format!("{verb} {}", left.register_label())),
        };
        let comparison = Comparison::new(left.to_operand(), relation, right.to_operand());
        self.fact_with_not_none_guards(statement, comparison)
    }

    /// Returns the fact that two operands are in this `order`. If they are entries of tables,
    /// `key` is the actor that they are for.
    fn order_fact(&self, operands: [Template; 2], order: Ordering, key: Option<usize>) -> Fact {
        let ValuePair { left, right } = self;
        let (adjective, relation, than) = match order {
            Ordering::Less => ("a lower", Relation::Less, "than"),
            Ordering::Greater => ("a higher", Relation::Greater, "than"),
            Ordering::Equal => ("the same", Relation::Equal, "as"),
        };
        let noun = format!("{adjective} {}", left.register_label());
        let start = Template::from_actor(left.actor) + " has " + noun.as_str();
        let other = Template::from_actor(right.actor);
        let for_key = key.map(|key| Template::from_text(" for ") + &Template::from_actor(key));
        let for_key = for_key.unwrap_or_default();

        let statement = if left.actor == right.actor {
            Statement::Has {
                actor: left.actor,
                property: format!("{noun} {than} {}", right.register_label()),
            }
        } else if left.register != right.register {
            let end = other + " has " + right.register_label().as_str();
            Statement::Other(start + " " + than + " " + &end)
        } else if order.is_eq() {
            Statement::Pair {
                actors: [left.actor, right.actor],
                predicate: Template::from_text("have ") + noun.as_str() + &for_key,
            }
        } else {
            Statement::Other(start + &for_key + " than " + &other)
        };
        let [left, right] = operands;
        self.fact_with_not_none_guards(statement, Comparison::new(left, relation, right))
    }

    /// Returns the fact that the left value is, or is not, in the list on the right.
    fn membership_fact(&self, is_member: bool) -> Fact {
        let (verb, relation) = if is_member {
            (" is in ", Relation::In)
        } else {
            (" is not in ", Relation::NotIn)
        };
        let [element, list] = [self.left, self.right].map(|value| {
            Template::from_text(&value.register_label())
                + " of "
                + &Template::from_actor(value.actor)
        });
        let comparison = Comparison::new(self.left.to_operand(), relation, self.right.to_operand());
        Fact {
            statement: Statement::Other(element + verb + &list),
            comparisons: vec![comparison],
        }
    }

    /// Returns a fact that also requires registers that begin as `none` to be set. An actor that
    /// has no value yet does not disagree with anybody.
    fn fact_with_not_none_guards(&self, statement: Statement, comparison: Comparison) -> Fact {
        let guards = [self.left, self.right]
            .into_iter()
            .filter(|value| *value.initial == Value::None)
            .map(|value| value.compare_with_literal(Relation::NotEqual, "none"));
        Fact {
            statement,
            comparisons: guards.chain([comparison]).collect(),
        }
    }
}

/// Joins the properties of each actor, `ACTOR has state leader and term 1`, and puts them first.
fn merge_statements_by_actor(facts: &[Fact]) -> Vec<Statement> {
    let mut properties: Vec<(usize, String)> = Vec::new();
    let mut others = Vec::new();
    for Fact { statement, .. } in facts {
        let Statement::Has { actor, property } = statement else {
            others.push(statement.clone());
            continue;
        };
        match properties.iter_mut().find(|(owner, _)| owner == actor) {
            Some((_, joined)) => *joined += &format!(" and {property}"),
            None => properties.push((*actor, property.clone())),
        }
    }
    let merged = properties.into_iter();
    let merged = merged.map(|(actor, property)| Statement::Has { actor, property });
    merged.chain(others).collect()
}

/// Renders facts as one English sentence, with the names that `name_actor` returns.
fn facts_to_sentence(facts: &[Fact], name_actor: impl Fn(usize) -> String) -> String {
    let statements = merge_statements_by_actor(facts).into_iter();
    let sentences = statements.map(|statement| statement.to_template().render(&name_actor));
    sentences.collect::<Vec<_>>().join(", and ")
}

fn collect_comparisons(facts: &[Fact]) -> impl Iterator<Item = &Comparison> {
    facts.iter().flat_map(|fact| &fact.comparisons)
}

/// Returns the source code of a conjunction, and that of its negation by De Morgan's law.
fn render_conjunction_and_negation<'c>(
    comparisons: impl Iterator<Item = &'c Comparison>,
    name_actor: impl Fn(usize) -> String,
) -> (String, String) {
    let mut terms = Vec::new();
    let mut negations = Vec::new();
    for comparison in comparisons {
        let left = comparison.left.render(&name_actor);
        let right = comparison.right.render(&name_actor);
        let relation = comparison.relation;
        terms.push(relation.to_source(&left, &right));
        negations.push(relation.negate().to_source(&left, &right));
    }
    (terms.join(" and "), negations.join(" or "))
}
