//! Reads the links of a page: to the web, and to other pages.

use hayro_svg::hayro_interpret::TransformExt;
use hayro_svg::hayro_interpret::kurbo::Rect;
use hayro_svg::hayro_syntax::Pdf;
use hayro_svg::hayro_syntax::object::{
    Array, Dict, Name, Object, ObjectIdentifier, String as PdfString,
};
use hayro_svg::hayro_syntax::page::Page;
use std::collections::BTreeMap;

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
    slide_numbers: Vec<usize>,
    /// The destinations that links can refer to by name.
    named: BTreeMap<Vec<u8>, Object<'a>>,
}

impl<'a> Destinations<'a> {
    /// Collects the pages and the named destinations.
    pub fn new(pdf: &'a Pdf, catalog: &Dict<'a>, slide_numbers: Vec<usize>) -> Destinations<'a> {
        Destinations {
            pages: pdf.pages().iter().map(|page| page.raw().obj_id()).collect(),
            slide_numbers,
            named: read_named_destinations(catalog),
        }
    }

    /// Returns the links of the page at `index`, and whether it has a video or a sound.
    pub fn list_links(&self, page: &Page<'a>, index: usize) -> (Vec<Link>, bool) {
        let transform = page.initial_transform(true).to_kurbo();
        let mut links = Vec::new();
        let mut has_media = false;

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

    /// Returns where a link on the page at `index` leads, unless that is its own slide.
    fn find_target(&self, annotation: &Dict<'a>, index: usize) -> Option<String> {
        let action = annotation.get::<Dict<'a>>("A").unwrap_or_else(Dict::empty);
        if let Some(url) = action.get::<PdfString<'a>>("URI") {
            return Some(String::from_utf8_lossy(url.as_bytes()).trim().to_string());
        }

        let own_slide = self.slide_numbers[index];
        let kind = action.get::<Name<'a>>("S");
        let target_page = match kind.as_ref().map(Name::as_str) {
            None => self.find_page(annotation.get("Dest")?)?,
            Some("GoTo") => self.find_page(action.get("D")?)?,
            Some("Named") => match action.get::<Name<'a>>("N")?.as_str() {
                "FirstPage" => 0,
                "PrevPage" => index.checked_sub(1)?,
                "NextPage" => self.first_page_after(own_slide),
                "LastPage" => self.pages.len() - 1,
                _ => return None,
            },
            Some(_) => return None,
        };

        let target_slide = *self.slide_numbers.get(target_page)?;
        (target_slide != own_slide).then(|| format!("#page={target_slide}"))
    }

    /// Returns the index of the page that follows a slide and its note pages.
    fn first_page_after(&self, slide: usize) -> usize {
        self.slide_numbers.partition_point(|other| *other <= slide)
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

        // The array begins with a reference to the page.
        let page = ObjectIdentifier::from(array.raw_iter().next()?.as_obj_ref()?);
        self.pages.iter().position(|id| *id == Some(page))
    }
}

/// Reads the named destinations in both of their forms: a dictionary and a name tree.
fn read_named_destinations<'a>(catalog: &Dict<'a>) -> BTreeMap<Vec<u8>, Object<'a>> {
    let mut named = BTreeMap::new();
    if let Some(table) = catalog.get::<Dict<'a>>("Dests") {
        for name in table.keys() {
            if let Some(destination) = table.get(&*name) {
                named.insert(name.to_vec(), destination);
            }
        }
    }

    let mut pending_nodes = Vec::new();
    if let Some(trees) = catalog.get::<Dict<'a>>("Names") {
        pending_nodes.extend(trees.get::<Dict<'a>>("Dests"));
    }
    for _ in 0..NAME_NODES_MAX {
        let Some(node) = pending_nodes.pop() else {
            break;
        };
        if let Some(children) = node.get::<Array<'a>>("Kids") {
            pending_nodes.extend(children.iter::<Dict<'a>>());
        }

        // In a leaf, names alternate with their destinations.
        if let Some(pairs) = node.get::<Array<'a>>("Names") {
            let mut items = pairs.iter::<Object<'a>>();
            while let Some(Object::String(name)) = items.next()
                && let Some(destination) = items.next()
            {
                named.insert(name.as_bytes().to_vec(), destination);
            }
        }
    }
    named
}
