//! Turns lengths, colours and links into the XML that all parts share.

use crate::model::{Colour, Frame, Line, Link};

/// The first line of every part.
pub const DECLARATION: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";
/// The start of the names of namespaces and of the types of relationships.
pub const SCHEMAS: &str = "http://schemas.openxmlformats.org";
/// The English Metric Units in a CSS pixel.
const EMU_PER_PIXEL: f64 = 9525.0;

/// Returns a part whose root element is `p:{name}`.
pub fn presentation_part(name: &str, attributes: &str, contents: &str) -> String {
    format!(
        "{DECLARATION}<p:{name} xmlns:a=\"{SCHEMAS}/drawingml/2006/main\" \
         xmlns:r=\"{SCHEMAS}/officeDocument/2006/relationships\" \
         xmlns:p=\"{SCHEMAS}/presentationml/2006/main\"{attributes}>{contents}</p:{name}>"
    )
}

/// Returns the element that holds the shapes of a slide, a layout or a master.
pub fn shape_tree(shapes: &str) -> String {
    format!(
        "<p:spTree><p:nvGrpSpPr><p:cNvPr id=\"1\" name=\"\"/><p:cNvGrpSpPr/><p:nvPr/>\
         </p:nvGrpSpPr><p:grpSpPr/>{shapes}</p:spTree>"
    )
}

/// Escapes a text or an attribute value, and drops the characters that XML forbids.
pub fn escape(text: &str) -> String {
    let is_dropped = |sign| matches!(sign, '\0'..'\t' | '\x0b'..' ' | '\u{fffe}' | '\u{ffff}');
    quick_xml::escape::escape(text.replace(is_dropped, "")).replace('\n', "&#10;")
}

/// Converts pixels to English Metric Units.
pub fn emu(pixels: f64) -> i64 {
    (pixels * EMU_PER_PIXEL).round() as i64
}

/// Converts a fraction to thousandths of a percent.
pub fn percent(fraction: f64) -> i64 {
    (fraction * 100_000.0).round() as i64
}

/// Returns the offset and the extent of a frame, as elements with these names.
pub fn position([x, y, width, height]: Frame, [offset, extent]: [&str; 2]) -> String {
    let [x, y, width, height] = [x, y, width.max(0.0), height.max(0.0)].map(emu);
    format!("<a:{offset} x=\"{x}\" y=\"{y}\"/><a:{extent} cx=\"{width}\" cy=\"{height}\"/>")
}

/// Returns a colour.
pub fn colour([red, green, blue, opacity]: Colour) -> String {
    let start = format!("<a:srgbClr val=\"{red:02X}{green:02X}{blue:02X}\"");
    if opacity == u8::MAX {
        return start + "/>";
    }
    let alpha = percent(f64::from(opacity) / 255.0);
    format!("{start}><a:alpha val=\"{alpha}\"/></a:srgbClr>")
}

/// Returns a solid fill, or none.
pub fn fill(paint: Option<Colour>) -> String {
    paint.map_or("<a:noFill/>".to_string(), |paint| {
        format!("<a:solidFill>{}</a:solidFill>", colour(paint))
    })
}

/// Returns a line as the element `a:{name}`.
pub fn line(name: &str, line: Option<&Line>) -> String {
    let Some(line) = line.filter(|line| line.width > 0.0) else {
        return format!("<a:{name} w=\"0\"><a:noFill/></a:{name}>");
    };

    // Dashes are measured in line widths. Unlike in SVG, they include their round ends.
    let ends = if line.round { 1.0 } else { 0.0 };
    let (pairs, _) = line.dashes.as_chunks::<2>();
    let dashes = pairs.iter().map(|pair| {
        let dash = percent(pair[0] / line.width + ends).max(1);
        let gap = percent(pair[1] / line.width - ends).max(1);
        format!("<a:ds d=\"{dash}\" sp=\"{gap}\"/>")
    });
    let dashes = match dashes.collect::<String>() {
        dashes if dashes.is_empty() => dashes,
        dashes => format!("<a:custDash>{dashes}</a:custDash>"),
    };
    let (width, paint) = (emu(line.width), fill(Some(line.colour)));
    let cap = if line.round { "rnd" } else { "flat" };
    format!("<a:{name} w=\"{width}\" cap=\"{cap}\">{paint}{dashes}<a:round/></a:{name}>")
}

/// The references from one part to other parts and to the web.
#[derive(Default)]
pub struct Relationships(Vec<String>);

impl Relationships {
    /// Adds a reference to a part, and returns its id.
    pub fn add(&mut self, kind: &str, target: &str) -> String {
        self.add_attributes(kind, &format!("Target=\"{}\"", escape(target)))
    }

    fn add_attributes(&mut self, kind: &str, target: &str) -> String {
        let family = match kind {
            "metadata/core-properties" => "package",
            _ => "officeDocument",
        };
        let entry = format!("Type=\"{SCHEMAS}/{family}/2006/relationships/{kind}\" {target}");
        let index = self.0.iter().position(|known| *known == entry);
        let index = index.unwrap_or_else(|| {
            self.0.push(entry);
            self.0.len() - 1
        });
        format!("rId{}", index + 1)
    }

    /// Adds the target of a link, and returns the element that leads there.
    pub fn add_link(&mut self, link: Option<&Link>) -> String {
        match link {
            None => String::new(),
            Some(Link::Url(url)) => {
                let target = format!(
                    "Target=\"{}\" TargetMode=\"External\"",
                    escape(&to_uri(url))
                );
                let id = self.add_attributes("hyperlink", &target);
                format!("<a:hlinkClick r:id=\"{id}\"/>")
            }
            Some(Link::Slide(index)) => {
                let id = self.add("slide", &format!("../slides/slide{}.xml", index + 1));
                format!("<a:hlinkClick r:id=\"{id}\" action=\"ppaction://hlinksldjump\"/>")
            }
        }
    }

    /// Returns whether there are none.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the part that lists them.
    pub fn to_xml(&self) -> String {
        let entries = self.0.iter().zip(1..);
        let entries: String = entries
            .map(|(entry, number)| format!("<Relationship Id=\"rId{number}\" {entry}/>"))
            .collect();
        format!(
            "{DECLARATION}<Relationships xmlns=\"{SCHEMAS}/package/2006/relationships\">\
             {entries}</Relationships>"
        )
    }
}

/// Encodes what browsers accept in an address, but the schema of relationships does not.
fn to_uri(url: &str) -> String {
    // The brackets of an IPv6 host stay.
    let path_start = url
        .match_indices(['/', '?', '#'])
        .nth(2)
        .map_or(url.len(), |it| it.0);
    let encode = |(offset, sign): (usize, char)| {
        let digits = url.as_bytes().get(offset + 1..offset + 3);
        let is_allowed = match sign {
            '%' => digits.is_some_and(|it| it.iter().all(u8::is_ascii_hexdigit)),
            '#' => url.find('#') == Some(offset),
            '[' | ']' => offset < path_start,
            _ => !" \"<>\\^`{|}".contains(sign),
        };
        if is_allowed {
            sign.to_string()
        } else {
            format!("%{:02X}", u32::from(sign))
        }
    };
    url.char_indices().map(encode).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn any_text_gives_well_formed_xml() {
        assert_eq!(
            super::escape("a<b & \"c\"\u{1}\u{ffff}"),
            "a&lt;b &amp; &quot;c&quot;"
        );
    }
}
