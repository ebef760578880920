//! Turns the shapes of one slide into PresentationML.

use crate::master::Layout;
use crate::model::{Geometry, Picture, Segment, Shape, Table, Text};
use crate::text::write_paragraphs;
use crate::xml::{self, Relationships, SCHEMAS, emu, escape, percent};

/// Writes the shapes of a slide, and collects what they refer to.
pub struct ShapeWriter<'a> {
    /// The layout whose placeholders they fill.
    pub layout: Layout,
    /// The language tag of their texts.
    pub language: &'a str,
    /// The file names of the presentation's images.
    pub images: &'a [String],
    /// The references of the slide.
    pub relationships: &'a mut Relationships,
    /// The last id that is taken.
    pub last_id: u32,
}

impl ShapeWriter<'_> {
    /// Returns these shapes.
    pub fn write_shapes(&mut self, shapes: &[Shape]) -> String {
        let written = shapes.iter().map(|shape| match shape {
            Shape {
                picture: Some(picture),
                ..
            } => self.write_picture(shape, picture),
            Shape {
                table: Some(table), ..
            } => self.write_table(shape, table),
            _ if shape.shapes.is_empty() => self.write_figure(shape),
            _ => self.write_group(shape),
        });
        written.collect()
    }

    /// Returns the id, the name, the alternative text and the link of a shape.
    fn write_identity(&mut self, shape: &Shape) -> String {
        self.last_id += 1;
        let description = match shape.description.as_str() {
            "" => String::new(),
            text => format!(" descr=\"{}\"", escape(text)),
        };
        format!(
            "<p:cNvPr id=\"{}\" name=\"{}\"{description}>{}</p:cNvPr>",
            self.last_id,
            escape(&shape.name),
            self.relationships.add_link(shape.link.as_ref())
        )
    }

    fn write_group(&mut self, shape: &Shape) -> String {
        format!(
            "<p:grpSp><p:nvGrpSpPr>{}<p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr>\
             <p:grpSpPr><a:xfrm>{}{}</a:xfrm></p:grpSpPr>{}</p:grpSp>",
            self.write_identity(shape),
            xml::position(shape.frame, ["off", "ext"]),
            xml::position(shape.frame, ["chOff", "chExt"]),
            self.write_shapes(&shape.shapes)
        )
    }

    fn write_figure(&mut self, shape: &Shape) -> String {
        let identity = self.write_identity(shape);
        let (kind, placeholder) = match shape.placeholder {
            Some(role) => ("", self.layout.placeholder_element(role)),
            None if shape.text.is_some() => (" txBox=\"1\"", ""),
            None => ("", ""),
        };
        let text = shape.text.as_ref().map(|text| {
            let paragraphs = write_paragraphs(&text.paragraphs, self.language, self.relationships);
            format!("<p:txBody>{}{paragraphs}</p:txBody>", body_properties(text))
        });
        format!(
            "<p:sp><p:nvSpPr>{identity}<p:cNvSpPr{kind}/><p:nvPr>{placeholder}</p:nvPr>\
             </p:nvSpPr>{}{}</p:sp>",
            shape_properties(shape),
            text.unwrap_or_default()
        )
    }

    fn add_image(&mut self, index: usize) -> Option<String> {
        let target = format!("../media/{}", self.images.get(index)?);
        Some(self.relationships.add("image", &target))
    }

    fn write_picture(&mut self, shape: &Shape, picture: &Picture) -> String {
        let Some(image) = self.add_image(picture.image) else {
            return String::new();
        };
        // PowerPoint 2016 and later show the SVG. The id names this extension of the format.
        let svg = picture.svg.and_then(|index| self.add_image(index));
        let svg = svg.map_or(String::new(), |id| {
            format!(
                "<a:extLst><a:ext uri=\"{{96DAC541-7B7A-43D3-8B79-37D633B846F1}}\"><asvg:svgBlip \
                 xmlns:asvg=\"http://schemas.microsoft.com/office/drawing/2016/SVG/main\" \
                 r:embed=\"{id}\"/></a:ext></a:extLst>"
            )
        });
        let [left, top, right, bottom] = picture.crop.map(percent);
        format!(
            "<p:pic><p:nvPicPr>{}<p:cNvPicPr><a:picLocks noChangeAspect=\"1\"/></p:cNvPicPr>\
             <p:nvPr/></p:nvPicPr><p:blipFill><a:blip r:embed=\"{image}\">{svg}</a:blip>\
             <a:srcRect l=\"{left}\" t=\"{top}\" r=\"{right}\" b=\"{bottom}\"/>\
             <a:stretch><a:fillRect/></a:stretch></p:blipFill>{}</p:pic>",
            self.write_identity(shape),
            shape_properties(shape)
        )
    }

    fn write_table(&mut self, shape: &Shape, table: &Table) -> String {
        let columns = table.columns.iter();
        let columns: String = columns
            .map(|width| format!("<a:gridCol w=\"{}\"/>", emu(*width)))
            .collect();

        let mut rows = String::new();
        let mut above = None;
        for row in &table.rows {
            // Both neighbours of a line must name it, or programs disagree about it.
            let lines = [
                xml::line("lnL", None),
                xml::line("lnR", None),
                xml::line("lnT", above),
                xml::line("lnB", row.line.as_ref()),
            ]
            .concat();
            above = row.line.as_ref();

            rows += &format!("<a:tr h=\"{}\">", emu(row.height));
            for cell in &row.cells {
                let [left, top, right, bottom] = cell.insets.map(emu);
                rows += &format!(
                    "<a:tc><a:txBody><a:bodyPr/>{}</a:txBody><a:tcPr marL=\"{left}\" \
                     marR=\"{right}\" marT=\"{top}\" marB=\"{bottom}\">{lines}<a:noFill/>\
                     </a:tcPr></a:tc>",
                    write_paragraphs(&cell.paragraphs, self.language, self.relationships)
                );
            }
            rows += "</a:tr>";
        }
        format!(
            "<p:graphicFrame><p:nvGraphicFramePr>{}<p:cNvGraphicFramePr/><p:nvPr/>\
             </p:nvGraphicFramePr><p:xfrm>{}</p:xfrm><a:graphic>\
             <a:graphicData uri=\"{SCHEMAS}/drawingml/2006/table\"><a:tbl>\
             <a:tblPr firstRow=\"{}\"/><a:tblGrid>{columns}</a:tblGrid>{rows}</a:tbl>\
             </a:graphicData></a:graphic></p:graphicFrame>",
            self.write_identity(shape),
            xml::position(shape.frame, ["off", "ext"]),
            u8::from(table.header)
        )
    }
}

fn body_properties(text: &Text) -> String {
    let [left, top, right, bottom] = text.insets.map(emu);
    let (wrap, anchor) = if text.label {
        ("none", "ctr")
    } else {
        ("square", "t")
    };
    let columns = text.gap.map_or(String::new(), |gap| {
        format!(" numCol=\"2\" spcCol=\"{}\"", emu(gap))
    });
    format!(
        "<a:bodyPr wrap=\"{wrap}\" lIns=\"{left}\" tIns=\"{top}\" rIns=\"{right}\" \
         bIns=\"{bottom}\"{columns} anchor=\"{anchor}\"><a:noAutofit/></a:bodyPr>"
    )
}

fn shape_properties(shape: &Shape) -> String {
    // Angles are in 60,000ths of a degree.
    let rotation = match (shape.rotation.rem_euclid(360.0) * 60_000.0).round() as i64 {
        0 => String::new(),
        angle => format!(" rot=\"{angle}\""),
    };
    format!(
        "<p:spPr><a:xfrm{rotation}>{}</a:xfrm>{}{}{}</p:spPr>",
        xml::position(shape.frame, ["off", "ext"]),
        geometry(shape),
        xml::fill(shape.fill),
        xml::line("ln", shape.line.as_ref())
    )
}

fn geometry(shape: &Shape) -> String {
    let [_, _, width, height] = shape.frame;
    match &shape.geometry {
        Geometry::Rectangle => "<a:prstGeom prst=\"rect\"><a:avLst/></a:prstGeom>".to_string(),
        Geometry::Ellipse => "<a:prstGeom prst=\"ellipse\"><a:avLst/></a:prstGeom>".to_string(),
        Geometry::Rounded(radius) => format!(
            "<a:prstGeom prst=\"roundRect\"><a:avLst><a:gd name=\"adj\" fmla=\"val {}\"/>\
             </a:avLst></a:prstGeom>",
            percent((radius / width.min(height)).min(0.5))
        ),
        Geometry::Path(segments) => format!(
            "<a:custGeom><a:avLst/><a:gdLst/><a:ahLst/><a:cxnLst/>\
             <a:rect l=\"0\" t=\"0\" r=\"r\" b=\"b\"/><a:pathLst><a:path w=\"{}\" h=\"{}\"{}>{}\
             </a:path></a:pathLst></a:custGeom>",
            // Programs divide by the size of a path, and that of a level line is 0.
            emu(width).max(1),
            emu(height).max(1),
            shape.fill.map_or(" fill=\"none\"", |_| ""),
            segments.iter().map(path_segment).collect::<String>()
        ),
    }
}

fn path_segment(segment: &Segment) -> String {
    let point = |[x, y]: [f64; 2]| format!("<a:pt x=\"{}\" y=\"{}\"/>", emu(x), emu(y));
    match segment {
        Segment::Move(to) => format!("<a:moveTo>{}</a:moveTo>", point(*to)),
        Segment::Line(to) => format!("<a:lnTo>{}</a:lnTo>", point(*to)),
        Segment::Curve(points) => {
            format!(
                "<a:cubicBezTo>{}</a:cubicBezTo>",
                points.map(point).concat()
            )
        }
        Segment::Close => "<a:close/>".to_string(),
    }
}
