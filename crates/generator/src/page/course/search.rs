//! Turns the public texts of a deck into an index, and the indexes of one or more decks into the
//! page that searches them. `web/search/` has its script.

use crate::deck::caption::links::MORE;
use crate::deck::caption::tree::{self, Kind, Node};
use crate::deck::slides::Slide;
use crate::diagnostic::Diagnostics;
use crate::page::context::PageHead;
use crate::page::csp::{FinishedPage, POLICY_PLACEHOLDER, insert_csp};
use crate::page::embed::to_script_safe_json;
use crate::page::renderer::PageRenderer;
use crate::page::slide::steps::{count_steps, count_text_steps};
use crate::page::slide::text;
use crate::page::templates::Templates;
use crate::scene::Scene;
use serde::Serialize;
use tera::Value;

/// The data for `search.html`.
#[derive(Debug, Serialize)]
pub struct SearchPage<'a> {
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
pub struct SearchedDeck<'a> {
    /// The URL of its folder with a final `/`, or empty.
    pub folder: String,
    /// Its title.
    pub title: &'a str,
    /// The file name of its page to read.
    pub read: &'a str,
    /// Its texts, as JSON.
    pub index: &'a str,
}

/// A sentence, a paragraph, an item or a row: the fragment of the URL that shows it, its text, and
/// its emphasized words, which is how texts introduce a term.
type Passage = (String, String, Vec<String>);

impl PageRenderer<'_> {
    /// Returns the JSON with the page, the number, the heading and the passages of each slide. The
    /// first passage is the heading itself.
    pub fn build_search_index(&self, scenes: &[Option<&Scene>]) -> String {
        let slides = self.deck.slides.iter().zip(scenes).enumerate();
        let slides = slides.map(|(index, (slide, scene))| {
            let mut passages = list_passages(slide, *scene);
            passages[0].1 = self.heading_text(slide).to_string();
            if self.is_cover(index) {
                passages.push((
                    String::new(),
                    self.deck_context.description.clone(),
                    Vec::new(),
                ));
            }
            let is_new_section = self.deck.slides[..index]
                .last()
                .is_none_or(|before| before.title.text != slide.title.text);
            if is_new_section && !slide.headline.text.is_empty() {
                passages.push((String::new(), slide.title.text.clone(), Vec::new()));
            }
            passages.retain(|(_, text, _)| !text.is_empty());
            (&slide.page, slide.number, passages)
        });
        to_script_safe_json(&slides.collect::<Vec<_>>())
    }

    /// Renders the page that searches only this deck.
    pub fn render_search_page(
        &self,
        scenes: &[Option<&Scene>],
        diagnostics: &mut Diagnostics,
    ) -> Option<FinishedPage> {
        let deck = &self.deck_context;
        let decks = [SearchedDeck {
            folder: String::new(),
            title: &deck.title,
            read: &deck.read,
            index: &self.build_search_index(scenes),
        }];
        render_search_page(
            self.templates,
            (&deck.title, &self.deck_value),
            &decks,
            diagnostics,
        )
    }
}

/// Renders the page that searches `decks`. `deck` is the serialized context with this title.
pub fn render_search_page(
    templates: &Templates,
    (title, deck): (&str, &Value),
    decks: &[SearchedDeck<'_>],
    diagnostics: &mut Diagnostics,
) -> Option<FinishedPage> {
    let context = SearchPage {
        head: PageHead {
            deck,
            title: format!("{} · {title}", templates.words.text("search")),
            policy: POLICY_PLACEHOLDER,
            style: Value::safe_string(&templates.styles.concat_with_common(&["search"])),
            first: templates.scripts.get("first"),
            is_index: false,
            preview: None,
        },
        script: templates.scripts.get("search"),
        decks,
    };
    Some(insert_csp(templates.render(
        "search.html",
        &context,
        diagnostics,
    )?))
}

fn list_passages(slide: &Slide, scene: Option<&Scene>) -> Vec<Passage> {
    let at_step = |step: usize| match step {
        0 => String::new(),
        _ => format!("#beat={step}"),
    };
    let plain = |fragment: String, text: &str| (fragment, text.to_string(), Vec::new());
    // A question stands in the place of the headline until the story has ended.
    let is_asked = !slide.question.text.is_empty();
    let headline_step = if is_asked {
        count_steps(slide, scene)
    } else {
        0
    };
    let mut passages = vec![
        plain(at_step(headline_step), ""),
        plain(String::new(), &slide.question.text),
    ];

    let whole_caption = at_step(count_text_steps(slide, scene));
    split_into_passages(text::visible_blocks(slide), &whole_caption, &mut passages);
    passages.extend(text::find_backdrop(slide, scene).map(|it| plain(String::new(), &it.text)));
    for run in scene.iter().flat_map(|it| &it.run) {
        for (step, beat) in (1..).zip(&run.play.story.beats) {
            match run.texts.sentence_of(beat) {
                Some(it) => split_into_passages(&it.tree.0, &at_step(step), &mut passages),
                None => passages.push(plain(at_step(step), &beat.text)),
            }
        }
    }
    split_into_passages(&slide.more.tree.0, MORE, &mut passages);
    passages
}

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
                    .map(|it| tree::nodes_to_plain_text(&it.children, 0));
                cells.collect::<Vec<_>>().join(" · ")
            }
            _ => tree::nodes_to_plain_text(run, 0),
        };
        passages.push((fragment.to_string(), text, terms));
    }
}
