//! Tests the import of Markdown decks from Marp, Slidev, Quarto, remark and reveal.js.

use expect_test::{ExpectFile, expect_file};
use lecture::markdown::ImportedDeck;
use std::collections::BTreeMap;
use std::fs;
use support::command::{run_synod, stdout_and_stderr};
use support::deck::try_build;
use support::suite::quick_or_full;
use synod::site::Inputs;
use tempfile::TempDir;

const SVG: &str = r#"<svg xmlns="http://www.w3.org/2000/svg" width="800" height="400"></svg>"#;

const STYLES: &str = r#"@import url("more.css");
:root { --paper: rgb(255 255 255) }
/* } */ .gone { display: none } .inv { VISIBILITY: Hidden } span.clear { opacity: 0% }
.tr { color: transparent } .pale { color: #fefefe !important } .paper { color: var(--paper) }
.spoiler { background: black } .quiz em, #key { color: hsl(0, 0%, 100%) }
@media screen { .later:not(:hover) { filter: blur(5px) } }
@media print { .screen { display: none } }
.dark { background-color: #23373b } .badge { color: white; background: navy }
.fragment { opacity: 0 } .gone.back { display: inline } .tip:hover { opacity: 0 }
.st { text-decoration: line-through } .hi { font-weight: 600; font-style: italic }
.ul { text-decoration: red underline } .bottom { border-top: solid black 1px }
.mono { font-family: monospace; font-size: 80% }
"#;

/// The files around every deck. Whatever contains `SECRET` must never be on a slide.
const FILES: [(&str, &str); 18] = [
    ("order.mmd", "sequenceDiagram\nA->>B: order"),
    ("my.css", STYLES),
    ("more.css", "@import 'my.css'; .imported { display: none }"),
    (
        "_extensions/uni/_extension.yml",
        "contributes:\n  formats:\n    revealjs:\n      author: The Chair\n      theme: [uni.scss]\n",
    ),
    (
        "_extensions/uni/uni.scss",
        "// it's ours\n$paper: #fff !default;\n.reveal .slide { .key { color: $paper; } }",
    ),
    ("rgb.svg", SVG),
    ("c.py", "print(1)"),
    ("ring.svg", SVG),
    ("../shared/two nodes.svg", SVG),
    ("public/map.svg", SVG),
    ("broken.png", "SECRET"),
    ("../key.txt", "SECRET"),
    ("/etc/notes.md", "SECRET"),
    (
        "pages/more.md",
        "# Included\n\n---\nsrc: ./missing.md\n---\n",
    ),
    (
        "loop.md",
        "---\nsrc: loop.md\n---\n\n{{< include loop.md >}}{{< include loop.md >}}",
    ),
    ("_part.qmd", "## Included\n\nFrom {{< var weeks.2 >}}.\n"),
    (
        "../_variables.yml",
        "course: Systems\nweeks:\n  - one\n  - two\n",
    ),
    (
        "a.bib",
        "@book{ab,\n author = {Ames, A. and B\\\"{o}hm, B.},\n title = {On {Clocks}}, year = 1999}",
    ),
];

const MARP: &str = r#"---
marp: true
footer: Week 3: [Clocks](https://example.org)
headingDivider: 2
style: |
  .pair { display: grid; grid-template-columns: 2fr 1fr; }
---

# <!-- fit --> Clocks :rocket:

<!-- _class: lead -->
One line
and another, see [the list][list].

<!--
SECRET one

---
## SECRET two
-->

## Steps

* first
* second

![bg left:30% a ring](ring.svg)

## Pair

<div class="pair">
<div>

- $a_1 * b_2$ costs $5

</div>
<div>

![w:200](<../shared/two nodes.svg>)

</div>
</div>

---

![bg](https://example.org/photo.jpg)
![](gone.png) ![](broken.png) ![](../key.txt)

```js {2}
a();
<!-- b -->
```

[list]: https://example.org/a_(b)
"#;

const SLIDEV: &str = r#"---
theme: seriph
title: Queues
---

# Queues

<Counter :start="1" @click="go" />

<!-- SECRET -->

---
layout: two-cols
---

# Sides

<v-clicks>

- a
- b

</v-clicks>

::right::

```ts {1|2-3|all}{lines:true}
let a
```

---

# Cards

<div class="grid grid-cols-2 gap-4">
  <div v-click class="p-4 bg-green-100">
    <div class="font-bold">Fast</div>
    <div>• **no** locks</div>
    <div>• no waits</div>
  </div>

  <div class="p-4 bg-red-100"><h3>Lossy</h3>It drops.</div>
</div>

<p v-click>Pick [one]{.text-red-500}.</p>

---
layout: image-right
image: /map.svg
hide: true
---

# SECRET

---
src: ./pages/more.md
---

---

```mermaid
graph LR
```

<Youtube id="abc" />
<<< ../key.txt
"#;

const QUARTO: &str = r#"---
title: "{{< var course >}}"
author:
  - name: Ada
bibliography: a.bib
format:
  revealjs:
    logo: ring.svg
---

::: {.hidden}
$$
\newcommand{\vc}{\mathit{VC}}
$$
:::

## Order {#order .smaller}

A wrapped
line with $\vc_i$, H~2~O and a note.^[Not water.] See [@ab, p. 3] and @nobody.

. . .

::: {.callout-warning}
## Careful
$\nosuchcommand$
:::

::: notes
## SECRET
::: {.callout-tip}
SECRET </div></aside>
:::
SECRET
:::

::: {.content-visible when-format="pdf"}
## SECRET
:::

## SECRET {visibility="hidden"}

## Columns

:::: {.columns}
::: {.column width="30%"}
::: incremental
1. [back](#order)
2. on
:::
:::
::: {.column width="70%"}
![A *ring*](ring.svg){width=50%}
:::
::::

{{< include _part.qmd >}}
{{< include /etc/notes.md >}}

```{python}
#| echo: true
#| code-line-numbers: "1"
print(1)
```

```{r}
#| echo: false
plot(SECRET)
```

| a | b |
|---|--:|
| $\lvert x|y$ | 2 |

: Sizes {#tbl-sizes}
"#;

const REMARK: &str = r#"class: center

# Logs
???
SECRET
---
layout: true
## Replication
---
- one .red[two [x] three]
--
count: false
- four `\(a_i\)`

???
SECRET
--

.footnote[From $a^\*$.]
---
exclude: true
SECRET
---
layout: false
.left-column[
```c
 a;
*b;
```]
.right-column[.width-50[![](ring.svg)]
.caption[A ring]]

.alert[Mind the gap]
<iframe src="https://www.youtube.com/embed/abc"></iframe>
"#;

const REVEAL: &str = r#"<html><head><title>Locks</title></head><body><div class="slides">
<section data-markdown data-separator-notes="^Say:">
  <textarea data-template>
    ## Locks
    - take <!-- .element: class="fragment" -->
    - give &lt;3 <!-- .element: class="fragment" -->

    Say: SECRET

    SECRET
    ---
    <!-- .slide: data-visibility="hidden" -->
    SECRET
    ---
    <!-- .slide: data-background="ring.svg" -->
    ```go [1|2]
    lock()
    Note: code
    ```
    Note:
    SECRET
  </textarea>
</section>
<!-- <section>SECRET</section> -->
<section>
  <section>
    <h2>Plain</h2>

    <ul><li>one<li class="fragment">two</ul>
    <pre><code class="language-c">
      if (a &lt; b)
        go();
    </code></pre>
    <div><aside class="notes">SECRET</div> SECRET</aside></div>
  </section>
</section></div></body></html>
"#;

const DECKS: [(&str, &str); 5] = [
    ("a.md", MARP),
    ("a.md", SLIDEV),
    ("a.qmd", QUARTO),
    ("a.md", REMARK),
    ("a.html", REVEAL),
];

/// Imports a deck whose folders cannot be listed.
fn import_markdown(
    name: &str,
    bytes: &[u8],
    read_file: &dyn Fn(&str) -> Option<Vec<u8>>,
) -> Result<ImportedDeck, String> {
    lecture::markdown::import_markdown(name, bytes, read_file, &|_| Vec::new())
}

fn try_import(name: &str, text: &str) -> Result<ImportedDeck, String> {
    let files = BTreeMap::from(FILES);
    let read_file = |path: &str| {
        Some(
            files
                .get(path.replace("/./", "/").trim_start_matches("./"))?
                .as_bytes()
                .to_vec(),
        )
    };
    import_markdown(name, text.as_bytes(), &read_file)
}

/// Builds a deck. Returns all its pages as one text, and its warnings.
fn build(deck: &ImportedDeck) -> (String, String) {
    let mut inputs = Inputs::default();
    inputs.content.files = deck.files.clone();
    let (site, messages) = try_build(&inputs);
    let site = site.unwrap_or_else(|| panic!("{messages}"));
    let pages = site
        .all_bytes()
        .map(|(_, bytes)| String::from_utf8_lossy(&bytes).into_owned());
    (pages.collect(), messages)
}

/// Compares the files and the report of an import, which builds without warnings or secrets.
fn check(name: &str, text: &str, expected: &ExpectFile) {
    let deck = try_import(name, text).expect("it is a deck");
    let mut output = String::new();
    for (path, bytes) in &deck.files {
        let text = if path.starts_with("images/") {
            "".into()
        } else {
            String::from_utf8_lossy(bytes)
        };
        output += &format!("== {path}\n{}", text.replace('\t', "¦"));
    }
    expected.assert_eq(&format!("{output}== {}", deck.report));
    let (pages, warnings) = build(&deck);
    assert_eq!(warnings, "");
    assert!(!pages.contains("SECRET"));
}

#[test]
fn marp_has_directives_notes_backgrounds_and_fragments() {
    check("a.md", MARP, &expect_file!["../golden/import/marp.txt"]);
}

#[test]
fn slidev_has_layouts_cards_clicks_and_includes() {
    check("a.md", SLIDEV, &expect_file!["../golden/import/slidev.txt"]);
}

#[test]
fn quarto_has_blocks_shortcodes_citations_and_macros() {
    check(
        "a.qmd",
        QUARTO,
        &expect_file!["../golden/import/quarto.txt"],
    );
}

#[test]
fn remark_has_classes_templates_and_steps() {
    check("a.md", REMARK, &expect_file!["../golden/import/remark.txt"]);
}

#[test]
fn reveal_has_sections_of_markdown_and_of_html() {
    check(
        "a.html",
        REVEAL,
        &expect_file!["../golden/import/reveal.txt"],
    );
}

fn table(name: &str, text: &str) -> String {
    let deck = try_import(name, text).expect("it is a deck");
    String::from_utf8_lossy(&deck.files["slides.tsv"]).into_owned()
}

#[test]
fn remark_is_read_from_the_textarea_of_its_page() {
    let page =
        format!("<textarea id=\"source\">\n{REMARK}</textarea><script>remark.create()</script>");
    assert_eq!(table("a.html", &page), table("a.md", REMARK));
}

#[test]
fn marp_keeps_line_breaks_unless_an_editor_has_wrapped_the_deck() {
    let wrapped = format!("{}\nend.\n\n", "word ".repeat(15).trim_end()).repeat(3);
    assert!(table("a.md", &format!("---\nmarp: true\n---\n# A\n{wrapped}")).contains("word end."));
    assert!(table("a.md", "---\nmarp: true\n---\n# A\nword\nend.").contains("word\nend."));
}

#[test]
fn every_kind_of_rule_begins_a_slide_in_quarto() {
    let import = |rule| table("a.qmd", &format!("## A\n\none\n\n{rule}\n\ntwo"));
    for rule in ["* * *", "- - -", "___", "_  _  _", " \n***"] {
        assert_eq!(import(rule), import("---"), "{rule}");
    }
}

#[test]
fn a_diagram_is_read_from_an_element_or_a_file_and_keeps_its_caption() {
    let code = "sequenceDiagram\n\n    A->>B: one<br/>*two*";
    assert_eq!(
        table(
            "a.md",
            &format!("# A\n\n<div class=\"mermaid\">\n{code}\n</div>")
        ),
        table("a.md", &format!("# A\n\n```mermaid\n{code}\n```"))
    );

    let cell = "## A\n\n```{mermaid}\n%%| file: order.mmd\n%%| fig-cap: \"An order\"\n```";
    let slides = table("a.qmd", cell);
    assert!(
        slides.contains("A->>B: order") && slides.contains("An order"),
        "{slides}"
    );
    let deck = try_import("a.qmd", &cell.replace("order.mmd", "../key.txt")).expect("it is a deck");
    assert!(deck.report.contains("cannot be read"));
}

#[test]
fn small_cases_keep_their_meaning() {
    let lead = "---\nmarp: true\n---\n# A\n\n---\n<!-- _class: lead -->\n# Part two\n\nQuorums";
    assert!(table("a.md", lead).contains("Part two\t<small>Quorums</small>"));

    for (name, text, expected) in [
        (
            "a.qmd",
            "\\small a \\note{b}\n\n\\pause\n\nc",
            "\"a\n\n. . .\n\nc\"\tb\n",
        ),
        (
            "a.md",
            "<div class=card><div class=bold>1. Go</div>on</div>",
            "[!NOTE] 1. Go\n> on",
        ),
        (
            "a.qmd",
            "[one]{.fragment} [two]{.fragment}",
            ". . .\n\none two",
        ),
        (
            "a.qmd",
            "![By [Ada](https://a.org)](ring.svg)",
            "<small>By [Ada](https://a.org)</small>",
        ),
        (
            "a.qmd",
            "```{=tex}\n\\begin{align}a&=b\\end{align}\n```",
            "$$\\begin{align*}a&=b",
        ),
        (
            "a.qmd",
            "```{=html}\n<style>p{}</style><b>x</b>\n```",
            "A\t**x**\n",
        ),
        (
            "a.qmd",
            "```{=html}\n<p><span data-qmd=\"**x**\"></span> <span data-qmd-base64=\"eQ==\"></span>\n```",
            "A\t**x** y\n",
        ),
        (
            "a.qmd",
            "::: {layout=\"[1,3]\"}\na\n\nb\n:::",
            "::left 25%::",
        ),
        (
            "a.md",
            "[![x](ring.svg)](https://a.org)",
            "[![800px: x](images/ring.svg)]",
        ),
        ("a.md", "```r\na\nb #<<\n```\n???\nc", "```r {2}\na\nb\n"),
    ] {
        let table = table(name, &format!("## A\n\n{text}\n"));
        assert!(table.contains(expected), "{table}");
    }
}

#[test]
fn text_that_looks_like_synods_markup_stays_text() {
    let text = "# =1\n\n\\::left::\n\n\\==a== \\[b\\] \\$c\\$ 2\\*3\\*4 &lt;b> \
                https://example.org/a_b_\n\n---\n\nb";
    let (pages, warnings) = build(&try_import("a.md", text).expect("it is a deck"));
    assert_eq!(warnings, "");
    assert!(table("a.md", text).contains("\n'=1\t"));
    assert!(pages.contains("<p>::left::</p>"));
    assert!(pages.contains("==a== [b] $c$ 2*3*4 &lt;b&gt;"));
}

#[test]
fn an_error_that_remains_is_shown_as_text_and_reported() {
    let nested = ["<b>", "<i>", "<u>", "<s>"].repeat(6).concat();
    let deck = try_import(
        "a.md",
        &format!("# A\n\nfine **bold**\n\n{nested}deep\n\n---\n\nb"),
    );
    let deck = deck.expect("it is a deck");
    assert!(
        deck.report
            .contains("slide 1: some markup is shown as plain text")
    );
    let (pages, _) = build(&deck);
    assert!(pages.contains("fine <strong>bold</strong>") && pages.contains("deep"));
}

#[test]
fn a_text_that_fits_no_cell_is_refused() {
    let error = try_import("a.md", &format!("## A\n\n{}", "wörd ".repeat(14_000))).err();
    assert!(error.expect("it is refused").contains("text of slide 1"));
}

#[test]
fn files_that_include_themselves_are_refused() {
    for (name, text) in [
        ("a.md", "---\nsrc: loop.md\nlayout: x\n---\n\n---\n# A"),
        ("a.qmd", "## A\n{{< include loop.md >}}"),
    ] {
        let error = try_import(name, text).err();
        assert!(error.expect("it is refused").contains("includes itself"));
    }
}

#[test]
fn a_file_without_slides_is_refused() {
    for text in ["", "---\nmarp: true\n---\n", "PK\u{3}\u{4}"] {
        assert!(try_import("a.md", text).is_err(), "{text}");
    }
}

#[test]
fn the_command_copies_images_from_above_the_deck_and_the_result_builds() {
    let folder = TempDir::new().expect("there is a temporary folder");
    fs::create_dir(folder.path().join("week")).expect("it is writable");
    fs::write(folder.path().join("ring.svg"), SVG).expect("it is writable");
    let text = "# A\n\n![](../ring.svg)\n\n---\n\n<video src=\"a.mp4\"></video>";
    fs::write(folder.path().join("week/talk.md"), text).expect("it is writable");

    let (report, errors) =
        stdout_and_stderr(&run_synod(folder.path(), &["import", "week/talk.md"]));
    assert!(
        report.contains("slide 2: the video `a.mp4` is left out"),
        "{report}{errors}"
    );
    assert!(folder.path().join("talk/content/images/ring.svg").exists());
    assert!(
        run_synod(&folder.path().join("talk"), &["build"])
            .status
            .success()
    );
}

#[test]
fn the_command_includes_text_only_from_the_repository_of_the_lecture() {
    let folder = TempDir::new().expect("there is a temporary folder");
    let path = |name: &str| folder.path().join(name);
    fs::create_dir_all(path("course/week")).expect("it is writable");
    let text = "# A\n<v-click/>\n\n<<< ../in.py\n\n<<< ../../out.py\n\n<<< a.py\n\n<<< b.py\n";
    for (name, text) in [
        ("out.py", "SECRET"),
        ("course/in.py", "shared"),
        ("course/week/.env", "SECRET"),
        ("course/week/talk.md", text),
    ] {
        fs::write(path(name), text).expect("it is writable");
    }
    #[cfg(unix)]
    for (target, link) in [
        ("../../out.py", "course/week/a.py"),
        (".env", "course/week/b.py"),
    ] {
        std::os::unix::fs::symlink(target, path(link)).expect("it is writable");
    }

    // The nearest marker counts, so one above the temporary folder has no effect.
    for (marker, is_shared) in [("course/package.json", true), ("course/week/.git", false)] {
        fs::write(path(marker), "").expect("it is writable");
        let output = run_synod(folder.path(), &["import", "course/week/talk.md"]);
        let (report, errors) = stdout_and_stderr(&output);
        assert!(
            report.contains("`../../out.py` was skipped"),
            "{report}{errors}"
        );
        let table = fs::read_to_string(path("talk/content/slides.tsv")).expect("it is written");
        assert!(!table.contains("SECRET"), "{table}");
        assert_eq!(table.contains("shared"), is_shared, "{table}");
        fs::remove_dir_all(path("talk")).expect("it is writable");
    }
}

/// Checks that `SECRET` is kept in the table but is on no page, and that `Public` is on one.
fn check_private(name: &str, text: &str) {
    let (pages, _) = build(&try_import(name, text).expect("it is a deck"));
    let table = table(name, text);
    assert!(table.contains("SECRET"), "{text}\n{table}");
    assert!(
        pages.contains("Public") && !pages.contains("SECRET"),
        "{text}\n{table}"
    );
}

fn report(name: &str, text: &str) -> String {
    try_import(name, text).expect("it is a deck").report
}

#[test]
fn a_hidden_slide_is_enough_to_detect_slidev() {
    for line in ["hide: true", "disabled: true", "hide: True"] {
        check_private("a.md", &format!("# Public\n\n---\n{line}\n---\n\nSECRET"));
        check_private(
            "a.md",
            &format!("---\n{line}\n---\nSECRET\n\n---\n\nPublic"),
        );
    }
}

#[test]
fn content_that_depends_on_metadata_is_hidden_and_reported() {
    for text in [
        "## A\n::: {.content-hidden when-meta=\"a\"}\nSECRET\n:::",
        "## A\n[SECRET]{.content-visible unless-meta=\"a\"}",
    ] {
        assert!(!table("a.qmd", text).contains("SECRET"));
        assert!(report("a.qmd", text).contains("depends on `when-meta`"));
    }
}

#[test]
fn no_slide_begins_inside_html_notes() {
    for name in ["a.md", "a.qmd"] {
        for line in ["---", "## B"] {
            let notes = format!("<aside class=\"notes\">\n\n{line}\n\nSECRET\n</aside>");
            check_private(name, &format!("## A\n\n{notes}\n\n---\n\nPublic"));
        }
    }
}

#[test]
fn quarto_hides_slides_with_any_form_of_heading() {
    for heading in [
        "## Answer (b){visibility=\"hidden\"}",
        "Answer {visibility=\"hidden\"}\n---",
        "Answer {visibility=\"hidden\"}\n===",
    ] {
        check_private("a.qmd", &format!("## Public\n\n{heading}\n\nSECRET"));
    }
}

#[test]
fn the_separator_of_notes_can_have_alternatives() {
    for pattern in [
        "^S\\w+:",
        "^(Speaker|Say):",
        "^Speaker:|^Say:",
        "^\\s*(?:[Ss]ays?):",
    ] {
        let tag = format!("<section data-markdown data-separator-notes=\"{pattern}\">");
        check_private(
            "a.html",
            &format!("{tag}\nPublic\n\nSay: SECRET\n</section>"),
        );
    }
}

#[test]
fn quarto_has_notes_in_lists_and_quotes() {
    for notes in [
        "- ::: notes\n  SECRET\n  :::",
        "> ::: notes\n> SECRET\n> :::",
    ] {
        check_private("a.qmd", &format!("## A\n\n{notes}\n\nPublic"));
    }
}

#[test]
fn an_excluded_template_of_remark_passes_nothing_on() {
    for (first, second) in [("name: a", "template: a"), ("layout: true", "")] {
        check_private(
            "a.md",
            &format!("{first}\nexclude: true\nSECRET\n---\n{second}\nPublic"),
        );
    }
}

#[test]
fn a_layout_of_remark_passes_its_background_on() {
    let text = "layout: true\nbackground-image: url(ring.svg)\n---\n# A";
    assert!(table("a.md", text).contains("images/ring.svg"));
}

#[test]
fn references_omit_what_only_notes_and_hidden_slides_cite() {
    for text in [
        "## B {visibility=\"hidden\"}\n@ab",
        "::: notes\n@ab\n:::",
        "<aside class=\"notes\">@ab</aside>",
        "[@ab says]{.notes}",
    ] {
        let table = table(
            "a.qmd",
            &format!("---\nbibliography: a.bib\n---\n## A\n\n{text}"),
        );
        assert!(
            table.contains("Ames") && !table.contains("Clocks"),
            "{table}"
        );
    }
}

#[test]
fn a_note_of_marp_can_have_a_line_like_a_directive() {
    for note in [
        "SECRET\ncolor: red",
        "footer: SECRET\nand more",
        "Ask: SECRET\nmath: hard",
    ] {
        check_private(
            "a.md",
            &format!("---\nmarp: true\n---\nPublic\n<!--\n{note}\n-->"),
        );
    }
}

#[test]
fn reveal_keeps_content_beside_sections_and_in_an_unclosed_one() {
    let text = "<section>one<section>two</section>three</section><section>four";
    let table = table("a.html", text);
    assert_eq!(
        table.split_whitespace().collect::<Vec<_>>()[2..],
        ["one", "two", "three", "four"]
    );
}

#[test]
fn an_unknown_region_of_code_is_reported() {
    let text = "# A\n<v-click/>\n\n<<< c.py#nope";
    assert!(report("a.md", text).contains("`c.py` has no region `nope`"));
}

/// `SYNOD_GARBLED=10000` tries more decks.
#[test]
fn garbled_decks_never_panic_and_always_build() {
    const PIECES: [&str; 24] = [
        "\n", "\n\n", "\t", "\"", "$", "$$", "`", "```", "[", "]", "{", "}", "<", ">", "\\", "é",
        "Ã©", "\u{4}", "&#4;", "|", "*", "\n---\n", "\n> ", "\n    - ",
    ];
    let mut state = 1_u64;
    let mut random = |limit: usize| {
        state = state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % limit.max(1)
    };
    let count = std::env::var("SYNOD_GARBLED").map_or(quick_or_full(15, 60), |it| {
        it.parse().expect("it is a number")
    });
    for round in 0..count {
        let (name, text) = DECKS[round % DECKS.len()];
        let mut letters: Vec<char> = text.chars().collect();
        for _ in 0..=random(30) {
            let start = random(letters.len());
            let end = letters.len().min(start + random(3) * random(12));
            let other = DECKS[random(DECKS.len())].1;
            let piece: String = match random(2) {
                0 => PIECES[random(PIECES.len())].to_string(),
                _ => other
                    .chars()
                    .skip(random(other.len()))
                    .take(random(60))
                    .collect(),
            };
            letters.splice(start..end, piece.chars());
        }
        let text = String::from_iter(letters);
        match std::panic::catch_unwind(|| try_import(name, &text).map(|deck| build(&deck))) {
            Ok(Ok(_)) => {}
            Ok(Err(message)) => assert!(message.starts_with("has no visible"), "{message}\n{text}"),
            Err(_) => panic!("round {round}:\n{text}"),
        }
    }
}

#[test]
fn every_spelling_hides_a_slide_or_a_cell() {
    for hidden in ["<!-- exclude: true -->", "foo: bar\nexclude: true"] {
        check_private("a.md", &format!("# Public\n---\n{hidden}\nSECRET"));
    }
    check_private("a.md", "# Public\n<!-- break -->\nexclude: true\nSECRET");
    for start in [
        "--- # why\nhide: true\n---",
        "---\nhide: yes\n---",
        "---\n{ class: a, hide: true }\n---",
        "---\n\n```yml\nhide: true\n```",
    ] {
        check_private(
            "a.md",
            &format!("---\ntheme: seriph\n---\n# Public\n\n{start}\n\nSECRET"),
        );
    }
    for cell in [
        "{r}\n#| echo: !expr params$a",
        "{r, include=params$a}",
        "{r}\n#| echo = FALSE",
        "{r, echo=-1}",
        "{python}\n# | include: False",
        "{sql}\n--| echo: false",
        "{mermaid}\n%%| include: false",
        "{r}\nknitr::opts_chunk$set(\n  fig.dim = c(1, 2),\n  echo = FALSE)\n```\n\n```{r}",
    ] {
        let text = format!("---\nexecute:\n  echo: true\n---\n## Public\n\n```{cell}\nSECRET\n```");
        check_private("a.qmd", &text);
    }
}

#[test]
fn a_custom_separator_splits_slides_or_is_reported() {
    let text = "# A\n\n---\n\n# B\n\nNotes:\n\n---v\n\n# C";
    let settings = |path: &str| {
        (path == "../reveal-md.json")
            .then(|| br#"{ "verticalSeparator": "\r?\n---v\r?\n" }"#.to_vec())
    };
    let deck = import_markdown("a.md", text.as_bytes(), &settings).expect("it has slides");
    assert!(
        deck.report.starts_with("imported 3 slides"),
        "{}",
        deck.report
    );
    assert!(report("a.md", text).contains("slide 2: `---v` may be a separator"));
}

#[test]
fn the_embeds_of_obsidian_are_imported_or_reported() {
    let deck = |text: &str| format!("---\nmarp: true\n---\n\n# A\n\n{text}");
    for (embed, expected) in [
        ("![[ring.svg]]", "images/ring.svg"),
        ("![[ring.svg|A ring]]", "![A ring](images/ring.svg"),
        (
            "![[ring.svg|A ring|300x200]]",
            "![300px: A ring](images/ring.svg",
        ),
        ("`![[ring.svg]]`", "`![[ring.svg]]`"),
    ] {
        let table = table("a.md", &deck(embed));
        assert!(table.contains(expected), "{table}");
    }
    for name in ["gone.png", "Another note"] {
        assert!(report("a.md", &deck(&format!("![[{name}]]"))).contains(name));
    }
}

#[test]
fn an_image_is_found_under_another_extension() {
    for name in ["ring", "ring.pdf"] {
        assert!(table("a.qmd", &format!("## A\n\n![B]({name})")).contains("images/ring.svg"));
    }
}

#[test]
fn too_many_slides_and_too_much_text_are_refused() {
    for (n_slides, reason) in [(2_001, "2000 slides"), (500_000, "4 MB")] {
        let error = try_import("a.md", &"# A\n\n---\n\n".repeat(n_slides)).err();
        assert!(error.is_some_and(|it| it.contains(reason)), "{reason}");
    }
}

#[test]
fn xaringan_has_classes_within_words_and_code_within_formulas() {
    let text = "# A\n\n10.super[2] H.sub[o]\n\n$$b = `r b %>% f`$$\n\n???\n";
    let table = table("a.md", text);
    assert!(table.contains("10<sup>2</sup> H<sub>o</sub>"), "{table}");
    assert!(report("a.md", text).contains("contains R code"));
}

#[test]
fn a_comment_among_the_notes_hides_a_slide_of_reveal() {
    let deck = |notes: &str| {
        format!("---\nrevealOptions: a\n---\nPublic\n\n---\n\nSECRET\n\nNote: {notes}")
    };
    for value in ["\"hidden\"", "'hidden'", "hidden"] {
        check_private(
            "a.md",
            &deck(&format!("<!-- .slide: data-visibility={value} -->")),
        );
    }
    let mention = try_import("a.md", &deck("use data-visibility=\"hidden\""));
    assert!(build(&mention.expect("it is a deck")).0.contains("SECRET"));
}

#[test]
fn a_name_that_only_contains_a_keyword_decides_nothing() {
    for (name, template, word) in [
        ("a.qmd", "---\ntitle: WORD\n---\n## A\n\n## B", "xaringan"),
        ("a.html", "<section>WORD</section>", "remark.create"),
        (
            "a.md",
            "---\ntheme: seriph\n---\n```js [WORD.js]\na < b\n```",
            "magic-move",
        ),
    ] {
        let import = |word| table(name, &template.replace("WORD", word)).replace(word, "WORD");
        assert_eq!(import(word), import("other"), "{word}");
    }
}

#[test]
fn a_background_is_a_colour_only_if_it_is_a_function() {
    let deck = |it: &str| format!("<section data-background='{it}'>A</section>");
    assert!(table("a.html", &deck("rgb.svg")).contains("(images/rgb.svg)"));
    assert!(!report("a.html", &deck("hsl(0 0% 0% / 0.5)")).contains("hsl"));
}

fn xaringan(text: &str) -> String {
    format!("---\noutput:\n  xaringan::moon_reader:\n    css: [default, my.css]\n---\n{text}")
}

#[test]
fn text_that_a_style_hides_is_moved_to_the_notes() {
    let classes = "gone inv clear tr pale paper spoiler later imported".split(' ');
    let others = [
        ".quiz[a *SECRET*]",
        ".pale[$SECRET$ .badge[b]]",
        "<b id=key>SECRET</b>",
        "<span class=pale style='color: red'>SECRET</span>",
        "<span style='color:White'>SECRET</span>",
        "<font color=white>SECRET</font>",
        ".own[SECRET]\n\n```{css, echo=FALSE}\n.own { opacity: 0 }\n```",
        ".own[SECRET]\n\n```{=html}\n<style>.own { opacity: 0 }</style>\n```",
        "$x = \\color{white}{\\text{SECRET}} + 1$",
        "$x = {\\color{#fff} \\text{SECRET}} + 1$",
        "$x = \\phantom{\\text{SECRET}} + 1$",
        "\n---\nclass: gone\n\nSECRET",
        "\n---\nclass: dark\n\n<span style='color: #23373b'>SECRET</span>",
    ];
    for text in classes
        .map(|it| format!(".{it}[SECRET]"))
        .chain(others.map(String::from))
    {
        let deck = xaringan(&format!("Public {text}"));
        check_private("a.Rmd", &deck);
        assert!(
            report("a.Rmd", &deck).contains("moved to the notes"),
            "{text}"
        );
    }
    let row =
        xaringan("a|b\n-|-\n.pale[1]|2\n\n<table><tr><th>a<th>b<tr><td class=inv>1<td>2</table>");
    assert_eq!(table("a.Rmd", &row).matches("|  | 2 |").count(), 2);
}

#[test]
fn text_that_can_be_seen_stays_on_its_slide() {
    let white = "<span style='color: white'>Public</span>";
    let remark = [
        ".badge[a] .screen[b] .gone.back[c] .tip[d] .fragment[e]",
        "class: dark\n\n.pale[a] $\\color{white}{b}$",
        "class: inverse\n\n.pale[a]",
        "$\\phantom{-0}1$",
        ".spoiler[\n```js\na\n```\n]",
        ".own[a]\n\n```css\n.own { opacity: 0 }\n```",
        "background-image: url(ring.svg)\n\n.pale[a]",
    ];
    let others = [
        (
            "a.qmd",
            format!("## A {{background-color=black}}\n\n{white}"),
        ),
        (
            "a.qmd",
            format!("---\nformat:\n  revealjs:\n    theme: dark\n---\n{white}"),
        ),
        (
            "a.md",
            format!("---\nmarp: true\nbackgroundColor: navy\n---\n{white}"),
        ),
        (
            "a.md",
            format!("---\nmarp: true\n---\n![bg](ring.svg)\n\n{white}"),
        ),
        (
            "a.html",
            format!("<link href=theme/moon.css><section>{white}</section>"),
        ),
    ];
    for (name, deck) in remark
        .map(|it| ("a.Rmd", xaringan(it)))
        .into_iter()
        .chain(others)
    {
        assert!(!report(name, &deck).contains("hidden"), "{deck}");
    }
    let scoped = "<style scoped>p { display: none }</style>\n\nSECRET\n\n---\n\nPublic";
    check_private("a.md", &format!("---\nmarp: true\n---\n{scoped}"));
}

#[test]
fn styles_with_a_meaning_arrive_or_are_reported() {
    let deck =
        xaringan(".st[a] .hi[b] .ul[c] .mono[d] .bottom[e] .bottom[f]\n\n.st[\n## g\n\nh\n]");
    let (table, report) = (table("a.Rmd", &deck), report("a.Rmd", &deck));
    for part in [
        "<del>a</del> <em>**b**</em> <u>c</u> d e f",
        "## <del>g</del>",
    ] {
        assert!(table.contains(part), "{table}");
    }
    assert!(report.contains("slide 1: the line above `e` is left out"));
    assert_eq!(report.matches("slide 1").count(), 1, "{report}");
}

#[test]
fn the_styles_and_settings_of_an_extension_are_read() {
    let deck = "---\ntitle: Public\nformat: uni-revealjs\n---\n## A\n\n[SECRET]{.key}";
    check_private("a.qmd", deck);
    assert!(table("a.qmd", deck).contains("The Chair"));
}

/// Decks that refer to the style sheet `SHEET` in every way, each with the name of its file.
fn decks_with_a_style_sheet() -> Vec<(&'static str, String)> {
    let text = "# Public\n\n<span class=gone>SECRET</span>";
    let deck =
        |name, matter: &str, html: &str| (name, format!("---\n{matter}\n---\n{text}\n\n{html}"));
    let page = |head: &str| {
        (
            "a.html",
            format!("{head}<section>Public <i class=gone>SECRET</i></section>"),
        )
    };
    vec![
        deck("a.qmd", "css: SHEET", ""),
        deck(
            "a.qmd",
            "format:\n  revealjs:\n    theme: [dark, SHEET]",
            "",
        ),
        deck(
            "a.qmd",
            "include-in-header:\n  text: <link rel=stylesheet href='SHEET'>",
            "",
        ),
        deck(
            "a.qmd",
            "title: A",
            "```{=html}\n<link rel=stylesheet href='SHEET'>\n```",
        ),
        deck(
            "a.Rmd",
            "output:\n  xaringan::moon_reader:\n    css: [default, SHEET]",
            "",
        ),
        deck("a.md", "marp: true\ntheme: SHEET", ""),
        deck("a.md", "marp: true\nstyle: |\n  @import 'SHEET';", ""),
        deck(
            "a.md",
            "marp: true",
            "<style scoped>@import url(SHEET);</style>",
        ),
        deck("a.md", "theme: seriph", "<style>@use 'SHEET' as *;</style>"),
        page("<LINK rel=stylesheet href='SHEET?v=2'>"),
        page("<style>@import 'fonts.css', 'SHEET';</style>"),
    ]
}

#[test]
fn a_style_sheet_that_cannot_be_read_is_an_error() {
    for (name, deck) in decks_with_a_style_sheet() {
        check_private(name, &deck.replace("SHEET", "my.css"));
        for sheet in [
            "x.css",
            "css/x.scss",
            "/x.css",
            ".hidden/x.css",
            "https://example.org/x",
        ] {
            let deck = deck.replace("SHEET", sheet);
            let error = try_import(name, &deck).err().unwrap_or_default();
            assert!(
                error.contains(sheet) && error.contains("save a copy"),
                "{deck}: {error}"
            );
        }
    }
    for (name, matter, cause) in [
        ("a.qmd", "format: x-revealjs", "the extension `x`"),
        ("a.qmd", "css: [x.css, y.css]", "`x.css`, `y.css`"),
        ("a.qmd", "include-in-header: x.html", "`x.html`"),
        ("a.md", "marp: true\ntheme: x", "the theme `x`"),
    ] {
        let error = try_import(name, &format!("---\n{matter}\n---\n# A")).err();
        assert!(error.is_some_and(|error| error.contains(cause)), "{matter}");
    }
}

#[test]
fn a_style_sheet_beyond_a_limit_is_an_error() {
    let read = |path: &str| match path {
        "long.css" => Some(vec![b' '; 5 << 20]),
        _ if path.ends_with(".css") => Some(format!("@import 'x{path}';").into_bytes()),
        _ => None,
    };
    for (sheet, cause) in [("long.css", "`long.css`"), ("a.css", "can import 20")] {
        let deck = format!("---\ncss: {sheet}\n---\n# A");
        let error = import_markdown("a.qmd", deck.as_bytes(), &read).err();
        assert!(error.is_some_and(|error| error.contains(cause)), "{sheet}");
    }
}

#[test]
fn fonts_and_the_sheets_of_a_program_need_not_be_read() {
    for html in [
        "<link rel=stylesheet href=dist/reveal.css><link rel=stylesheet href=dist/theme/sky.css>",
        "<link rel=stylesheet href=plugin/highlight/monokai.css>",
        "<link rel=stylesheet href='https://cdn.example/katex@0.16/dist/katex.min.css'>",
        "<style>@import url(https://fonts.googleapis.com/css2?family=Lato:wght@400;700);</style>",
        "<style>@import 'default'; @use 'sass:math'; /* @import 'x.css'; */</style>",
        "<!-- <link rel=stylesheet href=x.css> --><link rel=icon href=//example.org/x>",
        "<link rel=stylesheet media=print href=x.css>",
    ] {
        assert!(table("a.html", &format!("{html}<section>Public</section>")).contains("Public"));
    }
    for (name, matter) in [
        ("a.md", "marp: true\ntheme: gaia"),
        (
            "a.qmd",
            "format:\n  html:\n    css: x.css\n  revealjs:\n    theme: moon",
        ),
        (
            "a.Rmd",
            "output:\n  xaringan::moon_reader:\n    css: [rutgers, xaringan-themer.css]",
        ),
    ] {
        assert!(table(name, &format!("---\n{matter}\n---\n# Public")).contains("Public"));
    }
}

#[test]
fn what_bootstrap_hides_is_known_without_reading_it() {
    let link = "<link rel=stylesheet href=https://cdn.example/css/bootstrap.min.css>";
    let slide = "<section>Public <i class=d-none>SECRET</i></section>";
    check_private("a.html", &format!("{link}{slide}"));
}

#[test]
fn style_sheets_are_found_where_their_programs_look() {
    let rule = ".gone { display: none }";
    let theme = format!("/* @theme uni */ {rule}");
    for (name, matter, files) in [
        (
            "a.qmd",
            "theme: a.scss",
            [("a.scss", "@import 'b';"), ("_b.scss", rule)],
        ),
        (
            "a.qmd",
            "title: A",
            [("../_quarto.yml", "css: /b.css"), ("../b.css", rule)],
        ),
        (
            "a.Rmd",
            "title: A",
            [
                ("_output.yml", "xaringan::moon_reader:\n  css: b.css"),
                ("b.css", rule),
            ],
        ),
        (
            "a.md",
            "marp: true\ntheme: uni",
            [("theme.css", ""), ("../style.css", &theme)],
        ),
        (
            "a.md",
            "theme: seriph",
            [
                ("styles/index.ts", "import './b.css'"),
                ("styles/./b.css", rule),
            ],
        ),
    ] {
        let read = |path: &str| Some(BTreeMap::from(files).get(path)?.as_bytes().to_vec());
        let text = format!("---\n{matter}\n---\n# Public\n\n<span class=gone>SECRET</span>");
        let deck = import_markdown(name, text.as_bytes(), &read).expect(matter);
        assert!(!build(&deck).0.contains("SECRET"), "{matter}");
    }
}

#[test]
fn a_marp_theme_is_found_by_the_name_that_it_declares() {
    for (settings, text, sheet) in [
        (".marprc.yml", "themeSet: ./shared/a.css", "shared/a.css"),
        (
            ".marprc.yaml",
            "themeSet:\n  - none\n  - css/",
            "css/b/a.css",
        ),
        (".marprc", "themeSet: css/*.css", "css/a.css"),
        (".marprc", r#"{"themeSet":["none","css"]}"#, "css/a.css"),
        ("marp.config.json", r#"{"themeSet":"."}"#, "css/a.css"),
        (
            "package.json",
            r#"{"marp":{"themeSet":"css"}}"#,
            "css/a.css",
        ),
        ("package.json", "{}", "themes/default.css"),
    ] {
        let folder = TempDir::new().expect("a folder can be made");
        let deck = "---\nmarp: true\ntheme: uni\n---\n# Public\n\n<span class=gone>SECRET</span>";
        for (path, content) in [
            ("package.json", "{}"),
            (settings, text),
            (sheet, "/* @theme uni */ .gone { display: none }"),
            ("themes/a.css", "/* @theme uni-dark */"),
            ("talks/a.md", deck),
        ] {
            let path = folder.path().join(path);
            fs::create_dir_all(path.parent().expect("it has one")).expect("it can be made");
            fs::write(path, content).expect("it can be written");
        }
        let output = run_synod(folder.path(), &["import", "talks/a.md"]);
        let report = format!("{:?}", stdout_and_stderr(&output));
        assert!(
            output.status.success() && report.contains("notes"),
            "{text}: {report}"
        );
    }
}

#[test]
fn variables_have_italics_and_products_have_none() {
    let text = "---\nmarp: true\n---\n# A\n\n3*f*+1\n\n1/*n*\n\nI/*many*\n\n2*10*3\n\na*b*c";
    let imported = table("a.md", text);
    for expected in [
        "3<em>f</em>+1",
        "1/<em>n</em>",
        "I/<em>many</em>",
        r"2\*10\*3",
        r"a\*b\*c",
    ] {
        assert!(imported.contains(expected), "{imported}");
    }
}

#[test]
fn a_footer_keeps_its_words_apart() {
    for (footer, expected) in [
        (
            "<span>Systems</span><span>week 3</span>",
            "Systems · week 3",
        ),
        ("Systems<span class=right>Ada</span>", "Systems · Ada"),
        ("<span>S</span>ystems <span>Ada</span>", "Systems Ada"),
    ] {
        let text = format!("---\nmarp: true\nfooter: {footer}\n---\n# A");
        let deck = try_import("a.md", &text).expect("it is a deck");
        let settings = String::from_utf8_lossy(&deck.files["deck.toml"]);
        assert!(settings.contains(expected), "{settings}");
    }
}

#[test]
fn code_with_too_many_steps_stays_code() {
    let text = format!("# A\n\n```js {{{}1}}\na\n```", "1|".repeat(50));
    assert!(table("a.md", &text).contains("```js\na\n```"));
}

#[test]
fn an_extension_is_found_in_the_folder_of_its_owner() {
    let folder = TempDir::new().expect("a folder can be made");
    let extension = folder.path().join("_extensions/chair/uni");
    fs::create_dir_all(&extension).expect("it can be made");
    fs::write(extension.join("_extension.yml"), "title: Uni").expect("it can be written");
    fs::write(
        folder.path().join("a.qmd"),
        "---\nformat: uni-revealjs\n---\n# A",
    )
    .expect("written");
    let output = run_synod(folder.path(), &["import", "a.qmd"]);
    assert!(output.status.success(), "{:?}", stdout_and_stderr(&output));
}

#[test]
fn a_missing_file_is_named_without_its_folders() {
    for text in [
        "<video src='/home/SECRET/clip.mp4'></video>",
        "<audio><source src='C:\\Users\\SECRET\\clip.mp3'></audio>",
        "<iframe src='file:///home/SECRET/clip.html'></iframe>",
        "<img src='C:\\Users\\SECRET\\clip.png'>",
        "![](C:%5CUsers%5CSECRET%5Cclip.png)",
        "{{< video /home/SECRET/clip.mp4 >}}",
        "![[/home/SECRET/clip.mp4]]",
        "```{mermaid}\n%%| file: /home/SECRET/clip.mmd\n```",
    ] {
        let table = table("a.qmd", &format!("## A\n\n{text}"));
        assert!(
            table.contains("lip") && !table.contains("SECRET"),
            "{table}"
        );
    }
}

#[test]
fn formulas_keep_their_colours_and_numbers() {
    let deck = xaringan("$\\color{#e64173}{y} = \\textcolor{steelblue}{z} + {\\color{#123} w}$");
    assert!(table("a.Rmd", &deck).contains("$\\textcolor{#e64173}{y} = "));
    let (pages, _) = build(&try_import("a.Rmd", &deck).expect("it is a deck"));
    for colour in ["e64173", "4682b4", "112233"] {
        assert!(
            pages.to_lowercase().contains(&format!("color:#{colour}")),
            "{colour}"
        );
    }
    let align = "\\begin{align} a &= b \\tag{1} \\\\ &= c \\end{align}";
    let starred = format!("$${}$$", align.replace("align", "align*"));
    for text in [format!("$$\n{align}\n$$"), format!("$$\n`{align}`\n$$")] {
        assert!(
            table("a.Rmd", &xaringan(&text)).contains(&starred),
            "{text}"
        );
    }
    assert!(table("a.md", &format!("---\ntheme: seriph\n---\n$${align}$$")).contains(align));
    let code = table("a.Rmd", &xaringan("$$a = `r x %>% f` + b % why\n$$"));
    assert!(
        code.contains("%>% f` + b") && !code.contains("why"),
        "{code}"
    );
}

#[test]
fn a_list_of_remark_keeps_its_numbers_and_levels() {
    for (text, part) in [
        ("1. a\n$$\nx\n$$\n\n--\n1. b", "2. b"),
        ("1. a\n--\n more\n--\n1. b", "2. b"),
        ("1. a\n  - b\n    - c\n1. d", "1. a\n   - b\n     - c\n2. d"),
    ] {
        let table = table("a.Rmd", &xaringan(text));
        assert!(table.contains(part), "{table}");
    }
}

#[test]
fn only_a_cell_with_a_result_is_reported() {
    for (language, code, result) in [
        (
            "r",
            "library(a) # b\nx <- f(\n1) %>%\n g('#')\ny = 2; set.seed(1)",
            None,
        ),
        ("r", "countdown::countdown(5)", None),
        ("r", "set.seed(1)\n# draw\nplot(x)", Some("plot(x)")),
        ("r", "x <- 1\nx == 1", Some("x == 1")),
        ("r", "data", Some("data")),
        ("r", "(x <- 1)", Some("(x <- 1)")),
        ("r", "h <- hist(x)", Some("h <- hist(x)")),
        ("python", "import a\ndef f():\n\n  print(1)\nx = f()", None),
        ("python", "x = 1\nf(a=x)", Some("f(a=x)")),
    ] {
        let deck = format!("## A\n\n```{{{language}}}\n{code}\n```");
        let report = report("a.qmd", &deck);
        let named = report
            .split_once("running `")
            .and_then(|it| it.1.split('`').next());
        assert_eq!(named, result, "{code}");
        assert_eq!(
            table("a.qmd", &deck).contains("Result of code"),
            result.is_some()
        );
        assert_eq!(report.contains("timer"), code.contains("countdown"));
    }
}

#[test]
fn a_backslash_that_only_makes_room_is_not_shown() {
    let table = table("a.qmd", "## A\n\nOne\n\n\\\n\nTwo\\ words\n\n\\\n\\\n");
    assert!(table.contains("Two") && !table.contains('\\'), "{table}");
    assert!(!table.contains("&#92;"), "{table}");
}

#[test]
fn a_slide_with_too_much_text_is_refused() {
    let error = try_import("a.md", &format!("# A\n\n---\n\n{}", "word ".repeat(50_000))).err();
    assert!(error.expect("it is refused").contains("on slide 2"));
}

#[test]
#[cfg_attr(not(feature = "tools"), ignore = "takes seconds: tests/run")]
fn a_deck_that_includes_too_much_text_is_refused() {
    let text = format!("## A\n\n{}", "{{< include b.qmd >}}\n\n".repeat(9));
    let read = |path: &str| (path == "b.qmd").then(|| b"word\n".repeat(200_000));
    let error = import_markdown("a.qmd", text.as_bytes(), &read).err();
    assert!(error.is_some_and(|it| it.contains("more than 8 MB of text")));
}

#[test]
fn too_many_slides_or_style_rules_are_refused() {
    for (text, limit) in [
        ("## A\n".repeat(2_001), "2000 slides"),
        ("## A\n".repeat(40_001), "2000 slides"),
        (
            format!("A <style>{}</style>", "p b { color: red }".repeat(2_001)),
            "2000 style rules",
        ),
    ] {
        let error = try_import("a.qmd", &text).err();
        assert!(error.is_some_and(|it| it.contains(limit)), "{limit}");
    }
}

#[test]
fn xaringan_is_recognised_without_its_front_matter() {
    let deck = "---\ntitle: Public\n---\n# A\n\n???\n\nSECRET";
    check_private("a.Rmd", deck);
    assert!(report("a.Rmd", deck).contains("from remark"));

    let read = |path: &str| {
        (path == "_output.yaml").then(|| b"xaringan::moon_reader:\n  seal: false".into())
    };
    let shared = import_markdown("a.Rmd", b"# A", &read).expect("it is a deck");
    assert!(shared.report.contains("from remark"), "{}", shared.report);
}

#[test]
fn the_notes_of_remark_stay_private_in_any_deck() {
    let deck = "## Public\n\n???\n\nSECRET";
    check_private("a.qmd", deck);
    assert!(report("a.qmd", deck).contains("after `???`"));
    assert!(!report("a.qmd", "## A\n\n```\n???\n```").contains("after `???`"));
}

#[test]
fn quarto_has_the_settings_of_its_folders() {
    let read = |path: &str| match path {
        "../../_quarto.yaml" => Some(b"author: Nobody".into()),
        "../_metadata.yaml" => Some(b"author: The Chair".into()),
        _ => None,
    };
    let deck = import_markdown("a.qmd", b"---\ntitle: A\n---\n## B", &read).expect("it is a deck");
    assert!(String::from_utf8_lossy(&deck.files["slides.tsv"]).contains("The Chair"));
}

#[test]
fn macros_in_hidden_content_are_defined() {
    let deck = "::: {.content-hidden}\n$$\n\\newcommand{\\m}{x}\n\n$$\n:::\n\n## A\n\n$\\m$";
    assert!(table("a.qmd", deck).contains("$\\m$"));
    let report = report("a.qmd", deck);
    assert!(
        report.contains("1 slide") && !report.contains("formats"),
        "{report}"
    );
}

#[test]
fn a_changed_order_a_dark_background_and_a_tooltip_are_reported() {
    let step = "::: {.fragment}\nLater\n:::\n\n";
    for (text, part, is_reported) in [
        (&*format!("## A\n\n{step}Now"), "follows a step", true),
        (&format!("## A\n\n{step}{step}"), "follows a step", false),
        (
            &format!("## A\n\n{step}. . .\n\nThen"),
            "follows a step",
            false,
        ),
        (
            "## A\n\n<ul><li class=fragment>a</li></ul>\n\nNow",
            "follows a step",
            true,
        ),
        (
            "## A\n\n::: incremental\n- a\n:::\n\nNow",
            "follows a step",
            true,
        ),
        (
            "## A {background-color=navy}\n\n![a](ring.svg)",
            "dark background",
            true,
        ),
        (
            "## A {background-color=navy}\n\nWords",
            "dark background",
            false,
        ),
        (
            "## A\n\nSee ![a](ring.svg \"Joke\")",
            "the tooltip `Joke`",
            true,
        ),
    ] {
        assert_eq!(report("a.qmd", text).contains(part), is_reported, "{text}");
    }
}

#[test]
fn a_background_is_there_before_the_first_step() {
    let slide = "background-image: url(ring.svg)\nbackground-size: contain\n\n--\n\nLater";
    let table = table("a.Rmd", &xaringan(slide));
    let (first_step, _) = table.split_once(". . .").expect("it has a pause");
    assert!(first_step.contains("ring.svg"), "{table}");
}

#[test]
fn running_code_and_highlighted_formulas_of_slidev_are_reported() {
    let deck = "---\ntheme: seriph\n---\n```ts {monaco-run}\nf()\n```";
    assert!(report("a.md", deck).contains("no longer runs"));
    let deck = "---\ntheme: seriph\n---\n$$ {1|2}\na\n$$";
    assert!(report("a.md", deck).contains("no longer highlighted"));
    assert!(table("a.md", deck).contains("$$a$$"));
}

#[test]
fn the_command_finds_an_image_whose_name_differs_in_case() {
    let folder = TempDir::new().expect("there is a temporary folder");
    fs::create_dir(folder.path().join("Img")).expect("it is writable");
    fs::write(folder.path().join("Img/Ring.svg"), SVG).expect("it is writable");
    fs::write(folder.path().join("talk.md"), "# A\n\n![a](./img/ring.svg)")
        .expect("it is writable");
    run_synod(folder.path(), &["import", "talk.md"]);
    assert!(folder.path().join("talk/content/images/ring.svg").exists());
}

#[test]
fn a_figure_of_knitr_has_its_folder_description_and_caption() {
    let cell =
        "```{r fig.alt=\"A map\", fig.cap=\"Here\"}\nknitr::include_graphics(\"img/map.svg\")\n```";
    let read = |path: &str| match path {
        "img/map.svg" => Some(SVG.into()),
        "my.css" => Some(Vec::new()),
        _ => None,
    };
    let text = xaringan(&format!("{cell}\n\n---\n\n![Again](<img/map.svg>)"));
    let deck = import_markdown("a.Rmd", text.as_bytes(), &read).expect("it is a deck");
    let table = String::from_utf8_lossy(&deck.files["slides.tsv"]);
    assert!(
        table.contains("![A map](images/map.svg \"\"Here"),
        "{table}"
    );
    assert!(table.contains("![Again](images/map.svg)"), "{table}");
}

#[test]
fn tabs_and_a_lost_description_are_reported() {
    let label = "<span role=img aria-label=Rain></span>";
    assert!(report("a.Rmd", &xaringan(&format!("A {label}"))).contains("`Rain` is left out"));
    assert!(report("a.Rmd", &xaringan(".panelset[\n.panel[a]\n]")).contains("its tabs"));
    assert!(report("a.qmd", "## A\n\n::: panel-tabset\n### B\n:::").contains("its tabs"));
}

#[test]
fn xaringan_has_no_title_slide_without_its_seal() {
    let deck = "---\ntitle: Extra\noutput:\n  xaringan::moon_reader:\n    seal: false\n---\n# Own";
    assert!(!table("a.Rmd", deck).contains("Extra"));
}

#[test]
fn the_report_has_no_noise() {
    let slide = "## A<a class=anchor-link hidden>¶</a>\n\n<!-- -->\n\n<canvas></canvas>\n\n";
    let report = report("a.qmd", &slide.repeat(4));
    assert!(
        report.contains("slides 1, 2, 3, 4: the component"),
        "{report}"
    );
    assert!(
        !report.contains("comments") && !report.contains("hidden"),
        "{report}"
    );
}

#[test]
fn the_foot_of_a_table_comes_last() {
    let [head, body, foot] = ["thead", "tbody", "tfoot"]
        .map(|part| format!("<{part}><tr><td>{part}</td><td>1</td></tr></{part}>"));
    let import = |parts: String| table("a.qmd", &format!("## A\n\n<table>{parts}</table>"));
    assert_eq!(
        import(format!("{foot}{body}{head}")),
        import(format!("{head}{body}{foot}"))
    );
}

#[test]
fn text_after_a_label_of_notes_becomes_notes() {
    let text = "---\nmarp: true\n---\n# A\n\n---\n\n## B\n\nShown\n\n**Speaker notes:** Classified";
    let row = table("a.md", text);
    assert!(row.contains("\t**Speaker notes:** Classified"), "{row}");
    assert!(row.contains("Shown"), "{row}");
}

#[test]
fn what_slidev_never_shows_is_not_on_the_slide() {
    let text = "---\nlayout: center\n---\n# A\n\nShown <span v-if=\"false\">Classified</span>";
    let deck = try_import("slides.md", text).expect("it is a deck");
    let (pages, _) = build(&deck);
    assert!(pages.contains("Shown") && !pages.contains("Shown Classified"));
}
