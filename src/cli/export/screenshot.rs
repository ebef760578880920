//! Turns one slide into a PNG file, as readers see it in a browser.

use crate::cli::arguments::{Options, ScreenshotOptions};
use crate::cli::core::build::{check_and_report, check_safe_to_overwrite};
use crate::cli::core::fs::{disk, files};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::print_unless_quiet;
use crate::cli::export::browser::{self, Browser, Size, WINDOW_CHROME_HEIGHT};
use crate::cli::export::checksum::{append_checksum_trailer, has_valid_checksum_trailer};
use crate::cli::export::pdf::missing_translation_error;
use crate::cli::export::pixels::Pixels;
use crate::cli::failure::Failure;
use generator::site::{DeckReader, Site, SlidePage};

/// Builds the deck in memory, and writes a picture of one of its slides.
pub fn write_screenshot(options: &Options, request: &ScreenshotOptions) -> Result<(), Failure> {
    let inputs = files::read_deck(options)?;
    let site = check_and_report(options, &DeckReader::new(&inputs), None)?;
    files::save_search_cache(&options.content, &inputs.checks, &site.checks);
    let site = match &request.language {
        Some(tag) => (site.translations.get(tag)).ok_or_else(|| missing_translation_error(tag))?,
        None => &site,
    };

    let slide = find_slide(site, request.slide)?;
    let fragment = fragment_for_step(slide, request.sentence)?;
    let default_file = || format!("slide-{}.png", slide.number).into();
    let file = request.file.clone().unwrap_or_else(default_file);
    check_safe_to_overwrite(&file, "a picture", has_valid_checksum_trailer)?;

    let mut browser = Browser::find_installed()?;
    browser.write_temporary_page(&slide.page, &site.files[&slide.page].bytes())?;
    let png = draw_page(&mut browser, &format!("{}{fragment}", slide.page), request)?;
    disk::write_atomically(&file, &append_checksum_trailer(&png))?;

    let (number, kilobytes) = (slide.number, png.len() / 1000);
    let summary = format!("slide {number} in {}, {kilobytes} kB\n", file.shown());
    print_unless_quiet(options, &summary)
}

fn find_slide(site: &Site, number: u32) -> Result<&SlidePage, Failure> {
    let slide = site.slides.iter().find(|slide| slide.number == number);
    slide.ok_or_else(|| {
        let [first, last] = [site.slides.first(), site.slides.last()];
        let [first, last] = [first, last].map(|slide| slide.map_or(0, |it| it.number));
        Failure::Usage(format!(
            "there is no slide {number}; the slides are numbered {first} to {last}"
        ))
    })
}

/// Returns the fragment of the URL that shows a slide after this many steps, or after all.
fn fragment_for_step(slide: &SlidePage, step: Option<usize>) -> Result<String, Failure> {
    match step.unwrap_or(slide.n_steps) {
        step if step > slide.n_steps => Err(Failure::Usage(format!(
            "slide {} has no sentence {step}; use a number from 0 to {}",
            slide.number, slide.n_steps
        ))),
        0 => Ok(String::new()),
        _ if slide.is_exercise => Ok("#variant=1/answer".to_string()),
        step => Ok(format!("#beat={step}")),
    }
}

fn draw_page(
    browser: &mut Browser,
    url: &str,
    request: &ScreenshotOptions,
) -> Result<Vec<u8>, Failure> {
    // A frame can have any size, while a window has a minimum width. Its page takes the colour
    // scheme from the element.
    let scheme = if request.dark { "dark" } else { "light" };
    let style = format!("iframe{{width:100%;height:100%;border:0;color-scheme:{scheme}}}");
    let frame = format!("<iframe src=\"{url}\"></iframe>");
    let page = browser::element_grid_html(&[frame], request.size, &style);
    browser.write_temporary_page("frame.html", page.as_bytes())?;

    let Size { width, height } = request.size;
    let window = Size {
        width,
        height: height + WINDOW_CHROME_HEIGHT,
    };
    // Otherwise, the picture could catch an animation halfway.
    let flags = ["--force-prefers-reduced-motion"];
    let drawn = Pixels::decode_png(&browser.screenshot("frame.html", window, &flags)?);
    let rect = [0, 0, width as usize, height as usize];
    let png = drawn.and_then(|drawn| drawn.crop(rect)?.encode_png());
    png.ok_or_else(|| Failure::System("the browser's screenshot is too small".to_string()))
}

#[cfg(test)]
mod tests {
    use super::{SlidePage, fragment_for_step};

    #[test]
    fn a_slide_without_a_story_needs_no_fragment() {
        let slide = SlidePage {
            number: 1,
            page: "1.html".into(),
            n_steps: 0,
            is_exercise: false,
        };
        assert!(fragment_for_step(&slide, None).is_ok_and(|it| it.is_empty()));
    }
}
