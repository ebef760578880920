//! HTML and other pasted text say on a slide what they said before, or get a warning.

use support::deck::{make_inputs, page_html, try_build};

/// Returns the page without its newlines, and the messages.
fn build_slide(title: &str, text: &str) -> (String, String) {
    let table = format!("title\tsubtitle\n{title}\t\"{text}\"\n");
    let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    (page_html(&site, "index.html").replace('\n', ""), messages)
}

#[test]
fn html_keeps_its_meaning() {
    for (text, expected) in [
        (
            "<table><tr><th>a<th>b<tr><td rowspan=2>c<td>d<tr><td>e</table>",
            "<tr><td></td><td>e</td>",
        ),
        (
            "<table><tr><th colspan=2>a<tr><td>b<td><ul><li>c<li>d</ul></table>",
            "<td>b</td><td>• c<br>• d</td>",
        ),
        (r"<p><code>\\a\*.txt</code></p>", r"<code>\\a\*.txt</code>"),
        (r"<p>- 2*3*4 in C:\a\.b</p>", r"<p>- 2*3*4 in C:\a\.b</p>"),
        (r"<p>*a* $5 \(b\)</p>", "<em>a</em> $5 <math><mi>b</mi>"),
        ("<div>\n\n- a\n\n</div>", "<li>a</li>"),
        ("New!<a href='https://example.org/'>a</a>", "New!<a "),
        ("<b>a<br><br>b</b>", "<p><b>a</b></p><p><b>b</b></p>"),
        ("<b><div>a</div></b>", "<p><b>a</b></p>"),
        ("<ruby>山<rt>やま</rt></ruby>", "山(やま)"),
        ("<q>a</q> <var>b</var><o:p></o:p>", "<p>“a” <i>b</i></p>"),
        ("<p>a</p>\n\n    <p>b</p>", "<p>a</p><p>b</p>"),
        (
            "<meta charset=utf-8><b style='font-weight:normal'><p>a</p></b>",
            "<p>a</p>",
        ),
        (r"$5 or \(b\)", "$5 or <math><mi>b</mi>"),
        ("(___) or (___)", "(___) or (___)"),
        (r"a\_b at 10:30:00 in a::b::c", "a_b at 10:30:00 in a::b::c"),
    ] {
        let (page, messages) = build_slide("<font color=red>der</font> Hund", text);
        assert!(
            page.contains(expected) && page.contains("der Hund"),
            "{text}"
        );
        assert_eq!(messages, "", "{text}");
    }
}

#[test]
fn hidden_elements_are_in_no_file() {
    let span = "<span class='big notes'>Classified<br><br><span>a</span> Classified</span>";
    for title in [
        span,
        "<div hidden>Classified</div>",
        "<i style='DISPLAY: /**/ none'>Classified</i>",
        "<span class=“hidden”>Classified",
        "<!-- Classified -->",
    ] {
        let table = format!(
            "title\theadline\tsubtitle\tmore\nA {title}\tB {title}\tC {span}\t$5{span}/$6\n"
        );
        let (site, messages) = try_build(&make_inputs(table.as_bytes(), ""));
        let site = site.unwrap_or_else(|| panic!("{messages}"));
        assert!(messages.contains("left out"), "{messages}");
        for (name, file) in site.all_files() {
            assert!(!file.text().contains("Classified"), "{name}: {title}");
        }
    }
}

#[test]
fn what_is_not_shown_as_it_is_meant_gets_a_warning() {
    for (text, expected) in [
        (r"C:\Garden\.plans\_old", "a backslash before"),
        (r"\\files\*.txt", "a backslash before"),
        ("___ing and un___", "these underscores"),
        ("- [x] done<br>- [ ] open", "task list"),
        ("Done :white_check_mark:", "not as an emoji"),
    ] {
        let (_, messages) = build_slide("A", text);
        assert_eq!(messages.matches(expected).count(), 1, "{text}: {messages}");
    }
}
