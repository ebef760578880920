//! The parts that slides inherit from: the theme, the masters and the layouts. With them, a slide
//! that somebody adds in PowerPoint looks like the others.

use crate::model::{Colour, Frame, Placeholder, Slide};
use crate::text::BULLETS;
use crate::xml::{self, DECLARATION, SCHEMAS, emu, presentation_part, shape_tree};

const TITLE_FRAME: Frame = [48.0, 44.0, 1184.0, 56.0];
const BODY_FRAME: Frame = [48.0, 116.0, 1184.0, 556.0];
const BACKGROUND: &str = "<p:bg><p:bgRef idx=\"1001\"><a:schemeClr val=\"bg1\"/></p:bgRef></p:bg>";
const COLOUR_MAP: &str = "<p:clrMap bg1=\"lt1\" tx1=\"dk1\" bg2=\"lt2\" tx2=\"dk2\" \
    accent1=\"accent1\" accent2=\"accent2\" accent3=\"accent3\" accent4=\"accent4\" \
    accent5=\"accent5\" accent6=\"accent6\" hlink=\"hlink\" folHlink=\"folHlink\"/>";
/// The element by which a slide or a layout uses the colours of its master.
pub const MASTER_COLOURS: &str = "<p:clrMapOvr><a:masterClrMapping/></p:clrMapOvr>";
/// The id of the slide master, the least that the format allows. Its layouts get the next ones.
pub const MASTER_ID: u32 = 1 << 31;

/// The layouts of slides.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    /// A title and a subtitle.
    Cover = 1,
    /// A title and a text.
    Content,
    /// A title.
    TitleOnly,
}

impl Layout {
    /// All layouts, in the order of their numbers.
    pub const ALL: [Layout; 3] = [Layout::Cover, Layout::Content, Layout::TitleOnly];

    /// Chooses the layout that has the placeholders of a slide.
    pub fn for_slide(slide: &Slide) -> Layout {
        let mut roles = slide.shapes.iter().map(|shape| shape.placeholder);
        if slide.cover {
            Layout::Cover
        } else if roles.any(|role| role == Some(Placeholder::Body)) {
            Layout::Content
        } else {
            Layout::TitleOnly
        }
    }

    /// Returns the path of its part, relative to the folder `ppt`.
    pub fn path(self) -> String {
        format!("slideLayouts/slideLayout{}.xml", self as u32)
    }

    /// Returns the element by which a shape refers to one of its placeholders.
    pub fn placeholder_element(self, role: Placeholder) -> &'static str {
        match (self, role) {
            (Layout::Cover, Placeholder::Title) => "<p:ph type=\"ctrTitle\"/>",
            (Layout::Cover, Placeholder::Body) => "<p:ph type=\"subTitle\" idx=\"1\"/>",
            (_, Placeholder::Title) => "<p:ph type=\"title\"/>",
            (_, Placeholder::Body) => "<p:ph type=\"body\" idx=\"1\"/>",
        }
    }

    /// Returns its part.
    pub fn to_xml(self) -> String {
        let cover = [[48.0, 250.0, 1184.0, 90.0], [48.0, 356.0, 1184.0, 160.0]];
        let (kind, name, frames): (_, _, &[Frame]) = match self {
            Layout::Cover => ("title", "Title Slide", &cover),
            Layout::Content => ("tx", "Title and Text", &[TITLE_FRAME, BODY_FRAME]),
            Layout::TitleOnly => ("titleOnly", "Title Only", &[TITLE_FRAME]),
        };
        let shapes = self.write_placeholders(frames);
        presentation_part(
            "sldLayout",
            &format!(" type=\"{kind}\" preserve=\"1\""),
            &format!("<p:cSld name=\"{name}\">{shapes}</p:cSld>{MASTER_COLOURS}"),
        )
    }

    fn write_placeholders(self, frames: &[Frame]) -> String {
        let roles = [
            (2, "Title", Placeholder::Title),
            (3, "Text", Placeholder::Body),
        ];
        let shapes = roles.iter().zip(frames).map(|((id, name, role), frame)| {
            let text = format!("<a:p><a:r><a:t>{name}</a:t></a:r></a:p>");
            let element = self.placeholder_element(*role);
            placeholder(*id, name, element, Some(*frame), &text)
        });
        shape_tree(&shapes.collect::<String>())
    }
}

/// Returns a placeholder. It inherits its position if it has no frame.
fn placeholder(id: u32, name: &str, element: &str, frame: Option<Frame>, text: &str) -> String {
    let position = frame.map_or(String::new(), |frame| {
        let position = xml::position(frame, ["off", "ext"]);
        format!("<a:xfrm>{position}</a:xfrm><a:prstGeom prst=\"rect\"><a:avLst/></a:prstGeom>")
    });
    let body = match text {
        "" => String::new(),
        _ => format!(
            "<p:txBody><a:bodyPr lIns=\"0\" tIns=\"0\" rIns=\"0\" bIns=\"0\"/>{text}</p:txBody>"
        ),
    };
    format!(
        "<p:sp><p:nvSpPr><p:cNvPr id=\"{id}\" name=\"{name}\"/><p:cNvSpPr>\
         <a:spLocks noGrp=\"1\"/></p:cNvSpPr><p:nvPr>{element}</p:nvPr></p:nvSpPr>\
         <p:spPr>{position}</p:spPr>{body}</p:sp>"
    )
}

/// Returns the default style of text, in the theme's font for headings (`mj`) or for text (`mn`).
pub fn default_run(attributes: &str, font: &str) -> String {
    format!(
        "<a:defRPr {attributes}><a:solidFill><a:schemeClr val=\"tx1\"/></a:solidFill>\
         <a:latin typeface=\"+{font}-lt\"/></a:defRPr>"
    )
}

/// Returns the slide master. Its first relationships must be the layouts, in order.
pub fn slide_master() -> String {
    let shapes = Layout::Content.write_placeholders(&[TITLE_FRAME, BODY_FRAME]);
    let layouts = Layout::ALL.map(|layout| {
        let number = layout as u32;
        let id = MASTER_ID + number;
        format!("<p:sldLayoutId id=\"{id}\" r:id=\"rId{number}\"/>")
    });
    let levels = (1..=5_u8).map(|level| {
        format!(
            "<a:lvl{level}pPr marL=\"{}\" indent=\"{}\"><a:spcBef><a:spcPts val=\"1000\"/>\
             </a:spcBef><a:buFont typeface=\"Arial\"/><a:buChar char=\"{}\"/>{}</a:lvl{level}pPr>",
            emu(40.0 * f64::from(level)),
            emu(-30.0),
            BULLETS[usize::from(level - 1) % BULLETS.len()],
            default_run("sz=\"2400\"", "mn")
        )
    });
    let contents = format!(
        "<p:cSld>{BACKGROUND}{shapes}</p:cSld>{COLOUR_MAP}<p:sldLayoutIdLst>{}</p:sldLayoutIdLst>\
         <p:txStyles><p:titleStyle><a:lvl1pPr algn=\"l\">{}</a:lvl1pPr></p:titleStyle>\
         <p:bodyStyle>{}</p:bodyStyle><p:otherStyle/></p:txStyles>",
        layouts.concat(),
        default_run("sz=\"2800\" b=\"1\"", "mj"),
        levels.collect::<String>()
    );
    presentation_part("sldMaster", "", &contents)
}

/// Returns the shapes of a page of notes: the slide, and these paragraphs below it.
fn notes_shapes(paragraphs: &str, is_master: bool) -> String {
    let frame = |frame| is_master.then_some(frame);
    let (slide, body) = (
        "<p:ph type=\"sldImg\" idx=\"2\"/>",
        "<p:ph type=\"body\" idx=\"1\"/>",
    );
    let shapes = [
        placeholder(2, "Slide", slide, frame([72.0, 72.0, 576.0, 324.0]), ""),
        placeholder(
            3,
            "Notes",
            body,
            frame([72.0, 432.0, 576.0, 456.0]),
            paragraphs,
        ),
    ];
    format!("<p:cSld>{}</p:cSld>", shape_tree(&shapes.concat()))
}

/// Returns the master of the pages of notes.
pub fn notes_master() -> String {
    let contents = format!(
        "{}{COLOUR_MAP}<p:notesStyle><a:lvl1pPr>{}</a:lvl1pPr></p:notesStyle>",
        notes_shapes("<a:p/>", true),
        default_run("sz=\"1200\"", "mn")
    );
    presentation_part("notesMaster", "", &contents)
}

/// Returns a page of notes with these paragraphs.
pub fn notes_slide(paragraphs: &str) -> String {
    let contents = notes_shapes(paragraphs, false) + MASTER_COLOURS;
    presentation_part("notes", "", &contents)
}

/// Returns a theme with the colours of a presentation.
pub fn theme(colours: &[Colour; 10]) -> String {
    let names = "dk1 lt1 dk2 lt2 accent1 accent2 accent3 accent4 accent5 accent6 hlink folHlink";
    // Links have the colour of the first accent, whether visited or not.
    let colours = colours.iter().chain([&colours[4]; 2]);
    let colours: String = (names.split(' ').zip(colours))
        .map(|(name, colour)| format!("<a:{name}>{}</a:{name}>", xml::colour(*colour)))
        .collect();
    let font = "<a:latin typeface=\"Arial\"/><a:ea typeface=\"\"/><a:cs typeface=\"Arial\"/>";

    // The format requires three styles of each kind.
    let fill = "<a:solidFill><a:schemeClr val=\"phClr\"/></a:solidFill>";
    let fills = fill.repeat(3);
    let lines = format!("<a:ln w=\"19050\">{fill}</a:ln>").repeat(3);
    let effects = "<a:effectStyle><a:effectLst/></a:effectStyle>".repeat(3);
    format!(
        "{DECLARATION}<a:theme xmlns:a=\"{SCHEMAS}/drawingml/2006/main\" name=\"Synod\">\
         <a:themeElements><a:clrScheme name=\"Synod\">{colours}</a:clrScheme>\
         <a:fontScheme name=\"Synod\"><a:majorFont>{font}</a:majorFont>\
         <a:minorFont>{font}</a:minorFont></a:fontScheme><a:fmtScheme name=\"Synod\">\
         <a:fillStyleLst>{fills}</a:fillStyleLst><a:lnStyleLst>{lines}</a:lnStyleLst>\
         <a:effectStyleLst>{effects}</a:effectStyleLst><a:bgFillStyleLst>{fills}\
         </a:bgFillStyleLst></a:fmtScheme></a:themeElements></a:theme>"
    )
}
