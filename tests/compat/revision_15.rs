//! Links from engine revision 15, for the presets that the next revision corrected.

#[test]
fn links_keep_their_leaders_writes_and_messages() {
    crate::cli::replay_all("revision-15-links");
}
