// The searchable passages of the system designs, study plans, coding tasks, teaching material and overview pages.

/**
 * @typedef {import("../../src/js/site_search/ranking.js").Passage} Passage
 * @typedef {import("./learn-passages.mjs").Card} Card
 * @typedef {import("./reference-passages.mjs").Messages} Messages
 * @typedef {Record<"choose" | "question" | "short" | "aloud" | "draw" | "fault", string> & {
 *   listen: string[],
 *   review?: { q: string }[],
 *   options: { label: string, steps: { caption: string }[] }[],
 *   follow_ups: import("./learn-passages.mjs").QuestionAndAnswer[],
 * }} Part
 */

/** The URL of each page that has no content file, and the messages with its title and description. */
const OVERVIEWS = [
  ["#/learn", "learn-title", "learn-intro"],
  ["#/learn/practice", "learn-practice", "learn-practice-about"],
  ["#/learn/review", "review-title", "trainer-intro"],
  ["#/learn/trainer", "trainer-title", "trainer-about"],
  ["#/learn/interview", "learn-interview-prep", "learn-interview-prep-about"],
  ["#/learn/sheet", "cheat-sheet-title", "learn-cheat-sheet-about"],
  ["#/learn/wild", "learn-real-systems", "learn-real-systems-about"],
  ["#/learn/exercises", "exercise-list-title", "exercise-list-about"],
  ["#/learn/teachers", "teachers-title", "teachers-intro"],
  ["#/learn/scenes", "scenes-title", "scenes-intro"],
];

/** The same for sections of those pages. */
const SECTIONS = [
  ["#/learn", "path-title", "path-about"],
  ["#/learn/teachers", "homework-title", "teachers-homework-about"],
  ["#/learn/teachers", "log-question-title", "teachers-log-question-about"],
];

/**
 * @param {import("./learn-passages.mjs").ReadContent} read
 * @param {Messages} messages
 * @returns {Passage[]}
 */
export function coursePassages(read, { ids, text }) {
  /** @type {{ mocks: Card[], plans: Card[] }} */
  const { mocks, plans } = read("interview/index");
  /** @type {(url: string, heading: string, text: string) => Passage} */
  const page = (url, heading, text) => ({ kind: "page", page: "", heading, text, url });
  const tasks = ids.map((id) => /^task-([a-z]+)(\d+)-title$/.exec(id)).filter((match) => match !== null);
  return [
    ...mocks.flatMap(({ id }) => designPassages(read(`designs/${id}`), text("nav-scorecard"))),
    ...plans.map(({ id, title, about }) => page(`#/learn/interview/plan/${id}`, title, about)),
    ...[...OVERVIEWS, ...SECTIONS].map(([url, title, about]) => page(url, text(title), text(about))),
    // A task's hints and explanation would give away its solution.
    ...tasks.map(([title, type, number]) => ({
      kind: "coding_task",
      page: "",
      heading: text(title),
      text: text(`task-${type}${number}-instructions`),
      url: `#/play/custom?task=${type}-${number}`,
    })),
    ...lecturePassages(read("lessons/lecture")),
  ];
}

/**
 * @param {Card & { parts: Part[], recap: string[] }} design
 * @param {string} scorecardHeading
 * @returns {Passage[]}
 */
function designPassages({ id, title, about, parts, recap }, scorecardHeading) {
  const start = `#/learn/interview/mock/${id}`;
  /** @type {(part: Part, index: number) => Passage[]} */
  const partPassages = (part, index) => {
    const { choose, question, short, aloud, draw, fault, listen, review = [], options, follow_ups } = part;
    const place = { page: title, url: `${start}?part=${index + 1}` };
    const quoted = { ...place, quote: /** @type {const} */ ("heading") };
    const unquoted = [choose, draw, fault, ...listen, ...review.map(({ q }) => q)].join("\n");
    return [
      { ...place, kind: "design", heading: question, text: `${short}\n${aloud}`, unquoted, quote: "text" },
      ...follow_ups.map(({ q, a }) => ({ ...quoted, kind: "follow_up", heading: q, text: a })),
      ...options.map(({ label, steps }) => ({
        ...place,
        kind: "design",
        heading: label,
        // A caption with a placeholder is complete only once the run has played.
        text: [fault, ...steps.map(({ caption }) => caption).filter((caption) => !caption.includes("{"))].join("\n"),
        isDetail: true,
      })),
    ];
  };
  return [
    { kind: "design", page: "", heading: title, text: [about, ...recap].join("\n"), url: start },
    ...parts.flatMap(partPassages),
    { kind: "design", page: "", heading: `${scorecardHeading}: ${title}`, text: about, url: `${start}?part=scorecard` },
  ];
}

/**
 * @param {{ title: string, audience: string, goals: string[], parts: { slides: Record<string, string>[] }[] }} lecture
 * @returns {Passage[]}
 */
function lecturePassages({ title, audience, goals, parts }) {
  const place = { kind: "teacher_notes", url: "#/learn/teachers/lecture" };
  /** @type {(slide: Record<string, string>) => Passage} */
  const slidePassage = ({ title: heading, notes, question, answer }) => ({
    ...place,
    page: title,
    heading,
    text: [notes, question, answer].join("\n"),
    isDetail: true,
    quote: "text",
  });
  return [
    { ...place, page: "", heading: title, text: [audience, ...goals].join("\n") },
    ...parts.flatMap(({ slides }) => slides.map(slidePassage)),
  ];
}
