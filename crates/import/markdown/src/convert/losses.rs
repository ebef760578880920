//! Records what a slide loses in the conversion, so that its author can check it.

use crate::convert::{Converter, steps};
use crate::css::{self, Colour};
use crate::dom::{Element, is_block_tag, is_one_of};
use crate::source::SourceSlide;
use crate::text::excerpt;

/// The elements whose text says all that they mean, and those that are converted.
const KNOWN_TAGS: &str = "a abbr b bdi big body br cite code col colgroup del dfn em font i img \
    ins kbd label link mark meta nobr picture q s samp small source span strike strong sub sup \
    time tt u var wbr v-click v-after v-mark v-drag transform x-image x-math x-pause x-loss \
    iframe video audio embed object youtube";

impl Converter<'_> {
    /// Returns the losses since the last call.
    pub fn take_losses(&mut self) -> Vec<String> {
        std::mem::take(&mut self.losses)
    }

    /// Records a loss, unless the slide already has the same one.
    pub(super) fn record_loss(&mut self, message: impl Into<String>) {
        let message = message.into();
        if !self.losses.contains(&message) {
            self.losses.push(message);
        }
    }

    /// Records the losses that concern a slide as a whole.
    pub(super) fn record_slide_losses(&mut self, slide: &SourceSlide, tree: &Element) {
        let is_dark = Colour::parse(&slide.background).is_some_and(|colour| !colour.is_light());
        if is_dark && tree.has_descendant(&Element::is_image) {
            self.record_loss("its dark background is left out; check that its images can be seen");
        }
        if steps::has_delayed_content(tree, self.deck.is_incremental) {
            self.record_loss("what follows a step now appears with that step");
        }
    }

    /// Records the styles and the behaviour of an element that Synod lacks.
    pub(super) fn record_element_losses(&mut self, element: &Element) {
        self.record_lost_styles(element);

        if element.name == "x-loss" {
            self.record_loss(element.get("text"));
        } else if element.has_class("panelset panel-tabset tabset") {
            self.record_loss(
                "its tabs are all shown at once; check that images are with their text",
            );
        } else if is_image_description(element) {
            let label = excerpt(element.get("aria-label"));
            self.record_loss(format!("the description `{label}` is left out"));
        } else if is_component(element) {
            let tag = excerpt(element.get("x-source"));
            self.record_loss(format!(
                "the component `{tag}` is left out, except for its text"
            ));
        } else if disappears(element) {
            self.record_loss("content that disappears or replaces other content stays visible");
        }
    }

    /// Records each style once for a slide, with the first text that has it.
    fn record_lost_styles(&mut self, element: &Element) {
        for style in css::find_lost_styles(element) {
            let text = excerpt(&element.text());
            if !text.is_empty() && !self.losses.iter().any(|loss| loss.starts_with(style)) {
                self.record_loss(format!("{style} `{text}` is left out; check the meaning"));
            }
        }
    }
}

/// Whether an element only describes an image to screen readers.
fn is_image_description(element: &Element) -> bool {
    element.get("role") == "img" && element.children.is_empty() && element.has("aria-label")
}

/// Whether only its own program can draw an element. The tags that authors wrote have `x-source`.
fn is_component(element: &Element) -> bool {
    let name = &element.name;
    let is_unknown = element.has("x-source") && !is_block_tag(name) && !is_one_of(name, KNOWN_TAGS);
    is_unknown || is_one_of(name, "canvas input select button form")
}

fn disappears(element: &Element) -> bool {
    let directives = ["v-if", "v-for", "v-show", "v-click.hide", "v-click-hide"];
    directives.iter().any(|directive| element.has(directive))
        || element.has_class("fade-out fade-in-then-out current-visible r-stack")
}
