//! Handles the requests of the editor: answers queries from the parsed deck, and runs each edit as
//! a transaction.

use crate::api::{Envelope, Request, Response};
use crate::edit::animation::{Animation, AnimationEdit};
use crate::edit::cell::CellEdit;
use crate::edit::claims::AddClaimRequest;
use crate::edit::fields::{TextField, TextLocation, list_editable_fields};
use crate::edit::pdf::PdfEdit;
use crate::edit::shortest_path::FindPathRequest;
use crate::edit::slides::{LessonSlides, SlideEdit};
use crate::edit::{Edit, accept, claims, image, keys, shortest_path, slides, story, violation};
use crate::error::EditError;
use crate::exercise_choices::list_exercise_choices;
use crate::ide::code;
use crate::offer::Answer;
use crate::outline::{Outline, build_outline};
use crate::parsed::{ParsedDeck, page_file_name, split_page_path};
use crate::slide_tracker::SlideId;
use crate::transaction::{FileChange, SaveChanges, Transaction};
use crate::validate::validate_transaction;
use crate::{Workspace, scene_form, slice};
use lecture::pdf::PdfDocument;
use patch::toml_value::KeyValue;

/// What an envelope says besides its request, and the host's function for saving.
struct Context<'a, 'w> {
    slide: Option<SlideId>,
    language: Option<String>,
    group: Option<String>,
    remove: Vec<Vec<String>>,
    accept: Vec<String>,
    write: &'a mut SaveChanges<'w>,
}

impl Workspace {
    /// Handles a request from the editor, given as JSON. If it changes files, `write` saves them
    /// first, and can refuse. Returns the response, and whether the host has to rebuild.
    pub fn handle_request(&mut self, json: &[u8], write: &mut SaveChanges<'_>) -> (Response, bool) {
        self.update_tracked_slides();
        let mut has_changed = false;
        let write = &mut |changes: &[FileChange]| write(changes).map(|()| has_changed = true);
        let response = serde_json::from_slice(json)
            .map_err(|error| EditError::from_message(error.to_string()))
            .and_then(|envelope| self.dispatch_envelope(envelope, write))
            .unwrap_or_else(Response::from);
        let needs_rebuild = has_changed || matches!(response, Response::Search);
        (response, needs_rebuild)
    }

    /// Adds the pages of a PDF at the end of the deck, or updates them. Returns what has changed.
    ///
    /// # Errors
    ///
    /// If the deck would have new errors, or `write` refuses.
    pub fn import_pdf(
        &mut self,
        document: PdfDocument,
        write: &mut SaveChanges<'_>,
    ) -> Result<String, EditError> {
        let before = self.parsed.get_or_parse(&mut self.inputs, None);
        let mut transaction = Transaction::new(&mut self.inputs);
        let edit = PdfEdit {
            document,
            after: None,
        };
        let outcome = edit.apply(&mut transaction, before)?;
        let after = validate_transaction(&mut transaction, before, &outcome, "")?;
        transaction.commit(write)?;
        self.parsed.reset_to(after);
        Ok(outcome.label)
    }

    fn dispatch_envelope(
        &mut self,
        envelope: Envelope,
        write: &mut SaveChanges<'_>,
    ) -> Result<Response, EditError> {
        let Envelope {
            slide,
            language,
            group,
            remove,
            accept,
            mut request,
        } = envelope;
        // An identifier from before a restart says nothing, so the page has to do.
        if let Some(id) = slide.filter(|id| self.slides.is_known(*id)) {
            self.redirect_to_slide(&mut request, id)?;
        }
        // What is copied from a lesson has been searched already, which can take minutes.
        if let Some(lesson) = self
            .lessons
            .iter()
            .find(|lesson| Some(lesson.name) == request.source_lesson())
        {
            self.rebuilder.add_search_results(&lesson.search_cache());
        }
        self.dispatch_request(
            request,
            &mut Context {
                slide,
                language,
                group,
                remove,
                accept,
                write,
            },
        )
    }

    /// Points a request at the page and the row that its slide has now.
    fn redirect_to_slide(&mut self, request: &mut Request, id: SlideId) -> Result<(), EditError> {
        let Some(path) = request.page_mut() else {
            return Ok(());
        };
        let deck = self.parsed.get_or_parse(&mut self.inputs, None);
        let slide = self.slides.find_slide(id, deck).ok_or_else(|| {
            EditError::from_message(if deck.slides().is_empty() {
                "Fix the errors in the deck first"
            } else {
                "This slide has since been removed or hidden. Undo that and try again"
            })
        })?;

        // The folder of the language stays.
        let folder_length = path.len() - page_file_name(path).len();
        path.replace_range(folder_length.., &slide.page);
        if let Request::SetText(request) = request
            && let TextLocation::Cell { row, .. } = &mut request.location
            && let Some(current) = deck.find_row(slide)
        {
            *row = current.row;
        }
        Ok(())
    }

    fn dispatch_request(
        &mut self,
        request: Request,
        context: &mut Context<'_, '_>,
    ) -> Result<Response, EditError> {
        let language = context.language.clone();
        let language = language.as_deref();
        let index = context.slide.and_then(|id| self.slides.find_index(id));
        let index =
            index.ok_or_else(|| EditError::from_message("this slide is no longer in the deck"));
        Ok(match request {
            Request::Outline => Response::Outline {
                outline: self.outline(language),
            },
            Request::Texts { page } => Response::Texts {
                slide: self.track_slide(&page),
                texts: self.list_page_fields(&page)?,
                history: self.history.status(),
            },
            Request::Slides => self.list_all_slides(),
            Request::File { file } => Response::File {
                text: slice::decode_text_file(&self.inputs, &file)
                    .map(|source| source.text.clone()),
            },
            Request::Code(request) => Response::Code {
                result: code::answer_code_editor_request(&mut self.inputs, &request),
            },
            Request::Conditions(request) => Response::Conditions {
                conditions: claims::suggest_conditions(self.parsed_deck(), &request),
            },
            Request::ShortestPath(request) => self.find_shortest_path(&request)?,
            Request::Violation { page } => self.find_violation(&page)?,
            Request::Form { scene } => self.describe_scene(&scene),
            Request::Story { page } => Response::Story {
                story: story::list_beats(self.parsed_deck(), &page),
            },
            Request::Image { file } => Response::Image {
                url: image::find_image_url(&self.inputs.content, &file),
                diagram: image::render_diagram(&self.inputs, &file),
            },
            Request::Reference => Response::Reference {
                html: crate::ide::language_page::language_reference_html(),
            },

            Request::SetCell(request) => {
                let index = index?;
                self.commit(&CellEdit { index, request }, context)?
            }
            Request::SetSetting(request) => self.commit(&request, context)?,
            Request::SetText(request) => self.commit(&request, context)?,
            Request::SaveFile(request) => self.commit(&request, context)?,
            Request::RenameRole(request) => self.commit(&request, context)?,
            Request::RenameProtocol(request) => self.commit(&request, context)?,
            Request::CopyProtocol(request) => self.commit(&request, context)?,
            Request::DeleteProtocol(request) => self.commit(&request, context)?,
            Request::LeaveOut(request) => self.commit(&request, context)?,
            Request::SetAnimation(animation) => self.set_animation(index?, animation, context)?,
            Request::AddImage(request) => self.commit(&request, context)?,
            Request::ImportPdf { document } => {
                let after = index.ok();
                self.commit(&PdfEdit { document, after }, context)?
            }
            Request::ChangeSlide(request) => {
                self.commit(&SlideEdit::new(request, &self.lessons), context)?
            }
            Request::AddCounterexample(request) => self.commit(&request, context)?,
            Request::AddClaim(request) => self.add_claim(request, context)?,
            Request::SetQuestion(request) => self.commit(&request, context)?,
            Request::SetStart(request) => self.commit(&request, context)?,
            Request::SetKeys(request) => self.commit(&request, context)?,
            Request::SetStory(request) => self.commit(&request, context)?,
            Request::RecordStory(request) => self.commit(&request, context)?,
            Request::AcceptStory(request) => self.commit(&request, context)?,

            Request::Undo => self.undo(context)?,
            Request::Redo => self.redo(context)?,
            Request::RestoreOverwritten { id, keeps_own } => {
                self.answer_offer(id, &Answer::PutBack { keeps_own }, context)?
            }
            Request::DiscardOverwritten { id } => {
                self.answer_offer(id, &Answer::LeaveOut, context)?
            }
            Request::Search { is_on } => {
                self.rebuilder.set_searching(is_on);
                Response::Search
            }
        })
    }

    /// Patches the files, validates the result once, and then commits or rolls back.
    fn commit(
        &mut self,
        edit: &dyn Edit,
        context: &mut Context<'_, '_>,
    ) -> Result<Response, EditError> {
        let (page_language, page) = split_page_path(edit.page().unwrap_or_default());
        let language = page_language.or(context.language.as_deref());
        let edited_language = if edit.applies_to_translations() {
            language
        } else {
            None
        };
        let before = self.parsed.get_or_parse(&mut self.inputs, edited_language);

        let mut transaction = Transaction::new(&mut self.inputs);
        let outcome = edit.apply(&mut transaction, before)?;
        for path in &context.remove {
            keys::set_key(&mut transaction, path, &KeyValue::Nothing)?;
        }
        accept::accept_patched_stories(&mut transaction, &context.accept)?;

        let after = if transaction.has_changes() {
            Some(validate_transaction(
                &mut transaction,
                before,
                &outcome,
                page,
            )?)
        } else {
            None
        };
        let changes = transaction.commit(context.write)?;

        if let Some(after) = after {
            self.parsed.reset_to(after);
        }
        if let Some(moved) = outcome.moved_slide {
            let deck = self.parsed.get_or_parse(&mut self.inputs, None);
            self.slides.update_after_move(deck, moved);
        }
        self.history.record_edit(
            outcome.label.clone(),
            changes,
            &self.inputs,
            context.group.clone(),
        );
        let texts = edit.page().map(|page| self.list_page_fields(page));
        Ok(Response::Saved {
            saved: outcome.label,
            texts: texts.and_then(Result::ok).unwrap_or_default(),
            outline: self.outline(language),
        })
    }

    fn find_shortest_path(&mut self, request: &FindPathRequest) -> Result<Response, EditError> {
        let deck = self.parsed.get_or_parse(&mut self.inputs, None);
        let steps = shortest_path::find_shortest_path(&mut self.inputs, deck, request)?;
        Ok(Response::ShortestPath { steps })
    }

    fn find_violation(&mut self, page: &str) -> Result<Response, EditError> {
        let deck = self.parsed.get_or_parse(&mut self.inputs, None);
        let outcome = violation::find_violation(&mut self.inputs, deck, page)?;
        Ok(Response::Violation { outcome })
    }

    /// Only a search shows whether the whole protocol reaches what a variant of it does.
    fn add_claim(
        &mut self,
        mut request: AddClaimRequest,
        context: &mut Context<'_, '_>,
    ) -> Result<Response, EditError> {
        self.commit(&request, context).or_else(|_| {
            request.is_reachable = true;
            self.commit(&request, context)
        })
    }

    fn set_animation(
        &mut self,
        index: usize,
        animation: Animation,
        context: &mut Context<'_, '_>,
    ) -> Result<Response, EditError> {
        let edit = AnimationEdit {
            index,
            animation,
            lessons: self.lessons.clone(),
        };
        self.commit(&edit, context)
    }

    fn undo(&mut self, context: &mut Context<'_, '_>) -> Result<Response, EditError> {
        let undone = self.history.undo(&mut self.inputs, context.write)?;
        let outline = self.reparse_outline(context.language.as_deref());
        Ok(Response::Undo { undone, outline })
    }

    fn redo(&mut self, context: &mut Context<'_, '_>) -> Result<Response, EditError> {
        let redone = self.history.redo(&mut self.inputs, context.write)?;
        let outline = self.reparse_outline(context.language.as_deref());
        Ok(Response::Redo { redone, outline })
    }

    fn answer_offer(
        &mut self,
        id: u32,
        answer: &Answer,
        context: &mut Context<'_, '_>,
    ) -> Result<Response, EditError> {
        let saved = (self.history).answer_offer(id, answer, &mut self.inputs, context.write)?;
        Ok(Response::Saved {
            saved,
            texts: Vec::new(),
            outline: self.reparse_outline(context.language.as_deref()),
        })
    }

    fn reparse_outline(&mut self, language: Option<&str>) -> Outline {
        self.parsed.clear();
        self.outline(language)
    }

    fn outline(&mut self, language: Option<&str>) -> Outline {
        let deck = self.parsed.get_or_parse(&mut self.inputs, language);
        let ids = self.slides.track_all(deck);
        let overwritten = self.history.log.list_offers(&self.inputs.content);
        build_outline(&self.inputs, deck, ids, self.history.status(), overwritten)
    }

    fn update_tracked_slides(&mut self) {
        if !self.slides.is_empty() {
            let deck = self.parsed.get_or_parse(&mut self.inputs, None);
            self.slides.update(deck);
        }
    }

    fn track_slide(&mut self, path: &str) -> Option<SlideId> {
        let deck = self.parsed.get_or_parse(&mut self.inputs, None);
        self.slides.track(deck, page_file_name(path))
    }

    /// Returns the deck in its own language.
    pub(super) fn parsed_deck(&mut self) -> &ParsedDeck {
        self.parsed.get_or_parse(&mut self.inputs, None)
    }

    fn list_page_fields(&mut self, path: &str) -> Result<Vec<TextField>, EditError> {
        let (language, page) = split_page_path(path);
        let deck = self.parsed.get_or_parse(&mut self.inputs, language);
        list_editable_fields(&self.inputs, deck, page)
    }

    fn describe_scene(&mut self, name: &str) -> Response {
        let deck = self.parsed.get_or_parse(&mut self.inputs, None);
        let scene = deck
            .content
            .scenes
            .iter()
            .find(|scene| scene.parsed.name == name);
        Response::Form {
            keys: scene_form::build_form(&self.inputs, deck, name),
            exercise: scene.map(list_exercise_choices).unwrap_or_default(),
        }
    }

    fn list_all_slides(&mut self) -> Response {
        let deck = self.parsed.get_or_parse(&mut self.inputs, None);
        Response::Slides {
            slides: slides::list_slides(&self.inputs, deck.table.as_ref()),
            lessons: self.lessons.iter().map(LessonSlides::new).collect(),
            history: self.history.status(),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::Workspace;
    use crate::api::Response;
    use generator::site::Inputs;
    use serde_json::json;
    use std::sync::Arc;

    const SLIDES: &str = "title\tsubtitle\nOne\t\n";

    fn workspace(slides: &str) -> Workspace {
        let mut deck = Inputs::default();
        let files = [
            ("deck.toml", "title = \"A\"\n"),
            ("slides.tsv", slides),
            ("photo.svg", "<svg viewBox='0 0 9 9'/>"),
        ];
        deck.content.files = files.map(|(name, text)| (name.into(), text.into())).into();
        let mut workspace = Workspace::new(&[]);
        workspace.set_inputs(deck);
        workspace
    }

    fn save_slides(workspace: &mut Workspace, before: &str, text: &str) -> bool {
        let request =
            json!({ "do": "save_file", "file": "slides.tsv", "before": before, "text": text });
        let (response, has_changed) =
            workspace.handle_request(request.to_string().as_bytes(), &mut |_| Ok(()));
        assert_eq!(has_changed, matches!(response, Response::Saved { .. }));
        has_changed
    }

    #[test]
    fn the_deck_is_parsed_once_per_version_and_images_are_not_copied() {
        let mut workspace = workspace(SLIDES);
        let image_address =
            |workspace: &Workspace| workspace.inputs().content.files["photo.svg"].as_ptr();
        let image = image_address(&workspace);
        // Each parse allocates words of its own.
        let words = workspace.parsed_deck().content.words.clone();
        let is_same_parse =
            |workspace: &mut Workspace| Arc::ptr_eq(&words, &workspace.parsed_deck().content.words);

        assert!(!save_slides(&mut workspace, SLIDES, "title\n"));
        assert!(is_same_parse(&mut workspace), "after a rollback");
        assert!(save_slides(
            &mut workspace,
            SLIDES,
            &SLIDES.replace("One", "Two")
        ));
        assert_eq!(image_address(&workspace), image);
        assert_eq!(workspace.parsed_deck().slides()[0].heading_text(), "Two");

        let words = workspace.parsed_deck().content.words.clone();
        workspace.set_inputs(workspace.inputs().clone());
        assert!(Arc::ptr_eq(&words, &workspace.parsed_deck().content.words));
    }

    #[test]
    fn a_warning_does_not_excuse_an_error_with_the_same_message() {
        let warned = "title\tsubtitle\n[a](a.pdf)\t\n";
        let broken = "title\tsubtitle\n[a](a.pdf)\t[a](a.pdf)\n";
        let mut workspace = workspace(SLIDES);
        assert!(save_slides(&mut workspace, SLIDES, warned));
        assert!(!save_slides(&mut workspace, warned, broken));
    }

    #[test]
    fn an_edit_that_would_break_a_translation_is_refused() {
        let slides = "state\ttitle\tsubtitle\n1\tOne\tText\n2\tTwo\t\n";
        let mut workspace = workspace(slides);
        workspace.update_inputs(|deck| {
            let table = "text\ttranslation\nText\tWort\nOther\t<svg>a</svg>\n";
            deck.content
                .files
                .insert("translations/de.tsv".into(), table.into());
        });
        let badly_translated = slides.replace("Text", "Other");
        assert!(!save_slides(&mut workspace, slides, &badly_translated));
        let harmless = slides.replace("Two", "Three");
        assert!(save_slides(&mut workspace, slides, &harmless));

        let fields = workspace.list_page_fields("de/2.html");
        let labels = fields.expect("the deck is valid").into_iter();
        let labels: Vec<String> = labels.map(|field| field.label).collect();
        assert_eq!(labels, ["title: Three", "title of the deck: A"]);
    }

    #[test]
    fn undo_restores_a_broken_version_but_does_not_break_what_others_have_added() {
        let undo = |workspace: &mut Workspace| {
            let request = json!({ "do": "undo" }).to_string();
            let (_, has_changed) = workspace.handle_request(request.as_bytes(), &mut |_| Ok(()));
            has_changed
        };
        let broken = "title\tsubtitle\nOne\t[a](a.pdf)\n";
        let mut repaired = workspace(broken);
        assert!(save_slides(&mut repaired, broken, SLIDES) && undo(&mut repaired));

        let slides = "title\tsubtitle\nOne\tText\n";
        let mut translated = workspace(slides);
        assert!(save_slides(
            &mut translated,
            slides,
            &slides.replace("Text", "Other")
        ));
        translated.update_inputs(|deck| {
            let table = "text\ttranslation\nText\t<svg>a</svg>\n";
            deck.content
                .files
                .insert("translations/de.tsv".into(), table.into());
        });
        assert!(!undo(&mut translated));
    }

    #[test]
    fn a_broken_deck_can_be_repaired_one_error_at_a_time() {
        let broken = "title\tsubtitle\nOne\t[a](a.pdf)\nTwo\t[b](b.pdf)\n";
        let mut workspace = workspace(broken);
        assert!(!save_slides(
            &mut workspace,
            broken,
            &broken.replace("a.pdf", "c.pdf")
        ));
        assert!(save_slides(
            &mut workspace,
            broken,
            &broken.replace("[a](a.pdf)", "")
        ));
    }
}
