//! Tests how runs are played and controlled.

pub mod baked;
pub mod changes;
pub mod controls;
pub mod edge_cases;
pub mod faults;
pub mod free_play;
pub mod hints;
pub mod motion;
pub mod numbers;
pub mod rule_view;
pub mod runs;
pub mod switches;
pub mod values;

in_engine! { chromium, CHROMIUM:
    baked::baked_stories_equal_the_simulated_ones,
    baked::baked_runs_end_as_in_the_simulator,
    baked::click_branches_at_the_next_baked_moment,
    baked::second_client_races_the_demo,
    baked::click_before_its_ring_waits,
    baked::rest_is_one_click_away,
    baked::other_runs_are_forwarded,
    baked::embedded_slide_offers_the_simulator,
    baked::baked_slides_play_and_reset,
    baked::baked_empty_registers,
    baked::baked_slides_survive_random_clicks,
    baked::baked_walkthrough_waits_for_clicks,
    baked::baked_page_requests_no_timers,
    baked::baked_guess_is_marked,
    baked::baked_hasty_reader_is_asked,
    baked::baked_cover_plays,
    baked::baked_windows_stay_in_sync,
    changes::story_yields_although_its_conditions_hold,
    changes::step_list_warns_about_a_changed_rule,
    changes::dare_offers_to_remove_only_lines,
    controls::click_drops_a_message,
    controls::play_and_forward_begin_a_run_without_a_story,
    controls::click_crashes_and_restarts_an_actor,
    controls::why_shows_the_rule_that_ran,
    controls::actor_view_shows_only_its_knowledge,
    controls::busy_page_keeps_the_run_before_in_its_history,
    controls::diagram_click_seeks_and_history_restores_runs,
    controls::next_plays_the_missing_step_first,
    controls::restarted_actor_no_longer_looks_crashed,
    edge_cases::texts_are_never_parsed_as_markup,
    edge_cases::key_on_an_actor_affects_only_that_actor,
    edge_cases::failing_or_endless_run_stops_with_a_message,
    edge_cases::links_cannot_contain_forbidden_clicks,
    faults::fault_menu_works_by_mouse_keyboard_and_touch,
    faults::reader_chooses_an_action_and_its_target,
    faults::isolated_actor_is_marked_until_healed,
    faults::run_pauses_at_a_violated_claim,
    free_play::clicks_run_to_their_end_and_say_so,
    free_play::own_run_has_controls_and_outlasts_a_turn,
    free_play::clicker_closes_the_menu_of_a_stray_click,
    free_play::double_click_is_one_crash,
    free_play::waiting_slide_is_calm,
    free_play::reset_takes_the_next_seed,
    free_play::walkthrough_and_demos_wait_for_clicks,
    free_play::finale_needs_a_majority,
    free_play::old_links_get_a_notice,
    free_play::answered_question_does_not_return,
    free_play::caption_of_a_story_goes_in_the_readers_run,
    faults::answers_do_not_return_after_the_readers_fault,
    faults::found_run_does_not_follow_the_readers_own_violation,
    free_play::empty_registers_show_null_and_minus_one,
    free_play::reason_for_a_refusal_stays_at_its_acceptor,
    free_play::long_caption_neither_covers_nor_moves_the_picture,
    free_play::label_of_an_overlap_is_never_above_a_neighbour,
    hints::hint_appears_once_and_long_lists_have_a_tooltip,
    motion::idle_page_requests_no_timers,
    numbers::changing_a_number_updates_picture_and_result,
    rule_view::view_follows_the_story_as_on_paper,
    rule_view::refusal_has_its_reason_in_the_picture,
    rule_view::message_that_restarts_a_timer_is_no_refusal,
    rule_view::line_is_struck_out_in_the_view,
    rule_view::figure_has_a_step_for_each_role,
    rule_view::saved_links_lead_to_the_same_runs,
    rule_view::long_caption_leaves_room_beside_panels_and_in_frames,
    runs::every_interactive_slide_plays_and_resets,
    runs::status_texts_match_the_run,
    runs::every_ending_links_to_a_run,
    runs::link_restores_the_moment,
    runs::click_in_the_past_starts_a_branch,
    runs::story_can_be_left_at_an_earlier_time,
    runs::run_works_without_a_mouse,
    runs::random_clicks_break_nothing,
    runs::play_makes_the_first_click_without_a_demo,
    switches::line_can_be_struck_out_and_restored,
    values::value_table_follows_the_run,
    values::similar_names_stay_apart,
    #[slow]
    edge_cases::page_stays_responsive_in_a_message_storm,
    rule_view::lanes_beside_the_rule_are_whole,
    runs::player_matches_the_reference_runs,
    runs::random_clicks_leak_no_memory,
}

in_other_engines! {
    baked::baked_stories_equal_the_simulated_ones,
    baked::baked_runs_end_as_in_the_simulator,
    baked::click_branches_at_the_next_baked_moment,
    baked::rest_is_one_click_away,
    baked::other_runs_are_forwarded,
    baked::baked_slides_play_and_reset,
    baked::baked_empty_registers,
    baked::baked_windows_stay_in_sync,
    controls::click_drops_a_message,
    controls::diagram_click_seeks_and_history_restores_runs,
    edge_cases::texts_are_never_parsed_as_markup,
    faults::fault_menu_works_by_mouse_keyboard_and_touch,
    free_play::clicks_run_to_their_end_and_say_so,
    free_play::own_run_has_controls_and_outlasts_a_turn,
    free_play::double_click_is_one_crash,
    rule_view::view_follows_the_story_as_on_paper,
    runs::every_interactive_slide_plays_and_resets,
    runs::link_restores_the_moment,
    runs::run_works_without_a_mouse,
    runs::player_matches_the_reference_runs,
}

in_engine! { in_a_window, FULL_CHROMIUM:
    baked::baked_slides_respect_reduced_motion,
    motion::hidden_tab_pauses_the_run,
    motion::reduced_motion_shows_arrows,
}
