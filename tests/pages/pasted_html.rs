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
        (
            "10<span style='vertical-align:super'>3</span>",
            "10<sup>3</sup>",
        ),
        (
            "H<span style='vertical-align:sub'>2</span>",
            "H<sub>2</sub>",
        ),
        ("<p style='text-decoration:line-through'>a</p>", "<s>a</s>"),
        (
            "<span style='font-weight:700;font-style:italic'>a</span>",
            "<b><i>a</i></b>",
        ),
        ("5 <span style='font-family:Symbol'>m</span>s", "μs"),
        (
            "<div style='font-size:0'><p style='font-size:9px'>a</p></div>",
            "<p>a</p>",
        ),
        ("<pre>a<span class=linenos>1</span>curl</pre>", "acurl"),
        (
            "<p style='mso-list:l0 level1'><span style='mso-list:Ignore'>1.</span>a</p>\
             <p style='mso-list:l0 level2'><span style='mso-list:Ignore'>o&nbsp;</span>b</p>",
            "<li>b</li></ul></li></ol>",
        ),
        (
            "<pre><code>x</code> <button class=copy-button>copy</button></pre>",
            "<code>x</code></pre>",
        ),
        ("<p>a\nb</p>", "<p>a b</p>"),
        ("<ul><li>a\nb</ul>", "<li>a b</li>"),
        ("<summary>History</summary>a", "<p>History</p><p>a</p>"),
        (
            "<pre><code class=language-json>[1]</code></pre>",
            "class=\"code-constant\"",
        ),
        ("<p>a<a href='#x'>#</a></p>", "<p>a</p>"),
        ("<p><span class='pre'>--flag</span></p>", "flag"),
        (
            "<p style='mso-list:l0 level1'><![if !supportLists]>·&nbsp;<![endif]>a</p>",
            "<li>a</li>",
        ),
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
        "<span style='opacity:0'>Classified</span>",
        "<span style='font-size:0.0pt !important'>Classified</span>",
        "<span style='color:transparent'>Classified</span>",
        "<span style='mso-hide:all'>Classified</span>",
        "<div style='mso-element:comment'>Classified</div>",
        "<p class=MsoCommentText>Classified</p>",
        "<span class='d-none'>Classified</span>",
        "<span class='a is-hidden'>Classified</span>",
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
fn a_hidden_element_ends_where_a_browser_ends_it() {
    for text in [
        "<table><tr><td>a<tr hidden><td>Classified<tr><td>Kept</table>",
        "<table><tr><td>a<td hidden>Classified</table><p>Kept</p>",
        "<table><tr><td><span hidden>Classified<td>Kept</table>",
        "<ul><li hidden>a<ul><li>Classified</ul>Classified<li>Kept</ul>",
        "<dl><dt>a<dd hidden>Classified<dt>Kept</dl>",
        "<p hidden>Classified<p>Kept",
        "<p style='opacity:0'>Classified</p>Kept",
    ] {
        let (page, messages) = build_slide("A", text);
        assert!(
            page.contains("Kept") && !page.contains("Classified"),
            "{text}"
        );
        assert!(messages.contains("left out"), "{text}");
    }
}

#[test]
fn a_warning_points_to_what_was_typed() {
    let line = "<p class='one two three'><a href='gone.html'>a</a></p>\n";
    let (_, messages) = build_slide("A", &format!("<h2>b</h2>\n{line}{line}"));
    assert!(
        messages.contains(":3:35") && messages.contains(":4:35"),
        "{messages}"
    );
}

#[test]
fn a_printed_card_has_its_topic() {
    let (site, _) = try_build(&make_inputs(
        b"Topic\tQuestion\tAnswer\nKeys\tWhy?\tSo\n",
        "",
    ));
    assert!(
        page_html(&site.expect("the page has it"), "print.html").contains("data-topic=\"Keys\"")
    );
}

#[test]
fn an_error_quotes_only_what_was_typed() {
    let table = b"title\tsubtitle\nA\t<p>a</p><details><summary>b</summary>c</details>\n";
    let (_, messages) = try_build(&make_inputs(table, ""));
    assert!(
        messages.contains("`<details>`") && !messages.contains('\\'),
        "{messages}"
    );
}

#[test]
fn what_is_not_shown_as_it_is_meant_gets_a_warning() {
    for (text, expected) in [
        (r"C:\Garden\.plans\_old", "a backslash before"),
        (r"\\files\*.txt", "a backslash before"),
        ("___ing and un___", "these underscores"),
        ("- [x] done<br>- [ ] open", "task list"),
        ("<ol type=a start=3><li>a</ol>", "renumbered"),
        ("<div style='white-space:pre'>  a</div>", "shown as prose"),
        (
            "<p><span style='font-family:Wingdings'>à</span></p>",
            "shown as letters",
        ),
        ("<ol reversed><li>a</ol>", "renumbered"),
        ("<p style='mso-list:l0 level2'>o a</p>", "from Word"),
        ("<a href='#x'>a</a>", "address is incomplete"),
        ("<a href='/wiki/A'>a</a>", "address is incomplete"),
        ("Done :white_check_mark:", "not as an emoji"),
    ] {
        let (_, messages) = build_slide("A", text);
        assert_eq!(messages.matches(expected).count(), 1, "{text}: {messages}");
    }
}
