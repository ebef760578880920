//! Reads the links of a page: to the web, and to other pages.

use hayro_svg::hayro_interpret::TransformExt;
use hayro_svg::hayro_interpret::kurbo::Rect;
use hayro_svg::hayro_syntax::Pdf;
use hayro_svg::hayro_syntax::object::{
    Array, Dict, Name, Object, ObjectIdentifier, String as PdfString,
};
use hayro_svg::hayro_syntax::page::Page;
use std::collections::BTreeMap;

/// A link without text that is narrower or lower than this is an icon for navigation, in points.
pub const ICON_SIZE_MAX: f64 = 14.0;
/// The maximum number of nodes that are read from the tree of names, which may have cycles.
const NAME_NODES_MAX: usize = 10_000;
/// The kinds of annotations that play something.
const MEDIA: [&str; 4] = ["Movie", "RichMedia", "Screen", "Sound"];

/// A link.
pub struct Link {
    /// Where it is on the page.
    pub area: Rect,
    /// A URL, or `#page=N`.
    pub target: String,
}

/// The places in a document to which links can lead.
pub struct Destinations<'a> {
    /// The object of each page.
    pages: Vec<Option<ObjectIdentifier>>,
    /// The number of the slide to which each page belongs.
    slides: Vec<usize>,
    named: BTreeMap<Vec<u8>, Object<'a>>,
}

impl<'a> Destinations<'a> {
    /// Collects the pages, and the named destinations in both of their forms.
    pub fn new(pdf: &'a Pdf, catalog: &Dict<'a>, slides: Vec<usize>) -> Destinations<'a> {
        let mut named = BTreeMap::new();
        if let Some(table) = catalog.get::<Dict<'a>>("Dests") {
            let entry = |name: Name<'a>| Some((name.to_vec(), table.get(&*name)?));
            named.extend(table.keys().filter_map(entry));
        }

        let names = catalog.get::<Dict<'a>>("Names");
        let mut nodes: Vec<Dict<'a>> = names.and_then(|it| it.get("Dests")).into_iter().collect();
        for _ in 0..NAME_NODES_MAX {
            let Some(node) = nodes.pop() else { break };
            if let Some(children) = node.get::<Array<'a>>("Kids") {
                nodes.extend(children.iter::<Dict<'a>>());
            }
            if let Some(pairs) = node.get::<Array<'a>>("Names") {
                let mut items = pairs.iter::<Object<'a>>();
                while let (Some(Object::String(name)), Some(place)) = (items.next(), items.next()) {
                    named.insert(name.as_bytes().to_vec(), place);
                }
            }
        }

        let pages = pdf.pages().iter().map(|page| page.raw().obj_id()).collect();
        Destinations {
            pages,
            slides,
            named,
        }
    }

    /// Returns the links of the page at `index`, and whether it has a video or a sound.
    pub fn list_links(&self, page: &Page<'a>, index: usize) -> (Vec<Link>, bool) {
        let transform = page.initial_transform(true).to_kurbo();
        let (mut links, mut has_media) = (Vec::new(), false);
        let annotations = page.raw().get::<Array<'a>>("Annots");
        for annotation in annotations.iter().flat_map(Array::iter::<Dict<'a>>) {
            let kind = annotation.get::<Name<'a>>("Subtype");
            let kind = kind.as_ref().map_or("", Name::as_str);
            has_media |= MEDIA.contains(&kind);
            if kind == "Link"
                && let Some([x0, y0, x1, y1]) = annotation.get::<[f64; 4]>("Rect")
                && let Some(target) = self.find_target(&annotation, index)
            {
                let area = transform.transform_rect_bbox(Rect::new(x0, y0, x1, y1));
                links.push(Link { area, target });
            }
        }
        (links, has_media)
    }

    fn find_target(&self, annotation: &Dict<'a>, index: usize) -> Option<String> {
        let action = annotation.get::<Dict<'a>>("A").unwrap_or_else(Dict::empty);
        if let Some(url) = action.get::<PdfString<'a>>("URI") {
            return Some(String::from_utf8_lossy(url.as_bytes()).trim().to_string());
        }

        let kind = action.get::<Name<'a>>("S");
        let target = match kind.as_ref().map(Name::as_str) {
            None => self.find_page(annotation.get("Dest")?)?,
            Some("GoTo") => self.find_page(action.get("D")?)?,
            Some("Named") => match action.get::<Name<'a>>("N")?.as_str() {
                "FirstPage" => 0,
                "PrevPage" => index.checked_sub(1)?,
                "NextPage" => self.slides.partition_point(|it| *it <= self.slides[index]),
                "LastPage" => self.pages.len() - 1,
                _ => return None,
            },
            Some(_) => return None,
        };
        let slide = *self.slides.get(target)?;
        (slide != self.slides[index]).then(|| format!("#page={slide}"))
    }

    /// Returns the index of the page of a destination, which is an array or the name of one.
    fn find_page(&self, destination: Object<'a>) -> Option<usize> {
        let destination = match destination {
            Object::String(name) => self.named.get(name.as_bytes())?.clone(),
            Object::Name(name) => self.named.get(&*name)?.clone(),
            explicit => explicit,
        };
        let array = match destination {
            Object::Dict(wrapper) => wrapper.get::<Array<'a>>("D")?,
            other => other.into_array()?,
        };
        let page = ObjectIdentifier::from(array.raw_iter().next()?.as_obj_ref()?);
        self.pages.iter().position(|it| *it == Some(page))
    }
}
