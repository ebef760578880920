//! Tests the deck as readers use it: opened from disk in Chromium, Firefox and WebKit.
//!
//! `tests/run` runs these tests in Chromium, `tests/run full` in all three. Both install what they
//! need. If a browser is missing, its tests fail with a message.

#![allow(clippy::too_many_lines, reason = "a test may be a long list of cases")]

mod accessibility;
mod animated_svg;
#[path = "../binary.rs"]
mod binary;
mod callouts;
mod changes;
mod clock;
mod code_editor;
mod controls;
mod course;
mod dares;
mod deck;
mod diagram_bars;
mod diagram_chart;
mod diagram_grid;
mod diagram_ring;
mod edge_cases;
mod editor_blocks;
mod editor_deck;
mod editor_drafts;
mod editor_page;
mod editor_paste;
mod editor_random;
mod editor_scenes;
mod editor_text;
mod editor_window;
mod emphasis;
mod engine;
mod exercises;
mod exports;
mod faults;
mod free_play;
mod guesses;
mod hints;
mod host;
mod imported;
mod keys;
mod lessons;
mod motion;
mod navigation;
mod numbers;
mod older_browsers;
mod ordinary_slides;
mod page_layout;
#[path = "../pdf_files.rs"]
mod pdf_files;
mod peer_layout;
mod picture_layout;
mod player;
mod pointer;
mod powerpoint;
#[path = "../reference_runs.rs"]
#[allow(dead_code, reason = "the tests of the command use all of it")]
mod reference_runs;
mod resting_messages;
mod rule_view;
mod screens;
mod sentence_keys;
mod shapes;
mod slide_layout;
mod slow_pages;
mod space_time_diagrams;
mod studio;
#[path = "../studio_build.rs"]
mod studio_build;
mod studio_versions;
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
    ($module:ident, $engine:ident: $($(#[$ignore:meta])? $file:ident::$scenario:ident),+ $(,)?) => {
        mod $module { $(#[test] $(#[$ignore])? fn $scenario() {
            use crate::engine::{Scripts, run_scenario};
            run_scenario(&crate::engine::$engine, Scripts::On, &crate::$file::$scenario);
        })+ }
    };
}

/// Turns each scenario into a test in each engine. The quick suite runs only those in Chromium that
/// are not ignored.
macro_rules! in_every_engine {
    ($($(#[$ignore:meta])? $file:ident::$scenario:ident),+ $(,)?) => {
        in_one_engine! { chromium, CHROMIUM: $($(#[$ignore])? $file::$scenario),+ }
        in_one_engine! { firefox, FIREFOX:
            $(#[ignore = "slow: tests/run full"] $file::$scenario),+
        }
        in_one_engine! { webkit, WEBKIT:
            $(#[ignore = "slow: tests/run full"] $file::$scenario),+
        }
    };
}

in_every_engine! {
    engine::page_errors_are_detected,
    navigation::links_and_keys_reach_every_slide,
    navigation::disabled_navigation_is_refused,
    keys::every_key_in_the_help_works,
    keys::keys_pressed_while_loading_are_not_lost,
    slow_pages::quick_keys_wait_for_slow_pages,
    slow_pages::back_drops_the_waiting_keys,
    slow_pages::key_of_an_unloaded_slide_counts,
    slow_pages::stored_keys_are_not_replayed,
    slow_pages::keys_wait_many_seconds_without_frames,
    keys::no_key_is_lost_in_full_screen,
    keys::keys_change_slides_without_a_page_load,
    guesses::guess_stays_on_its_slide,
    keys::full_screen_persists_across_slides,
    keys::theme_persists_across_pages,
    #[ignore = "slow: tests/run full"]
    picture_layout::no_texts_overlap_in_any_cast,
    player::every_interactive_slide_plays_and_resets,
    free_play::clicks_run_to_their_end_and_say_so,
    free_play::own_run_has_controls_and_outlasts_a_turn,
    free_play::clicker_closes_the_menu_of_a_stray_click,
    free_play::double_click_is_one_crash,
    free_play::reset_takes_the_next_seed,
    free_play::walkthrough_and_demos_wait_for_clicks,
    free_play::finale_needs_a_majority,
    free_play::old_links_get_a_notice,
    player::status_texts_match_the_run,
    player::every_ending_links_to_a_run,
    player::link_restores_the_moment,
    player::click_in_the_past_starts_a_branch,
    player::story_can_be_left_at_an_earlier_time,
    player::run_works_without_a_mouse,
    controls::click_drops_a_message,
    controls::click_crashes_and_restarts_an_actor,
    faults::fault_menu_works_by_mouse_keyboard_and_touch,
    values::value_table_follows_the_run,
    diagram_bars::bars_follow_the_run,
    diagram_chart::chart_follows_the_run,
    diagram_grid::grid_follows_the_run,
    diagram_ring::ring_follows_the_run,
    faults::reader_chooses_an_action_and_its_target,
    faults::isolated_actor_is_marked_until_healed,
    faults::run_pauses_at_a_violated_claim,
    controls::why_shows_the_rule_that_ran,
    rule_view::view_follows_the_story_as_on_paper,
    rule_view::refusal_has_its_reason_in_the_picture,
    rule_view::message_that_restarts_a_timer_is_no_refusal,
    rule_view::line_is_struck_out_in_the_view,
    rule_view::figure_has_a_step_for_each_role,
    rule_view::saved_links_lead_to_the_same_runs,
    controls::actor_view_shows_only_its_knowledge,
    controls::diagram_click_seeks_and_history_restores_runs,
    controls::next_plays_the_missing_step_first,
    slide_layout::selected_tab_persists_across_slides,
    slide_layout::current_step_is_marked_in_every_panel,
    slide_layout::embedded_slide_shows_only_picture_and_controls,
    slide_layout::slide_works_in_an_initially_hidden_frame,
    player::random_clicks_break_nothing,
    switches::line_can_be_struck_out_and_restored,
    numbers::changing_a_number_updates_picture_and_result,
    course::sentence_plays_on_the_page_to_read,
    course::search_leads_to_the_sentence_or_to_more,
    course::homework_is_renumbered_and_handed_in,
    course::embedded_slide_pauses_off_screen,
    dares::seat_is_sold_twice_in_two_moves,
    dares::message_below_the_area_of_an_actor_is_delivered,
    dares::paxos_breaks_only_without_a_rule,
    dares::next_shows_the_answer_first,
    dares::dead_end_says_why,
    exercises::exercise_is_answered_in_the_picture,
    exercises::values_are_typed_on_time_lines,
    exports::points_appear_one_by_one,
    guesses::guess_is_marked_when_the_story_ends,
    hints::hint_appears_once_and_long_lists_have_a_tooltip,
    #[ignore = "slow: tests/run full; Node has the same engine, and tests/parity.rs runs it"]
    player::player_matches_the_reference_runs,
    edge_cases::texts_are_never_parsed_as_markup,
    edge_cases::key_on_an_actor_affects_only_that_actor,
    edge_cases::failing_or_endless_run_stops_with_a_message,
    edge_cases::links_cannot_contain_forbidden_clicks,
    talk::key_starts_a_talk,
    talk::talk_ignores_messages_from_other_pages,
    talk::keys_move_both_windows_by_one_beat,
    talk::windows_recover_after_reload_and_close,
    talk::windows_stay_in_sync,
    talk::single_file_deck_plays,
    talk::unpacked_archive_plays_offline,
    pointer::marks_are_at_the_same_spot_in_both_windows,
    watch::page_reloads_after_a_save,
    code_editor::highlights_diagnostics_and_completions,
    editor_text::slides_are_typed_without_looking,
    editor_text::every_kind_of_text_is_edited_in_place,
    editor_text::buttons_format_the_text,
    editor_text::slides_are_arranged_and_restored,
    editor_text::words_of_an_animation_are_edited_in_place,
    editor_blocks::blocks_are_made_without_markup,
    editor_blocks::macros_and_titles_are_added,
    editor_blocks::pdf_page_is_left_alone,
    editor_paste::pasted_text_keeps_its_form,
    editor_paste::dropped_files_arrive_or_get_an_answer,
    imported::dropped_pdf_becomes_slides,
    imported::blocks_and_lines_of_code_appear_in_steps,
    imported::clicks_do_what_they_do_in_other_programs,
    editor_drafts::drafts_outlive_their_page,
    editor_drafts::changes_from_elsewhere_lose_no_text,
    editor_drafts::stopped_server_loses_nothing,
    editor_drafts::missing_code_editor_is_reported,
    editor_drafts::every_delete_counts_on_a_slow_server,
    editor_drafts::moves_and_copies_wait_their_turn,
    editor_drafts::changes_of_a_story_wait_their_turn,
    editor_scenes::empty_deck_gets_a_protocol_of_its_own,
    editor_scenes::stories_can_be_turned_off,
    editor_scenes::broken_story_is_named_and_recorded_again,
    editor_scenes::callout_is_edited_at_its_sentence,
    editor_scenes::arrows_and_preview_are_chosen_at_their_sentence,
    editor_scenes::wrong_callout_is_corrected_or_removed_alone,
    editor_scenes::callout_without_a_target_is_kept,
    editor_scenes::undo_puts_back_a_refused_setting,
    editor_scenes::accepted_story_notices_other_values,
    editor_scenes::accepting_does_not_cover_later_typing,
    editor_scenes::recording_plays_on_after_a_reload,
    editor_scenes::recording_waits_for_the_latest_protocol,
    editor_scenes::question_is_asked_changed_and_removed,
    editor_scenes::exercise_is_made_without_code_and_printed,
    editor_scenes::refused_exercise_changes_nothing,
    editor_scenes::values_become_a_game_or_a_run,
    editor_scenes::counterexample_becomes_a_slide,
    editor_scenes::picture_follows_its_settings,
    editor_scenes::line_is_left_out_and_its_run_shown,
    editor_scenes::protocol_is_renamed_and_deleted,
    editor_scenes::label_with_a_value_is_changed_by_a_click,
    editor_text::several_slides_are_moved_and_deleted,
    editor_window::editor_passes_axe,
    editor_window::keyboard_alone_makes_a_slide,
    editor_window::talk_leads_back_to_the_editor,
    editor_window::endless_search_blocks_nothing,
    editor_window::own_scripts_stay_out_of_the_editor,
    editor_random::random_typing_loses_nothing,
    #[ignore = "slow: tests/run full"]
    lessons::every_lesson_slide_plays_and_resets,
    callouts::callout_comes_and_goes_with_its_sentence,
    callouts::callouts_of_the_paxos_deck_have_room,
    sentence_keys::only_the_listed_messages_stay,
    sentence_keys::resting_arrows_end_apart,
    sentence_keys::slide_opens_on_its_preview,
    emphasis::sentence_leaves_its_cause_and_its_change,
    emphasis::raised_rows_follow_the_cast,
    emphasis::sentence_keeps_the_message_that_it_names,
    emphasis::message_of_a_hidden_role_comes_from_the_edge,
    emphasis::outline_joins_actors_of_several_roles,
    emphasis::refusal_has_a_reason_after_its_arrival,
    emphasis::refusal_to_a_hidden_role_stays_with_its_reason,
    emphasis::sentence_has_only_its_own_outline,
    emphasis::two_answers_take_no_room_from_the_picture,
    emphasis::names_of_single_actors_are_out_of_the_way,
    emphasis::answers_stand_beside_the_text,
    emphasis::majorities_are_outlined_and_overlap,
    emphasis::cover_shows_a_moment_and_plays,
    emphasis::lanes_line_up_with_the_margins,
    emphasis::bands_line_up,
    emphasis::tags_are_outside_an_upright_circle,
    emphasis::hidden_group_has_room_for_the_right_arrow,
    emphasis::label_of_an_outline_is_not_on_its_band,
    emphasis::entries_and_questions_are_spelled_out,
    shapes::colours_and_marks_equal_those_on_paper,
    shapes::value_travels_to_its_receiver_and_fills_it,
    shapes::partition_is_a_wall,
    shapes::values_that_break_a_claim_are_joined,
    shapes::the_sentence_of_a_violation_stays_with_its_marks,
    shapes::actor_names_contain_the_visible_text,
    shapes::deck_with_an_earlier_player_for_shapes_still_plays,
    shapes::deck_with_the_player_for_cards_still_plays,
    animated_svg::svg_plays_every_sentence,
    space_time_diagrams::diagram_grows_with_the_run,
    space_time_diagrams::final_diagram_equals_the_static_one,
    resting_messages::messages_rest_apart_in_an_upright_window,
    resting_messages::resting_positions_do_not_depend_on_navigation,
    accessibility::shipped_deck_passes_axe,
}

/// These need `src/studio/build`. `.github/workflows/tests.yml` picks them by this name.
mod in_the_studio {
    in_every_engine! {
        #[ignore = "slow: tests/run full"]
        studio::works_from_first_screen_to_export,
        #[ignore = "slow: tests/run full"]
        studio::opens_offline_at_each_address,
        #[ignore = "slow: tests/run full"]
        studio::closed_lesson_links_back,
        #[ignore = "slow: tests/run full"]
        studio::imports_a_pdf,
        #[ignore = "slow: tests/run full"]
        studio_versions::upgrades_behind_a_cache,
        #[ignore = "slow: tests/run full"]
        studio_versions::upgrades_from_the_released_studios,
    }

    /// WebKit's driver cannot stay in the editor's frame.
    macro_rules! except_in_webkit {
        ($($scenario:ident),+ $(,)?) => {
            in_one_engine! { framed_in_chromium, CHROMIUM:
                $(#[ignore = "slow: tests/run full"] studio::$scenario),+
            }
            in_one_engine! { framed_in_firefox, FIREFOX:
                $(#[ignore = "slow: tests/run full"] studio::$scenario),+
            }
        };
    }

    except_in_webkit! {
        creates_and_exports_a_lesson,
        shows_a_picture_of_each_lesson,
        records_a_story_offline,
        shows_a_counterexample_offline,
        rehearses_with_notes,
        withholds_scripts_of_a_lesson,
    }

    in_one_engine! { in_chromium_only, CHROMIUM:
        #[ignore = "slow: tests/run full"]
        studio::exports_a_draft_during_a_search,
        #[ignore = "slow: tests/run full"]
        studio::opens_a_lesson_of_the_first_studio,
        #[ignore = "slow: tests/run full"]
        studio::keeps_a_lesson_in_a_folder,
        #[ignore = "slow: tests/run full"]
        studio::survives_a_forced_reload,
        #[ignore = "slow: tests/run full"]
        studio::saves_a_copy_with_full_storage,
        #[ignore = "slow: tests/run full"]
        studio::reopens_beside_a_presenter_window,
        #[ignore = "slow: tests/run full"]
        studio::keeps_what_has_just_been_typed,
        #[ignore = "slow: tests/run full"]
        studio::keeps_a_refused_text,
        #[ignore = "slow: tests/run full"]
        studio::removes_the_drafts_of_a_lesson,
        #[ignore = "slow: tests/run full"]
        studio_versions::old_tab_keeps_its_scripts_and_its_lesson,
        #[ignore = "slow: tests/run full"]
        studio_versions::removed_lesson_is_not_shown_as_saved,
        #[ignore = "slow: tests/run full"]
        studio_versions::list_has_the_date_of_the_last_edit,
        #[ignore = "slow: tests/run full"]
        studio_versions::opens_the_storage_of_the_second_studio,
        #[ignore = "slow: tests/run full"]
        studio::editor_gets_the_keyboard_focus,
        #[ignore = "slow: tests/run full"]
        studio::reports_files_left_out_of_a_copy,
    }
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

in_one_engine! { in_webkit_only, WEBKIT:
    #[ignore = "slow: tests/run full"]
    editor_random::other_browsers_leave_the_selection_alone,
}

in_one_engine! { with_a_network_log, LOGGING_CHROMIUM:
    navigation::each_page_makes_one_request,
}

in_one_engine! { in_a_window, FULL_CHROMIUM:
    motion::hidden_tab_pauses_the_run,
    motion::reduced_motion_shows_arrows,
}

in_one_engine! { in_chromium_only, CHROMIUM:
    editor_text::other_keyboards_and_input_methods_work,
    editor_window::editor_fits_and_its_buttons_stay,
    changes::no_change_makes_a_sentence_false,
    changes::story_yields_although_its_conditions_hold,
    controls::restarted_actor_no_longer_looks_crashed,
    changes::step_list_warns_about_a_changed_rule,
    changes::dare_offers_to_remove_only_lines,
    free_play::long_caption_neither_covers_nor_moves_the_picture,
    free_play::label_of_an_overlap_is_never_above_a_neighbour,
    keys::swipes_go_forward_and_back,
    pointer::finger_draws_and_does_not_swipe,
    imported::room_is_shared_as_the_author_asks,
    values::similar_names_stay_apart,
    motion::idle_page_requests_no_timers,
    exports::png_has_double_resolution,
    exports::pdf_has_the_chosen_pages_and_bookmarks,
    #[ignore = "slow: tests/run full"]
    exports::gif_lasts_as_long_as_the_svg,
    exports::link_preview_shows_the_whole_slide,
    imported::pdf_pages_look_as_in_poppler,
    powerpoint::texts_stay_text,
    powerpoint::text_slides_keep_their_design,
    powerpoint::formulas_and_addresses_keep_their_meaning,
    powerpoint::story_has_a_slide_per_sentence,
    powerpoint::rules_are_exported_as_text,
    powerpoint::answers_are_no_placeholders,
    powerpoint::hebrew_label_keeps_its_direction,
    powerpoint::files_of_others_are_not_replaced,
    powerpoint::site_offers_downloads_without_notes,
    animated_svg::reduced_motion_shows_all_sentences,
    #[ignore = "slow: tests/run full"]
    edge_cases::page_stays_responsive_in_a_message_storm,
    #[ignore = "slow: tests/run full"]
    player::random_clicks_leak_no_memory,
    picture_layout::pictures_fit_small_screens,
    #[ignore = "slow: tests/run full"]
    slide_layout::layout_is_the_same_on_every_slide,
    slide_layout::controls_fit_in_every_language,
    slide_layout::dialog_opens_scrolled_to_its_top,
    shapes::still_picture_shows_the_messages_that_matter,
    shapes::shapes_are_visible_with_forced_colours,
    course::front_page_says_where_to_continue_and_what_to_repeat,
    course::pages_of_a_course_are_accessible,
    dares::solution_has_the_fewest_moves,
    dares::long_menu_stands_beside_its_actor,
    emphasis::wrapped_hebrew_label_ends_on_the_left,
    resting_messages::messages_rest_apart_after_each_sentence,
    #[ignore = "slow: tests/run full"]
    peer_layout::peers_do_not_overlap_in_any_cast,
    #[ignore = "slow: tests/run full"]
    peer_layout::moving_messages_rarely_cover_a_text,
    peer_layout::nothing_overlaps_in_the_shipped_deck,
    #[ignore = "slow: tests/run full"]
    rule_view::lanes_beside_the_rule_are_whole,
    rule_view::no_rule_of_a_lesson_is_clipped,
    lessons::no_text_is_covered_in_any_lesson,
    #[ignore = "slow: tests/run full"]
    lessons::every_lesson_passes_axe,
    lessons::front_page_links_to_every_lesson,
    lessons::front_page_pictures_play_on_click,
    lessons::last_slide_leads_to_the_next_lesson,
    peer_layout::long_list_is_truncated_with_a_count,
    talk::full_screen_holds_a_wake_lock,
    talk::overview_search_finds_captions_and_stories,
    talk::presenter_window_works_without_an_audience,
    talk::slide_ignores_a_foreign_parent_frame,
    player::play_is_disabled_without_a_demo,
    screens::sentence_and_picture_are_visible_in_every_window,
    ordinary_slides::ordinary_slides_fit_every_screen,
    ordinary_slides::text_uses_its_room_on_screen_and_on_paper,
    ordinary_slides::covers_and_sections_stand_out,
    ordinary_slides::page_works_in_a_window_too_low_for_its_image,
    ordinary_slides::code_shrinks_to_fit_a_phone,
    ordinary_slides::slides_fit_with_an_older_template,
    page_layout::slides_fit_every_screen,
    #[ignore = "slow: tests/run full"]
    page_layout::talk_windows_fit_every_screen,
    #[ignore = "slow: tests/run full"]
    page_layout::other_pages_fit_every_screen,
    page_layout::right_to_left_deck_fits,
    page_layout::pages_are_readable_with_styles_blocked,
    older_browsers::colours_and_menu_work_in_an_older_browser,
    older_browsers::beat_marks_are_visible_with_forced_colours,
    #[ignore = "slow: tests/run full"]
    page_layout::slides_fit_with_any_text_size,
    page_layout::handout_has_the_chosen_slides_per_sheet,
    page_layout::slide_is_printed_with_its_story,
    page_layout::photos_on_handouts_cover_nothing,
    page_layout::footer_covers_nothing,
    page_layout::rotating_a_phone_equals_reloading,
}
