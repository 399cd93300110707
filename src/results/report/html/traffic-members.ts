import type { ServiceResult } from '../../index.js'
import { figure, named } from '../document/html-elements.js'
import { cellBar } from '../drawing/inline-bars.js'
import { type Content, html } from '../drawing/markup.js'
import { duration } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { connectionsText, hasConnections } from '../run/connection-facts.js'

/** Of more members, the busiest and the idlest are shown. "All figures" has the others. */
const MOST_MEMBERS = 12

/** For each service with connections: the share and the load of each member, over all trials. */
export const memberFigures = (services: readonly ServiceResult[]): Content =>
  services.filter(hasConnections).map(memberFigure)

function memberFigure({ id, traffic }: ServiceResult): Content {
  if (traffic === undefined || traffic.attempts === 0 || traffic.members.length < 2) return null
  const byLoad = traffic.members.toSorted((a, b) => b.attempts - a.attempts)
  const hidden = new Set(byLoad.slice(MOST_MEMBERS / 2, -MOST_MEMBERS / 2))
  const [most, fewest] = [byLoad[0], byLoad.at(-1)!].map(({ attempts }) => percent(attempts, traffic.attempts))
  const rows = traffic.members
    .filter(member => !hidden.has(member))
    .map(member => [
      named(member.id),
      cellBar(percent(member.attempts, traffic.attempts), member.attempts, byLoad[0].attempts),
      percent(member.utilization, 1),
      member.latency === null ? 'no response' : duration(member.latency.p99),
      connectionsText(member),
    ])
  const finding =
    most === fewest
      ? html`Over all trials, each member of ${named(id)} gets ${most} of the requests`
      : html`Over all trials, ${named(byLoad[0].id)} gets ${most} of the requests, and ${named(byLoad.at(-1)!.id)} ${fewest}`
  const titles = ['member', 'share of requests', 'busy', 'p99', 'connections at the end']
  return figure({ finding, titles, rows }, null)
}
