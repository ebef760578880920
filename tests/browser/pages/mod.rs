//! Tests the pages of a deck, apart from their pictures.

pub mod accessibility;
mod code_blocks;
pub mod errors;
mod first_animations;
mod house_colour;
pub mod keys;
pub mod navigation;
pub mod older_browsers;
pub mod ordinary_slides;
pub mod page_layout;
mod reading_aids;
pub mod room;
pub mod screens;
pub mod slide_layout;
pub mod slow_loading;
pub mod viewers;

in_engine! { chromium, CHROMIUM:
    accessibility::bank_deck_passes_axe,
    code_blocks::code_never_widens_a_page,
    code_blocks::code_on_paper_is_small_and_keeps_its_indent,
    errors::page_errors_are_detected,
    first_animations::long_diagram_scrolls_to_each_new_message,
    first_animations::text_beside_a_diagram_keeps_its_size,
    first_animations::story_without_a_protocol_plays,
    keys::every_key_in_the_help_works,
    keys::keys_pressed_while_loading_are_not_lost,
    keys::no_key_is_lost_in_full_screen,
    keys::keys_change_slides_without_a_page_load,
    keys::full_screen_persists_across_slides,
    keys::theme_persists_across_pages,
    keys::swipes_go_forward_and_back,
    keys::dragging_is_no_swipe,
    viewers::single_file_plays_in_a_viewer,
    navigation::links_and_keys_reach_every_slide,
    navigation::disabled_navigation_is_refused,
    older_browsers::colours_and_menu_work_in_an_older_browser,
    older_browsers::panel_is_beside_the_picture_in_an_older_browser,
    older_browsers::beat_marks_are_visible_with_forced_colours,
    ordinary_slides::ordinary_slides_fit_every_screen,
    ordinary_slides::text_uses_its_room_on_screen_and_on_paper,
    ordinary_slides::covers_and_sections_stand_out,
    house_colour::house_colour_changes_the_accents_and_no_role,
    ordinary_slides::page_works_in_a_window_too_low_for_its_image,
    ordinary_slides::code_shrinks_to_fit_a_phone,
    page_layout::slides_fit_every_screen,
    page_layout::right_to_left_deck_fits,
    page_layout::pages_are_readable_with_styles_blocked,
    page_layout::handout_has_the_chosen_slides_per_sheet,
    page_layout::slide_is_printed_with_its_story,
    page_layout::photos_on_handouts_cover_nothing,
    page_layout::footer_covers_nothing,
    reading_aids::contrast_theme_hides_nothing,
    reading_aids::points_are_announced_alone_on_a_translated_page,
    room::long_title_fits_the_cover,
    room::phone_shows_actors_at_an_ending_and_all_answers,
    room::long_caption_scrolls_with_the_page,
    room::neither_a_tap_nor_a_step_scrolls_against_the_reader,
    room::phone_shows_all_of_a_paxos_slide,
    room::long_caption_stays_below_the_panel,
    room::phone_scrolls_the_page_and_no_box,
    room::phone_on_its_side_shows_a_question_with_its_answers,
    room::summary_that_begins_with_a_list_fills_the_slide,
    room::without_stories_a_click_leaves_the_caption_alone,
    room::captions_and_pictures_stay_legible_on_a_laptop,
    room::captions_of_the_paxos_lesson_are_whole_on_a_laptop,
    page_layout::rotating_a_phone_equals_reloading,
    screens::sentence_and_picture_are_visible_in_every_window,
    slide_layout::long_caption_is_readable_beside_all_actors,
    slide_layout::page_and_picture_change_layout_in_the_same_windows,
    slide_layout::selected_tab_persists_across_slides,
    slide_layout::current_step_is_marked_in_every_panel,
    slide_layout::diagram_of_a_long_run_is_legible,
    slide_layout::embedded_slide_shows_only_picture_and_controls,
    slide_layout::slide_works_in_an_initially_hidden_frame,
    slide_layout::controls_fit_in_every_language,
    slide_layout::dialog_opens_scrolled_to_its_top,
    slow_loading::quick_keys_wait_for_slow_pages,
    slow_loading::back_drops_the_waiting_keys,
    slow_loading::key_of_an_unloaded_slide_counts,
    slow_loading::stored_keys_are_not_replayed,
    slow_loading::keys_wait_many_seconds_without_frames,
    #[slow]
    page_layout::talk_windows_fit_every_screen,
    page_layout::other_pages_fit_every_screen,
    page_layout::slides_fit_with_any_text_size,
}

in_other_engines! {
    errors::page_errors_are_detected,
    keys::every_key_in_the_help_works,
    keys::keys_pressed_while_loading_are_not_lost,
    keys::no_key_is_lost_in_full_screen,
    keys::keys_change_slides_without_a_page_load,
    keys::full_screen_persists_across_slides,
    keys::theme_persists_across_pages,
    navigation::links_and_keys_reach_every_slide,
    room::long_title_fits_the_cover,
    room::long_caption_stays_below_the_panel,
    room::phone_scrolls_the_page_and_no_box,
    room::phone_on_its_side_shows_a_question_with_its_answers,
    room::long_caption_scrolls_with_the_page,
    slide_layout::embedded_slide_shows_only_picture_and_controls,
    slide_layout::slide_works_in_an_initially_hidden_frame,
    slow_loading::quick_keys_wait_for_slow_pages,
    slow_loading::keys_wait_many_seconds_without_frames,
}

in_engine! { with_a_network_log, LOGGING_CHROMIUM:
    navigation::each_page_makes_one_request,
}

mod without_scripts {
    use support::browser::engine::{FIREFOX, FULL_CHROMIUM, Scripts, WEBKIT, run_scenario};

    #[test]
    fn chromium_reads_and_walks_the_deck() {
        run_scenario(
            &FULL_CHROMIUM,
            Scripts::Off,
            &super::navigation::deck_works_without_scripts,
        );
    }

    #[test]
    #[ignore = "slow: tests/run full"]
    fn firefox_reads_and_walks_the_deck() {
        run_scenario(
            &FIREFOX,
            Scripts::Off,
            &super::navigation::deck_works_without_scripts,
        );
    }

    #[test]
    #[ignore = "slow: tests/run full"]
    fn webkit_reads_and_walks_the_deck() {
        run_scenario(
            &WEBKIT,
            Scripts::Off,
            &super::navigation::deck_works_without_scripts,
        );
    }
}
