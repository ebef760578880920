//! Tests giving a talk, with two windows and a pointer.

pub mod mishaps;
pub mod pointer;
pub mod windows;

in_engine! { chromium, CHROMIUM:
    mishaps::failed_request_keeps_the_slide,
    mishaps::both_windows_outlast_a_failed_request,
    mishaps::keys_work_on_a_host_that_forbids_frames,
    mishaps::black_screen_survives_a_reload,
    mishaps::keys_work_after_an_email_link,
    mishaps::old_keys_do_not_move_an_audience_that_comes_back,
    mishaps::overview_shows_an_audience_no_answers,
    mishaps::text_after_a_pause_is_hidden_before_the_script_runs,
    mishaps::shift_alone_is_no_key,
    mishaps::presenter_view_says_that_cookies_are_blocked,
    mishaps::both_windows_stay_on_a_slide_that_moves,
    mishaps::highlighted_lines_come_into_view,
    mishaps::warnings_stay_off_the_projector,
    mishaps::slide_reached_by_key_offers_its_link,
    pointer::marks_are_at_the_same_spot_in_both_windows,
    pointer::finger_draws_and_does_not_swipe,
    windows::key_starts_a_talk,
    windows::talk_ignores_messages_from_other_pages,
    windows::keys_move_both_windows_by_one_beat,
    windows::hasty_speaker_asks_in_both_windows,
    windows::clicker_works_wherever_the_focus_is,
    windows::audience_sees_the_end_of_a_long_slide,
    windows::windows_recover_after_reload_and_close,
    windows::windows_stay_in_sync,
    windows::talk_forwards_as_a_whole,
    windows::single_file_deck_plays,
    windows::unpacked_archive_plays_offline,
    windows::full_screen_holds_a_wake_lock,
    windows::talk_ends_with_the_summary,
    windows::overview_key_leads_back_to_the_slide,
    windows::overview_search_finds_captions_and_stories,
    windows::presenter_window_works_without_an_audience,
    windows::slide_ignores_a_foreign_parent_frame,
}

// Only the full browser has a back/forward cache.
in_engine! { full_chromium, FULL_CHROMIUM:
    mishaps::keys_work_after_back,
}

in_other_engines! {
    mishaps::keys_work_after_back,
    mishaps::failed_request_keeps_the_slide,
    mishaps::both_windows_outlast_a_failed_request,
    mishaps::keys_work_on_a_host_that_forbids_frames,
    mishaps::black_screen_survives_a_reload,
    pointer::marks_are_at_the_same_spot_in_both_windows,
    windows::key_starts_a_talk,
    windows::talk_ignores_messages_from_other_pages,
    windows::windows_recover_after_reload_and_close,
    windows::windows_stay_in_sync,
    windows::talk_forwards_as_a_whole,
    windows::single_file_deck_plays,
    windows::unpacked_archive_plays_offline,
}
