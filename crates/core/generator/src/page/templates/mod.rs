//! Turns the files of `templates/` into parsed templates, styles and scripts.

pub mod built_in;
pub(crate) mod css_fallbacks;
mod css_urls;
mod scripts;
pub mod styles;
mod unknown_words;

use crate::page::chunks::{self, ChunkWriter, Contents};
use crate::page::csp::{self, HashCache, PageResources, PageWithoutPolicy};
use crate::page::documents::links;
use crate::page::templates::built_in::TemplateFiles;
use crate::page::templates::scripts::Scripts;
use crate::page::templates::styles::Styles;
use diagnostic::{Diagnostic, Diagnostics, Source, Span, truncate_for_message};
use draw::style::look::RoleLooks;
use markup::image::ImageSet;
use serde::Serialize;
use std::sync::{Arc, OnceLock};
use tera::{Context, ErrorKind, Kwargs, State, Tera, TeraResult, Value};
use words::{self, Words};

/// The template variables that hold styles.
const STYLE_VARIABLES: &[&str] = &["style"];
/// The template variables that hold scripts.
const SCRIPT_VARIABLES: &[&str] = &["first", "script", "present_script"];
/// The fields of `deck` that list its slides.
const SLIDE_LIST_FIELDS: &[&str] = &["states", "pages"];

/// The number of URLs in a style sheet that can get a warning.
const CHECKED_URLS_MAX: usize = 200;

/// The templates, styles, scripts and translations that pages are rendered from.
pub(crate) struct Templates {
    tera: Tera,
    files: TemplateFiles,
    /// Whether the deck overrides any HTML template.
    has_custom_html: bool,
    /// The styles.
    pub styles: Styles,
    /// The scripts.
    pub scripts: Scripts,
    hash_cache: HashCache,
    images: ImageSet,
    /// The built-in texts of pages.
    pub words: Arc<Words>,
}

/// Lists the themes among `files`: `theme/calm.css` is `calm`.
pub(crate) fn list_theme_names(files: &TemplateFiles) -> Vec<&str> {
    files
        .keys()
        .filter_map(|file| file.strip_prefix("theme/")?.strip_suffix(".css"))
        .collect()
}

/// Returns the path of a theme, relative to `templates/`.
pub fn theme_file_path(name: &str) -> String {
    format!("theme/{name}.css")
}

/// Fills the placeholders of a sentence, for the filter `filled`: `words.slide_n | filled(n=3)`.
fn fill_placeholders(sentence: &str, arguments: &Kwargs) -> String {
    let arguments: Vec<(String, String)> = arguments
        .iter()
        .map(|(name, value)| (name.to_string(), value.to_string()))
        .collect();

    let arguments: Vec<(&str, &str)> = arguments
        .iter()
        .map(|(name, value)| (&**name, &**value))
        .collect();
    words::fill_placeholders(sentence, &arguments)
}

fn parse_html(files: &TemplateFiles, diagnostics: &mut Diagnostics) -> Tera {
    let mut tera = Tera::new();
    let filled = |sentence: &str, parts: Kwargs, _: &State| -> TeraResult<String> {
        Ok(fill_placeholders(sentence, &parts))
    };
    tera.register_filter("filled", filled);
    let linked = |sheets: &str, _: Kwargs, _: &State| {
        Value::safe_string(&links::slide_links_to_local_anchors(sheets))
    };
    tera.register_filter("linked", linked);

    let html = files.iter().filter(|(path, _)| path.ends_with(".html"));
    let texts = html.map(|(path, source)| (path.as_str(), unindent(source)));
    if let Err(error) = tera.add_raw_templates(texts) {
        diagnostics.push(tera_error_to_diagnostic(&error, files, "page.html"));
    }
    tera
}

/// Returns the text of a template, without the indentation of a built-in one, which pages need not
/// carry. Tera can only remove it together with the line break. The errors in a deck's own
/// templates need true positions.
fn unindent(file: &Source) -> String {
    if !built_in::is_built_in_template(file) {
        return file.text.clone();
    }
    let lines = file.text.split_inclusive('\n');
    lines.map(|line| line.trim_start_matches(' ')).collect()
}

impl Templates {
    /// Parses the templates. Adds problems to `diagnostics`.
    pub fn new(
        files: &TemplateFiles,
        theme: &str,
        words: &Arc<Words>,
        diagnostics: &mut Diagnostics,
    ) -> Templates {
        unknown_words::warn_about_unknown_word_keys(files, words, diagnostics);
        let scripts = Scripts::new(files, words, diagnostics);

        // The built-in templates are the same for every deck of a site, and for every rebuild.
        static BUILT_IN: OnceLock<Tera> = OnceLock::new();
        let has_custom_html = custom_html_templates(files).next().is_some();
        let mut tera = if has_custom_html {
            parse_html(files, diagnostics)
        } else {
            BUILT_IN
                .get_or_init(|| parse_html(files, diagnostics))
                .clone()
        };
        tera.global_context().insert("words", &words.to_json());
        tera.global_context()
            .insert("has_own_scripts", &scripts.has_custom());

        for (path, file) in files {
            if path.ends_with(".css") && !built_in::is_built_in_template(file) {
                warn_about_external_css_urls(file, diagnostics);
            }
        }

        Templates {
            tera,
            files: files.clone(),
            has_custom_html,
            styles: Styles::new(files, &self::theme_file_path(theme)),
            scripts,
            hash_cache: HashCache::default(),
            images: ImageSet::default(),
            words: words.clone(),
        }
    }

    /// Gives the pages the colours that a deck has chosen, and its images.
    pub fn for_deck(mut self, looks: &RoleLooks, images: &ImageSet) -> Templates {
        self.images = images.clone();
        let colours = looks.own_colours_css(":root") + &looks.house_colour_rule();
        self.styles.set_own_colours(&colours);
        self
    }

    /// Warns if a page rendered from `template` has no content security policy. Anything injected
    /// into such a page could run freely, which is unlikely to be intended.
    fn warn_if_csp_missing(&self, template: &str, page: &Contents, diagnostics: &mut Diagnostics) {
        if page.unshared_chunks().any(csp::has_csp_meta_placeholder) {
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
        let warning = Diagnostic::warning(source.span(0..0), message).help(help);
        // Every slide is rendered from the same template, but one warning is enough.
        let is_same = |other: &Diagnostic| other.message == message && other.place == warning.place;
        if !diagnostics.iter().any(is_same) {
            diagnostics.push(warning);
        }
    }

    /// Collects the scripts and styles of a page that was rendered with `context`.
    fn collect_csp_resources(&self, page: &Contents, context: &Context) -> PageResources {
        // Custom templates may contain anything, so the page has to be parsed.
        if self.has_custom_html {
            return PageResources::from_html(&page.text());
        }

        // The built-in ones contain only these variables and the texts of the deck.
        let mut resources = PageResources {
            styles: self.hash_variables(STYLE_VARIABLES, context),
            scripts: self.hash_variables(SCRIPT_VARIABLES, context),
            ..PageResources::default()
        };
        for chunk in page.unshared_chunks() {
            resources.add_style_attributes(chunk);
        }
        resources
    }

    /// Returns the CSP hash of each of these variables that is set and not empty.
    fn hash_variables(&self, names: &[&str], context: &Context) -> Vec<String> {
        names
            .iter()
            .filter_map(|name| context.get(name))
            .filter(|text| !chunks::as_str_or_empty(text).is_empty())
            .map(|text| self.hash_cache.get_or_compute(text))
            .collect()
    }

    /// Warns about each URL that a custom template tries to load, because the policy blocks it.
    fn warn_about_external_urls(
        &self,
        template: &str,
        urls: &[String],
        diagnostics: &mut Diagnostics,
    ) {
        for url in urls {
            let span = custom_html_templates(&self.files).find_map(|file| {
                let start = file.text.find(url)?;
                Some(file.span(start..start + url.len()))
            });
            let span = span.unwrap_or_else(|| self::template_start_span(&self.files, template));

            let warning = blocked_url_warning(url, span);
            if !diagnostics.contains(&warning) {
                diagnostics.push(warning);
            }
        }
    }

    /// Renders `template`. On failure, adds the error to `diagnostics` and returns `None`.
    pub fn render(
        &self,
        template: &str,
        variables: &impl Serialize,
        diagnostics: &mut Diagnostics,
    ) -> Option<PageWithoutPolicy> {
        let context = Context::from_serialize(variables);
        let context =
            context.expect("words, numbers and lists of them are what a template can hold");
        self.render_context(template, &context, diagnostics)
    }

    /// This is not generic, so it is compiled once instead of once for each kind of page.
    fn render_context(
        &self,
        template: &str,
        context: &Context,
        diagnostics: &mut Diagnostics,
    ) -> Option<PageWithoutPolicy> {
        // Most of a page is scripts and styles, which it shares with other pages.
        // The JSON of `deck.html` is not shared, but too large to be copied.
        let code = STYLE_VARIABLES
            .iter()
            .chain(SCRIPT_VARIABLES)
            .chain(&["talk"]);
        let code = code.filter_map(|variable| context.get(variable));
        let deck = context.get("deck");
        let lists = SLIDE_LIST_FIELDS
            .iter()
            .filter_map(|field| deck?.get_from_path(field));

        let mut writer = ChunkWriter::with_shared_values(code.chain(lists));
        if let Err(error) = self.tera.render_to(template, context, &mut writer) {
            diagnostics.push(tera_error_to_diagnostic(&error, &self.files, template));
            return None;
        }
        let mut html = writer.into_contents();

        self.warn_if_csp_missing(template, &html, diagnostics);
        let resources = self.collect_csp_resources(&html, context);
        self.warn_about_external_urls(template, &resources.external_urls, diagnostics);
        html.attach_images(&self.images);
        Some(PageWithoutPolicy { html, resources })
    }
}

/// Warns about each external URL in a style sheet.
fn warn_about_external_css_urls(style: &Arc<Source>, diagnostics: &mut Diagnostics) {
    for range in css_urls::find_external_urls(&style.text)
        .into_iter()
        .take(CHECKED_URLS_MAX)
    {
        let url = &style.text[range.clone()];
        diagnostics.push(blocked_url_warning(url, style.span(range)));
    }
}

fn blocked_url_warning(url: &str, span: Span) -> Diagnostic {
    let message = format!(
        "browsers will not load `{}`, because pages must be self-contained",
        truncate_for_message(url)
    );
    let help = "inline scripts and styles in the template, and embed images and fonts as \
                `data:…;base64,…`";
    Diagnostic::warning(span, message).help(help)
}

/// Returns the HTML templates that the deck adds or overrides.
fn custom_html_templates(files: &TemplateFiles) -> impl Iterator<Item = &Arc<Source>> {
    let custom = files
        .iter()
        .filter(|(path, file)| path.ends_with(".html") && !built_in::is_built_in_template(file));
    custom.map(|(_, file)| file)
}

/// Returns the start of a template, for errors that have no better span.
fn template_start_span(files: &TemplateFiles, template: &str) -> Span {
    let source = files
        .get(template)
        .cloned()
        .unwrap_or_else(|| Source::new(format!("templates/{template}"), ""));
    source.span(0..0)
}

fn tera_error_to_diagnostic(
    error: &tera::Error,
    files: &TemplateFiles,
    template: &str,
) -> Diagnostic {
    let help = "templates are written in Tera 2: https://keats.github.io/tera/";
    if let ErrorKind::SyntaxError(report) | ErrorKind::RenderingError(report) = error.kind()
        && let Some(source) = files.get(report.filename())
    {
        // Tera's range is not trusted to be ordered or to lie on character boundaries.
        let range = report.span().range.clone();
        let end = source.text.floor_char_boundary(range.end);
        let start = source.text.floor_char_boundary(range.start.min(range.end));
        let message = report.message().trim_end_matches('.');
        return Diagnostic::error(source.span(start..end), message).help(help);
    }

    let message = error.to_string();
    let message = message
        .strip_prefix("error: ")
        .unwrap_or(&message)
        .trim_end();
    Diagnostic::error(template_start_span(files, template), message).help(help)
}
