//! Tests the studio, which is the editor as a web page.

pub mod host;
pub mod journeys;
pub mod versions;

in_engine! { chromium, CHROMIUM:
    #[slow]
    journeys::works_from_first_screen_to_export,
    journeys::opens_offline_at_each_address,
    journeys::closed_lesson_links_back,
    journeys::imports_a_pdf,
    journeys::creates_and_exports_a_lesson,
    journeys::shows_a_picture_of_each_lesson,
    journeys::records_a_story_offline,
    journeys::shows_a_counterexample_offline,
    journeys::rehearses_with_notes,
    journeys::withholds_scripts_of_a_lesson,
    journeys::exports_a_draft_during_a_search,
    journeys::opens_a_lesson_of_the_first_studio,
    journeys::keeps_a_lesson_in_a_folder,
    journeys::survives_a_forced_reload,
    journeys::saves_a_copy_with_full_storage,
    journeys::reopens_beside_a_presenter_window,
    journeys::releases_the_lesson_of_a_cached_page,
    journeys::keeps_what_has_just_been_typed,
    journeys::keeps_a_refused_text,
    journeys::removes_the_drafts_of_a_lesson,
    journeys::editor_gets_the_keyboard_focus,
    journeys::reports_files_left_out_of_a_copy,
    versions::upgrades_behind_a_cache,
    versions::removed_lesson_is_not_shown_as_saved,
    versions::list_has_the_date_of_the_last_edit,
    versions::opens_the_storage_of_the_second_studio,
}

in_other_engines! {
    journeys::works_from_first_screen_to_export,
    journeys::opens_offline_at_each_address,
    journeys::closed_lesson_links_back,
    journeys::imports_a_pdf,
    versions::upgrades_behind_a_cache,
}

// WebKit's driver cannot stay in the editor's frame.
in_engine! { framed_in_firefox, FIREFOX:
    #[slow]
    journeys::creates_and_exports_a_lesson,
    journeys::shows_a_picture_of_each_lesson,
    journeys::records_a_story_offline,
    journeys::shows_a_counterexample_offline,
    journeys::rehearses_with_notes,
    journeys::withholds_scripts_of_a_lesson,
}
