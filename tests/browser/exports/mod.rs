//! Tests the files that a browser lays out: pictures, PDF and PowerPoint.

pub mod animated_svg;
pub mod files;
mod handouts;
mod mixed_content;
pub mod powerpoint;
mod whole;

in_engine! { chromium, CHROMIUM:
    animated_svg::svg_plays_every_sentence,
    animated_svg::reduced_motion_shows_all_sentences,
    files::points_appear_one_by_one,
    files::large_images_show_from_disk,
    files::handout_has_its_images_on_a_host_that_adds_a_slash,
    files::images_are_large_on_the_page_to_read,
    files::images_fit_the_handout_on_a_phone,
    files::text_beside_a_wide_image_keeps_its_size,
    files::images_keep_their_places_in_the_handout,
    files::png_has_double_resolution,
    files::pdf_has_the_chosen_pages_and_bookmarks,
    files::link_preview_shows_the_whole_slide,
    handouts::several_slides_on_a_sheet_show_how_their_stories_end,
    mixed_content::every_public_word_is_exported_and_no_private_one,
    whole::long_and_wide_slides_are_whole_in_every_export,
    whole::title_of_a_section_stays_on_its_line,
    whole::exam_that_runs_over_its_pages_is_refused,
    powerpoint::texts_stay_text,
    powerpoint::turned_png_is_exported_upright,
    powerpoint::text_below_an_image_is_not_behind_it,
    powerpoint::sequence_diagram_is_drawn_once,
    powerpoint::long_diagram_continues_under_its_participants,
    powerpoint::answers_come_after_their_questions,
    powerpoint::marked_lines_and_notes_are_exported,
    powerpoint::text_slides_keep_their_design,
    powerpoint::formulas_and_addresses_keep_their_meaning,
    powerpoint::story_has_a_slide_per_sentence,
    powerpoint::rules_are_exported_as_text,
    powerpoint::answers_are_no_placeholders,
    powerpoint::hebrew_label_keeps_its_direction,
    powerpoint::files_of_others_are_not_replaced,
    powerpoint::site_offers_downloads_without_notes,
    #[slow]
    files::gif_lasts_as_long_as_the_svg,
}

in_other_engines! {
    animated_svg::svg_plays_every_sentence,
    files::points_appear_one_by_one,
    files::large_images_show_from_disk,
}
