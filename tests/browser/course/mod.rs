//! Tests the built-in lessons, and the site that they make.

mod addresses;
pub mod demos;
pub mod hosts;
mod kept_work;
pub mod lessons;
mod old_links;
pub mod reading;
pub mod stored_data;
pub mod sweep;

/// Its name makes it the first test to start.
#[test]
fn all_slides_pass_the_sweep() {
    sweep::check_all_decks();
}

in_engine! { chromium, CHROMIUM:
    hosts::course_works_however_a_host_writes_addresses,
    addresses::address_follows_a_run_after_a_double_slash,
    addresses::homework_in_one_file_starts_in_a_sandbox,
    addresses::homework_above_another_slide_stays_cleared,
    addresses::kept_run_stays_with_its_file,
    hosts::pages_do_without_frames_or_say_why_not,
    hosts::trimmed_page_plays_and_minified_one_says_why_not,
    kept_work::only_a_different_move_changes_saved_moves,
    kept_work::solution_is_handed_in_after_an_experiment,
    kept_work::work_on_another_device_is_found_again,
    kept_work::address_keeps_the_moves_if_storage_is_blocked,
    kept_work::typed_answers_stay,
    kept_work::link_does_not_get_the_answer_that_is_being_typed,
    kept_work::last_answer_steps_back_through_all_answers,
    kept_work::to_try_again_opens_the_missed_variant,
    lessons::front_page_links_to_every_lesson,
    lessons::front_page_pictures_play_on_click,
    lessons::last_slide_leads_to_the_next_lesson,
    old_links::links_of_the_bank_deck_open_their_slide_and_say_that_it_has_changed,
    reading::sentence_plays_on_the_page_to_read,
    reading::search_leads_to_the_sentence_or_to_more,
    reading::homework_is_renumbered_and_handed_in,
    reading::homework_stays_with_its_student_and_its_course,
    reading::embedded_slide_pauses_off_screen,
    reading::embedded_slide_returns_the_keys_at_its_end,
    reading::list_of_messages_waits_for_the_id,
    reading::search_offers_all_its_results,
    reading::front_page_says_where_to_continue_and_what_to_repeat,
    reading::pages_of_a_course_are_accessible,
    stored_data::stored_data_of_the_first_format_opens_and_is_cleared,
    stored_data::stored_data_of_the_second_format_opens_and_is_cleared,
    stored_data::stored_data_of_the_third_format_opens_and_is_cleared,
    stored_data::cover_of_a_lesson_clears_only_its_progress,
}

in_other_engines! {
    hosts::course_works_however_a_host_writes_addresses,
    sweep::first_lesson_plays_and_resets,
    reading::sentence_plays_on_the_page_to_read,
    reading::search_leads_to_the_sentence_or_to_more,
    reading::homework_is_renumbered_and_handed_in,
    reading::embedded_slide_pauses_off_screen,
}
