//! Tests the deck as readers use it: opened from disk in Chromium, Firefox and WebKit.
//!
//! `tests/run` runs these tests in Chromium, `tests/run full` in all three. Both install what they
//! need. If a browser is missing, its tests fail with a message.

mod accessibility;
mod animated_svg;
#[path = "../binary.rs"]
mod binary;
mod changes;
mod code_editor;
mod controls;
mod dares;
mod deck;
mod edge_cases;
mod edit;
mod engine;
mod exports;
mod faults;
mod guesses;
mod hints;
mod keys;
mod lessons;
mod motion;
mod navigation;
mod numbers;
mod older_browsers;
mod ordinary_slides;
mod page_layout;
mod peer_layout;
mod picture_layout;
mod player;
#[path = "../reference_runs.rs"]
#[allow(dead_code, reason = "the tests of the command use all of it")]
mod reference_runs;
mod resting_messages;
mod screens;
mod slide_layout;
mod space_time_diagrams;
mod studio;
#[path = "../suite.rs"]
mod suite;
mod switches;
mod talk;
mod values;
mod watch;
#[path = "../watch_process.rs"]
#[allow(dead_code, reason = "the tests of the command use all of it")]
mod watch_process;

/// Turns each scenario into a test in one engine, in a separate module.
macro_rules! in_one_engine {
    ($module:ident, $engine:ident: $($(#[$ignore:meta])? $scenario:path => $name:ident),+ $(,)?) => {
        mod $module { $(#[test] $(#[$ignore])? fn $name() {
            crate::engine::run_scenario(&crate::engine::$engine, crate::engine::Scripts::On, &$scenario);
        })+ }
    };
}

/// Turns each scenario into a test in each engine. The quick suite runs only those in Chromium that
/// are not ignored.
macro_rules! in_every_engine {
    ($($(#[$ignore:meta])? $scenario:path => $name:ident),+ $(,)?) => {
        in_one_engine! { chromium, CHROMIUM: $($(#[$ignore])? $scenario => $name),+ }
        in_one_engine! { firefox, FIREFOX:
            $(#[ignore = "slow: tests/run full"] $scenario => $name),+
        }
        in_one_engine! { webkit, WEBKIT:
            $(#[ignore = "slow: tests/run full"] $scenario => $name),+
        }
    };
}

in_every_engine! {
    crate::engine::page_errors_are_detected => mistakes_on_a_page_are_heard,
    crate::navigation::links_and_keys_reach_every_slide => the_deck_is_walked_by_links_and_keys,
    crate::navigation::disabled_navigation_is_refused => flags_hold_on_every_route,
    crate::keys::every_key_in_the_help_works => every_key_of_the_help_works,
    crate::keys::keys_pressed_while_loading_are_not_lost => keys_pressed_quickly_are_not_lost,
    crate::keys::no_key_is_lost_in_full_screen => no_key_is_lost_in_full_screen,
    crate::keys::keys_change_slides_without_a_page_load => no_key_is_lost_in_a_window,
    crate::guesses::guess_stays_on_its_slide => a_guess_stays_on_its_slide,
    crate::keys::full_screen_persists_across_slides => full_screen_stays_on_from_slide_to_slide,
    crate::keys::theme_persists_across_pages => a_theme_is_remembered,
    crate::picture_layout::no_texts_overlap_in_any_cast => nothing_overlaps_in_any_cast,
    crate::player::every_interactive_slide_plays_and_resets => every_slide_that_plays_plays_and_resets,
    crate::player::status_texts_match_the_run => slides_show_what_they_say,
    crate::player::every_ending_links_to_a_run => every_ending_is_a_click_away,
    crate::player::link_restores_the_moment => a_link_is_the_moment,
    crate::player::click_in_the_past_starts_a_branch => a_click_in_the_past_begins_a_branch,
    crate::player::story_can_be_left_at_an_earlier_time => a_story_can_be_left_earlier,
    crate::player::run_works_without_a_mouse => a_run_needs_no_mouse,
    crate::controls::click_drops_a_message => a_message_that_is_clicked_is_lost,
    crate::controls::click_crashes_and_restarts_an_actor => who_is_clicked_crashes_and_comes_back,
    crate::faults::fault_menu_works_by_mouse_keyboard_and_touch => what_can_be_done_besides_is_chosen_from_a_menu,
    crate::values::value_table_follows_the_run => a_table_follows_a_run_in_which_one_click_does_much,
    crate::faults::reader_chooses_an_action_and_its_target => a_reader_chooses_what_an_actor_does_and_to_whom,
    crate::faults::isolated_actor_is_marked_until_healed => who_is_isolated_looks_it_until_it_is_healed,
    crate::faults::run_pauses_at_a_violated_claim => a_run_stops_where_it_breaks_a_claim_and_goes_on,
    crate::controls::why_shows_the_rule_that_ran => a_rule_says_why_it_ran,
    crate::controls::actor_view_shows_only_its_knowledge => the_picture_shows_what_one_actor_knows,
    crate::controls::diagram_click_seeks_and_history_restores_runs => a_point_in_the_diagram_is_a_moment,
    crate::controls::next_plays_the_missing_step_first => going_on_plays_the_step_that_is_missing,
    crate::slide_layout::selected_tab_persists_across_slides => a_tab_goes_along,
    crate::slide_layout::current_step_is_marked_in_every_panel => the_present_is_marked_everywhere,
    crate::slide_layout::embedded_slide_shows_only_picture_and_controls => a_picture_stands_alone_in_another_page,
    crate::slide_layout::slide_works_in_an_initially_hidden_frame => a_slide_may_be_displayed_later,
    crate::player::random_clicks_break_nothing => a_monkey_breaks_nothing,
    crate::switches::line_can_be_struck_out_and_restored => a_line_is_struck_out_and_put_back,
    crate::numbers::changing_a_number_updates_picture_and_result => a_number_is_changed_and_its_result_is_shown,
    crate::dares::seat_is_sold_twice_in_two_moves => a_seat_is_sold_twice_in_two_moves,
    crate::dares::paxos_breaks_only_without_a_rule => without_a_rule_of_paxos_two_balances_differ,
    crate::exports::points_appear_one_by_one => points_appear_one_by_one,
    crate::guesses::guess_is_marked_when_the_story_ends => a_guess_is_judged_when_the_story_has_ended,
    crate::hints::hint_appears_once_and_long_lists_have_a_tooltip => signs_explain_themselves_and_long_lists_can_be_read,
    #[ignore = "slow: tests/run full; Node has the same engine, and tests/parity.rs runs it"]
    crate::player::player_matches_the_reference_runs => the_page_plays_what_rust_plays,
    crate::edge_cases::texts_are_never_parsed_as_markup => texts_are_words_and_never_markup,
    crate::edge_cases::key_on_an_actor_affects_only_that_actor => a_key_on_a_figure_is_for_the_figure,
    crate::edge_cases::failing_or_endless_run_stops_with_a_message => a_run_that_cannot_go_on_says_so,
    crate::edge_cases::links_cannot_contain_forbidden_clicks => a_link_does_what_a_reader_could_do,
    crate::talk::key_starts_a_talk => a_talk_begins_with_a_key,
    crate::talk::talk_ignores_messages_from_other_pages => a_talk_hears_nobody_else,
    crate::talk::keys_move_both_windows_by_one_beat => a_talk_goes_on_by_beats,
    crate::talk::windows_recover_after_reload_and_close => a_talk_finds_its_way_back,
    crate::talk::windows_stay_in_sync => two_windows_of_a_talk_stay_together,
    crate::talk::single_file_deck_plays => the_deck_is_one_document_too,
    crate::talk::unpacked_archive_plays_offline => an_archive_opens_anywhere,
    crate::watch::page_reloads_after_a_save => a_watched_page_follows_its_author,
    crate::code_editor::highlights_diagnostics_and_completions => a_protocol_is_typed_with_help,
    crate::edit::edit_texts_in_place => a_text_is_corrected_where_it_stands,
    crate::edit::open_block_texts => a_text_of_several_blocks_opens_with_a_click,
    crate::edit::add_large_image => a_large_image_is_added,
    crate::edit::text_draft => a_mistake_appears_at_its_field,
    crate::edit::protocol_draft => the_draft_of_a_protocol_is_shown_and_discarded,
    crate::edit::record_story => a_story_is_recorded,
    crate::edit::add_goal => a_moment_is_said_to_matter,
    crate::edit::edit_duplicate_sentence => one_of_two_equal_sentences_is_corrected,
    crate::edit::move_undo_and_redo_slide => slides_are_put_in_another_order,
    #[ignore = "slow: tests/run full"]
    crate::studio::creates_and_exports_a_lesson => a_lesson_is_made_without_a_network,
    #[ignore = "slow: tests/run full"]
    crate::studio::records_a_story_offline => a_story_is_recorded_without_a_network,
    #[ignore = "slow: tests/run full"]
    crate::studio::shows_a_counterexample_offline => the_run_that_breaks_a_claim_is_shown_without_a_network,
    #[ignore = "slow: tests/run full"]
    crate::studio::withholds_scripts_of_a_lesson => the_studio_runs_no_script_of_a_lesson,
    #[ignore = "slow: tests/run full"]
    crate::studio::opens_offline_at_each_address => the_studio_opens_offline_at_each_address,
    #[ignore = "slow: tests/run full"]
    crate::studio::closed_lesson_links_back => the_address_of_a_closed_lesson_leads_back_to_it,
    #[ignore = "slow: tests/run full"]
    crate::lessons::every_lesson_slide_plays_and_resets => every_lesson_plays,
    crate::animated_svg::svg_plays_every_sentence => a_picture_plays_by_itself,
    crate::space_time_diagrams::diagram_grows_with_the_run => lines_grow_with_the_run,
    crate::space_time_diagrams::final_diagram_equals_the_static_one => lines_end_as_without_scripts,
    crate::resting_messages::messages_rest_apart_in_an_upright_window => messages_rest_on_their_own_lines_in_an_upright_window,
    crate::resting_messages::resting_positions_do_not_depend_on_navigation => messages_rest_at_the_same_places_on_every_route,
    crate::accessibility::shipped_deck_passes_axe => axe_finds_nothing_in_light_and_dark,
}

mod without_scripts {
    use crate::engine::{FIREFOX, FULL_CHROMIUM, Scripts, WEBKIT, run_scenario};

    #[test]
    fn chromium_reads_and_walks_the_deck() {
        run_scenario(
            &FULL_CHROMIUM,
            Scripts::Off,
            &crate::navigation::deck_works_without_scripts,
        );
    }

    #[test]
    #[ignore = "slow: tests/run full"]
    fn firefox_reads_and_walks_the_deck() {
        run_scenario(
            &FIREFOX,
            Scripts::Off,
            &crate::navigation::deck_works_without_scripts,
        );
    }

    #[test]
    #[ignore = "slow: tests/run full"]
    fn webkit_reads_and_walks_the_deck() {
        run_scenario(
            &WEBKIT,
            Scripts::Off,
            &crate::navigation::deck_works_without_scripts,
        );
    }
}

in_one_engine! { in_a_window, FULL_CHROMIUM:
    crate::motion::hidden_tab_pauses_the_run => a_hidden_page_waits,
    crate::motion::reduced_motion_shows_arrows => who_wants_no_motion_sees_arrows,
}

in_one_engine! { in_chromium_only, CHROMIUM:
    #[ignore = "slow: tests/run full"]
    crate::studio::keeps_a_lesson_in_a_folder => a_lesson_is_in_a_folder,
    #[ignore = "slow: tests/run full"]
    crate::studio::survives_a_forced_reload => the_studio_survives_a_forced_reload,
    #[ignore = "slow: tests/run full"]
    crate::studio::saves_a_copy_with_full_storage => a_copy_is_saved_when_the_storage_is_full,
    #[ignore = "slow: tests/run full"]
    crate::studio::reopens_beside_a_presenter_window => a_lesson_opens_again_beside_its_presenter_window,
    #[ignore = "slow: tests/run full"]
    crate::studio::saves_typed_text_or_asks => the_studio_saves_typed_text_or_asks,
    #[ignore = "slow: tests/run full"]
    crate::studio::keeps_a_refused_text => the_studio_does_not_drop_a_refused_text,
    #[ignore = "slow: tests/run full"]
    crate::studio::slide_keeps_keyboard_focus => the_slide_in_the_studio_has_the_focus,
    #[ignore = "slow: tests/run full"]
    crate::studio::reports_files_left_out_of_a_copy => the_studio_says_what_it_could_not_copy,
    crate::changes::no_change_makes_a_sentence_false => no_sentence_is_false_after_any_change_in_any_deck,
    crate::changes::story_yields_although_its_conditions_hold => a_sentence_needs_no_conditions_to_stay_true,
    crate::controls::restarted_actor_no_longer_looks_crashed => a_restarted_actor_no_longer_looks_crashed,
    crate::changes::step_list_warns_about_a_changed_rule => a_changed_rule_is_doubted_in_the_steps,
    crate::changes::dare_offers_to_remove_only_lines => a_game_offers_to_leave_out_only_lines,
    crate::keys::swipes_go_forward_and_back => a_flick_goes_on_and_back,
    crate::navigation::each_page_makes_one_request => a_page_asks_for_nothing_but_itself,
    crate::motion::idle_page_requests_no_timers => nothing_runs_when_nothing_moves,
    crate::exports::png_has_double_resolution => a_still_picture_is_sharp,
    crate::exports::pdf_has_the_chosen_pages_and_bookmarks => a_document_has_as_many_pages_as_were_chosen,
    #[ignore = "slow: tests/run full"]
    crate::exports::gif_lasts_as_long_as_the_svg => a_film_lasts_as_long_as_its_story,
    crate::exports::link_preview_shows_the_whole_slide => a_preview_shows_the_whole_slide,
    crate::animated_svg::reduced_motion_shows_all_sentences => without_motion_a_picture_shows_all_sentences,
    #[ignore = "slow: tests/run full"]
    crate::edge_cases::page_stays_responsive_in_a_message_storm => a_storm_of_messages_leaves_a_page_awake,
    #[ignore = "slow: tests/run full"]
    crate::player::random_clicks_leak_no_memory => a_monkey_breaks_nothing_for_long,
    crate::picture_layout::pictures_fit_small_screens => nothing_is_cut_on_a_phone_or_at_double_zoom,
    #[ignore = "slow: tests/run full"]
    crate::slide_layout::layout_is_the_same_on_every_slide => a_slide_stands_where_the_one_before_stood,
    crate::slide_layout::controls_fit_in_every_language => every_language_has_its_place,
    crate::slide_layout::dialog_opens_scrolled_to_its_top => a_dialog_opens_at_its_top,
    crate::dares::solution_has_the_fewest_moves => the_page_knows_the_fewest_moves,
    crate::resting_messages::messages_rest_apart_after_each_sentence => messages_rest_on_their_own_lines,
    crate::peer_layout::peers_do_not_overlap_in_any_cast => nothing_covers_anything_around_a_table,
    crate::peer_layout::moving_messages_rarely_cover_a_text => messages_hardly_ever_cover_a_text,
    crate::peer_layout::nothing_overlaps_in_the_shipped_deck => nothing_covers_anything_in_our_deck,
    crate::lessons::no_text_is_covered_in_any_lesson => nothing_covers_anything_in_any_lesson,
    #[ignore = "slow: tests/run full"]
    crate::lessons::every_lesson_passes_axe => axe_finds_nothing_in_any_lesson,
    crate::lessons::front_page_links_to_every_lesson => a_page_leads_to_every_lesson,
    crate::lessons::front_page_pictures_play_on_click => a_click_on_a_picture_plays_it_there,
    crate::lessons::last_slide_leads_to_the_next_lesson => after_a_lesson_comes_the_next_one,
    crate::peer_layout::long_list_is_truncated_with_a_count => a_long_value_stays_in_its_place,
    crate::talk::full_screen_holds_a_wake_lock => the_display_stays_on_in_full_screen,
    crate::talk::overview_search_finds_captions_and_stories => the_overview_has_the_words_of_every_slide,
    crate::talk::presenter_window_works_without_an_audience => a_presenter_without_an_audience_sees_the_deck,
    crate::talk::slide_ignores_a_foreign_parent_frame => a_slide_in_a_foreign_frame_is_silent,
    crate::player::play_is_disabled_without_a_demo => a_slide_without_a_demo_offers_none,
    crate::screens::sentence_and_picture_are_visible_in_every_window => the_sentence_and_the_picture_are_visible_together,
    crate::ordinary_slides::ordinary_slides_fit_every_screen => ordinary_slides_are_whole_on_every_screen,
    crate::ordinary_slides::page_works_in_a_window_too_low_for_its_image => an_image_in_a_low_window_does_not_stop_the_page,
    crate::ordinary_slides::code_shrinks_to_fit_a_phone => code_fits_on_a_phone,
    crate::ordinary_slides::slides_fit_with_an_older_template => ordinary_slides_are_whole_in_older_templates,
    crate::page_layout::slides_fit_every_screen => slides_are_whole_on_every_screen,
    crate::page_layout::talk_windows_fit_every_screen => the_windows_of_a_talk_are_whole_on_every_screen,
    crate::page_layout::other_pages_fit_every_screen => every_other_page_is_whole_on_every_screen,
    crate::page_layout::right_to_left_deck_fits => a_deck_in_hebrew_is_whole,
    crate::page_layout::pages_are_readable_with_styles_blocked => a_page_without_its_style_can_be_read,
    crate::older_browsers::colours_and_menu_work_in_an_older_browser => an_older_browser_shows_readable_colours_and_the_menu,
    crate::older_browsers::beat_marks_are_visible_with_forced_colours => the_marks_of_a_story_are_seen_in_a_contrast_theme,
    crate::page_layout::slides_fit_with_any_text_size => text_of_any_size_has_its_place,
    crate::page_layout::handout_has_the_chosen_slides_per_sheet => as_many_slides_are_on_a_sheet_as_were_chosen,
    crate::page_layout::slide_is_printed_with_its_story => a_slide_is_printed_with_its_story,
    crate::page_layout::photos_on_handouts_cover_nothing => a_photo_on_a_handout_covers_nothing,
    crate::page_layout::footer_covers_nothing => the_line_on_every_slide_covers_nothing,
    crate::page_layout::rotating_a_phone_equals_reloading => a_turned_phone_shows_what_an_upright_one_does,
}
