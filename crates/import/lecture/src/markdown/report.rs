//! Turns an imported deck into a report of what it has, and what could not be carried over.

use diagnostic::format_count_with_noun;
use markdown_reader::{Deck, Slide};
use std::collections::BTreeMap;

/// A loss on more slides than this gets one line for all of them, or it would bury the others.
const REPEATS_MAX: usize = 3;

/// Writes the report for the terminal.
pub fn write_report(deck: &Deck, n_images: usize) -> String {
    let slides = format_count_with_noun(deck.slides.len(), "slide");
    let images = format_count_with_noun(n_images, "image");
    let program = deck.dialect.name();
    let mut report = format!("imported {slides} and {images} from {program}\n\n");

    report += "not carried over:\n";
    report += "  deck: the theme, with its fonts, colours, logos, alignment and transitions\n";
    for loss in &deck.losses {
        report += &format!("  deck: {loss}\n");
    }
    report += &write_slide_losses(&deck.slides);

    // Losses quote the imported file, whose control characters must not reach the terminal.
    report.replace(|sign: char| sign.is_control() && sign != '\n', " ")
}

/// Lists the losses in the order of the slides. A frequent one is listed where it first occurs.
fn write_slide_losses(slides: &[Slide]) -> String {
    let mut slides_by_loss: BTreeMap<&String, Vec<usize>> = BTreeMap::new();
    for (number, slide) in (1..).zip(slides) {
        for loss in &slide.losses {
            slides_by_loss.entry(loss).or_default().push(number);
        }
    }

    let mut lines = String::new();
    for (number, slide) in (1..).zip(slides) {
        for loss in &slide.losses {
            let affected = &slides_by_loss[loss];
            if affected.len() <= REPEATS_MAX {
                lines += &format!("  slide {number}: {loss}\n");
            } else if affected[0] == number {
                let numbers: Vec<String> = affected.iter().map(usize::to_string).collect();
                lines += &format!("  slides {}: {loss}\n", numbers.join(", "));
            }
        }
    }
    lines
}
