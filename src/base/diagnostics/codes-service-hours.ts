import { type CodePage, errorPage, notePage, warningPage } from './page.js'

const shop = (keys: string): string => `services:\n  shop: { on: web${keys} }`
const byDay = shop(', hours: Mon-Fri 07:00-19:00')
const users = 'workload:\n  users: { to: shop, arrivals: { poisson: 1/m } }'

export const serviceHoursPages: readonly CodePage[] = [
  errorPage(
    'S286',
    'service hours that cannot count',
    'The hours of an SLO stand in `hours` of its service, and hold for all its targets on time and outages. A trial begins on Monday 00:00 UTC, or on the start date, and must contain some of them.',
    `${shop('')}\nexpect:\n  - availability(shop) >= 99.9% during Mon-Fri 07:00-19:00`,
    `${byDay}\nexpect:\n  - availability(shop) >= 99.9%`,
  ),
  notePage(
    'R534',
    'remark',
    'requests count at all hours',
    'The `hours` of a service limit its own availability, downtime and outages. Requests arrive as their workload says, and each one counts. To have them only by day, give the workload `arrivals` with a daily or weekly profile.',
    `horizon: 8h\n${byDay}\n${users}`,
    `horizon: 8h\n${shop('')}\n${users}`,
  ),
  warningPage(
    'R535',
    'remark',
    'variants that count different hours',
    'Each variant is judged within its own `hours`. A report states an availability as downtime in a month, and takes the month of the first variant for all. `--by "downtime(shop)"` compares the downtime that each one counts.',
  ),
]
