//! Computes which registers each claim reads, so that a search rechecks it only after a step that
//! changes one of them.

use crate::local::LocalState;
use protocol::claim::DecidedBy;
use protocol::program::{Claim, ClaimId, Expr, Program, RegisterId, RoleId};
use protocol::visit;
use std::collections::BTreeMap;

/// The width of a mask of groups. The last bit stands for all remaining groups.
pub const BITS: usize = 64;

/// Claims that read the same registers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// The claims.
    pub claims: Vec<ClaimId>,
    /// The registers that they read.
    pub reads: Reads,
}

/// The parts of a state that a claim reads.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reads {
    /// The registers of each role, in ascending order.
    pub registers: BTreeMap<usize, Vec<RegisterId>>,
    /// Whether it uses `alive(a)`: then every actor matters.
    pub alive: bool,
    /// Whether it asks what is in flight: then every step matters.
    pub messages: bool,
}

impl Reads {
    /// Computes the read set of a claim's main condition.
    pub fn of(claim: &Claim, program: &Program) -> Reads {
        let mut reads = Reads::default();
        read(&claim.condition.body, &mut reads);

        if reads.alive {
            for role in 0..program.roles.len() {
                reads.registers.entry(role).or_default();
            }
        }
        reads
    }

    /// Whether two local states of a role differ in anything that is read.
    pub fn differ(&self, role: usize, before: &LocalState, after: &LocalState) -> bool {
        let Some(registers) = self.registers.get(&role) else {
            return false;
        };

        let differs =
            |register: &RegisterId| before.registers[*register] != after.registers[*register];
        registers.iter().any(differs) || (self.alive && before.alive != after.alive)
    }
}

/// Groups the claims that are checked in each state by their read sets.
pub fn groups(program: &Program) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    for (id, claim) in program.numbered_claims() {
        if claim.kind.decided_by() != DecidedBy::States {
            continue;
        }

        let reads = Reads::of(claim, program);
        match groups.iter_mut().find(|group| group.reads == reads) {
            Some(group) => group.claims.push(id),
            None => groups.push(Group {
                claims: vec![id],
                reads,
            }),
        }
    }
    groups
}

/// Returns the registers that any condition of a claim reads, by role.
pub fn read_by(claim: &Claim) -> BTreeMap<RoleId, Vec<RegisterId>> {
    let mut reads = Reads::default();
    for condition in claim.conditions() {
        read(&condition.body, &mut reads);
    }

    let registers = reads.registers.into_iter();
    registers
        .map(|(role, registers)| (RoleId(role as u8), registers))
        .collect()
}

/// Adds everything that an expression reads to a read set.
fn read(expr: &Expr, reads: &mut Reads) {
    visit::expressions(expr, &mut |expr| match expr {
        Expr::Each(_, _, _, domain, _) => {
            if let Expr::Everyone(role) = **domain {
                // An entry without registers still records that the claim ranges over this role.
                reads.registers.entry(usize::from(role.0)).or_default();
            }
        }
        Expr::RegisterOf(_, role, register) => {
            let registers = reads.registers.entry(usize::from(role.0)).or_default();
            if let Err(index) = registers.binary_search(register) {
                registers.insert(index, *register);
            }
        }
        _ if expr.reads_crashes() => reads.alive = true,
        Expr::UnderWay(_) => reads.messages = true,
        _ => {}
    });
}

/// Returns a bit mask of the groups that a change of an actor's local state affects.
pub fn touched(groups: &[Group], role: usize, before: &LocalState, after: &LocalState) -> u64 {
    let mut mask = 0;
    for (index, group) in groups.iter().enumerate() {
        if group.reads.differ(role, before, after) {
            mask |= 1 << index.min(BITS - 1);
        }
    }
    mask
}

/// Returns a bit mask of the groups that ask what is in flight.
pub fn asking_of_messages(groups: &[Group]) -> u64 {
    let mut mask = 0;
    for (index, group) in groups.iter().enumerate() {
        if group.reads.messages {
            mask |= 1 << index.min(BITS - 1);
        }
    }
    mask
}

/// Returns the step invariants about computed values, with their read sets. Those about a single
/// register are left out.
pub fn followed(program: &Program) -> Vec<(ClaimId, Reads)> {
    let claims = program.numbered_claims();
    claims
        .filter(|(_, claim)| claim.is_followed())
        .map(|(id, claim)| (id, Reads::of(claim, program)))
        .collect()
}
