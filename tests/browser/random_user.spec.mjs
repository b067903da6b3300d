// An impatient user clicks, types and navigates at random on every page. Odd seeds delay downloads.
//
//   RANDOM_USER_SEEDS=101-150 RANDOM_USER_STEPS=200 npx playwright test -c tests --project=app random_user
//
// The steps count per seed. A seed fixes the choices but not the app's timing, so a race may need --repeat-each.
import { parseSeeds } from "./random_user/random.mjs";
import { ROUTE_GROUPS } from "./random_user/routes.mjs";
import { Visit } from "./random_user/visit.mjs";
import { test } from "./support/test.mjs";

/** The default seeds visit every group of routes. */
const SEEDS = parseSeeds(process.env.RANDOM_USER_SEEDS ?? "1,3,5");
const STEPS = Number(process.env.RANDOM_USER_STEPS ?? 100);
if (!Number.isInteger(STEPS) || STEPS < 1) throw new Error("RANDOM_USER_STEPS must be a positive integer.");

const STEPS_PER_VISIT = 25;
const VISITS = Math.ceil(STEPS / STEPS_PER_VISIT);

for (const seed of SEEDS) {
  const delaysDownloads = seed % 2 === 1;
  const title = `${STEPS} random steps cause no error (seed ${seed}${delaysDownloads ? ", delayed downloads" : ""})`;
  test(title, async ({ browser, appUrl }) => {
    // Each step has its own time limit.
    test.setTimeout(0);
    for (let index = 0; index < VISITS; index += 1) {
      // The odd and the even seeds each take the groups in turn.
      const routes = ROUTE_GROUPS[(Math.floor(seed / 2) * VISITS + index) % ROUTE_GROUPS.length];
      const visit = new Visit({ appUrl, seed: `${seed} visit ${index}`, delaysDownloads });
      const problems = await visit.run(browser, routes, Math.min(STEPS_PER_VISIT, STEPS - index * STEPS_PER_VISIT));
      if (problems.length === 0) continue;
      const heading = `RANDOM_USER_SEEDS=${seed} RANDOM_USER_STEPS=${STEPS} failed in visit ${index + 1}`;
      throw new Error(
        [heading, visit.page?.url(), ...problems, "", "Steps of this visit:", ...visit.history].join("\n"),
      );
    }
  });
}
