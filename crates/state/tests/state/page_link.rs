//! Share says what a page's link leaves out.

use conclave_state::page_link::{Omission, omission};

#[test]
fn a_link_omits_whatever_is_only_in_the_browser() {
    for (url, expected) in [
        ("#/logs", Some(Omission::Report)),
        ("#/learn/scenes", Some(Omission::Scenes)),
        ("#/learn/scenes/2", Some(Omission::Scenes)),
        ("#/learn/scenes/handout", Some(Omission::Scenes)),
        ("#/learn/scenes/handout?e=abc", None),
        ("#/learn/grade", Some(Omission::Work)),
        ("#/learn/exercises/split-vote", Some(Omission::Work)),
        ("#/learn/exercises/split-vote?answer=abc", None),
        ("#/learn/interview/mock/fail-over", Some(Omission::Work)),
        ("#/learn/interview/mock/fail-over?part=scorecard", None),
        ("#/lab/trade-off?limit=100", None),
        ("#/search?q=quorum", None),
    ] {
        assert_eq!(omission(url), expected, "{url}");
    }
}
