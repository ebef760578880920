//! Turns paragraphs and their runs into DrawingML.

use crate::model::{Align, Bullet, Paragraph, Run, Style};
use crate::xml::{self, Relationships, emu, escape, percent};

/// The height of a line with single spacing, as a multiple of the font size.
const SINGLE_SPACING: f64 = 1.2;
/// The deepest level of a list that PowerPoint has.
const LEVEL_MAX: u8 = 8;
/// The bullets of the levels of a list, which repeat.
pub const BULLETS: [char; 2] = ['•', '–'];

/// Returns paragraphs. A text without any gets an empty one, which the format requires.
pub fn write_paragraphs(
    paragraphs: &[Paragraph],
    language: &str,
    relationships: &mut Relationships,
) -> String {
    let mut output = String::new();
    for paragraph in paragraphs {
        output += "<a:p>";
        output += &paragraph_properties(paragraph);
        for run in &paragraph.runs {
            let properties = run_properties(run, language, relationships);
            for (index, line) in run.text.split('\n').enumerate() {
                if index > 0 {
                    output += &format!("<a:br>{properties}</a:br>");
                }
                if !line.is_empty() {
                    output += &format!("<a:r>{properties}<a:t>{}</a:t></a:r>", escape(line));
                }
            }
        }
        // This gives an empty line its height.
        let size = paragraph.runs.last().map_or(0.0, |run| run.size);
        output += &format!("<a:endParaRPr{}/></a:p>", size_attribute(size));
    }
    if output.is_empty() {
        output += "<a:p/>";
    }
    output
}

fn paragraph_properties(paragraph: &Paragraph) -> String {
    let level = paragraph.level.min(LEVEL_MAX);
    let align = match paragraph.align {
        Align::Left => "l",
        Align::Center => "ctr",
        Align::Right => "r",
    };
    let bullet = match paragraph.bullet {
        None => "<a:buNone/>".to_string(),
        Some(Bullet { start: None, .. }) => {
            let sign = BULLETS[usize::from(level) % BULLETS.len()];
            format!("<a:buFont typeface=\"Arial\"/><a:buChar char=\"{sign}\"/>")
        }
        Some(Bullet {
            start: Some(start), ..
        }) => {
            let start = start.clamp(1, i16::MAX.into());
            format!(
                "<a:buFont typeface=\"+mn-lt\"/>\
                 <a:buAutoNum type=\"arabicPeriod\" startAt=\"{start}\"/>"
            )
        }
    };
    let hanging = paragraph.bullet.as_ref().map_or(0.0, |it| it.hanging);
    let bullet_colour = (paragraph.bullet.as_ref().and_then(|it| it.colour))
        .map_or_else(|| "<a:schemeClr val=\"tx1\"/>".to_string(), xml::colour);
    let spacing = if paragraph.leading > 0.0 {
        paragraph.leading / SINGLE_SPACING
    } else {
        1.0
    };
    format!(
        "<a:pPr marL=\"{}\" lvl=\"{level}\" indent=\"{}\" algn=\"{align}\" rtl=\"{}\">\
         <a:lnSpc><a:spcPct val=\"{}\"/></a:lnSpc><a:spcBef><a:spcPts val=\"{}\"/></a:spcBef>\
         <a:buClr>{bullet_colour}</a:buClr>{bullet}</a:pPr>",
        emu(paragraph.margin.max(0.0)),
        -emu(hanging),
        u8::from(paragraph.rtl),
        percent((spacing * 100.0).round() / 100.0),
        centipoints(paragraph.before.max(0.0)),
    )
}

/// Converts pixels to hundredths of a point, rounded down to the tenths that PowerPoint shows.
fn centipoints(pixels: f64) -> i64 {
    (pixels * 7.5 + 0.01) as i64 * 10
}

fn size_attribute(pixels: f64) -> String {
    if pixels > 0.0 {
        format!(" sz=\"{}\"", centipoints(pixels).clamp(100, 400_000))
    } else {
        String::new()
    }
}

fn run_properties(run: &Run, language: &str, relationships: &mut Relationships) -> String {
    let has = |style| run.styles.contains(&style);
    let mut output = format!(
        "<a:rPr lang=\"{}\"{} b=\"{}\"",
        escape(language),
        size_attribute(run.size),
        u8::from(has(Style::Bold))
    );
    for (is_set, attribute) in [
        (has(Style::Italic), " i=\"1\""),
        (has(Style::Underline), " u=\"sng\""),
        (has(Style::Strike), " strike=\"sngStrike\""),
        (has(Style::Sub), " baseline=\"-25000\""),
        (has(Style::Sup) && !has(Style::Sub), " baseline=\"30000\""),
        (has(Style::Code) || has(Style::Math), " noProof=\"1\""),
    ] {
        if is_set {
            output += attribute;
        }
    }
    output += ">";

    if run.colour.is_some() {
        output += &xml::fill(run.colour);
    }
    if let Some(highlight) = run.highlight {
        output += &format!("<a:highlight>{}</a:highlight>", xml::colour(highlight));
    }
    if has(Style::Math) {
        output += "<a:latin typeface=\"Times New Roman\"/>";
    } else if has(Style::Code) {
        // 49 is the family of fixed-pitch fonts, from which a program without Consolas chooses.
        output += "<a:latin typeface=\"Consolas\" pitchFamily=\"49\"/>";
    } else {
        // Without this, LibreOffice keeps the font of the run before.
        output += "<a:latin typeface=\"+mn-lt\"/>";
    }
    output + &relationships.add_link(run.link.as_ref()) + "</a:rPr>"
}
