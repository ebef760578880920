//! Reads the XML parts of a spreadsheet, and follows the relationships between them.
//!
//! Both `.xlsx` and `.ods` files are ZIP archives of XML files, called parts. In `.xlsx`, paths are
//! not fixed: a part `dir/name.xml` refers to others by ID, and `dir/_rels/name.xml.rels` maps the
//! IDs to paths (the Open Packaging Conventions).

use roxmltree::{Document, ParsingOptions};
use std::io::{Cursor, Read};
use zip::ZipArchive;

/// The maximum number of cells in all sheets.
pub const CELLS_MAX: usize = 1_000_000;
/// How many characters before a forbidden one are quoted, to help find it.
const QUOTED_MAX: usize = 30;

/// Why a file cannot be read as a spreadsheet.
#[derive(Debug)]
pub enum ReadError {
    /// The file is not in the expected format.
    OtherFormat,
    /// A part is unreadable, for this reason. We never skip one, because it may be what marks a row
    /// as hidden.
    Damaged(String),
    /// The file has more than this.
    TooLarge(String),
}

/// The ZIP archive of a spreadsheet.
pub struct Package<'b> {
    /// Its parts.
    pub archive: ZipArchive<Cursor<&'b [u8]>>,
}

/// A link from one part of a workbook to another.
pub struct Relationship {
    /// The ID by which the source part refers to it.
    pub id: String,
    /// The last segment of its type URI, such as `comments`.
    pub kind: String,
    /// The path of the target part.
    pub path: String,
}

impl<'b> Package<'b> {
    /// Opens an archive.
    pub fn open(bytes: &'b [u8]) -> Result<Package<'b>, ReadError> {
        match ZipArchive::new(Cursor::new(bytes)) {
            Ok(archive) => Ok(Package { archive }),
            // It starts like a ZIP file, so it was probably cut off: the directory is at the end.
            Err(_) if bytes.starts_with(b"PK\x03\x04") => {
                Err(ReadError::Damaged("the file is truncated".to_string()))
            }
            Err(_) => Err(ReadError::OtherFormat),
        }
    }

    /// Returns the paths of all parts.
    pub fn part_paths(&self) -> impl Iterator<Item = String> {
        self.archive.file_names().flatten().map(String::from)
    }

    /// Returns the path of a part as the archive spells it. Like Excel, ignores case and accepts
    /// backslashes.
    pub fn find_part(&self, path: &str) -> Option<String> {
        let is_same = |stored: &String| stored.replace('\\', "/").eq_ignore_ascii_case(path);
        self.part_paths().find(is_same)
    }

    /// Reads a part as UTF-8 text.
    pub fn read_part(&mut self, path: &str) -> Result<String, ReadError> {
        let damaged = |problem| ReadError::Damaged(format!("its part `{path}` {problem}"));
        let stored = self.find_part(path).ok_or_else(|| damaged("is missing"))?;

        let mut text = String::new();
        let file = self.archive.by_name(&stored).ok();
        file.and_then(|mut file| file.read_to_string(&mut text).ok())
            .ok_or_else(|| damaged("is damaged or encrypted"))?;
        Ok(text)
    }

    /// Reads the relationships of the part at `path`, or those of the package if `path` is empty.
    pub fn read_relationships(&mut self, path: &str) -> Result<Vec<Relationship>, ReadError> {
        let path = path.replace('\\', "/");
        let (folder, file) = path.split_at(path.rfind('/').map_or(0, |end| end + 1));
        // A part that refers to no others needs no `.rels` file.
        let Some(rels_path) = self.find_part(&format!("{folder}_rels/{file}.rels")) else {
            return Ok(Vec::new());
        };

        let text = self.read_part(&rels_path)?;
        let document = parse_xml(&rels_path, &text)?;
        let links = document.descendants().filter_map(|link| {
            let path = resolve_target_path(folder, link.attribute("Target")?);
            // A sheet may have thousands of hyperlinks, which are no parts.
            let is_part = link.attribute("TargetMode") != Some("External");
            let stored = is_part.then(|| self.find_part(&path)).flatten();
            Some(Relationship {
                id: link.attribute("Id")?.to_string(),
                kind: link.attribute("Type")?.rsplit('/').next()?.to_string(),
                path: stored.unwrap_or(path),
            })
        });
        Ok(links.collect())
    }

    /// Returns the path of the workbook part, which lists the sheets.
    pub fn workbook_path(&mut self) -> Result<String, ReadError> {
        let mut links = self.read_relationships("")?.into_iter();
        let main = links.find(|link| link.kind == "officeDocument");
        Ok(main.map_or("xl/workbook.xml".to_string(), |link| link.path))
    }

    /// Returns the name and the part's path of each sheet of an Excel workbook.
    pub fn sheet_names_and_paths(&mut self) -> Result<Vec<(String, String)>, ReadError> {
        let path = self.workbook_path()?;
        let (text, links) = (self.read_part(&path)?, self.read_relationships(&path)?);
        let document = parse_xml(&path, &text)?;

        let nodes = document.descendants();
        let sheets = nodes.filter(|node| node.tag_name().name() == "sheet");
        let sheets = sheets.filter_map(|sheet| {
            // The attribute is `r:id`. Its namespace differs between the strict and the
            // transitional format, so only the local name is compared.
            let id = sheet
                .attributes()
                .find(|attribute| attribute.name() == "id")?
                .value();
            let link = links.iter().find(|link| link.id == id)?;
            Some((sheet.attribute("name")?.to_string(), link.path.clone()))
        });
        Ok(sheets.collect())
    }
}

/// Parses the XML of a part. `path` is only used in errors.
pub fn parse_xml<'t>(path: &str, text: &'t str) -> Result<Document<'t>, ReadError> {
    // A cell is an element, with another one for its value, and the text in that.
    let options = ParsingOptions {
        nodes_limit: 3 * CELLS_MAX as u32,
        ..ParsingOptions::default()
    };
    Document::parse_with_options(text, options).map_err(|error| {
        if error == roxmltree::Error::NodesLimitReached {
            return ReadError::TooLarge(format!("{CELLS_MAX} cells"));
        }
        // A position in the XML is of no use to an author, so quote the text before the character.
        let forbidden = text.char_indices().find(|(_, it)| is_forbidden_in_xml(*it));
        ReadError::Damaged(match forbidden {
            Some((offset, ch)) => {
                let before = text[..offset].rsplit('>').next().unwrap_or_default();
                let start = before.ceil_char_boundary(before.len().saturating_sub(QUOTED_MAX));
                let location = match before[start..].trim() {
                    "" => "at the start of some text".to_string(),
                    before => format!("after `{before}`"),
                };
                let code = u32::from(ch);
                format!("it contains the invalid character U+{code:04X} {location}")
            }
            None => format!("its part `{path}` is not valid XML ({error})"),
        })
    })
}

/// Returns whether XML 1.0 forbids this character, even as a character reference.
pub fn is_forbidden_in_xml(ch: char) -> bool {
    matches!(ch, '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}') && !"\t\n\r".contains(ch)
}

/// Resolves a relationship's target, which is relative to `folder` unless it starts with `/`.
fn resolve_target_path(folder: &str, target: &str) -> String {
    let folder = if target.starts_with('/') { "" } else { folder };
    let mut parts = Vec::new();
    for part in folder.split('/').chain(target.split(['/', '\\'])) {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()),
            part => parts.push(part),
        }
    }
    parts.join("/")
}
