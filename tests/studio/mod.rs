//! Tests the studio, which is the editor as a web page.

pub mod requests;
