//! Adds the pages of a PDF to a deck, or updates those of its earlier version.

use crate::edit::image::BYTES_PER_MB;
use crate::edit::slide_table::change_slides;
use crate::edit::{Edit, EditOutcome};
use crate::error::EditError;
use crate::parsed::ParsedDeck;
use crate::transaction::Transaction;
use lecture::pdf::{PdfDocument, plan_import};
use markup::image::{FILE_BYTES_MAX, TOTAL_BYTES_MAX, has_image_extension};

/// An import of a PDF.
pub struct PdfEdit {
    /// The PDF.
    pub document: PdfDocument,
    /// The index of the slide after which new pages go. Without one, they come last.
    pub after: Option<usize>,
}

impl Edit for PdfEdit {
    fn apply(
        &self,
        transaction: &mut Transaction<'_>,
        deck: &ParsedDeck,
    ) -> Result<EditOutcome, EditError> {
        let PdfEdit { document, after } = self;
        let table = deck
            .table
            .as_ref()
            .ok_or_else(|| EditError::from_message("fix the errors in the slide table first"))?;
        let after = after.and_then(|index| table.rows.get(index));
        let position = after.map_or(table.rows.len(), |row| row.row + 1);

        let plan = plan_import(
            document,
            &transaction.inputs().content.files,
            &table.rows,
            position,
        );
        for (file, bytes) in plan.files {
            transaction.replace_file(&file, bytes);
        }
        for change in &plan.changes {
            change_slides(transaction, &table.file, change)?;
        }

        let files = transaction.inputs().content.files.iter();
        let sizes = files
            .filter(|(name, _)| has_image_extension(name))
            .map(|(_, bytes)| bytes.len());
        if sizes.clone().sum::<usize>() > TOTAL_BYTES_MAX || sizes.max() > Some(FILE_BYTES_MAX) {
            return Err(EditError::from_message(format!(
                "a deck's images and PDF pages are limited to {} MB each and {} MB in total; \
                 export `{}` with smaller images, or import it into a separate deck",
                FILE_BYTES_MAX / BYTES_PER_MB,
                TOTAL_BYTES_MAX / BYTES_PER_MB,
                document.name
            )));
        }
        Ok(EditOutcome::new(plan.summary))
    }
}
