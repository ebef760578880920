//! Tests the deck as readers use it: opened from disk in Chromium, Firefox and WebKit.
//!
//! `tests/run` runs these tests in Chromium, `tests/run full` in all three. Both install what they
//! need. If a browser is missing, its tests fail with a message.

mod access;
#[path = "../binary.rs"]
mod binary;
mod changes;
mod code_editor;
mod controls;
mod dares;
mod deck;
mod drawing;
mod drawn;
mod edit;
mod engine;
mod faults;
#[path = "../foretold.rs"]
#[allow(dead_code, reason = "the tests of the command use all of it")]
mod foretold;
mod frame;
mod guesses;
mod keys;
mod lessons;
mod limits;
mod lines;
mod motion;
mod numbers;
mod older;
mod ordinary;
mod pages;
mod peers;
mod picture;
mod player;
mod rest;
mod screens;
mod signs;
mod studio;
#[path = "../suite.rs"]
mod suite;
mod switches;
mod talk;
mod values;
mod walk;
mod watch;
#[path = "../watched.rs"]
#[allow(dead_code, reason = "the tests of the command use all of it")]
mod watched;

/// Turns each scenario into a test in one engine, in a separate module.
macro_rules! in_one_engine {
    ($module:ident, $engine:ident: $($(#[$ignore:meta])? $scenario:path => $name:ident),+ $(,)?) => {
        mod $module { $(#[test] $(#[$ignore])? fn $name() {
            crate::engine::run(&crate::engine::$engine, crate::engine::Scripts::On, &$scenario);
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
    crate::engine::mistakes_are_heard => mistakes_on_a_page_are_heard,
    crate::walk::by_links_and_keys => the_deck_is_walked_by_links_and_keys,
    crate::walk::flags => flags_hold_on_every_route,
    crate::keys::all => every_key_of_the_help_works,
    crate::keys::quick => keys_pressed_quickly_are_not_lost,
    crate::keys::real => no_key_is_lost_in_full_screen,
    crate::keys::in_a_window => no_key_is_lost_in_a_window,
    crate::guesses::not_carried_over => a_guess_stays_on_its_slide,
    crate::keys::full_screen => full_screen_stays_on_from_slide_to_slide,
    crate::keys::theme => a_theme_is_remembered,
    crate::drawing::nothing_overlaps => nothing_overlaps_in_any_cast,
    crate::player::every_slide => every_slide_that_plays_plays_and_resets,
    crate::player::what_slides_show => slides_show_what_they_say,
    crate::player::endings => every_ending_is_a_click_away,
    crate::player::links => a_link_is_the_moment,
    crate::player::branches => a_click_in_the_past_begins_a_branch,
    crate::player::leave_earlier => a_story_can_be_left_earlier,
    crate::player::keys => a_run_needs_no_mouse,
    crate::controls::losses => a_message_that_is_clicked_is_lost,
    crate::controls::crashes => who_is_clicked_crashes_and_comes_back,
    crate::faults::menus => what_can_be_done_besides_is_chosen_from_a_menu,
    crate::values::free_play => a_table_follows_a_run_in_which_one_click_does_much,
    crate::faults::choices => a_reader_chooses_what_an_actor_does_and_to_whom,
    crate::faults::isolation => who_is_isolated_looks_it_until_it_is_healed,
    crate::faults::stops => a_run_stops_where_it_breaks_a_claim_and_goes_on,
    crate::controls::reasons => a_rule_says_why_it_ran,
    crate::controls::knowledge => the_picture_shows_what_one_actor_knows,
    crate::controls::moments => a_point_in_the_diagram_is_a_moment,
    crate::controls::steps => going_on_plays_the_step_that_is_missing,
    crate::frame::tabs => a_tab_goes_along,
    crate::frame::the_present => the_present_is_marked_everywhere,
    crate::frame::embedded => a_picture_stands_alone_in_another_page,
    crate::frame::folded => a_slide_may_be_displayed_later,
    crate::player::small_monkey => a_monkey_breaks_nothing,
    crate::switches::all => a_line_is_struck_out_and_put_back,
    crate::numbers::all => a_number_is_changed_and_its_result_is_shown,
    crate::dares::sold_twice => a_seat_is_sold_twice_in_two_moves,
    crate::dares::without_a_rule => without_a_rule_of_paxos_two_balances_differ,
    crate::drawn::points => points_appear_one_by_one,
    crate::guesses::chosen => a_guess_is_judged_when_the_story_has_ended,
    crate::signs::all => signs_explain_themselves_and_long_lists_can_be_read,
    #[ignore = "slow: tests/run full; Node has the same engine, and tests/contract.rs runs it"]
    crate::player::foretold => the_page_plays_what_rust_plays,
    crate::limits::markup => texts_are_words_and_never_markup,
    crate::limits::keys_on_figures => a_key_on_a_figure_is_for_the_figure,
    crate::limits::no_end => a_run_that_cannot_go_on_says_so,
    crate::limits::refused_links => a_link_does_what_a_reader_could_do,
    crate::talk::by_key => a_talk_begins_with_a_key,
    crate::talk::foreign => a_talk_hears_nobody_else,
    crate::talk::by_beats => a_talk_goes_on_by_beats,
    crate::talk::recovers => a_talk_finds_its_way_back,
    crate::talk::together => two_windows_of_a_talk_stay_together,
    crate::talk::one_document => the_deck_is_one_document_too,
    crate::talk::from_an_archive => an_archive_opens_anywhere,
    crate::watch::follows => a_watched_page_follows_its_author,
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
    crate::studio::lesson => a_lesson_is_made_without_a_network,
    #[ignore = "slow: tests/run full"]
    crate::studio::records => a_story_is_recorded_without_a_network,
    #[ignore = "slow: tests/run full"]
    crate::studio::broken_claim => the_run_that_breaks_a_claim_is_shown_without_a_network,
    #[ignore = "slow: tests/run full"]
    crate::studio::foreign_scripts => the_studio_runs_no_script_of_a_lesson,
    #[ignore = "slow: tests/run full"]
    crate::studio::offline_addresses => the_studio_opens_offline_at_each_address,
    #[ignore = "slow: tests/run full"]
    crate::studio::closed_lesson => the_address_of_a_closed_lesson_leads_back_to_it,
    #[ignore = "slow: tests/run full"]
    crate::lessons::every_slide => every_lesson_plays,
    crate::picture::plays => a_picture_plays_by_itself,
    crate::lines::grow => lines_grow_with_the_run,
    crate::lines::as_without_scripts => lines_end_as_without_scripts,
    crate::rest::in_an_upright_window => messages_rest_on_their_own_lines_in_an_upright_window,
    crate::rest::on_every_route => messages_rest_at_the_same_places_on_every_route,
    crate::access::axe => axe_finds_nothing_in_light_and_dark,
}

mod without_scripts {
    use crate::engine::{FIREFOX, Scripts, WEBKIT, WHOLE_CHROMIUM, run};

    #[test]
    fn chromium_reads_and_walks_the_deck() {
        run(&WHOLE_CHROMIUM, Scripts::Off, &crate::walk::without_scripts);
    }

    #[test]
    #[ignore = "slow: tests/run full"]
    fn firefox_reads_and_walks_the_deck() {
        run(&FIREFOX, Scripts::Off, &crate::walk::without_scripts);
    }

    #[test]
    #[ignore = "slow: tests/run full"]
    fn webkit_reads_and_walks_the_deck() {
        run(&WEBKIT, Scripts::Off, &crate::walk::without_scripts);
    }
}

in_one_engine! { in_a_window, WHOLE_CHROMIUM:
    crate::motion::hidden => a_hidden_page_waits,
    crate::motion::still => who_wants_no_motion_sees_arrows,
}

in_one_engine! { in_chromium_only, CHROMIUM:
    #[ignore = "slow: tests/run full"]
    crate::studio::folder => a_lesson_is_in_a_folder,
    #[ignore = "slow: tests/run full"]
    crate::studio::forced_reload => the_studio_survives_a_forced_reload,
    #[ignore = "slow: tests/run full"]
    crate::studio::full_storage => a_copy_is_saved_when_the_storage_is_full,
    #[ignore = "slow: tests/run full"]
    crate::studio::forgotten_window => a_lesson_opens_again_beside_its_presenter_window,
    #[ignore = "slow: tests/run full"]
    crate::studio::typed_text => the_studio_saves_typed_text_or_asks,
    #[ignore = "slow: tests/run full"]
    crate::studio::refused_text => the_studio_does_not_drop_a_refused_text,
    #[ignore = "slow: tests/run full"]
    crate::studio::keyboard_focus => the_slide_in_the_studio_has_the_focus,
    #[ignore = "slow: tests/run full"]
    crate::studio::copied_lesson => the_studio_says_what_it_could_not_copy,
    crate::changes::in_every_deck => no_sentence_is_false_after_any_change_in_any_deck,
    crate::changes::with_weak_conditions => a_sentence_needs_no_conditions_to_stay_true,
    crate::controls::restarts => a_restarted_actor_no_longer_looks_crashed,
    crate::changes::in_the_steps => a_changed_rule_is_doubted_in_the_steps,
    crate::changes::in_a_game => a_game_offers_to_leave_out_only_lines,
    crate::keys::swipe => a_flick_goes_on_and_back,
    crate::walk::one_request => a_page_asks_for_nothing_but_itself,
    crate::motion::rest => nothing_runs_when_nothing_moves,
    crate::drawn::still => a_still_picture_is_sharp,
    crate::drawn::document => a_document_has_as_many_pages_as_were_chosen,
    #[ignore = "slow: tests/run full"]
    crate::drawn::film => a_film_lasts_as_long_as_its_story,
    crate::drawn::previews => a_preview_shows_the_whole_slide,
    crate::picture::still => without_motion_a_picture_shows_all_sentences,
    #[ignore = "slow: tests/run full"]
    crate::limits::storm => a_storm_of_messages_leaves_a_page_awake,
    #[ignore = "slow: tests/run full"]
    crate::player::monkey => a_monkey_breaks_nothing_for_long,
    crate::drawing::small_screens => nothing_is_cut_on_a_phone_or_at_double_zoom,
    #[ignore = "slow: tests/run full"]
    crate::frame::stands_still => a_slide_stands_where_the_one_before_stood,
    crate::frame::languages => every_language_has_its_place,
    crate::frame::dialogs => a_dialog_opens_at_its_top,
    crate::dares::shown => the_page_knows_the_fewest_moves,
    crate::rest::after_each_sentence => messages_rest_on_their_own_lines,
    crate::peers::around_a_table => nothing_covers_anything_around_a_table,
    crate::peers::while_told => messages_hardly_ever_cover_a_text,
    crate::peers::our_deck => nothing_covers_anything_in_our_deck,
    crate::lessons::nothing_covered => nothing_covers_anything_in_any_lesson,
    #[ignore = "slow: tests/run full"]
    crate::lessons::axe => axe_finds_nothing_in_any_lesson,
    crate::lessons::front => a_page_leads_to_every_lesson,
    crate::lessons::previews => a_click_on_a_picture_plays_it_there,
    crate::lessons::next_lesson => after_a_lesson_comes_the_next_one,
    crate::peers::long_values => a_long_value_stays_in_its_place,
    crate::talk::stays_on => the_display_stays_on_in_full_screen,
    crate::talk::searched => the_overview_has_the_words_of_every_slide,
    crate::talk::alone => a_presenter_without_an_audience_sees_the_deck,
    crate::talk::framed => a_slide_in_a_foreign_frame_is_silent,
    crate::player::no_demo => a_slide_without_a_demo_offers_none,
    crate::screens::every_window => the_sentence_and_the_picture_are_visible_together,
    crate::ordinary::whole => ordinary_slides_are_whole_on_every_screen,
    crate::ordinary::in_a_low_window => an_image_in_a_low_window_does_not_stop_the_page,
    crate::ordinary::code_on_a_phone => code_fits_on_a_phone,
    crate::ordinary::in_older_templates => ordinary_slides_are_whole_in_older_templates,
    crate::pages::slides => slides_are_whole_on_every_screen,
    crate::pages::windows => the_windows_of_a_talk_are_whole_on_every_screen,
    crate::pages::others => every_other_page_is_whole_on_every_screen,
    crate::pages::right_to_left => a_deck_in_hebrew_is_whole,
    crate::pages::on_a_strict_host => a_page_without_its_style_can_be_read,
    crate::older::readable => an_older_browser_shows_readable_colours_and_the_menu,
    crate::older::in_a_contrast_theme => the_marks_of_a_story_are_seen_in_a_contrast_theme,
    crate::pages::text_sizes => text_of_any_size_has_its_place,
    crate::pages::handouts => as_many_slides_are_on_a_sheet_as_were_chosen,
    crate::pages::printed => a_slide_is_printed_with_its_story,
    crate::pages::photos => a_photo_on_a_handout_covers_nothing,
    crate::pages::footed => the_line_on_every_slide_covers_nothing,
    crate::pages::turned => a_turned_phone_shows_what_an_upright_one_does,
}
