// Waits for the first Raft leader on the Play page.

/** Resolves once the headline names a leader and a follower has heard from it, or the run is paused with a leader. */
export const leads = (page) =>
  page.waitForFunction(() => {
    const headline = document.querySelector(".headline")?.textContent ?? "";
    if (/ is the leader in term \d+The (followers are|only follower is) /.test(headline)) return true;
    const isPaused = document.querySelector('[data-act="Play"]')?.getAttribute("aria-label") === "Play";
    return / is the leader in term \d+.* of \d+ votes/.test(headline) && (isPaused || document.querySelector(".msg:not(.gone) .reply") !== null);
  });
