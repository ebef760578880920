//! Turns the names of a protocol into names for a TLA+ module, where each must be unique.
//!
//! In a module, a bound name must differ from every defined one, and that includes the definitions
//! of the modules that it extends. A name that would clash gets a `_` at the end.

use crate::definitions::Definition;
use protocol::claim::ClaimKind;
use protocol::program::{Claim, Program, Role, RoleId, Trigger};
use std::collections::{BTreeMap, BTreeSet};

/// The definitions of the modules that ours extends, as far as one of our names could clash with
/// them, and those that ours has for every protocol.
const PREDEFINED_NAMES: [&str; 49] = [
    "Click",
    "Step",
    "HasRoom",
    "Lose",
    "Nat",
    "Int",
    "Seq",
    "Len",
    "Append",
    "Head",
    "Tail",
    "SubSeq",
    "SelectSeq",
    "IsFiniteSet",
    "Cardinality",
    "IsABag",
    "BagToSet",
    "SetToBag",
    "BagIn",
    "EmptyBag",
    "BagUnion",
    "SubBag",
    "BagOfAll",
    "BagCardinality",
    "CopiesIn",
    "Sum",
    "SumBag",
    "Init",
    "Next",
    "Spec",
    "Arriving",
    "With",
    "Without",
    "Send",
    "Receive",
    "Reply",
    "ActorsAct",
    "MessagesArrive",
    "LossesAreFair",
    "FairSpec",
    "Of",
    "list",
    "at",
    "value",
    "record",
    "name",
    "f",
    "all",
    "one",
];
/// The bound names of the definitions that every module has.
const PREDEFINED_VARIABLES: [&str; 10] = [
    "self", "me", "m", "msgs", "net", "new", "type", "a", "b", "n",
];

/// The names for a role in a module.
#[derive(Clone, Debug)]
pub struct RoleNames {
    /// The variable with the registers of its actors: `proposer`.
    pub variable: String,
    /// The set of its actors: `proposers`.
    pub actor_set: String,
    /// The constant with the number of its actors: `ProposerCount`.
    pub count: String,
    /// The operator for the initial values of an actor: `ProposerFirst`.
    pub initial: String,
    /// The set of all its initial values, if some can be chosen: `ProposerFirsts`.
    pub initial_set: String,
    /// The action of each rule, by its position: `ProposerPrepare`, `ProposerOnPromise1`.
    pub rules: Vec<String>,
    /// For each message, the action of an actor that ignores it.
    pub ignores: Vec<String>,
    /// The action of a crash, together with the restart after it if both are one step:
    /// `ProposerCrash`.
    pub crash: String,
    /// The action of a restart for which there is no rule: `ProposerRestart`.
    pub restart: String,
}

/// The names for a claim.
#[derive(Clone, Debug)]
pub struct ClaimNames {
    /// The name of the claim itself: `agreement`, `acceptor_voted_never_decreases`.
    pub claim: String,
    /// The name of a goal's negation, `no_election`, or of the value that a `never` claim watches;
    /// otherwise empty.
    pub auxiliary: String,
}

/// The names that a module defines.
#[derive(Clone, Debug)]
pub struct ModuleNames {
    /// Those of the roles.
    pub roles: Vec<RoleNames>,
    /// Those of the limits.
    pub limits: Vec<String>,
    /// Those of the claims, by position.
    pub claims: Vec<ClaimNames>,
    /// Names for negative limits, which a configuration cannot contain: `minus_3`.
    pub negative_limits: BTreeMap<i32, String>,
    /// The model value for `none`.
    pub none: String,
    /// The constant that says whether actors crash.
    pub crashes: String,
    /// The constant that says whether messages arrive again.
    pub duplicates: String,
    /// The constant that says whether messages may get lost, if their losses are steps.
    pub losses: String,
    /// The variable with the number of actions by hand, and the constant with its maximum.
    pub clicks: [String; 2],
    /// The constant with the maximum number of messages from one actor to another.
    pub per_channel: String,
    /// The variable with the set of actors that are up.
    pub alive: String,
    /// The variable with the messages in flight.
    pub network: String,
    /// The tuple of all variables.
    pub vars: String,
    taken: UsedNames,
}

impl ModuleNames {
    /// Returns the names for a role.
    pub fn role(&self, role: RoleId) -> &RoleNames {
        &self.roles[usize::from(role.0)]
    }

    /// Chooses names for everything that the module of a program defines.
    pub fn from_program(program: &Program) -> ModuleNames {
        let defined = PREDEFINED_NAMES
            .iter()
            .chain(Definition::NAMES)
            .chain(&PREDEFINED_VARIABLES);
        let mut taken = UsedNames(defined.map(|name| (*name).to_string()).collect());

        // Of two names that clash, the first one stays as it is, so the author's names are reserved
        // first.

        let roles = program.roles.iter();
        let variable: Vec<String> = roles
            .clone()
            .map(|role| taken.reserve_unique(&role.name))
            .collect();
        let all: Vec<String> = roles
            .clone()
            .map(|role| taken.reserve_unique(&role.plural))
            .collect();
        let limits = program
            .limits
            .iter()
            .map(|(name, _)| taken.reserve_unique(name))
            .collect();
        let claims = reserve_claim_names(program, &mut taken);
        let below_zero = reserve_negative_limit_names(program, &mut taken);

        let [none, crashes, duplicates, losses, alive, network, vars] = [
            "none",
            "crashes",
            "duplicates",
            "losses",
            "alive",
            "network",
            "vars",
        ]
        .map(|name| taken.reserve_unique(name));

        let clicks = ["clicks", "clicks_max"].map(|name| taken.reserve_unique(name));
        let per_channel = taken.reserve_unique("per_channel");

        let names = roles.zip(variable).zip(all).map(|((role, variable), all)| {
            let name = to_pascal_case(&role.name);
            let mut take = |suffix: &str| taken.reserve_unique(&format!("{name}{suffix}"));

            RoleNames {
                variable,
                actor_set: all,
                count: take("Count"),
                initial: take("First"),
                initial_set: take("Firsts"),
                rules: action_name_suffixes_for_rules(program, role)
                    .iter()
                    .map(|it| take(it))
                    .collect(),
                ignores: suffixes_for_ignored_messages(program)
                    .iter()
                    .map(|it| take(it))
                    .collect(),
                crash: take("Crash"),
                restart: take("Restart"),
            }
        });

        ModuleNames {
            roles: names.collect(),
            losses,
            clicks,
            per_channel,
            limits,
            claims,
            negative_limits: below_zero,
            none,
            crashes,
            duplicates,
            alive,
            network,
            vars,
            taken,
        }
    }

    /// Returns the TLA+ expression for the set of all actors.
    pub fn all_actors_expr(&self) -> String {
        let all: Vec<&str> = self
            .roles
            .iter()
            .map(|role| role.actor_set.as_str())
            .collect();
        all.join(" \\cup ")
    }

    /// Returns a name for a bound variable that is used neither in the module nor in `in_use`.
    pub fn fresh_variable(&self, preferred: &str, in_use: &[String]) -> String {
        let is_bound = |name: &str| PREDEFINED_VARIABLES.contains(&name);
        let numbered = (2..).map(|n| format!("{preferred}{n}"));
        let mut candidates = std::iter::once(preferred.to_string()).chain(numbered);
        candidates
            .find(|name| (is_bound(name) || !self.taken.0.contains(name)) && !in_use.contains(name))
            .expect("there are numbers enough")
    }
}

/// All names that a module defines or binds.
#[derive(Clone, Debug)]
struct UsedNames(BTreeSet<String>);

impl UsedNames {
    /// Reserves this name, with as many `_` appended as make it unique.
    fn reserve_unique(&mut self, preferred: &str) -> String {
        let mut name = preferred.to_string();
        while self.0.contains(&name) {
            name.push('_');
        }
        self.0.insert(name.clone());
        name
    }
}

fn reserve_claim_names(program: &Program, taken: &mut UsedNames) -> Vec<ClaimNames> {
    let mut reserved = Vec::new();
    for claim in &program.claims {
        reserved.push(ClaimNames {
            claim: taken.reserve_unique(&preferred_claim_name(claim)),
            auxiliary: String::new(),
        });
    }

    for (claim, names) in program.claims.iter().zip(&mut reserved) {
        if claim.kind == ClaimKind::Goal {
            names.auxiliary = taken.reserve_unique(&format!("no_{}", claim.name));
        } else if claim.is_never_claim_on_expression() {
            names.auxiliary = taken.reserve_unique(&claim.name);
        }
    }
    reserved
}

fn reserve_negative_limit_names(program: &Program, taken: &mut UsedNames) -> BTreeMap<i32, String> {
    let negative: BTreeSet<i32> = program
        .searches
        .iter()
        .flat_map(|search| &search.limits)
        .copied()
        .filter(|limit| *limit < 0)
        .collect();
    let name = |limit: i32| taken.reserve_unique(&format!("minus_{}", limit.unsigned_abs()));
    let names: Vec<String> = negative.iter().copied().map(name).collect();
    negative.into_iter().zip(names).collect()
}

/// Returns the preferred name for a claim: `acceptor_voted_never_decreases`.
fn preferred_claim_name(claim: &Claim) -> String {
    let name = claim.name.replace('.', "_");
    match claim.forbidden_change() {
        Some(never) => format!("{name}_never_{}", never.keyword()),
        None => name,
    }
}

/// Returns the suffix of the action's name for each rule of a role. Several rules for one message
/// are numbered.
fn action_name_suffixes_for_rules(program: &Program, role: &Role) -> Vec<String> {
    let suffixes: Vec<String> = role
        .rules
        .iter()
        .map(|rule| match &rule.trigger {
            Trigger::Action { name, .. } => to_pascal_case(name),
            Trigger::Message { message, .. } => {
                format!("On{}", to_pascal_case(&program.messages[*message]))
            }
            Trigger::Restart => "Restart".to_string(),
        })
        .collect();

    let mut numbered = Vec::new();
    for (index, name) in suffixes.iter().enumerate() {
        let count = |suffixes: &[String]| suffixes.iter().filter(|other| *other == name).count();

        if count(&suffixes) > 1 {
            numbered.push(format!("{name}{}", count(&suffixes[..index]) + 1));
        } else {
            numbered.push(name.clone());
        }
    }
    numbered
}

/// Returns the suffixes of the actions for messages without effect, if there are such actions.
fn suffixes_for_ignored_messages(program: &Program) -> Vec<String> {
    if program.arrival_is_step_message_mask() == 0 {
        return Vec::new();
    }
    program
        .messages
        .iter()
        .map(|message| format!("Ignores{}", to_pascal_case(message)))
        .collect()
}

/// `give_up` becomes `GiveUp`.
fn to_pascal_case(name: &str) -> String {
    name.split('_')
        .map(|word| {
            let mut letters = word.chars();
            let first = letters.next().map(|first| first.to_ascii_uppercase());
            first.into_iter().chain(letters).collect::<String>()
        })
        .collect()
}
