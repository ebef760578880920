//! Splits what is written about an image into its description and the options of Marp.

use crate::dom::{Element, is_one_of};
use crate::source::Dialect;
use crate::text::up_to;

/// The words in a description that are options for Marp.
const MARP_OPTIONS: &str = "bg left right center fit contain cover auto vertical w h width height \
    blur brightness contrast drop-shadow grayscale hue-rotate invert opacity saturate sepia";

/// A text such as `bg left:40% A ring`.
pub struct ImageLabel {
    pub description: String,
    options: Vec<String>,
}

/// An option such as `left:40%`. Its value may be empty.
pub struct ImageOption<'l> {
    pub name: &'l str,
    pub value: &'l str,
}

impl ImageLabel {
    /// Parses the label of an image as this program would.
    pub fn parse(image: &Element, dialect: Dialect) -> ImageLabel {
        let content = image.text();
        let candidates = [
            image.get("fig-alt"),
            image.get("alt"),
            &content,
            image.get("title"),
        ];
        let text = candidates
            .into_iter()
            .find(|text| !text.trim().is_empty())
            .unwrap_or_default();

        // remark's macros, such as `![:scale 50%](a.png)`, are close enough to Marp's options.
        let is_marp = dialect == Dialect::Marp;
        let is_macro = text.starts_with(':');
        let mut options = Vec::new();
        let mut words = Vec::new();
        for word in text.split_whitespace() {
            let is_keyword = is_marp && is_one_of(up_to(word, &[':']), MARP_OPTIONS);
            let is_percentage = (is_marp || is_macro) && word.ends_with('%');
            if is_keyword || is_percentage || word == ":scale" {
                options.push(word.to_string());
            } else {
                words.push(word);
            }
        }
        if let [name, size] = &options[..]
            && name == ":scale"
        {
            options = vec![format!("w:{size}")];
        }

        let added = image.get("data-options").split_whitespace();
        options.extend(added.map(String::from));
        ImageLabel {
            description: words.join(" "),
            options,
        }
    }

    /// Returns the first option that has one of these names.
    pub fn option(&self, names: &str) -> Option<ImageOption<'_>> {
        self.options.iter().find_map(|option| {
            let (name, value) = option.split_once(':').unwrap_or((option, ""));
            is_one_of(name, names).then_some(ImageOption { name, value })
        })
    }

    /// Whether an option has one of these names.
    pub fn has_option(&self, names: &str) -> bool {
        self.option(names).is_some()
    }

    /// Whether an option ends in a percentage.
    pub fn has_percentage(&self) -> bool {
        self.options.iter().any(|option| option.ends_with('%'))
    }
}

/// Whether an image is one of the backgrounds of its slide.
pub fn is_background(image: &Element) -> bool {
    let label = ImageLabel::parse(image, Dialect::Marp);
    label.options.iter().any(|option| option == "bg")
}
