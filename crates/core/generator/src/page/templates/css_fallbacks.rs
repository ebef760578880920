//! Adds fallbacks to a style sheet, so that it works in browsers of the last five years.
//! These are the ones that esbuild lacks; it has already lowered the built-in style sheets.
//!
//! A browser ignores a declaration that it cannot parse, but only if it contains no `var()`. With a
//! variable, the declaration wins the cascade and only then turns out to be invalid, so colours
//! turn black. Each rule that uses a new feature is therefore followed by an equivalent under
//! `@supports not`. This also works for a deck's custom themes and styles.

use cssparser::Token;
use draw::style::theme;
use markup::css::{self, Rule};
use std::fmt::Write;

/// A CSS feature that a browser may lack.
struct Feature {
    /// Its condition for `@supports`.
    condition: &'static str,
    /// A rule without any of these words cannot use it.
    keywords: &'static [&'static str],
    /// Returns a replacement for a declaration, if that uses the feature.
    fallback: fn(name: &str, value: &str) -> Option<String>,
}

const LIGHT_DARK_CONDITION: &str = "color:light-dark(red,red)";

/// The features with fallbacks, each below the first browser versions that support it.
const FEATURES: [Feature; 5] = [
    // Chrome 123, Firefox 120, Safari 17.5.
    Feature {
        condition: LIGHT_DARK_CONDITION,
        keywords: &["light-dark(", "color-scheme"],
        fallback: light_dark_fallback,
    },
    // Chrome 111, Firefox 113, Safari 16.2.
    Feature {
        condition: "color:color-mix(in srgb,red,red)",
        keywords: &["color-mix("],
        fallback: color_mix_fallback,
    },
    // Chrome 108, Firefox 101, Safari 15.4.
    Feature {
        condition: "height:1dvh",
        keywords: &["dvh"],
        fallback: viewport_height_fallback,
    },
    // Chrome 77, Firefox 128, Safari 17.4.
    Feature {
        condition: "content:\"\"/\"\"",
        keywords: &["content"],
        fallback: alt_text_fallback,
    },
    // Chrome 104, Firefox 72, Safari 14.1.
    Feature {
        condition: "translate:none",
        keywords: &["translate", "scale"],
        fallback: transform_fallback,
    },
];

/// Selectors that a browser may not support. It then drops the whole rule, even for the other
/// selectors in the list.
const NEW_SELECTORS: [&str; 6] = [
    ":has(",          // Chrome 105, Firefox 121, Safari 15.4
    ":dir(",          // Chrome 120, Safari 16.4
    ":focus-visible", // Safari 15.4
    ":popover-open",  // Chrome 114, Firefox 125, Safari 17
    ":user-",         // Chrome 119, Safari 16.5
    "::backdrop",     // Safari 15.4
];

/// The at-rules that contain rules.
const GROUPING_RULES: [&str; 5] = ["@media", "@supports", "@container", "@layer", "@scope"];

/// Returns the style sheet with fallback rules for browsers that lack a feature it uses.
pub(crate) fn add_css_fallbacks(style: &str) -> String {
    // A guess at the size with fallbacks, which only saves reallocations.
    let mut output = String::with_capacity(style.len() * 5 / 4);

    for Rule {
        text,
        prelude,
        block,
    } in css::parse_css_rules(style)
    {
        match block {
            Some(block)
                if GROUPING_RULES
                    .iter()
                    .any(|group| prelude.starts_with(group)) =>
            {
                // `block` is a slice of `text`, so the pointers give its offset.
                let start = block.as_ptr() as usize - text.as_ptr() as usize;
                let end = start + block.len();
                output.extend([&text[..start], &add_css_fallbacks(block), &text[end..]]);
            }
            Some(block) if !prelude.starts_with('@') => {
                let lists = split_off_unsupported_selectors(prelude);
                // A rule that needs no splitting is copied as written, with the comments before it.
                if lists.len() == 1 {
                    output.push_str(text);
                    append_css_fallback_rules(prelude, block, &mut output);
                    continue;
                }
                for selectors in &lists {
                    let _ = write!(output, "{selectors}{{{block}}}");
                    append_css_fallback_rules(selectors, block, &mut output);
                }
            }
            _ => output.push_str(text),
        }
    }

    output
}

/// Splits a selector list so that each selector that may be unsupported gets a rule of its own.
fn split_off_unsupported_selectors(selectors: &str) -> Vec<String> {
    let is_newer = |selector: &&str| NEW_SELECTORS.iter().any(|newer| selector.contains(newer));
    if !is_newer(&selectors) {
        return vec![selectors.to_string()];
    }

    let all = css::split_outside_brackets(selectors, &Token::Comma);
    let (newer, known): (Vec<&str>, Vec<&str>) = all.into_iter().partition(is_newer);

    let known = Some(known.join(",")).filter(|known| !known.is_empty());
    let newer = newer.into_iter().map(str::to_string);
    known.into_iter().chain(newer).collect()
}

/// Appends the fallbacks for one rule to `output`.
fn append_css_fallback_rules(selectors: &str, block: &str, output: &mut String) {
    let lowercase = block.to_ascii_lowercase();
    // Most rules need no fallback, and parsing them all would slow down every build.
    let mut words = FEATURES.iter().flat_map(|feature| feature.keywords);
    if !words.any(|word| lowercase.contains(word)) {
        return;
    }
    let declarations = css::parse_css_declarations(block);

    for feature in FEATURES {
        let mut replacements = Vec::new();
        for (name, value) in &declarations {
            // A fallback for an `!important` declaration must be `!important` too, or it would
            // lose.
            let (value, priority) = match value.strip_suffix("!important") {
                Some(value) => (value, "!important"),
                None => (*value, ""),
            };
            if let Some(replacement) = (feature.fallback)(name, value.trim_end()) {
                replacements.push(replacement + priority);
            }
        }

        if !replacements.is_empty() {
            let condition = feature.condition;
            let block = replacements.join(";");
            let _ = write!(
                output,
                "@supports not ({condition}){{{selectors}{{{block}}}}}"
            );
        }
    }

    // If `color-scheme` is declared several times, the last one counts.
    let mut declared = declarations.iter().rev();
    if let Some((_, schemes)) = declared.find(|(name, _)| *name == "color-scheme") {
        let rules = color_scheme_fallback(selectors, schemes);
        let _ = write!(output, "@supports not ({LIGHT_DARK_CONDITION}){{{rules}}}");
    }
}

/// Replaces `light-dark()` with the variables that [`color_scheme_fallback`] sets.
fn light_dark_fallback(name: &str, value: &str) -> Option<String> {
    if !value.contains("light-dark(") {
        return None;
    }
    let [light, dark] = theme::resolve_light_dark(value);
    Some(format!(
        "{name}:var(--if-light,{light}) var(--if-dark,{dark})"
    ))
}

fn color_mix_fallback(name: &str, value: &str) -> Option<String> {
    let plain = css::replace_function_calls(value, "color-mix", dominant_colour_of_mix);
    (plain != value).then(|| format!("{name}:{plain}"))
}

fn viewport_height_fallback(name: &str, value: &str) -> Option<String> {
    if !value.contains("dvh") {
        return None;
    }
    let plain = css::replace_unit(value, "dvh", "vh");
    (plain != value).then(|| format!("{name}:{plain}"))
}

/// Drops the text alternative from `content: "▶" / "Play"`.
fn alt_text_fallback(name: &str, value: &str) -> Option<String> {
    if name != "content" {
        return None;
    }
    let parts = css::split_outside_brackets(value, &Token::Delim('/'));
    (parts.len() > 1).then(|| format!("content:{}", parts[0]))
}

/// Turns `scale: -1 1` into `transform: scale(-1,1)`, and likewise for `translate`.
fn transform_fallback(name: &str, value: &str) -> Option<String> {
    let is_plain = matches!(name, "translate" | "scale") && !value.contains('(');
    is_plain.then(|| format!("transform:{name}({})", value.replace(' ', ",")))
}

/// Returns rules that emulate `color-scheme` in browsers without `light-dark()`. The variable for
/// the inactive scheme is empty. The one for the active scheme is `initial`, which counts as unset,
/// so that in dark mode `var(--if-light, A) var(--if-dark, B)` is `B`.
fn color_scheme_fallback(selectors: &str, schemes: &str) -> String {
    let light = "--if-light:initial;--if-dark: ";
    let dark = "--if-light: ;--if-dark:initial";
    if !schemes.contains("dark") {
        format!("{selectors}{{{light}}}")
    } else if !schemes.contains("light") {
        format!("{selectors}{{{dark}}}")
    } else {
        format!("{selectors}{{{light}}}@media (prefers-color-scheme:dark){{{selectors}{{{dark}}}}}")
    }
}

/// Returns the colour with the larger share, given the arguments of a `color-mix()` such as
/// `in srgb, red 10%, blue`.
fn dominant_colour_of_mix(arguments: &[String]) -> String {
    let colours: Vec<(String, Option<f64>)> = arguments
        .iter()
        // The first argument is the colour space.
        .skip(1)
        .map(|part| parse_colour_and_percentage(part))
        .collect();

    match &colours[..] {
        [(first, first_share), (second, second_share)] => {
            // As in CSS, a missing share is the rest of 100 %, and two missing shares are equal.
            let first_share = first_share.unwrap_or(100.0 - second_share.unwrap_or(50.0));
            if first_share < 50.0 {
                second.clone()
            } else {
                first.clone()
            }
        }
        _ => "currentcolor".to_string(),
    }
}

/// Splits an argument of `color-mix()` into its colour and its percentage, which may come in either
/// order.
fn parse_colour_and_percentage(argument: &str) -> (String, Option<f64>) {
    let share = |word: &str| word.strip_suffix('%')?.parse::<f64>().ok();
    match (argument.rsplit_once(' '), argument.split_once(' ')) {
        (Some((colour, last)), _) if share(last).is_some() => (colour.to_string(), share(last)),
        (_, Some((first, colour))) if share(first).is_some() => (colour.to_string(), share(first)),
        _ => (argument.to_string(), None),
    }
}

#[cfg(test)]
mod tests {
    use super::add_css_fallbacks;

    #[test]
    fn a_rule_is_followed_by_its_fallback() {
        for (rule, fallback) in [
            ("a{color:var(--b)}", ""),
            (
                ":root{--a:light-dark(#fff, #000);--b:red}",
                "@supports not (color:light-dark(red,red)){:root{--a:var(--if-light,#fff) \
                 var(--if-dark,#000)}}",
            ),
            (
                "a{fill:color-mix(in srgb, var(--b) 12%, var(--c))}",
                "@supports not (color:color-mix(in srgb,red,red)){a{fill:var(--c)}}",
            ),
            (
                "a{stroke:color-mix(in srgb, var(--b) 55%, var(--c))}",
                "@supports not (color:color-mix(in srgb,red,red)){a{stroke:var(--b)}}",
            ),
            (
                "a{color:light-dark(red, blue) !important}",
                "@supports not (color:light-dark(red,red)){a{color:var(--if-light,red) \
                 var(--if-dark,blue)!important}}",
            ),
            ("a{height:var(--dvh)}", ""),
            (
                "a{height:calc(1dvh + var(--dvh))}",
                "@supports not (height:1dvh){a{height:calc(1vh + var(--dvh))}}",
            ),
            (
                "a{height:100dvh}",
                "@supports not (height:1dvh){a{height:100vh}}",
            ),
            (
                "a::before{content:\"▶\" / \"\"}",
                "@supports not (content:\"\"/\"\"){a::before{content:\"▶\"}}",
            ),
            (
                "a{scale:-1 1}",
                "@supports not (translate:none){a{transform:scale(-1,1)}}",
            ),
            ("@font-face{height:1dvh}", ""),
        ] {
            assert_eq!(add_css_fallbacks(rule), format!("{rule}{fallback}"));
            assert_eq!(
                add_css_fallbacks(&format!("b{{}}\n@media print{{{rule} }}")),
                format!("b{{}}\n@media print{{{rule}{fallback} }}")
            );
        }
    }

    #[test]
    fn a_selector_that_browsers_may_lack_stands_alone() {
        for (style, expected) in [
            ("a,b{c:d}", "a,b{c:d}"),
            ("a:has(b, c){d:e}", "a:has(b, c){d:e}"),
            (
                "a, b:has(c, d), e :is(f, g) {h:i}",
                "a,e :is(f, g){h:i}b:has(c, d){h:i}",
            ),
        ] {
            assert_eq!(add_css_fallbacks(style), expected);
        }
    }

    #[test]
    fn dark_colours_are_chosen_where_the_style_says_so() {
        let [light, dark] = [
            "a{--if-light:initial;--if-dark: }",
            "a{--if-light: ;--if-dark:initial}",
        ];
        let both = format!("{light}@media (prefers-color-scheme:dark){{{dark}}}");
        for (schemes, older) in [
            ("light dark", both.as_str()),
            ("dark", dark),
            ("light", light),
        ] {
            let rule = format!("a{{color-scheme:{schemes}}}");
            let expected = format!("{rule}@supports not (color:light-dark(red,red)){{{older}}}");
            assert_eq!(add_css_fallbacks(&rule), expected);
        }
    }
}
