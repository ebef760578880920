//! Tests what pictures show, and where.

pub mod arcs;
pub mod callouts;
pub mod diagram_bars;
pub mod diagram_chart;
pub mod diagram_grid;
pub mod diagram_ring;
pub mod emphasis;
pub mod frames;
pub mod own_runs;
pub mod peer_layout;
pub mod picture_layout;
pub mod sentence_keys;
pub mod shapes;
pub mod space_time_diagrams;
pub mod verdicts;

in_engine! { chromium, CHROMIUM:
    callouts::callout_comes_and_goes_with_its_sentence,
    diagram_bars::bars_follow_the_run,
    diagram_chart::chart_follows_the_run,
    arcs::arc_labels_keep_their_arrows_readable,
    arcs::callouts_stay_with_their_cells,
    arcs::phone_cards_keep_their_meaning,
    arcs::phone_labels_stay_with_what_they_name,
    arcs::unused_wires_make_way_for_arrows,
    diagram_grid::grid_follows_the_run,
    diagram_grid::isolated_leader_keeps_its_word,
    diagram_grid::legend_is_whole_on_a_phone,
    diagram_grid::overwritten_entry_stands_before_its_successor,
    diagram_ring::ring_follows_the_run,
    emphasis::sentence_leaves_its_cause_and_its_change,
    emphasis::bystanders_keep_their_colours,
    emphasis::actors_that_are_not_lit_are_paler,
    emphasis::wires_fade_only_during_a_step,
    emphasis::outlines_follow_the_cast,
    emphasis::sentence_keeps_the_message_that_it_names,
    emphasis::message_of_a_hidden_role_comes_from_the_edge,
    emphasis::outline_joins_actors_of_several_roles,
    emphasis::refusal_has_a_reason_after_its_arrival,
    emphasis::refusal_to_a_hidden_role_stays_with_its_reason,
    emphasis::two_answers_take_one_row_from_the_picture,
    emphasis::callouts_of_neighbours_do_not_change_places,
    emphasis::names_of_single_actors_are_out_of_the_way,
    emphasis::answers_stand_below_the_text,
    emphasis::majorities_are_outlined_and_overlap,
    emphasis::cover_shows_a_moment_and_plays,
    emphasis::lanes_stay_in_place_and_within_the_margins,
    emphasis::bands_line_up,
    emphasis::tags_and_labels_keep_clear_of_a_circle,
    emphasis::hidden_group_has_room_for_the_right_arrow,
    emphasis::entries_and_questions_are_spelled_out,
    emphasis::wrapped_hebrew_label_ends_on_the_left,
    verdicts::verdict_stands_at_its_evidence_and_only_there,
    own_runs::waiting_message_is_an_envelope_on_its_receiver,
    own_runs::busy_run_has_few_labels_and_counts_on_the_cards,
    own_runs::middle_of_a_small_actor_is_its_own,
    own_runs::reason_is_on_the_refusal_of_the_sentence,
    own_runs::waiting_messages_stay_in_their_slots,
    own_runs::game_on_a_phone_has_no_surprises,
    own_runs::token_is_easy_to_hit,
    own_runs::button_crashes_whoever_leads,
    picture_layout::zooming_enlarges_the_text_of_a_picture,
    peer_layout::long_list_is_truncated_with_a_count,
    picture_layout::pictures_fit_small_screens,
    frames::messages_rest_apart_in_an_upright_window,
    frames::resting_positions_do_not_depend_on_navigation,
    frames::messages_of_everybody_to_everybody_rest_apart,
    sentence_keys::only_the_listed_messages_stay,
    sentence_keys::question_comes_when_the_story_reaches_it,
    sentence_keys::resting_arrows_end_apart,
    sentence_keys::slide_opens_on_its_preview,
    shapes::colours_and_marks_equal_those_on_paper,
    shapes::value_travels_to_its_receiver_and_fills_it,
    shapes::partition_is_a_wall,
    shapes::values_that_break_a_claim_are_joined,
    shapes::the_sentence_of_a_violation_stays_with_its_marks,
    shapes::actor_names_contain_the_visible_text,
    shapes::still_picture_shows_the_messages_that_matter,
    shapes::shapes_are_visible_with_forced_colours,
    space_time_diagrams::diagram_grows_with_the_run,
    space_time_diagrams::final_diagram_equals_the_static_one,
    #[slow]
    peer_layout::peers_do_not_overlap_in_any_cast,
    picture_layout::no_texts_overlap_in_any_cast,
}

in_other_engines! {
    callouts::callout_comes_and_goes_with_its_sentence,
    diagram_bars::bars_follow_the_run,
    diagram_chart::chart_follows_the_run,
    diagram_grid::grid_follows_the_run,
    diagram_ring::ring_follows_the_run,
    emphasis::answers_stand_below_the_text,
    emphasis::cover_shows_a_moment_and_plays,
    picture_layout::no_texts_overlap_in_any_cast,
    frames::messages_rest_apart_in_an_upright_window,
    frames::resting_positions_do_not_depend_on_navigation,
    own_runs::waiting_messages_stay_in_their_slots,
    shapes::colours_and_marks_equal_those_on_paper,
    space_time_diagrams::diagram_grows_with_the_run,
}
