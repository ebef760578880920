//! Packs the parts of a presentation into a `.pptx` file, and recognizes such a file again.

use crate::master::{self, Layout, MASTER_COLOURS, MASTER_ID};
use crate::model::{ImageFormat, Presentation, Slide};
use crate::shapes::ShapeWriter;
use crate::text::write_paragraphs;
use crate::xml::{DECLARATION, Relationships, SCHEMAS, escape, presentation_part, shape_tree};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::io::{self, Cursor, Read, Write};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, ZipArchive, ZipWriter};

/// The part with the title and the author. It also has the checksum of the others.
const PROPERTIES: &str = "docProps/core.xml";
/// The most that is read of that part in an existing file, in bytes.
const PROPERTIES_BYTES_MAX: u64 = 1 << 16;
const SLIDE_MASTER: &str = "slideMasters/slideMaster1.xml";
const NOTES_MASTER: &str = "notesMasters/notesMaster1.xml";
/// The content types of the parts that are known by their extension.
const EXTENSIONS: [(&str, &str); 6] = [
    (
        "rels",
        "application/vnd.openxmlformats-package.relationships+xml",
    ),
    ("xml", "application/xml"),
    ("png", "image/png"),
    ("jpeg", "image/jpeg"),
    ("gif", "image/gif"),
    ("svg", "image/svg+xml"),
];

/// The parts of a file.
#[derive(Default)]
struct Package {
    parts: BTreeMap<String, Vec<u8>>,
    /// The entries for them in the list of content types.
    content_types: String,
}

/// Returns the bytes of a `.pptx` file.
///
/// # Errors
///
/// If an image is not valid Base64, or the file would be too large for a ZIP archive.
pub fn write(presentation: &Presentation) -> io::Result<Vec<u8>> {
    let mut package = Package::default();
    let mut images = Vec::new();
    for (image, number) in presentation.images.iter().zip(1..) {
        let extension = match image.format {
            ImageFormat::Png => "png",
            ImageFormat::Jpeg => "jpeg",
            ImageFormat::Gif => "gif",
            ImageFormat::Svg => "svg",
        };
        let name = format!("image{number}.{extension}");
        let bytes = BASE64_STANDARD
            .decode(&image.data)
            .map_err(io::Error::other)?;
        package.parts.insert(format!("ppt/media/{name}"), bytes);
        images.push(name);
    }

    package.add_masters(presentation);
    for (slide, number) in presentation.slides.iter().zip(1..) {
        package.add_slide(slide, number, &presentation.language, &images);
    }
    package.add_presentation(presentation.slides.len());
    package.finish(presentation)
}

/// Returns whether [`write()`] made this file, and no program has changed its slides since.
pub fn is_unchanged(file: &[u8]) -> bool {
    let check = || -> io::Result<bool> {
        let mut archive = ZipArchive::new(Cursor::new(file))?;
        let mut properties = String::new();
        let part = archive.by_name(PROPERTIES)?;
        part.take(PROPERTIES_BYTES_MAX)
            .read_to_string(&mut properties)?;
        Ok(properties.contains(&identifier(&mut archive)?))
    };
    check().unwrap_or(false)
}

/// Returns the element with a checksum of all parts but the properties. The archive's own checksums
/// stand for their contents, so nothing needs to be unpacked.
fn identifier(archive: &mut ZipArchive<Cursor<&[u8]>>) -> io::Result<String> {
    let mut hash = Sha256::new();
    for index in 0..archive.len() {
        let part = archive.by_index_raw(index)?;
        if part.name_raw() != PROPERTIES.as_bytes() {
            hash.update(part.name_raw());
            hash.update(part.crc32().to_le_bytes());
        }
    }
    let hash = BASE64_STANDARD.encode(hash.finalize());
    Ok(format!("<dc:identifier>synod:{hash}</dc:identifier>"))
}

impl Package {
    /// Adds a part to the folder `ppt`.
    fn add(&mut self, path: &str, kind: &str, xml: String, relationships: &Relationships) {
        let family = if kind == "theme" {
            ""
        } else {
            "presentationml."
        };
        self.content_types += &format!(
            "<Override PartName=\"/ppt/{path}\" \
             ContentType=\"application/vnd.openxmlformats-officedocument.{family}{kind}+xml\"/>"
        );
        let path = format!("ppt/{path}");
        if let Some((folder, name)) = path.rsplit_once('/').filter(|_| !relationships.is_empty()) {
            let list = relationships.to_xml().into_bytes();
            self.parts
                .insert(format!("{folder}/_rels/{name}.rels"), list);
        }
        self.parts.insert(path, xml.into_bytes());
    }

    fn add_masters(&mut self, presentation: &Presentation) {
        let [mut slides, mut notes, mut layouts]: [Relationships; 3] = Default::default();
        layouts.add("slideMaster", &format!("../{SLIDE_MASTER}"));
        for layout in Layout::ALL {
            slides.add("slideLayout", &format!("../{}", layout.path()));
            self.add(&layout.path(), "slideLayout", layout.to_xml(), &layouts);
        }

        // Each master needs a theme of its own.
        for (relationships, number) in [(&mut slides, 1), (&mut notes, 2)] {
            let path = format!("theme/theme{number}.xml");
            relationships.add("theme", &format!("../{path}"));
            let theme = master::theme(&presentation.colours);
            self.add(&path, "theme", theme, &Relationships::default());
        }
        self.add(SLIDE_MASTER, "slideMaster", master::slide_master(), &slides);
        self.add(NOTES_MASTER, "notesMaster", master::notes_master(), &notes);
    }

    fn add_slide(&mut self, slide: &Slide, number: usize, language: &str, images: &[String]) {
        let path = format!("slides/slide{number}.xml");
        let layout = Layout::for_slide(slide);
        let mut relationships = Relationships::default();
        relationships.add("slideLayout", &format!("../{}", layout.path()));

        if !slide.notes.is_empty() {
            let notes_path = format!("notesSlides/notesSlide{number}.xml");
            relationships.add("notesSlide", &format!("../{notes_path}"));
            let mut own = Relationships::default();
            own.add("notesMaster", &format!("../{NOTES_MASTER}"));
            own.add("slide", &format!("../{path}"));
            let notes = master::notes_slide(&write_paragraphs(&slide.notes, language, &mut own));
            self.add(&notes_path, "notesSlide", notes, &own);
        }

        let mut writer = ShapeWriter {
            layout,
            language,
            images,
            relationships: &mut relationships,
            last_id: 1,
        };
        let shapes = shape_tree(&writer.write_shapes(&slide.shapes));
        let contents = format!("<p:cSld>{shapes}</p:cSld>{MASTER_COLOURS}");
        let xml = presentation_part("sld", "", &contents);
        self.add(&path, "slide", xml, &relationships);
    }

    fn add_presentation(&mut self, n_slides: usize) {
        let mut relationships = Relationships::default();
        let slide_master = relationships.add("slideMaster", SLIDE_MASTER);
        let notes_master = relationships.add("notesMaster", NOTES_MASTER);
        relationships.add("theme", "theme/theme1.xml");
        relationships.add("presProps", "presProps.xml");
        let settings = presentation_part("presentationPr", "", "");
        self.add(
            "presProps.xml",
            "presProps",
            settings,
            &Relationships::default(),
        );

        let slides = (1..=n_slides).map(|number| {
            let id = relationships.add("slide", &format!("slides/slide{number}.xml"));
            // The ids of slides begin at 256.
            format!("<p:sldId id=\"{}\" r:id=\"{id}\"/>", number + 255)
        });
        let contents = format!(
            "<p:sldMasterIdLst><p:sldMasterId id=\"{MASTER_ID}\" r:id=\"{slide_master}\"/>\
             </p:sldMasterIdLst><p:notesMasterIdLst><p:notesMasterId r:id=\"{notes_master}\"/>\
             </p:notesMasterIdLst><p:sldIdLst>{}</p:sldIdLst>\
             <p:sldSz cx=\"12192000\" cy=\"6858000\"/><p:notesSz cx=\"6858000\" cy=\"9144000\"/>\
             <p:defaultTextStyle><a:lvl1pPr>{}</a:lvl1pPr></p:defaultTextStyle>",
            slides.collect::<String>(),
            master::default_run("sz=\"1800\"", "mn")
        );
        let xml = presentation_part("presentation", "", &contents);
        self.add("presentation.xml", "presentation.main", xml, &relationships);
    }

    /// Adds the parts that describe the package, and packs it.
    fn finish(mut self, presentation: &Presentation) -> io::Result<Vec<u8>> {
        let mut root = Relationships::default();
        root.add("officeDocument", "ppt/presentation.xml");
        root.add("metadata/core-properties", PROPERTIES);
        self.parts
            .insert("_rels/.rels".into(), root.to_xml().into());

        let defaults = EXTENSIONS.map(|(extension, kind)| {
            format!("<Default Extension=\"{extension}\" ContentType=\"{kind}\"/>")
        });
        let types = format!(
            "{DECLARATION}<Types xmlns=\"{SCHEMAS}/package/2006/content-types\">{}{}\
             <Override PartName=\"/{PROPERTIES}\" \
             ContentType=\"application/vnd.openxmlformats-package.core-properties+xml\"/></Types>",
            defaults.concat(),
            self.content_types
        );
        self.parts
            .insert("[Content_Types].xml".into(), types.into());

        let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
        for (name, bytes) in &self.parts {
            add_to_archive(&mut archive, name, bytes)?;
        }
        let file = archive.finish()?.into_inner();

        let properties = format!(
            "{DECLARATION}<cp:coreProperties \
             xmlns:cp=\"{SCHEMAS}/package/2006/metadata/core-properties\" \
             xmlns:dc=\"http://purl.org/dc/elements/1.1/\">{}<dc:title>{}</dc:title>\
             <dc:creator>{}</dc:creator></cp:coreProperties>",
            identifier(&mut ZipArchive::new(Cursor::new(file.as_slice()))?)?,
            escape(&presentation.title),
            escape(&presentation.author)
        );
        let mut archive = ZipWriter::new_append(Cursor::new(file))?;
        add_to_archive(&mut archive, PROPERTIES, properties.as_bytes())?;
        Ok(archive.finish()?.into_inner())
    }
}

/// Adds a file with a fixed date and system, so that the same parts give the same bytes.
fn add_to_archive(
    archive: &mut ZipWriter<Cursor<Vec<u8>>>,
    name: &str,
    bytes: &[u8],
) -> io::Result<()> {
    // Browsers compress PNG files hastily, so those still get smaller.
    let is_compressed = [".jpeg", ".gif"].iter().any(|it| name.ends_with(it));
    let method = if is_compressed {
        CompressionMethod::Stored
    } else {
        CompressionMethod::Deflated
    };
    let options = SimpleFileOptions::default()
        .system(zip::System::Unix)
        .compression_method(method)
        .last_modified_time(DateTime::default());
    archive.start_file(name, options)?;
    archive.write_all(bytes)
}

#[cfg(test)]
mod tests {
    use super::{add_to_archive, is_unchanged, write};
    use crate::model::{Presentation, Slide};
    use std::io::Cursor;
    use zip::ZipWriter;

    #[test]
    fn a_file_is_ours_until_somebody_changes_it() {
        let presentation = Presentation {
            slides: vec![Slide::default()],
            ..Presentation::default()
        };
        let file = write(&presentation).expect("it is small");
        assert_eq!(file, write(&presentation).expect("it is small"));
        assert!(is_unchanged(&file));
        assert!(!is_unchanged(b"") && !is_unchanged(&file[..file.len() / 2]));

        let mut edited = ZipWriter::new_append(Cursor::new(file)).expect("it is an archive");
        add_to_archive(&mut edited, "ppt/slides/slide2.xml", b"<a/>").expect("it is small");
        assert!(!is_unchanged(
            edited.finish().expect("it is small").get_ref()
        ));
    }
}
