//! Turns an image file into the image that is published, and into its `<img>`.
//!
//! A text has a small image or an SVG as a `data:` URL. An SVG in an `<img>` cannot run scripts or
//! load anything. For a large raster image, the text only has a short placeholder, because texts
//! are copied and searched many times. That is replaced when the bytes of a page are written, and
//! only then is a photo scaled down.

use crate::code::highlight::escape_html;
use crate::image::raster_image::detect_format_and_size;
use crate::image::strip::svg::ImageError;
use crate::image::strip::{NESTING_MAX, find_orientation, strip_metadata};
use crate::image::{
    TOTAL_BYTES_MAX, deferred, find_image_file, is_full_path, path_in_deck, svg_image,
};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use diagnostic::help::Help;
use memchr::memmem;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, Weak};

/// A placeholder is this, followed by the id of an image. It has the form of a `data:` URL.
pub const PLACEHOLDER_PREFIX: &str = "data:image/large;base64,";
/// The folder of a built deck that has the files of its large images.
pub const IMAGES_FOLDER: &str = "images/";

/// The start of the names of these files, which tells them from those that people put there.
const FILE_PREFIX: &str = "synod-";
/// The size in bytes above which a raster image is large.
const SMALL_BYTES_MAX: usize = 50_000;
/// The width or height in pixels above which an image gets a warning: no screen can use more.
const PIXELS_MAX: usize = 4_000;
/// The size in bytes above which an image gets a warning, because its slide opens slowly.
const BYTES_MAX: usize = 2_000_000;
/// The subtype of the media type of an SVG.
const SVG_SUBTYPE: &str = "svg+xml";

/// The path of a file, and the length and the checksum of its entry.
type FileKey = (String, usize, u32);

/// The raster images that have been prepared and may still be in use. They are needed again in
/// each translation, in each rebuild, and whenever the editor tries out a change.
static IN_USE: Mutex<BTreeMap<FileKey, Weak<Image>>> = Mutex::new(BTreeMap::new());

/// An image for a page.
pub struct Image {
    /// Its path in the deck.
    pub path: String,
    /// The subtype of its media type, such as `png`.
    media_subtype: &'static str,
    /// The file without its metadata.
    stripped: Vec<u8>,
    /// The width and height in pixels that it has in that file, before it is turned.
    stored_size: (usize, usize),
    /// How a camera has turned it, as in Exif: 1 is upright, and from 5 on it lies on its side.
    orientation: u8,
    /// If it is large, a hash of its contents.
    id: Option<String>,
    /// If it has too many pixels, the file with fewer, unless it turns out that there is none.
    scaled: Option<OnceLock<Option<Vec<u8>>>>,
}

impl Image {
    /// Loads the image `name` from the files of a deck, or returns an error message and a hint.
    /// Every image of every output passes through here.
    pub fn load(
        name: &str,
        files: &BTreeMap<String, Vec<u8>>,
    ) -> Result<Arc<Image>, (String, Help)> {
        let path = find_image_file(name, files)?;
        let key = (
            path.clone(),
            files[path].len(),
            crc32fast::hash(&files[path]),
        );
        if let Some(image) = lock(&IN_USE).get(&key).and_then(Weak::upgrade) {
            return Ok(image);
        }

        let unreadable = |reason| {
            let help = "scale it down, or save it again".into();
            (format!("cannot show `{name}`: {reason}"), help)
        };
        let bytes = deferred::read(&files[path]).map_err(unreadable)?;
        let image = if imagesize::image_type(&bytes).is_ok() {
            let image = prepare_raster(path, &bytes).ok_or(ImageError::Invalid);
            image.map(|image| share_raster(key, image))
        } else {
            match prepare_svg(path, files) {
                // The drawing, or an image that it links to, may be only a key.
                Err(_) if files.values().any(|entry| deferred::is_deferred(entry)) => prepare_svg(
                    path,
                    &read_drawing(path, &bytes, files).map_err(unreadable)?,
                ),
                image => image,
            }
            .map(Arc::new)
        };
        image.map_err(|error| describe_error(name, error))
    }

    /// Returns its width and height in pixels, upright and before any scaling.
    pub fn size(&self) -> (usize, usize) {
        let (width, height) = self.stored_size;
        match self.orientation {
            5.. => (height, width),
            _ => (width, height),
        }
    }

    /// Returns whether its format is one for photos.
    pub fn is_photo(&self) -> bool {
        ["avif", "jpeg", "webp"].contains(&self.media_subtype)
    }

    /// Returns the file that is published. The first call for a photo may have to scale it down.
    pub fn bytes(&self) -> &[u8] {
        let scale_down = || photo::scale_down(&self.stripped, self.stored_size, self.orientation);
        let scaled = self.scaled.as_ref().map(|it| it.get_or_init(scale_down));
        scaled.and_then(Option::as_ref).unwrap_or(&self.stripped)
    }

    /// Returns whether it is a photo with so many pixels that it is scaled down.
    pub fn is_scaled(&self) -> bool {
        self.scaled.is_some()
    }

    /// Returns whether [`Image::bytes`] still has to scale it down.
    pub fn awaits_scaling(&self) -> bool {
        self.scaled.as_ref().is_some_and(|it| it.get().is_none())
    }

    /// Takes the file that an earlier build has published at [`Image::file_path`].
    pub fn reuse_scaled_file(&self, bytes: Vec<u8>) {
        let file = (bytes != self.stripped).then_some(bytes);
        let _ = self.scaled.as_ref().map(|scaled| scaled.set(file));
    }

    /// Returns the path of a large image in a built deck. It changes whenever the bytes do.
    pub fn file_path(&self) -> String {
        let id = self.id.as_deref().unwrap_or_default();
        let extension = self.media_subtype.replace("jpeg", "jpg");
        format!("{IMAGES_FOLDER}{FILE_PREFIX}{id}.{extension}")
    }

    /// Appends the `data:` URL of the file that is published.
    pub fn write_data_url(&self, output: &mut String) {
        output.extend(["data:image/", self.media_subtype, ";base64,"]);
        BASE64_STANDARD.encode_string(self.bytes(), output);
    }

    /// Returns an `<img>` element with the alt text `description`.
    pub(crate) fn to_img_tag(&self, description: &str) -> String {
        let mut tag = "<img src=\"".to_string();
        match &self.id {
            Some(id) => tag.extend([PLACEHOLDER_PREFIX, id]),
            None => self.write_data_url(&mut tag),
        }
        let description = escape_html(description).replace('"', "&quot;");
        let (width, height) = self.size();
        let redraw = if self.inflates_pdf() {
            " data-redraw"
        } else {
            ""
        };
        tag + &format!("\" alt=\"{description}\" width=\"{width}\" height=\"{height}\"{redraw}>")
    }

    /// Returns whether it is a photo that a browser cannot copy into a PDF file as it is, so that
    /// `web/paper/photos.js` has to draw it again.
    fn inflates_pdf(&self) -> bool {
        match self.media_subtype {
            "jpeg" => self.orientation != 1 && self.scaled.is_none(),
            // A lossless file is probably a screenshot, which JPEG would blur.
            "webp" => memmem::find(&self.stripped, b"VP8 ").is_some(),
            subtype => subtype == "avif",
        }
    }

    /// Returns the CSS declarations that make the image an element's background, with its aspect
    /// ratio. The policy of a page has a hash of its CSS, so that needs the image at once, and gets
    /// it without scaling.
    pub fn to_css_background(&self) -> String {
        let (subtype, (width, height)) = (self.media_subtype, self.size());
        let data = BASE64_STANDARD.encode(&self.stripped);
        format!("--ratio:{width}/{height};background-image:url(data:image/{subtype};base64,{data})")
    }

    /// Returns the warnings about the image, which a text calls `name`, each with a hint.
    pub fn list_warnings(&self, name: &str, is_logo: bool) -> Vec<(String, &'static str)> {
        let mut warnings = Vec::new();
        if is_logo || self.scaled.is_none() {
            warnings.extend(self.warn_about_size(name));
        }
        // Some programs only leave out the end marker, so this is no error.
        if self.media_subtype == "jpeg" && !self.stripped.ends_with(&[0xFF, 0xD9]) {
            warnings.push((
                format!("`{name}` ends too early, so a part of it may be missing"),
                "copy the original again",
            ));
        }
        if is_full_path(&path_in_deck(name)) {
            let path = &self.path;
            warnings.push((
                format!("this full path is read as `{path}` in the deck's folder"),
                "if that is the right image, write this shorter name",
            ));
        }
        warnings
    }

    fn warn_about_size(&self, name: &str) -> Option<(String, &'static str)> {
        let (width, height) = self.size();
        let scale_down = "scale it down to a width of about 2000 pixels";
        // The size of an SVG is only a scale, and says nothing about the size of its file.
        if width.max(height) > PIXELS_MAX && self.media_subtype != SVG_SUBTYPE {
            let size = format!("{width} × {height} pixels");
            let message = format!("`{name}` is {size}, more than any screen can show");
            return Some((message, scale_down));
        }
        let megabytes = self.stripped.len() / 1_000_000;
        let message = format!("`{name}` is {megabytes} MB, so its slide will load slowly");
        let help = match self.media_subtype {
            "jpeg" => scale_down,
            _ => "save photos as JPEG, and scale them down to a width of about 2000 pixels",
        };
        (self.stripped.len() > BYTES_MAX).then_some((message, help))
    }
}

impl fmt::Debug for Image {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Image").field(&self.path).finish()
    }
}

/// Returns whether a file in [`IMAGES_FOLDER`] has a name that a build could have given it.
pub fn is_published_image_name(name: &str) -> bool {
    let id = (name.strip_prefix(FILE_PREFIX)).and_then(|rest| rest.split('.').next());
    id.is_some_and(|id| id.len() == 16 && id.bytes().all(|digit| digit.is_ascii_hexdigit()))
}

/// The images that the texts of a deck have loaded. Clones share them.
#[derive(Clone, Debug, Default)]
pub struct ImageSet {
    /// A large image has its id as the key, and any other its path.
    by_key: Arc<Mutex<BTreeMap<String, Arc<Image>>>>,
}

impl ImageSet {
    pub(crate) fn insert(&self, image: &Arc<Image>) {
        let key = image.id.as_ref().unwrap_or(&image.path);
        lock(&self.by_key).insert(key.clone(), Arc::clone(image));
    }

    /// Returns the large image with this id.
    pub fn find(&self, id: &str) -> Option<Arc<Image>> {
        lock(&self.by_key).get(id).cloned()
    }

    /// Returns whether any text may have a placeholder.
    pub fn has_large_images(&self) -> bool {
        lock(&self.by_key).values().any(|image| image.id.is_some())
    }

    /// Returns all images.
    pub fn to_vec(&self) -> Vec<Arc<Image>> {
        lock(&self.by_key).values().cloned().collect()
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Adds an image to [`IN_USE`], unless another thread has been faster with the same one.
fn share_raster(key: FileKey, image: Image) -> Arc<Image> {
    let mut in_use = lock(&IN_USE);
    let earlier = in_use.get(&key).and_then(Weak::upgrade);
    let image = earlier.unwrap_or_else(|| Arc::new(image));
    in_use.retain(|_, image| image.strong_count() > 0);
    in_use.insert(key, Arc::downgrade(&image));
    image
}

fn prepare_raster(path: &str, bytes: &[u8]) -> Option<Image> {
    let header = detect_format_and_size(bytes)?;
    let stripped = strip_metadata(bytes)?;
    let stored_size = (header.width, header.height);
    let is_large = stripped.len() > SMALL_BYTES_MAX;
    let is_scaled = is_large
        && header.media_subtype == "jpeg"
        && photo::should_scale_down(&stripped, stored_size);

    let id = is_large.then(|| {
        let version = if is_scaled { photo::VERSION } else { 0 };
        let hash = Sha256::new_with_prefix([version]).chain_update(&stripped);
        let hash = hash.finalize();
        hash[..8].iter().map(|byte| format!("{byte:02x}")).collect()
    });
    Some(Image {
        path: path.to_string(),
        media_subtype: header.media_subtype,
        orientation: match header.media_subtype {
            "jpeg" | "png" => find_orientation(&stripped),
            // Chromium shows a WebP as it is stored, and the size of an AVIF is upright already.
            _ => 1,
        },
        stripped,
        stored_size,
        id,
        scaled: is_scaled.then(OnceLock::new),
    })
}

/// Returns the files of a deck with the contents of only one `drawing`, and of the images that it
/// links to.
fn read_drawing(
    path: &str,
    drawing: &[u8],
    files: &BTreeMap<String, Vec<u8>>,
) -> Result<BTreeMap<String, Vec<u8>>, String> {
    let mut needed = BTreeMap::from_iter(files.keys().map(|path| (path.clone(), Vec::new())));
    needed.insert(path.to_string(), drawing.to_vec());
    let mut n_bytes = 0;
    for linked in svg_image::list_linked_images(path, &needed) {
        n_bytes += deferred::file_size(&files[&linked]);
        if n_bytes > TOTAL_BYTES_MAX as u64 {
            let limit = TOTAL_BYTES_MAX >> 20;
            return Err(format!("it links to more than {limit} MB of images"));
        }
        let bytes = deferred::read(&files[&linked])?.into_owned();
        needed.insert(linked, bytes);
    }
    Ok(needed)
}

fn prepare_svg(path: &str, files: &BTreeMap<String, Vec<u8>>) -> Result<Image, ImageError> {
    let text = std::str::from_utf8(&files[path]).map_err(|_| ImageError::Invalid)?;
    let drawing = svg_image::load_svg_embedding_images(text, path, files)?;
    let (width, height) = drawing.size;
    Ok(Image {
        path: path.to_string(),
        media_subtype: SVG_SUBTYPE,
        stripped: drawing.text.into_bytes(),
        stored_size: (width.ceil() as usize, height.ceil() as usize),
        orientation: 1,
        // In a file of its own, an SVG could be opened as a page, and then run scripts.
        id: None,
        scaled: None,
    })
}

fn describe_error(name: &str, error: ImageError) -> (String, Help) {
    let (problem, help) = match error {
        ImageError::Invalid => (
            "is not a valid image".to_string(),
            "open the original, and save it as PNG",
        ),
        ImageError::Malformed(problem) => (
            format!("is not a valid SVG: {problem}"),
            "correct it, or export the drawing again",
        ),
        ImageError::Missing(photo) => (
            format!("refers to `{photo}`, which is not in the deck"),
            "copy it into the deck's folder, or embed it in the SVG (in Inkscape: Extensions > \
             Images > Embed)",
        ),
        ImageError::NoSize => (
            "has no size, so browsers would cut it off".to_string(),
            "add the size of the drawing to its `<svg>` tag, as in `viewBox=\"0 0 800 600\"`, or \
             export it as PNG",
        ),
        ImageError::TooDeep => (
            format!("has images embedded in one another more than {NESTING_MAX} deep"),
            "export the drawing as PNG",
        ),
        ImageError::TooLarge(limit) => (
            format!("links to more than {limit}"),
            "export the drawing as PNG",
        ),
    };
    (format!("`{name}` {problem}"), help.into())
}
