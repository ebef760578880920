//! Turns the public texts of a deck into an index, and the indexes of one or more decks into the
//! page that searches them. `web/course/search.js` is its script.

use crate::page::context::PageHead;
use crate::page::csp::{FinishedPage, POLICY_PLACEHOLDER, insert_csp};
use crate::page::embed::to_script_safe_json;
use crate::page::renderer::PageRenderer;
use crate::page::slide::steps::{count_steps, count_text_steps};
use crate::page::slide::text;
use crate::page::templates::Templates;
use deck::slides::Slide;
use diagnostic::Diagnostics;
use markup::caption::tree::{self, Kind, Node};
use markup::links::MORE;
use scene::Scene;
use serde::{Serialize, Serializer};
use tera::Value;

/// The data for `search.html`.
#[derive(Debug, Serialize)]
pub(crate) struct SearchPage<'a> {
    /// The data that every page needs. Its `deck` is the whole site, if there are several.
    #[serde(flatten)]
    pub head: PageHead<'a>,
    /// For the `<script>` at the end.
    pub script: Value,
    /// The decks in order.
    pub decks: &'a [SearchedDeck<'a>],
}

/// A deck on that page.
#[derive(Debug, Serialize)]
pub(crate) struct SearchedDeck<'a> {
    /// The URL of its folder with a final `/`, or empty.
    pub folder: String,
    /// Its title.
    pub title: &'a str,
    /// The file name of its page to read.
    pub read: &'a str,
    /// Its texts, as JSON.
    pub index: &'a str,
}

/// A sentence, a paragraph, an item or a row.
struct Passage {
    /// The fragment of the URL that shows it; empty if it is visible at once.
    fragment: String,
    text: String,
    /// Its emphasized words, which is how texts introduce a term.
    terms: Vec<String>,
}

impl Passage {
    /// Creates a passage without terms, which appears at this step of its slide.
    fn at_step(step: usize, text: &str) -> Passage {
        Passage {
            fragment: step_fragment(step),
            text: text.to_string(),
            terms: Vec::new(),
        }
    }
}

impl Serialize for Passage {
    /// The script reads a passage as an array.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        (&self.fragment, &self.text, &self.terms).serialize(serializer)
    }
}

impl PageRenderer<'_> {
    /// Returns the JSON with the page, the number and the passages of each slide. The first passage
    /// is the heading.
    pub fn build_search_index(&self) -> String {
        let slides = &self.deck.slides;
        let mut entries = Vec::with_capacity(slides.len());
        for (index, (slide, scene)) in slides.iter().zip(&self.scenes).enumerate() {
            let mut passages = list_passages(slide, self.heading_text(slide), *scene);
            if self.is_cover(index) {
                passages.push(Passage::at_step(0, &self.deck_context.description));
            }

            // The title of a section is found only on its first slide.
            let is_new_section = index == 0 || slides[index - 1].title.text != slide.title.text;
            if is_new_section && !slide.headline.text.is_empty() {
                passages.push(Passage::at_step(0, &slide.title.text));
            }

            passages.retain(|passage| !passage.text.is_empty());
            entries.push((&slide.page, slide.number, passages));
        }
        to_script_safe_json(&entries)
    }

    /// Renders the page that searches only this deck.
    pub fn render_search_page(&self, diagnostics: &mut Diagnostics) -> Option<FinishedPage> {
        let deck = &self.deck_context;
        let decks = [SearchedDeck {
            folder: String::new(),
            title: &deck.title,
            read: &deck.read,
            index: &self.build_search_index(),
        }];
        render_search_page(
            self.templates,
            &deck.title,
            &self.deck_value,
            &decks,
            diagnostics,
        )
    }
}

/// Renders the page that searches `decks`. `deck` is the serialized context with this title.
pub(crate) fn render_search_page(
    templates: &Templates,
    title: &str,
    deck: &Value,
    decks: &[SearchedDeck<'_>],
    diagnostics: &mut Diagnostics,
) -> Option<FinishedPage> {
    let context = SearchPage {
        head: PageHead {
            deck,
            title: format!("{} · {title}", templates.words.text("search")),
            policy: POLICY_PLACEHOLDER,
            style: templates
                .styles
                .finish(&templates.styles.concat_with_common(&["search"])),
            first: templates.scripts.get("first"),
            is_index: false,
            preview: None,
        },
        script: templates.scripts.get("search"),
        decks,
    };
    let page = templates.render("search.html", &context, diagnostics)?;
    Some(insert_csp(page))
}

fn list_passages(slide: &Slide, heading: &str, scene: Option<&Scene>) -> Vec<Passage> {
    // A question stands in the place of the headline until the story has ended.
    let question = &slide.question.text;
    let heading_step = if question.is_empty() {
        0
    } else {
        count_steps(slide, scene)
    };
    let mut passages = vec![
        Passage::at_step(heading_step, heading),
        Passage::at_step(0, question),
    ];

    // Only at its last step is all of a caption visible.
    let caption_end = step_fragment(count_text_steps(slide, scene));
    split_into_passages(text::visible_blocks(slide), &caption_end, &mut passages);
    if let Some(backdrop) = text::find_backdrop(slide, scene) {
        passages.push(Passage::at_step(0, &backdrop.text));
    }

    if let Some(scene) = scene
        && let Some(run) = &scene.run
    {
        for (step, beat) in (1..).zip(&run.play.story().beats) {
            if let Some(sentence) = run.texts.sentence_of(beat) {
                split_into_passages(&sentence.tree.0, &step_fragment(step), &mut passages);
            } else {
                passages.push(Passage::at_step(step, &beat.text));
            }
        }
    }

    split_into_passages(&slide.more.tree.0, MORE, &mut passages);
    passages
}

/// Returns the fragment of the URL that opens a slide at this step.
fn step_fragment(step: usize) -> String {
    match step {
        0 => String::new(),
        _ => format!("#beat={step}"),
    }
}

/// Descends into blocks, and adds a passage for each run of inline nodes and each row of a table.
fn split_into_passages(nodes: &[Node], fragment: &str, passages: &mut Vec<Passage>) {
    let is_running_text = |node: &Node| !node.kind.is_block() || matches!(node.kind, Kind::Cell(_));
    for run in nodes.chunk_by(|one, next| is_running_text(one) && is_running_text(next)) {
        if !is_running_text(&run[0]) && !run[0].children.is_empty() {
            split_into_passages(&run[0].children, fragment, passages);
            continue;
        }

        let mut terms = Vec::new();
        tree::walk_nodes(run, &mut |node| {
            if matches!(node.kind, Kind::Styled("strong" | "em")) {
                terms.push(tree::nodes_to_plain_text(&node.children, 0));
            }
        });
        let text = match run[0].kind {
            Kind::Cell(_) => {
                let cells = run
                    .iter()
                    .map(|cell| tree::nodes_to_plain_text(&cell.children, 0));
                cells.collect::<Vec<_>>().join(" · ")
            }
            _ => tree::nodes_to_plain_text(run, 0),
        };
        passages.push(Passage {
            fragment: fragment.to_string(),
            text,
            terms,
        });
    }
}
