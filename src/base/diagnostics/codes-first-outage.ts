import { type CodePage, errorPage, warningPage } from './page.js'

const shop = 'services: { shop: { on: web } }'

/** S285 and S360: targets on the first outage. */
export const firstOutagePages: readonly CodePage[] = [
  errorPage(
    'S285',
    'a period or an outage length that is no time',
    '`first-outage(shop, 1m)` counts only outages of at least a minute. `reliability(shop, 5w)` is the chance of five weeks without an outage, and `reliability(shop, 5w, 1m)` has both. Each needs its unit, and a period must be above zero.',
    `${shop}\nexpect: ["reliability(shop, 5) >= 90%"]`,
    `${shop}\nexpect: ["reliability(shop, 5w) >= 90%"]`,
  ),
  warningPage(
    'S360',
    'doubt',
    'trials that are shorter than the period of a reliability',
    'A trial shows whether its own time passes without an outage. For a longer period it gives only an upper bound. The period is a year unless the target names one.',
    `horizon: 30d\n${shop}\nexpect: [reliability(shop) >= 90%]`,
    `horizon: 1y\n${shop}\nexpect: [reliability(shop) >= 90%]`,
  ),
]
