//! Links from earlier engine revisions, for the presets that the next revision changed.

#[test]
fn links_keep_their_leaders_writes_and_messages() {
    crate::cli::replay_all("revision-15-links");
}

#[test]
fn patroni_still_refuses_the_requests_in_an_old_link() {
    crate::cli::replay_all("revision-17-links");
}
