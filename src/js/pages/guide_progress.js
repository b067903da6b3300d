// Notes that the guide was read, so that Learn continues after the lessons that repeat it.

const READ_KEY = "conclave.guide-read";
/** Session storage keeps the sections seen so far, for a reader who follows a link and comes back. */
const SECTIONS_KEY = "conclave.guide-sections";
/** Sampling misses the sections that a jump passes over. */
const SAMPLE_INTERVAL_MS = 100;
const MIN_SHARE_OF_SECTIONS = 0.5;

/**
 * The guide counts as read when its end is in view, and enough of its sections have been in the middle of the window.
 *
 * @param {Element} article
 */
export function trackReading(article) {
  const headings = [...article.querySelectorAll("h2")];
  const top = (/** @type {Element} */ element) => element.getBoundingClientRect().top;
  let timer = 0;
  const sample = () => {
    timer = 0;
    const section = headings.findLastIndex((heading) => top(heading) < innerHeight / 2);
    if (section < 0) return;
    const isAtEnd = top(article.lastElementChild ?? article) < innerHeight;
    try {
      const seen = new Set(sessionStorage.getItem(SECTIONS_KEY)?.split(" ")).add(String(section));
      sessionStorage.setItem(SECTIONS_KEY, [...seen].join(" "));
      if (isAtEnd && seen.size >= headings.length * MIN_SHARE_OF_SECTIONS) localStorage.setItem(READ_KEY, "1");
    } catch {
      // Storage is blocked or full, so Learn starts with its first lesson.
    }
  };
  addEventListener("scroll", () => (timer ||= window.setTimeout(sample, SAMPLE_INTERVAL_MS)));
}
