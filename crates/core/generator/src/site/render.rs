//! The last stage of a build: turns slides and their scenes into the files of a site.

use crate::page::chunks::Contents;
use crate::page::course::series::{SiteDeck, url_from_translation};
use crate::page::csp::FinishedPage;
use crate::page::documents::overview;
use crate::page::renderer::PageRenderer;
use crate::page::slide::steps::count_text_steps;
use crate::page::slide_keys::list_slide_keys;
use crate::page::templates;
use crate::page::templates::Templates;
use crate::page::templates::built_in::TemplateFiles;
use crate::site::animation::choose_front_page_scene;
use crate::site::inputs::{BuildOptions, Inputs, Progress, ProgressCallback};
use crate::site::lint;
use crate::site::output::{Site, SlidePage};
use crate::site::scene_cache::SceneCache;
use crate::site::slideshow::Slideshow;
use crate::site::split_slides::warn_about_rewinding;
use crate::site::translations::{Edition, other_language_links};
use checker::threads;
use deck::Deck;
use diagnostic::{Diagnostics, has_errors};
use std::collections::BTreeMap;
use table::toml_reader::Spanned;
use table::translation::Translation;

/// What the pages of a deck depend on besides its content.
pub(super) struct RenderTarget<'a> {
    pub inputs: &'a Inputs,
    /// All decks of the site, if they are known.
    pub decks: Option<&'a [SiteDeck]>,
    pub edition: Edition<'a>,
    pub files: &'a TemplateFiles,
    pub templates: &'a Templates,
}

/// Renders all pages of a deck. Returns `None` if there is an error.
pub(super) fn render_site(
    slideshow: &Slideshow<'_>,
    target: &RenderTarget<'_>,
    scene_cache: Option<&SceneCache>,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Site> {
    let Slideshow {
        content,
        deck,
        storyboards,
    } = slideshow;
    let scenes = storyboards.scenes_by_slide();
    let options = target.inputs.extras;

    lint::warn_about_unseen_content(deck, storyboards, &content.scenes, diagnostics);
    warn_about_rewinding(deck, &content.scenes, diagnostics);
    if options.advice {
        let theme = target
            .files
            .get(&templates::theme_file_path(&deck.settings.theme));
        lint::run_optional_lints(deck, storyboards, &content.scenes, theme, diagnostics);
    }
    let front_page_scene = if deck.settings.has_stories {
        choose_front_page_scene(deck, storyboards.all(), diagnostics)
    } else {
        None
    };

    let scene_cache = scene_cache.map(|cache| cache.for_content(content));
    let mut pages = create_renderer(slideshow, target);
    pages.earlier_parts = scene_cache.as_ref().map(|cache| cache as _);
    let rendered = render_all_pages(&pages, options, on_progress, diagnostics)?;
    let mut site = Site {
        title: deck.settings.title.clone(),
        address: deck.settings.address.clone(),
        files: rendered.files,
        simulated_pages: rendered.simulated_pages,
        simulated_scenes: pages.list_simulated_scenes(),
        n_slides_to_bake: pages.count_slides_to_bake(),
        card: pages.build_front_page_card(front_page_scene),
        checks: content.search_cache.write(),
        slide_keys: list_slide_keys(&deck.slides),
        unsearched: content.n_postponed,
        n_partly_checked_claims: (content.claims.iter())
            .filter(|claim| claim.outcome.is_partial())
            .count(),
        images: content.images.to_vec(),
        ..Site::default()
    };
    link_large_images(&mut site, &pages.deck_context.read, target.edition);
    if !options.notes && deck.slides.iter().any(|slide| !slide.notes.text.is_empty()) {
        site.private_presenter_page = Some(pages.render_presenter_page(true, diagnostics)?.html);
    }
    for (slide, scene) in deck.slides.iter().zip(scenes) {
        site.slides.push(SlidePage::new(slide, scene));
        if count_text_steps(slide, scene) > 0 {
            site.pages_with_points.insert(slide.page.clone());
        }
        // Link previews need absolute URLs, so they exist only if the deck has an address.
        if !site.address.is_empty() {
            site.previews.push(slide.page.clone());
        }
    }
    (!has_errors(diagnostics)).then_some(site)
}

/// Gives the large images of the pages that show all slides a file each, which these pages share.
fn link_large_images(site: &mut Site, reading_page: &str, edition: Edition<'_>) {
    let prefix = edition.translation().map_or("", |_| "../");
    for name in ["overview.html", "print.html", reading_page] {
        let page = site.files.get_mut(name).expect("every deck has it");
        page.set_link_prefix(Some(prefix));
        for image in Vec::from_iter(page.large_images().cloned()) {
            site.files.insert(image.file_path(), image.into());
        }
    }
}

fn create_renderer<'a>(
    slideshow: &'a Slideshow<'_>,
    target: &RenderTarget<'a>,
) -> PageRenderer<'a> {
    let translation = target.edition.translation();
    let original_language = match target.edition {
        Edition::Original => &slideshow.deck.settings.language,
        Edition::Translated {
            original_language, ..
        } => original_language,
    };
    let languages =
        other_language_links(target.inputs, translation, original_language, target.files);

    match target.inputs.series.as_ref() {
        // A translation has its own search, and no card on the front page.
        Some(series) if translation.is_some() => slideshow
            .renderer(target.templates, None, languages)
            .with_links_from_translation(series, target.decks.unwrap_or_default()),
        series => slideshow.renderer(target.templates, series, languages),
    }
}

/// Makes plain text of the links to decks that the site lacks, and adjusts those of a translation,
/// which lies one folder deeper. Returns the links that stay.
pub(super) fn link_to_other_decks(
    deck: &mut Deck,
    decks: Option<&[SiteDeck]>,
    translation: Option<&Translation>,
) -> Vec<Spanned<String>> {
    deck.change_links_to_other_decks(&|folder, page| {
        let exists = decks.is_none_or(|all| all.iter().any(|other| other.folder == folder));
        exists.then(|| match translation {
            Some(translation) => url_from_translation(
                decks.unwrap_or_default(),
                &translation.language,
                folder,
                page,
            ),
            None => format!("../{folder}/{page}"),
        })
    })
}

/// The file name and contents of a page.
type NamedPage = (String, FinishedPage);

/// The pages of a deck, by file name.
struct RenderedPages {
    files: BTreeMap<String, Contents>,
    simulated_pages: BTreeMap<String, Contents>,
}

fn render_all_pages(
    pages: &PageRenderer<'_>,
    options: BuildOptions,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<RenderedPages> {
    // The other pages take as long as all slides together, so we render both in parallel.
    let (slides, others) = run_in_parallel(
        diagnostics,
        |diagnostics| render_slide_pages(pages, on_progress, diagnostics),
        |diagnostics| {
            let others = render_auxiliary_pages(pages, options.notes, diagnostics)?;
            Some((others, render_simulated_pages(pages, diagnostics)?))
        },
    );
    let (slides, (mut others, simulated)) = (slides?, others?);

    // The single file contains the other pages, so it has to wait for both threads. Baked slides
    // send their readers there for any other run, so in it, they have the simulator.
    if options.single || !simulated.is_empty() {
        let overview = others.iter().filter(|(name, _)| name == "overview.html");
        let inner = slides.iter().chain(overview);
        let mut inner: BTreeMap<_, _> = inner.map(|(name, page)| (&**name, page)).collect();
        inner.extend(simulated.iter().map(|(name, page)| (&**name, page)));
        let single = pages.render_deck_as_single_file(&inner, options.notes, diagnostics)?;
        others.push(("deck.html".to_string(), single));
    }

    let into_html = |(name, page): NamedPage| (name, page.html);
    Some(RenderedPages {
        files: slides.into_iter().chain(others).map(into_html).collect(),
        simulated_pages: simulated.into_iter().map(into_html).collect(),
    })
}

/// Renders each baked slide once more, with the simulator.
fn render_simulated_pages(
    pages: &PageRenderer<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<NamedPage>> {
    let mut rendered = Vec::new();
    for (index, slide) in pages.deck.slides.iter().enumerate() {
        if pages.baked_slide(index).is_some() {
            rendered.push((
                slide.page.clone(),
                pages.render_simulated_slide(index, diagnostics)?,
            ));
        }
    }
    Some(rendered)
}

/// Renders the page of each slide, and a redirect from its former name if it has one.
fn render_slide_pages(
    pages: &PageRenderer<'_>,
    on_progress: &mut ProgressCallback<'_>,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<NamedPage>> {
    let mut rendered = Vec::with_capacity(pages.deck.slides.len());
    for (index, slide) in pages.deck.slides.iter().enumerate() {
        // A template that fails for one slide would fail for the next one too, so stop at the
        // first.
        rendered.push((slide.page.clone(), pages.render_slide(index, diagnostics)?));
        if let Some(former) = &slide.former_page {
            rendered.push((
                former.clone(),
                pages.render_redirect_to_slide(slide, diagnostics)?,
            ));
        }
        // The callback can cancel only searches, so its answer does not matter here.
        let _ = on_progress(Progress::Pages {
            pages: index + 1,
            of: pages.deck.slides.len(),
        });
    }
    Some(rendered)
}

/// Renders the overview, the presenter window, the printout, the page to read and the search.
fn render_auxiliary_pages(
    pages: &PageRenderer<'_>,
    with_notes: bool,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<NamedPage>> {
    let mut others = vec![
        (
            "overview.html".to_string(),
            overview::render_overview(pages, diagnostics)?,
        ),
        (
            "present.html".to_string(),
            pages.render_presenter_page(with_notes, diagnostics)?,
        ),
        (
            "print.html".to_string(),
            pages.render_print_page(with_notes, diagnostics)?,
        ),
        (
            pages.deck_context.read.clone(),
            pages.render_reading_page(diagnostics)?,
        ),
    ];
    // The decks of a site share one search.
    if !pages.deck_context.shares_search {
        let search = pages.render_search_page(diagnostics)?;
        others.push((pages.deck_context.search.clone(), search));
    }
    Some(others)
}

/// Runs `first` on this thread and `second` on another one. The diagnostics of `first` come first,
/// so their order does not depend on timing.
fn run_in_parallel<A, B: Send>(
    diagnostics: &mut Diagnostics,
    first: impl FnOnce(&mut Diagnostics) -> A,
    second: impl FnOnce(&mut Diagnostics) -> B + Send,
) -> (A, B) {
    threads::scope(|scope| {
        let second = scope.spawn(|| {
            let mut diagnostics = Diagnostics::new();
            (second(&mut diagnostics), diagnostics)
        });

        let first = first(diagnostics);
        let (second, more) = second.join().expect("making pages does not panic");
        // A problem that both find is reported once.
        let more: Diagnostics = more
            .into_iter()
            .filter(|diagnostic| !diagnostics.contains(diagnostic))
            .collect();
        diagnostics.extend(more);
        (first, second)
    })
}
