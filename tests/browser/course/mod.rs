//! Tests the built-in lessons, and the site that they make.

pub mod lessons;
pub mod reading;

in_engine! { chromium, CHROMIUM:
    lessons::no_text_is_covered_in_any_lesson,
    lessons::front_page_links_to_every_lesson,
    lessons::front_page_pictures_play_on_click,
    lessons::last_slide_leads_to_the_next_lesson,
    reading::sentence_plays_on_the_page_to_read,
    reading::search_leads_to_the_sentence_or_to_more,
    reading::homework_is_renumbered_and_handed_in,
    reading::embedded_slide_pauses_off_screen,
    reading::front_page_says_where_to_continue_and_what_to_repeat,
    reading::pages_of_a_course_are_accessible,
    #[slow]
    lessons::every_lesson_slide_plays_and_resets,
    lessons::every_lesson_passes_axe,
}

in_other_engines! {
    lessons::every_lesson_slide_plays_and_resets,
    reading::sentence_plays_on_the_page_to_read,
    reading::search_leads_to_the_sentence_or_to_more,
    reading::homework_is_renumbered_and_handed_in,
    reading::embedded_slide_pauses_off_screen,
}
