//! Computes which registers each claim reads, so that a search rechecks it only after a step that
//! changes one of them.

use crate::local_state::LocalState;
use protocol::claim::ClaimScope;
use protocol::program::{Claim, ClaimId, Expr, MessageId, Program, RegisterId, RoleId};
use protocol::visit;
use std::collections::BTreeMap;

/// The width of a mask of groups. The last bit stands for all remaining groups.
pub const GROUP_BITS: usize = 64;

/// What the claims of a protocol read, and hence which of them a step can affect.
pub struct ClaimInputs {
    groups: Vec<ReadGroup>,
    message_groups: u64,
    /// A bit mask of the names of messages that claims ask about.
    observed_messages: u64,
    /// The read sets of the step invariants about computed values.
    step_invariants: Vec<ReadSet>,
}

impl ClaimInputs {
    /// Analyses the claims of a protocol.
    pub fn new(program: &Program) -> ClaimInputs {
        let groups = group_claims_by_read_set(program);
        let step_invariants = computed_value_step_invariants(program).into_iter();
        ClaimInputs {
            message_groups: mask_of_groups(&groups, |reads| reads.messages),
            groups,
            observed_messages: program.queried_in_flight_message_mask(),
            step_invariants: step_invariants.map(|(_, reads)| reads).collect(),
        }
    }

    /// The claims that are checked in each state, in groups that read the same registers.
    pub fn groups(&self) -> &[ReadGroup] {
        &self.groups
    }

    /// A bit mask of the groups that ask what is in flight, so that every step affects them.
    #[inline]
    pub fn message_groups(&self) -> u64 {
        self.message_groups
    }

    /// Whether a claim asks if messages with this name are in flight.
    pub fn observes(&self, name: MessageId) -> bool {
        self.observed_messages >> name.0 & 1 == 1
    }

    /// Returns a bit mask of the groups that a change of an actor's local state affects.
    pub fn affected_groups(&self, role: RoleId, before: &LocalState, after: &LocalState) -> u64 {
        mask_of_groups(&self.groups, |reads| {
            reads.sees_difference_between(role, before, after)
        })
    }

    /// Whether a change of an actor's local state affects a step invariant about a computed value.
    pub fn affects_step_invariants(
        &self,
        role: RoleId,
        before: &LocalState,
        after: &LocalState,
    ) -> bool {
        let mut read_sets = self.step_invariants.iter();
        read_sets.any(|reads| reads.sees_difference_between(role, before, after))
    }
}

/// Claims that read the same registers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadGroup {
    /// The claims.
    pub claims: Vec<ClaimId>,
    /// The registers that they read.
    pub reads: ReadSet,
}

/// The parts of a state that a claim reads.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReadSet {
    /// The registers of each role, in ascending order.
    pub registers: BTreeMap<RoleId, Vec<RegisterId>>,
    /// Whether it uses `alive(a)`: then every actor matters.
    pub alive: bool,
    /// Whether it asks what is in flight: then every step matters.
    pub messages: bool,
}

impl ReadSet {
    /// Computes the read set of a claim's main condition.
    pub fn from_claim(claim: &Claim, program: &Program) -> ReadSet {
        let mut reads = ReadSet::default();
        collect_reads(&claim.condition.body, &mut reads);

        // Every role needs an entry, or `sees_difference_between` would ignore its crashes.
        if reads.alive {
            for role in 0..program.roles.len() {
                reads.registers.entry(RoleId(role as u8)).or_default();
            }
        }
        reads
    }

    /// Whether two local states of a role differ in anything that is read.
    pub fn sees_difference_between(
        &self,
        role: RoleId,
        before: &LocalState,
        after: &LocalState,
    ) -> bool {
        let Some(registers) = self.registers.get(&role) else {
            return false;
        };

        let differs =
            |register: &RegisterId| before.registers[*register] != after.registers[*register];
        registers.iter().any(differs) || (self.alive && before.alive != after.alive)
    }
}

/// Groups the claims that are checked in each state by their read sets.
fn group_claims_by_read_set(program: &Program) -> Vec<ReadGroup> {
    let mut groups: Vec<ReadGroup> = Vec::new();
    for (id, claim) in program.claims_with_ids() {
        if claim.kind.evaluation_scope() != ClaimScope::States {
            continue;
        }

        let reads = ReadSet::from_claim(claim, program);
        match groups.iter_mut().find(|group| group.reads == reads) {
            Some(group) => group.claims.push(id),
            None => groups.push(ReadGroup {
                claims: vec![id],
                reads,
            }),
        }
    }
    groups
}

/// Returns the registers that any condition of a claim reads, by role.
pub fn registers_read_by(claim: &Claim) -> BTreeMap<RoleId, Vec<RegisterId>> {
    let mut reads = ReadSet::default();
    for condition in claim.conditions() {
        collect_reads(&condition.body, &mut reads);
    }

    reads.registers
}

/// Adds everything that an expression reads to a read set.
fn collect_reads(expr: &Expr, reads: &mut ReadSet) {
    visit::walk_expressions(expr, &mut |expr| match expr {
        Expr::Each(_, _, _, domain, _) => {
            if let Expr::Everyone(role) = **domain {
                // An entry without registers still records that the claim ranges over this role.
                reads.registers.entry(role).or_default();
            }
        }
        Expr::RegisterOf(_, role, register) => {
            let registers = reads.registers.entry(*role).or_default();
            if let Err(index) = registers.binary_search(register) {
                registers.insert(index, *register);
            }
        }
        _ if expr.queries_alive_status() => reads.alive = true,
        Expr::UnderWay(_) => reads.messages = true,
        _ => {}
    });
}

/// Returns a bit mask of the groups whose read sets pass a test.
fn mask_of_groups(groups: &[ReadGroup], is_included: impl Fn(&ReadSet) -> bool) -> u64 {
    let mut mask = 0;
    for (index, group) in groups.iter().enumerate() {
        if is_included(&group.reads) {
            mask |= 1 << index.min(GROUP_BITS - 1);
        }
    }
    mask
}

/// Returns the step invariants about computed values, with their read sets. Those about a single
/// register are left out.
pub fn computed_value_step_invariants(program: &Program) -> Vec<(ClaimId, ReadSet)> {
    let claims = program.claims_with_ids();
    claims
        .filter(|(_, claim)| claim.is_never_claim_on_expression())
        .map(|(id, claim)| (id, ReadSet::from_claim(claim, program)))
        .collect()
}
