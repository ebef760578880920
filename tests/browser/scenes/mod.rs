//! Tests what a scene can tell and ask: stories, guesses, dares, exercises and homework.

pub mod dares;
pub mod exercises;
pub mod fitting;
pub mod guesses;

in_engine! { chromium, CHROMIUM:
    dares::seat_is_sold_twice_in_two_moves,
    dares::paxos_breaks_only_without_a_rule,
    dares::next_shows_the_answer_first,
    dares::dead_end_says_why,
    dares::solution_has_the_fewest_moves,
    dares::long_menu_stands_beside_its_actor,
    exercises::exercise_is_answered_in_the_picture,
    exercises::values_are_typed_on_time_lines,
    fitting::band_has_room_on_a_phone,
    fitting::games_and_exercises_leave_the_picture_its_room,
    fitting::checkboxes_stand_beside_their_rows,
    fitting::open_rule_leaves_hand_in_in_view,
    fitting::games_are_no_wider_than_a_phone,
    fitting::tallies_stand_on_the_upper_edges_of_their_cards,
    guesses::guess_stays_on_its_slide,
    guesses::hasty_reader_is_asked,
    guesses::only_the_first_guess_counts,
    guesses::guess_is_marked_when_the_story_ends,
}

in_other_engines! {
    dares::seat_is_sold_twice_in_two_moves,
    exercises::exercise_is_answered_in_the_picture,
    exercises::values_are_typed_on_time_lines,
    fitting::open_rule_leaves_hand_in_in_view,
    fitting::tallies_stand_on_the_upper_edges_of_their_cards,
    guesses::guess_is_marked_when_the_story_ends,
}
