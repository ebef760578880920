//! Turns variants of exercises into exam sheets and their answer key.

use crate::page::context::PageHead;
use crate::page::csp::{FinishedPage, insert_csp};
use crate::page::renderer::PageRenderer;
use crate::page::slide::exercise::{VariantContext, build_variant_context};
use diagnostic::Diagnostics;
use draw::storyboard::Storyboard;
use scene::Scene;
use serde::Serialize;
use sha2::{Digest, Sha256};

/// The number of bytes of a hash that form the code of an exam.
const CODE_BYTES: usize = 3;

/// An exercise of an exam.
pub(crate) struct ExamTask {
    /// The index of its slide.
    pub slide: usize,
    /// Its scene, with the variants of this exam.
    pub scene: Scene,
}

/// The variables of `exam.html`.
#[derive(Serialize)]
struct ExamPage<'a> {
    #[serde(flatten)]
    head: PageHead<'a>,
    /// Whether this is the answer key.
    is_key: bool,
    /// A short code that the sheets share with their key, and with no other.
    code: &'a str,
    /// The seed from which the same sheets can be made again. Only the key has it.
    seed: Option<u32>,
    tasks: &'a [TaskContext<'a>],
    /// For each sheet, the index of its variant of each task.
    sheets: &'a [Vec<usize>],
}

#[derive(Serialize)]
struct TaskContext<'a> {
    /// The headline and the caption of its slide, as HTML.
    heading: &'a str,
    caption: &'a str,
    variants: Vec<VariantContext>,
}

impl PageRenderer<'_> {
    /// Renders the sheets, and the answer key.
    pub fn render_exam(
        &self,
        tasks: &[ExamTask],
        sheets: &[Vec<usize>],
        seed: u32,
        diagnostics: &mut Diagnostics,
    ) -> Option<[FinishedPage; 2]> {
        let scenes: Vec<_> = tasks.iter().map(|task| Some(&task.scene)).collect();
        let style = self.print_css(&scenes) + self.templates.styles.get("exam");
        let contexts: Vec<_> = tasks
            .iter()
            .map(|task| self.build_task_context(task))
            .collect();
        let code = exam_code(&contexts);

        let [questions, answers] = [false, true].map(|is_key| {
            let title = self.deck_context.title.clone();
            let context = ExamPage {
                head: self.build_page_head(title, self.templates.styles.finish(&style), "".into()),
                is_key,
                code: &code,
                seed: is_key.then_some(seed),
                tasks: &contexts,
                sheets,
            };
            let page = self.templates.render("exam.html", &context, diagnostics);
            page.map(insert_csp)
        });
        Some([questions?, answers?])
    }

    fn build_task_context(&self, ExamTask { slide, scene }: &ExamTask) -> TaskContext<'_> {
        let slide = &self.deck.slides[*slide];
        let variants = scene.exercise_variants().iter();
        let variants = variants.filter_map(|variant| {
            let shown = scene.variant_as_still_picture(variant)?;
            let picture = Storyboard::alone(&shown, self.looks).draw_print_picture(None);
            Some(build_variant_context(scene, variant, &shown, picture))
        });
        TaskContext {
            heading: &slide.heading().html,
            caption: &slide.caption.html,
            variants: variants.collect(),
        }
    }
}

/// Returns the code that matches sheets to their key. It is a hash of the variants, because the
/// seed is secret, and would stay the same when an exercise changes.
fn exam_code(tasks: &[TaskContext<'_>]) -> String {
    let mut hash = Sha256::new();
    for variant in tasks.iter().flat_map(|task| &task.variants) {
        hash.update(format!("{}{}", variant.described, variant.answer));
    }
    let digest = hash.finalize();
    digest[..CODE_BYTES]
        .iter()
        .map(|byte| format!("{byte:02X}"))
        .collect()
}
