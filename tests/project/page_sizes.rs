//! An alarm for what readers download: three whole pages, compressed as a host would send them.

use flate2::Compression;
use flate2::write::GzEncoder;
use std::fs;
use std::io::Write;
use support::browser::decks::shipped_output_dir;
use support::deck::{build_or_panic, make_inputs, page_html};

#[test]
fn whole_pages_stay_small() {
    let table = b"state\ttitle\tsubtitle\n0\tA talk\tIts cover\n1\tA slide\tOne sentence.\n";
    let text_slide = page_html(&build_or_panic(&make_inputs(table, "")), "1.html");
    let paxos = shipped_output_dir(false);
    let read = |page| fs::read_to_string(paxos.join(page)).expect("it was built");

    for (name, html, bytes_max) in [
        ("a text slide", text_slide, 55_000),
        ("Paxos 14", read("14.html"), 145_500),
        ("Paxos 23", read("23.html"), 170_000),
    ] {
        let bytes = compressed_size(&html);
        println!("{name}: {bytes}");
        assert!(
            bytes <= bytes_max,
            "{name} has {bytes} bytes after gzip, more than {bytes_max}"
        );
    }
}

fn compressed_size(text: &str) -> usize {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    let compressed = encoder
        .write_all(text.as_bytes())
        .and_then(|()| encoder.finish());
    compressed.expect("writing to memory cannot fail").len()
}
