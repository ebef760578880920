//! Tests decks that are made from PDF files, from Markdown and from traces.

pub mod imported;

in_engine! { chromium, CHROMIUM:
    imported::dropped_pdf_becomes_slides,
    imported::dropped_pdf_with_notes_asks_for_the_slide,
    imported::blocks_and_lines_of_code_appear_in_steps,
    imported::clicks_do_what_they_do_in_other_programs,
    imported::room_is_shared_as_the_author_asks,
    imported::pdf_pages_look_as_in_poppler,
}

in_other_engines! {
    imported::dropped_pdf_becomes_slides,
    imported::clicks_do_what_they_do_in_other_programs,
}
