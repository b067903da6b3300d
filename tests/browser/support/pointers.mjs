// A mouse and a finger with the same methods. Points are in viewport pixels.
const STEPS = 4;

export const offset = ({ x, y }, dx, dy) => ({ x: x + dx, y: y + dy });
export const between = (a, b, fraction = 0.5) => offset(a, (b.x - a.x) * fraction, (b.y - a.y) * fraction);

function pointer({ tap, press, move, release }) {
  /** Moves from `from` to `to` without releasing. */
  const hold = async (from, to) => {
    await press(from);
    for (let step = 1; step <= STEPS; step += 1) await move(between(from, to, step / STEPS));
  };
  return { tap, hold, release, drag: (from, to) => hold(from, to).then(release) };
}

export function mouse(page) {
  return pointer({
    tap: ({ x, y }) => page.mouse.click(x, y),
    press: ({ x, y }) => page.mouse.move(x, y).then(() => page.mouse.down()),
    move: ({ x, y }) => page.mouse.move(x, y),
    release: () => page.mouse.up(),
  });
}

export async function finger(page) {
  const session = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
  return pointer({
    tap: ({ x, y }) => page.touchscreen.tap(x, y),
    press: (point) => touch("touchStart", point),
    move: (point) => touch("touchMove", point),
    release: () => touch("touchEnd"),
  });
}
