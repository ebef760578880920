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

/// The words of a template that are styles …
const STYLES: &[&str] = &["style"];
/// … and those that are scripts.
const SCRIPTS: &[&str] = &["first", "script", "present_script"];
/// The words in `deck` that list its slides.
const LISTS: &[&str] = &["states", "pages"];

/// Everything that pages are made from.
pub struct Templates {
    tera: Tera,
    files: TemplateFiles,
    /// Whether some templates of pages are the deck's own.
    has_own: bool,
    /// Whether these or some scripts are.
    pub has_own_code: bool,
    /// The styles.
    pub styles: Styles,
    /// The scripts.
    pub scripts: Scripts,
    sources: KnownSources,
    /// The built-in texts of pages.
    pub words: Arc<Words>,
}

/// The themes among the files: `theme/calm.css` is `calm`.
pub fn themes(files: &TemplateFiles) -> Vec<&str> {
    files
        .keys()
        .filter_map(|file| file.strip_prefix("theme/")?.strip_suffix(".css"))
        .collect()
}

/// The file of a theme, relative to `templates/`.
pub fn theme(name: &str) -> String {
    format!("theme/{name}.css")
}

/// Fills the placeholders of a sentence: `words.slide_n | filled(n=3)`.
fn fill_in(sentence: &str, parts: &Kwargs) -> String {
    let parts: Vec<(String, String)> = parts
        .iter()
        .map(|(name, part)| (name.to_string(), part.to_string()))
        .collect();

    let parts: Vec<(&str, &str)> = parts
        .iter()
        .map(|(name, part)| (&**name, &**part))
        .collect();
    words::filled(sentence, &parts)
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

    /// Warns if a page made with the template `name` has no content security policy. Anything
    /// injected into such a page could run freely there, which the author hardly wants.
    fn miss_policy(&self, name: &str, page: &Contents, diagnostics: &mut Diagnostics) {
        if page.own().any(policy::has_place) {
            return;
        }

        // Every built-in template gets its policy from this one.
        let head = self
            .files
            .get("partials/head.html")
            .filter(|source| !source.text.contains("policy"));
        let Some(source) = head.or_else(|| self.files.get(name)) else {
            return;
        };

        let message = "pages made with this template have no content security policy";
        let help = "add `<meta http-equiv=\"Content-Security-Policy\" content=\"{{ policy }}\">` \
                    to its head, before the title";
        let warning = Diagnostic::warning(source.place(0..0), message).help(help);
        let is_same = |one: &Diagnostic| one.message == message && one.place == warning.place;
        if !diagnostics.iter().any(is_same) {
            diagnostics.push(warning);
        }
    }

    /// The scripts and styles of a page that was made with these words.
    fn code(&self, page: &Contents, words: &Context) -> Code {
        // An author's own templates may contain anything.
        if self.has_own {
            return Code::of(&page.text());
        }

        // Ours contain nothing but these words, and the texts of a deck.
        let sources = |names: &[&str]| {
            let texts = names
                .iter()
                .filter_map(|name| words.get(name))
                .filter(|text| !contents::text_of(text).is_empty());
            texts.map(|text| self.sources.source(text)).collect()
        };
        let mut code = Code {
            styles: sources(STYLES),
            scripts: sources(SCRIPTS),
            ..Code::default()
        };

        page.own().for_each(|part| code.add_formulas(part));
        code
    }

    /// Warns if one of the deck's own templates makes a page load something, because browsers
    /// will not do it.
    fn load(&self, name: &str, addresses: &[String], diagnostics: &mut Diagnostics) {
        for address in addresses {
            let place = own(&self.files).find_map(|file| {
                let start = file.text.find(address)?;
                Some(file.place(start..start + address.len()))
            });
            let place = place.unwrap_or_else(|| self::place(&self.files, name));

            let warning = will_not_load(address, place);
            if !diagnostics.contains(&warning) {
                diagnostics.push(warning);
            }
        }
    }

    /// Fills the template `name`. `None` if that fails; the reason is added to `diagnostics`.
    pub fn fill(
        &self,
        name: &str,
        words: &impl Serialize,
        diagnostics: &mut Diagnostics,
    ) -> Option<Unsealed> {
        let context = Context::from_serialize(words);
        let context =
            context.expect("words, numbers and lists of them are what a template can hold");

        // Most of a page is code, which it shares with others.
        let code = STYLES.iter().chain(SCRIPTS);
        let code = code.filter_map(|name| context.get(name));
        let deck = context.get("deck");
        let lists = LISTS.iter().filter_map(|name| deck?.get_from_path(name));

        let mut written = Written::sharing(code.chain(lists));
        let rendered = self.tera.render_to(name, &context, &mut written);
        let rendered = rendered.map_err(|error| diagnostic(&error, &self.files, name));
        rendered.map_err(|mistake| diagnostics.push(mistake)).ok()?;
        let html = written.finish();

        self.miss_policy(name, &html, diagnostics);
        let code = self.code(&html, &context);
        self.load(name, &code.addresses, diagnostics);
        Some(Unsealed { html, code })
    }
}

/// Warns of everything that a style would load.
fn find_loads(style: &Arc<Source>, diagnostics: &mut Diagnostics) {
    let text = &style.text;
    let starts = ["url(", "@import "].map(|start| text.match_indices(start));
    for (at, start) in starts.into_iter().flatten() {
        let rest = &text[at + start.len()..];
        let address = rest
            .split([')', ';', '\n'])
            .next()
            .unwrap_or_default()
            .trim_matches(['"', '\'', ' ']);

        if !address.starts_with(['#']) && !address.starts_with("data:") && !address.contains('(') {
            let start = address.as_ptr() as usize - text.as_ptr() as usize;
            let place = style.place(start..start + address.len());
            diagnostics.push(will_not_load(address, place));
        }
    }
}

fn will_not_load(address: &str, place: Place) -> Diagnostic {
    let message = format!(
        "browsers will not load `{}`, because a page is self-contained",
        short(address)
    );
    let help = "put scripts and styles into the template itself, and images and fonts as \
                `data:…;base64,…`";
    Diagnostic::warning(place, message).help(help)
}

/// The deck's own templates of pages.
fn own(files: &TemplateFiles) -> impl Iterator<Item = &Arc<Source>> {
    let own = files
        .iter()
        .filter(|(path, file)| path.ends_with(".html") && !built_in::is_ours(file));
    own.map(|(_, file)| file)
}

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
