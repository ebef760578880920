//! Tests the editor.

pub mod animations;
pub mod blocks;
pub mod code;
pub mod decks;
pub mod drafts;
pub mod paste;
pub mod random;
pub mod text;
pub mod watch;
pub mod window;

in_engine! { chromium, CHROMIUM:
    animations::empty_deck_gets_a_protocol_of_its_own,
    animations::stories_can_be_turned_off,
    animations::counterexample_survives_the_repair,
    animations::values_are_edited_in_the_form_that_they_have,
    animations::broken_story_is_named_and_recorded_again,
    animations::callout_is_edited_at_its_sentence,
    animations::arrows_and_preview_are_chosen_at_their_sentence,
    animations::wrong_callout_is_corrected_or_removed_alone,
    animations::callout_without_a_target_is_kept,
    animations::undo_puts_back_a_refused_setting,
    animations::accepted_story_notices_other_values,
    animations::accepting_does_not_cover_later_typing,
    animations::recording_plays_on_after_a_reload,
    animations::recording_is_undone_rewound_and_saved_in_order,
    animations::recording_waits_for_the_latest_protocol,
    animations::question_is_asked_changed_and_removed,
    animations::exercise_is_made_without_code_and_printed,
    animations::refused_exercise_changes_nothing,
    animations::values_become_a_game_or_a_run,
    animations::counterexample_becomes_a_slide,
    animations::picture_follows_its_settings,
    animations::line_is_left_out_and_its_run_shown,
    animations::protocol_is_renamed_and_deleted,
    animations::label_with_a_value_is_changed_by_a_click,
    blocks::blocks_are_made_without_markup,
    blocks::fences_and_else_are_typed_as_elsewhere,
    blocks::macros_and_titles_are_added,
    blocks::pdf_page_is_left_alone,
    code::highlights_diagnostics_and_completions,
    drafts::drafts_outlive_their_page,
    drafts::changes_from_elsewhere_lose_no_text,
    drafts::overwritten_text_is_offered_back,
    drafts::typing_goes_on_among_changes_from_elsewhere,
    drafts::choosing_a_version_keeps_the_other_words,
    drafts::slides_keep_their_pages_while_the_deck_has_errors,
    drafts::typing_ends_with_its_slide,
    drafts::typing_follows_its_sentence,
    drafts::stopped_server_loses_nothing,
    drafts::missing_code_editor_is_reported,
    drafts::every_delete_counts_on_a_slow_server,
    drafts::moves_and_copies_wait_their_turn,
    drafts::changes_of_a_story_wait_their_turn,
    drafts::new_sentence_gets_every_letter,
    drafts::refused_deletion_keeps_the_selection,
    drafts::diagram_from_a_file_stays_visible,
    paste::pasted_text_keeps_its_form,
    paste::dropped_files_arrive_or_get_an_answer,
    random::random_typing_loses_nothing,
    text::slides_are_typed_without_looking,
    text::every_kind_of_text_is_edited_in_place,
    text::buttons_format_the_text,
    text::slides_are_arranged_and_restored,
    text::words_of_an_animation_are_edited_in_place,
    text::field_of_a_long_caption_covers_no_control,
    text::several_slides_are_moved_and_deleted,
    text::other_keyboards_and_input_methods_work,
    watch::page_reloads_after_a_save,
    watch::tab_stays_with_its_slide,
    window::editor_passes_axe,
    window::keyboard_alone_makes_a_slide,
    window::talk_leads_back_to_the_editor,
    window::endless_search_blocks_nothing,
    window::own_scripts_stay_out_of_the_editor,
    window::editor_fits_and_its_buttons_stay,
}

in_other_engines! {
    animations::empty_deck_gets_a_protocol_of_its_own,
    animations::broken_story_is_named_and_recorded_again,
    animations::callout_is_edited_at_its_sentence,
    animations::callout_without_a_target_is_kept,
    code::highlights_diagnostics_and_completions,
    drafts::drafts_outlive_their_page,
    paste::pasted_text_keeps_its_form,
    paste::dropped_files_arrive_or_get_an_answer,
    random::random_typing_loses_nothing,
    text::slides_are_typed_without_looking,
    text::every_kind_of_text_is_edited_in_place,
    text::buttons_format_the_text,
    text::slides_are_arranged_and_restored,
    watch::page_reloads_after_a_save,
    window::keyboard_alone_makes_a_slide,
    window::own_scripts_stay_out_of_the_editor,
}

in_engine! { only_in_webkit, WEBKIT:
    #[slow]
    random::other_browsers_leave_the_selection_alone,
}
