//! Turns the files of `templates/` into parsed templates, styles and scripts.

use crate::diagnostic::{Diagnostic, Diagnostics, Place, Source, short};
use crate::page::built_in::{self, TemplateFiles};
use crate::page::contents::{self, Contents, Written};
use crate::page::policy::{self, Code, KnownSources, Unsealed};
use crate::page::scripts::Scripts;
use crate::page::styles::Styles;
use crate::page::{former, links};
use crate::words::{self, Words};
use serde::Serialize;
use std::sync::Arc;
use tera::{Context, ErrorKind, Kwargs, State, Tera, TeraResult, Value};

/// The template variables that hold styles.
const STYLES: &[&str] = &["style"];
/// The template variables that hold scripts.
const SCRIPTS: &[&str] = &["first", "script", "present_script"];
/// The fields of `deck` that list its slides.
const LISTS: &[&str] = &["states", "pages"];

/// The templates, styles, scripts and translations that pages are rendered from.
pub struct Templates {
    tera: Tera,
    files: TemplateFiles,
    /// Whether the deck overrides any HTML template.
    has_own: bool,
    /// Whether it overrides any HTML template or script.
    pub has_own_code: bool,
    /// The styles.
    pub styles: Styles,
    /// The scripts.
    pub scripts: Scripts,
    sources: KnownSources,
    /// The built-in texts of pages.
    pub words: Arc<Words>,
}

/// Lists the themes among `files`: `theme/calm.css` is `calm`.
pub fn themes(files: &TemplateFiles) -> Vec<&str> {
    files
        .keys()
        .filter_map(|file| file.strip_prefix("theme/")?.strip_suffix(".css"))
        .collect()
}

/// Returns the path of a theme, relative to `templates/`.
pub fn theme(name: &str) -> String {
    format!("theme/{name}.css")
}

/// Fills the placeholders of a sentence, for the filter `filled`: `words.slide_n | filled(n=3)`.
fn fill_in(sentence: &str, arguments: &Kwargs) -> String {
    let arguments: Vec<(String, String)> = arguments
        .iter()
        .map(|(name, value)| (name.to_string(), value.to_string()))
        .collect();

    let arguments: Vec<(&str, &str)> = arguments
        .iter()
        .map(|(name, value)| (&**name, &**value))
        .collect();
    words::filled(sentence, &arguments)
}

impl Templates {
    /// Parses the templates. Adds problems to `diagnostics`.
    pub fn new(
        files: &TemplateFiles,
        theme: &str,
        words: &Arc<Words>,
        diagnostics: &mut Diagnostics,
    ) -> Templates {
        former::warn(files, words, diagnostics);
        let scripts = Scripts::new(files, words, diagnostics);

        let mut tera = Tera::new();
        tera.global_context().insert("words", &words.all());
        let filled = |sentence: &str, parts: Kwargs, _: &State| -> TeraResult<String> {
            Ok(fill_in(sentence, &parts))
        };
        tera.register_filter("filled", filled);
        let linked =
            |sheets: &str, _: Kwargs, _: &State| Value::safe_string(&links::within(sheets));
        tera.register_filter("linked", linked);

        let html = files.iter().filter(|(path, _)| path.ends_with(".html"));
        let texts = html.map(|(path, source)| (path.as_str(), source.text.as_str()));
        if let Err(error) = tera.add_raw_templates(texts) {
            diagnostics.push(diagnostic(&error, files, "page.html"));
        }

        for (path, file) in files {
            if path.ends_with(".css") && !built_in::is_ours(file) {
                find_loads(file, diagnostics);
            }
        }

        let has_own = own(files).next().is_some();
        let has_scripts = files
            .iter()
            .any(|(path, file)| path.ends_with(".js") && !built_in::is_ours(file));
        Templates {
            tera,
            files: files.clone(),
            has_own,
            has_own_code: has_own || has_scripts,
            styles: Styles::new(files, &self::theme(theme)),
            scripts,
            sources: KnownSources::default(),
            words: words.clone(),
        }
    }

    /// Warns if a page rendered from `template` has no content security policy. Anything injected
    /// into such a page could run freely, which is unlikely to be intended.
    fn miss_policy(&self, template: &str, page: &Contents, diagnostics: &mut Diagnostics) {
        if page.own().any(policy::has_place) {
            return;
        }

        // Every built-in template gets its policy from this one.
        let head = self
            .files
            .get("partials/head.html")
            .filter(|source| !source.text.contains("policy"));
        let Some(source) = head.or_else(|| self.files.get(template)) else {
            return;
        };

        let message = "pages made with this template have no content security policy";
        let help = "add `<meta http-equiv=\"Content-Security-Policy\" content=\"{{ policy }}\">` \
                    to its head, before the title";
        let warning = Diagnostic::warning(source.place(0..0), message).help(help);
        // Every slide is rendered from the same template, but one warning is enough.
        let is_same = |other: &Diagnostic| other.message == message && other.place == warning.place;
        if !diagnostics.iter().any(is_same) {
            diagnostics.push(warning);
        }
    }

    /// Collects the scripts and styles of a page that was rendered with `context`.
    fn code(&self, page: &Contents, context: &Context) -> Code {
        // Custom templates may contain anything, so the page has to be parsed.
        if self.has_own {
            return Code::of(&page.text());
        }

        // The built-in ones contain only these variables and the texts of the deck.
        let hashes = |names: &[&str]| {
            let texts = names
                .iter()
                .filter_map(|name| context.get(name))
                .filter(|text| !contents::text_of(text).is_empty());
            texts.map(|text| self.sources.source(text)).collect()
        };
        let mut resources = Code {
            styles: hashes(STYLES),
            scripts: hashes(SCRIPTS),
            ..Code::default()
        };

        page.own().for_each(|chunk| resources.add_formulas(chunk));
        resources
    }

    /// Warns about each URL that a custom template tries to load, because the policy blocks it.
    fn load(&self, template: &str, urls: &[String], diagnostics: &mut Diagnostics) {
        for url in urls {
            let span = own(&self.files).find_map(|file| {
                let start = file.text.find(url)?;
                Some(file.place(start..start + url.len()))
            });
            let span = span.unwrap_or_else(|| self::place(&self.files, template));

            let warning = will_not_load(url, span);
            if !diagnostics.contains(&warning) {
                diagnostics.push(warning);
            }
        }
    }

    /// Renders the template `name`. On failure, adds the error to `diagnostics` and returns `None`.
    pub fn fill(
        &self,
        template: &str,
        variables: &impl Serialize,
        diagnostics: &mut Diagnostics,
    ) -> Option<Unsealed> {
        let context = Context::from_serialize(variables);
        let context =
            context.expect("words, numbers and lists of them are what a template can hold");

        // Most of a page is scripts and styles, which it shares with other pages.
        let code = STYLES.iter().chain(SCRIPTS);
        let code = code.filter_map(|template| context.get(template));
        let deck = context.get("deck");
        let lists = LISTS
            .iter()
            .filter_map(|template| deck?.get_from_path(template));

        let mut writer = Written::sharing(code.chain(lists));
        let rendered = self.tera.render_to(template, &context, &mut writer);
        let rendered = rendered.map_err(|error| diagnostic(&error, &self.files, template));
        rendered.map_err(|failure| diagnostics.push(failure)).ok()?;
        let html = writer.finish();

        self.miss_policy(template, &html, diagnostics);
        let code = self.code(&html, &context);
        self.load(template, &code.addresses, diagnostics);
        Some(Unsealed { html, code })
    }
}

/// Warns about each external URL in a style sheet.
fn find_loads(style: &Arc<Source>, diagnostics: &mut Diagnostics) {
    let text = &style.text;
    let starts = ["url(", "@import "].map(|start| text.match_indices(start));
    for (offset, start) in starts.into_iter().flatten() {
        let rest = &text[offset + start.len()..];
        let url = rest
            .split([')', ';', '\n'])
            .next()
            .unwrap_or_default()
            .trim_matches(['"', '\'', ' ']);

        // Fragments and data URLs load nothing. `@import url(…)` is reported by its `url(`.
        if !url.starts_with(['#']) && !url.starts_with("data:") && !url.contains('(') {
            let start = url.as_ptr() as usize - text.as_ptr() as usize;
            let span = style.place(start..start + url.len());
            diagnostics.push(will_not_load(url, span));
        }
    }
}

fn will_not_load(url: &str, span: Place) -> Diagnostic {
    let message = format!(
        "browsers will not load `{}`, because a page is self-contained",
        short(url)
    );
    let help = "put scripts and styles into the template itself, and images and fonts as \
                `data:…;base64,…`";
    Diagnostic::warning(span, message).help(help)
}

/// Returns the HTML templates that the deck adds or overrides.
fn own(files: &TemplateFiles) -> impl Iterator<Item = &Arc<Source>> {
    let custom = files
        .iter()
        .filter(|(path, file)| path.ends_with(".html") && !built_in::is_ours(file));
    custom.map(|(_, file)| file)
}

/// Returns the start of a template, for errors that have no better span.
fn place(files: &TemplateFiles, template: &str) -> Place {
    let source = files
        .get(template)
        .cloned()
        .unwrap_or_else(|| Source::new(format!("templates/{template}"), ""));
    source.place(0..0)
}

fn diagnostic(error: &tera::Error, files: &TemplateFiles, template: &str) -> Diagnostic {
    let help = "templates are written in Tera 2: https://keats.github.io/tera/";
    if let ErrorKind::SyntaxError(report) | ErrorKind::RenderingError(report) = error.kind()
        && let Some(source) = files.get(report.filename())
    {
        // Tera's range is not trusted to be ordered or to lie on character boundaries.
        let range = report.span().range.clone();
        let end = source.text.floor_char_boundary(range.end);
        let start = source.text.floor_char_boundary(range.start.min(range.end));
        let message = report.message().trim_end_matches('.');
        return Diagnostic::mistake(source.place(start..end), message).help(help);
    }

    let message = error.to_string();
    let message = message
        .strip_prefix("error: ")
        .unwrap_or(&message)
        .trim_end();
    Diagnostic::mistake(place(files, template), message).help(help)
}
