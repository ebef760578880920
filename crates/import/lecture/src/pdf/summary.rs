//! Turns the numbers of pages that an import affects into a sentence for the lecturer.

/// How many pages an import affects in each way.
#[derive(Default)]
pub struct PageCounts {
    pub added: usize,
    pub updated: usize,
    pub removed: usize,
    pub with_other_notes: usize,
    pub hidden: usize,
    pub skipped: usize,
}

/// Returns a sentence such as `paxos.pdf: 2 pages added; 1 page removed`.
pub fn format_summary(name: &str, counts: &PageCounts) -> String {
    let outcomes = [
        (counts.added, "added"),
        (counts.updated, "updated"),
        (counts.removed, "removed"),
        (
            counts.with_other_notes,
            "with other notes in the PDF; those in the deck were kept",
        ),
        (
            counts.hidden,
            "no longer in the PDF, but hidden rather than removed to keep your additions",
        ),
        (counts.skipped, "skipped, as you deleted the slide earlier"),
    ];

    let mut parts = Vec::new();
    for (count, outcome) in outcomes {
        match count {
            0 => {}
            1 => parts.push(format!("1 page {outcome}")),
            _ => parts.push(format!("{count} pages {outcome}")),
        }
    }

    if parts.is_empty() {
        return format!("{name}: no pages changed");
    }
    format!("{name}: {}", parts.join("; "))
}
