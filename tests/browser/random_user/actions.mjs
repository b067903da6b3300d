// What the random user does. Each action takes the `Visit`, and none waits for the app to respond.
import { VIEWPORTS } from "../support/screens.mjs";
import { chooseOption, findControl, traverseHistory } from "./in_page.mjs";
import { ROUTE_GROUPS } from "./routes.mjs";

const FIELDS = "input, textarea, .cm-scroller";
const CONTROLS = `button, a[href], summary, select, [role=tab], [role=radio], ${FIELDS}`;
const PAGE_CONTROLS = `:is(${CONTROLS}):not(.site-header *, a:not([href^="#"])), .menu-item`;
const NODES = "svg [role=button]";
const KEYS = [
  ..."kpctwrhkpw12345[]leagbdj?oyyqsufx/",
  ..."Space Space Enter Tab Home End ArrowLeft ArrowRight ArrowDown Shift+ArrowLeft Shift+ArrowRight".split(" "),
];
const NUMBERS = ["0", "1", "3", "25", "-1", "1,5", "999999", "150ms", "2s"];
const TEXTS = [...NUMBERS, "", " ", "Größe 日本語", "split brain", "algorithm: bully\nnodes: 3", "word ".repeat(30)];

function find({ page, random }, selector) {
  return page.evaluate(findControl, { selector, fraction: random.fraction(), optionFraction: random.fraction() });
}

function press({ page, random, log }, keys) {
  const key = random.pick(keys);
  log(`press ${key}`);
  return page.keyboard.press(key);
}

async function type(visit) {
  const text = visit.random.pick(TEXTS);
  if (visit.random.chance(0.7)) await press(visit, ["ControlOrMeta+a"]);
  visit.log(`type ${JSON.stringify(text)}`);
  await visit.page.keyboard.insertText(text);
  await press(visit, ["Enter", "Tab", "Control+Enter", "Backspace"]);
}

async function click(visit, selector, options) {
  const control = (await find(visit, selector)) ?? (await find(visit, CONTROLS));
  if (!control) return escape(visit);
  if (control.option) {
    visit.log(`choose "${control.option.text}" in ${control.name}`);
    return visit.page.evaluate(chooseOption, control);
  }
  visit.log(`click ${control.name} ${JSON.stringify(options) ?? ""}`);
  await visit.page.mouse.click(control.x, control.y, options);
  if (control.takesText) await type(visit);
}

/** Drags a node in any direction, and sometimes presses a key before the drop. */
async function dragNode(visit) {
  const { page, random, log } = visit;
  const node = await find(visit, NODES);
  if (!node) return click(visit, PAGE_CONTROLS);
  const [dx, dy] = [random.below(600) - 300, random.below(400) - 200];
  log(`drag ${node.name} by ${dx}, ${dy}`);
  await page.mouse.move(node.x, node.y);
  await page.mouse.down();
  await page.mouse.move(node.x + dx, node.y + dy);
  if (random.below(3) === 0) await press(visit, KEYS);
  await page.mouse.up();
}

async function drag(visit) {
  const { page, random, log } = visit;
  const control = await find(visit, "[type=range], [role=slider], canvas, .stage");
  if (!control) return click(visit, PAGE_CONTROLS);
  const [from, to] = [random.below(100), random.below(100)];
  log(`drag on ${control.name} from ${from}% to ${to}%`);
  await page.mouse.move(control.left + (from / 100) * control.width, control.y);
  await page.mouse.down();
  await page.mouse.move(control.left + (to / 100) * control.width, control.y);
  await page.mouse.up();
}

function resize({ page, random, log }) {
  const name = random.pick(Object.keys(VIEWPORTS));
  log(`resize to ${name}`);
  return page.setViewportSize(VIEWPORTS[name]);
}

function changePage({ page, random, log, home }) {
  const route = random.pick(random.pick(ROUTE_GROUPS));
  log(`go to ${route || "the start page"}`);
  // `page.goto` fails if another navigation interrupts it.
  return page.evaluate((url) => location.assign(url), home + route);
}

function traverse({ page, log }, direction) {
  log(`go ${direction}`);
  return page.evaluate(traverseHistory, direction);
}

function reload({ page, log }) {
  log("reload");
  return page.evaluate(() => location.reload());
}

const escape = (visit) => press(visit, ["Escape"]);
const back = (visit) => traverse(visit, "back");
const forward = (visit) => traverse(visit, "forward");
const weighted = (entries) => entries.flatMap(([weight, action]) => Array(weight).fill(action));

/** The ways to leave what is on the screen. */
export const EXITS = weighted([
  [6, escape],
  [4, changePage],
  [3, back],
  [2, forward],
  [1, reload],
]);

export const ACTIONS = weighted([
  [34, (visit) => click(visit, PAGE_CONTROLS)],
  [10, (visit) => click(visit, CONTROLS)],
  [6, (visit) => click(visit, ".btn.primary")],
  [4, (visit) => click(visit, FIELDS)],
  [3, (visit) => click(visit, "button", { clickCount: 2 })],
  [3, (visit) => click(visit, NODES)],
  [2, (visit) => click(visit, NODES, { button: "right" })],
  [17, (visit) => press(visit, KEYS)],
  [4, (visit) => press(visit, ["Control+z", "Control+z", "Control+Shift+z"])],
  [3, drag],
  [3, dragNode],
  [1, resize],
]).concat(EXITS);
