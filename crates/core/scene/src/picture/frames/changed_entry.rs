//! Finds the entry of a list that a callout is about, if its author has named none.

use crate::appearance::callout::Callout;
use crate::cast::Actor;
use crate::{Picture, ValueForm};
use std::iter::zip;

/// Returns the last entry that is new in its list, if that is the same in all its actors.
pub(super) fn find_changed_entry(
    callout: &Callout,
    before: &Picture,
    after: &Picture,
) -> Option<usize> {
    let name = callout.register.as_deref()?;
    let mut entries = callout.actors.iter().map(|actor| {
        let (old, new) = (
            list_items(before, *actor, name)?,
            list_items(after, *actor, name)?,
        );
        let n_leading = zip(old, new).take_while(|(old, new)| old == new).count();
        let rest = zip(old[n_leading..].iter().rev(), new[n_leading..].iter().rev());
        let end = new.len() - rest.take_while(|(old, new)| old == new).count();
        (end > n_leading).then_some(end)
    });
    let first = entries.next()?;
    first.filter(|_| entries.all(|other| other == first))
}

fn list_items<'p>(picture: &'p Picture, actor: Actor, name: &str) -> Option<&'p [String]> {
    let mut registers = picture.registers(actor).iter();
    match &registers.find(|shown| shown.register == name)?.form {
        ValueForm::Cells { items, .. } => Some(items),
        _ => None,
    }
}
