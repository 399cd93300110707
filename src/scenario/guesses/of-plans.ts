/** What people write for targets, faults and people on call before they have read the manual. */
import { flowOf } from '../text/print-tree.js'
import {
  amountIn,
  type Guess,
  isNameIn,
  keysOf,
  type Lines,
  mainService,
  sectionOf,
  shareOr,
  type Written,
} from './guess.js'
import { domainIn } from './of-machines.js'
import { durationIn } from './of-times.js'

const targetOf = (service: string, share: string): string => `availability(${service}) >= ${shareOr(share, '99.9%')}`

/** `99.9%`, or `{ shop: 99.9% }`. */
function targetsIn({ root, tree, text }: Written): string | null {
  if (tree.kind === 'list') return null
  if (tree.kind === 'scalar') {
    const share = /^([\d.]+%)(?: (?:per month|a month|monthly))?$/.exec(text)?.[1]
    return share === undefined ? null : targetOf(mainService(root), share)
  }
  const serviceIn = (key: string): string =>
    key === 'availability' ? mainService(root) : key.replace(/^availability\((.*)\)$/, '$1')
  const isShare = tree.entries.length > 0 && tree.entries.every(({ value }) => /^[\d.]+%$/.test(flowOf(value)))
  return isShare ? tree.entries.map(({ key, value }) => targetOf(serviceIn(key), flowOf(value))).join(', ') : null
}

const isService = ({ root, text }: Written): boolean => isNameIn(root, 'services', text)

const IN_EACH_MONTH =
  'a target is judged over all simulated time; to judge each month, add `months-broken` to a target on the availability'

const PER_YEAR = { day: 365, week: 52, month: 12, quarter: 4, year: 1 }

/** A target in the words of a contract: `= 99.9%`, `>= 3 nines`, `<= 43m/month`. */
function inOtherWords(text: string): string | null {
  const [, service, nines] = /^availability\(([\w.-]+)\) *>?=? *([\d.]+) nines$/.exec(text) ?? []
  if (nines !== undefined) return `nines(${service}) >= ${nines}`
  const limit = /^(downtime\([\w.-]+\) *<=? *)([\d.]+) ?([a-z]+) *(?:\/|per |a ) *(day|week|month|quarter|year)$/.exec(
    text,
  )
  if (limit === null) return null
  const [, start, amount, unit, period] = limit
  return `${start}${Number((Number(amount) * PER_YEAR[period as keyof typeof PER_YEAR]).toPrecision(6))}${unit}`
}

const WEEKDAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']

/** `0 2 * * 0`, if it is one time of the day on days of the week. */
function cronLines({ path: [section], owner, text }: Written): Lines {
  const [, minute, hour, days] = /^(\d\d?) (\d\d?) \* \* (\*|[0-7](?:-[0-7])?)$/.exec(text) ?? []
  if (days === undefined) return { instead: 'at: Mon-Fri 02:00', note: 'with your own days and time' }
  const named = days === '*' ? 'daily' : days.replace(/\d/g, day => WEEKDAYS[Number(day)])
  const instead = `at: ${named} ${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`
  // One day alone would not recur.
  return /^\d$/.test(days) ? { add: `${section}: { ${owner}: { ${instead}, every: 1w } }` } : { instead }
}

/** The service of `leader of db`, `primary(db)` or `{ leader-of: db }`. */
function leaderIn({ root, value }: Written): string | null {
  const [, name] = /^\W*(?:leader|primary)(?:[ -]of)?\W+([\w.-]+)\W*$/.exec(value) ?? []
  return isNameIn(root, 'services', name) ? name : null
}

export const ofPlans: readonly Guess[] = [
  [
    /^(expect|slos?|sla|targets?)$/,
    written => {
      const targets = targetsIn(written)
      if (targets === null) return null
      return { instead: `expect: [${targets}]`, ...(/month/.test(written.text) && { note: IN_EACH_MONTH }) }
    },
  ],
  [
    /^expect -$/,
    written => {
      const [, subject, share] =
        /^(?:uptime\(|availability\()?([\w.-]+?)(?:\.availability|\))? *(?:>=?|==?) *([\d.]+%)$/.exec(written.text) ??
        []
      const service = /^(availability|uptime)$/.test(subject) ? mainService(written.root) : subject
      const target = share === undefined ? (inOtherWords(written.text) ?? targetsIn(written)) : targetOf(service, share)
      if (target === null || target === written.text || target.includes(',')) return null
      return { instead: target, ...(/month/.test(written.text) && { note: IN_EACH_MONTH }) }
    },
  ],
  [/^expect - (window|period|per|over|interval|timeframe|monthly)$/, () => ({ note: IN_EACH_MONTH })],
  [
    /^expect - (hours|during|business-hours)$/,
    ({ value }) => ({ note: `hours belong to the service, so give it \`hours: ${value}\`` }),
  ],
  [/^(duration|period|simulate)$/, ({ value }) => ({ instead: `horizon: ${value}` })],
  [
    /^(on-?call)$/,
    ({ tree, value }) =>
      tree.kind === 'map'
        ? { add: `crews: { on-call: ${value} }`, note: 'then name it in a repair: `crew: on-call`' }
        : null,
  ],
  [
    /^(releases?|deploys?|maintenance)$/,
    ({ root, key }) => {
      const when =
        key === 'maintenance'
          ? 'at: Sun 02:00, every: 1w, for: 1h, planned: true'
          : 'at: Tue 10:00, every: 1w, probability: 5%, for: 30m'
      return {
        add: `faults: { ${key}: { ${when}, errors: { service: ${mainService(root)}, share: 100% } } }`,
        note: 'with your own figures; for one member at a time, write a `restart` under `operations`',
      }
    },
  ],
  [/^(faults|operations) \S+ (cron|schedule)$/, cronLines],
  [
    /^faults \S+ (rate|frequency)$/,
    ({ text }) => (durationIn(text) === undefined ? null : { instead: `mtbf: ${durationIn(text)}` }),
  ],
  [
    /^operations \S+ (rollout|deploy|deployment|release)$/,
    ({ root, tree, value }) => {
      const name = tree.kind === 'map' && tree.entries.length === 1 ? flowOf(tree.entries[0].value) : value
      const isSet = ['deployments', 'stateful-sets'].some(kind =>
        isNameIn(sectionOf(root, 'kubernetes') ?? root, kind, name),
      )
      return isSet ? { instead: `rollout: ${name}` } : null
    },
  ],
  [
    /^operations \S+ (drain|upgrade)$/,
    ({ root, text, parent }) =>
      isNameIn(root, 'nodes', text) && keysOf(root).includes('kubernetes') && !keysOf(parent).includes('service')
        ? { instead: `drain-nodes: { nodes: ${text} }` }
        : null,
  ],
  [
    /^operations \S+ (restart|rolling-restart)$/,
    written =>
      isService(written)
        ? { add: `operations: { ${written.owner}: { service: ${written.value}, restart: { at-once: 1 } } }` }
        : null,
  ],
  [/^workload \S+ (rps|qps)$/, ({ text }) => ({ instead: `arrivals: ${amountIn(text)}/s` })],
  [/^workload \S+ service$/, written => (isService(written) ? { instead: `to: ${written.value}` } : null)],
  [
    /^faults \S+ (crash|down|outage|service|errors|target|affects|on)$/,
    written => {
      const { root, key, tree, text, value } = written
      const leader = leaderIn(written)
      const domain = domainIn(written)
      if (leader !== null) return { instead: `crash-leader: ${leader}` }
      if (domain !== null) return { instead: `power: ${domain}` }
      if (key === 'errors' && `${keysOf(tree)}` === 'service')
        return { instead: `errors: ${value.slice(0, -2)}, share: 100% }` }
      if (isService(written)) return { instead: `errors: { service: ${value}, share: 100% }` }
      if (key === 'errors')
        return /%$/.test(text) ? { instead: `errors: { service: ${mainService(root)}, share: ${text} }` } : null
      return key !== 'crash' && key !== 'service' ? { instead: `crash: ${value}` } : null
    },
  ],
]
