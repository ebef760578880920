//! Tests where a verdict stands, in both players.

use serde_json::json;
use support::browser::decks::slide_url;
use support::browser::engine::Browser;

/// Links to the end of the story, and to that of a reader's run in which the replicas disagree.
const LINKS: &str = "(({ runs, views }) => {
    const { link, steps } = runs.find(({ steps, shots }) =>
      steps.length && !steps[0].beat && !views[shots.at(-1)[2]].judged[0][0]);
    const nBeats = document.querySelectorAll('#told li').length;
    return [`#beat=${nBeats}`, `#run=${link}/${steps.at(-1).end}`];
  })(JSON.parse(document.querySelector('#film').textContent))";

/// The verdict in the picture, and whether it can be seen beside the sentence, too.
const VERDICT: &str = "((judged) => [
    document.querySelector('main > figure > .stage .verdict').textContent.replace(/\\s/g, ''),
    judged.checkVisibility() && getComputedStyle(judged).clipPath === 'none',
  ])(document.querySelector('.judged'))";

/// Whether a screen reader gets it. The sentence at the end of a reader's run says the same.
const IS_SPOKEN: &str = "((judged) => judged.checkVisibility({ visibilityProperty: true }) &&
    judged.textContent === 'the replicas disagree')(document.querySelector('.judged'))";

pub async fn verdict_stands_at_its_evidence_and_only_there(browser: &mut Browser) {
    let [baked, simulated] = [browser.bank_deck_dir(), browser.player_deck_dir()];
    let [baked, simulated] = [slide_url(baked, 5), slide_url(simulated, 5)];
    browser.open(&baked).await;
    let links = browser.eval(LINKS).await;
    let [story, own] = [0, 1].map(|nth| links[nth].as_str().expect("it is a link"));

    for (width, height) in [(1366, 650), (390, 664)] {
        browser.set_viewport(width, height).await;
        for (page, link) in [&baked, &simulated]
            .into_iter()
            .flat_map(|it| [(it, story), (it, own)])
        {
            browser.open("about:blank").await;
            browser.open(&format!("{page}{link}")).await;
            browser
                .wait_for("!!document.querySelector('.has-verdict')")
                .await;

            let expected = json!(["≠thereplicasdisagree", false]);
            assert_eq!(browser.eval(VERDICT).await, expected, "{page}{link}");
            assert_eq!(browser.eval(IS_SPOKEN).await, link == story, "{page}{link}");
        }
    }
}
