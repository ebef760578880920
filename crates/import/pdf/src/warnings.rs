//! Turns the problems of single pages into one sentence for each problem, with all its pages.

/// The problems of a document, in the order in which they first occur.
#[derive(Default)]
pub struct Warnings {
    problems: Vec<Problem>,
}

struct Problem {
    message: String,
    /// The numbers of the pages that have it.
    pages: Vec<usize>,
}

impl Warnings {
    /// Records a problem. Pages must be added in ascending order.
    pub fn add(&mut self, page: usize, message: String) {
        let known = self
            .problems
            .iter_mut()
            .find(|problem| problem.message == message);
        match known {
            Some(problem) => problem.pages.push(page),
            None => self.problems.push(Problem {
                message,
                pages: vec![page],
            }),
        }
    }

    /// Returns sentences such as `pages 2–5, 9: an image cannot be read`.
    pub fn into_sentences(self) -> Vec<String> {
        self.problems.iter().map(describe).collect()
    }
}

fn describe(problem: &Problem) -> String {
    format!("{}: {}", describe_pages(&problem.pages), problem.message)
}

/// Returns words such as `pages 2–5, 9` for numbers in ascending order.
pub fn describe_pages(pages: &[usize]) -> String {
    let noun = if pages.len() == 1 { "page" } else { "pages" };
    let runs = pages.chunk_by(|page, next| page + 1 == *next);
    let ranges: Vec<String> = runs.map(format_range).collect();
    format!("{noun} {}", ranges.join(", "))
}

fn format_range(pages: &[usize]) -> String {
    match pages {
        [first, .., last] => format!("{first}–{last}"),
        _ => pages[0].to_string(),
    }
}
