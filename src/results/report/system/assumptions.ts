import { type Distribution, describe, mean } from '../../../base/distributions/index.js'
import { inPercent, LONGEST_DURATION } from '../../../base/units/index.js'
import type { SystemFailure, SystemFault, SystemPart, SystemView } from '../../index.js'
import { aside, named, table } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { duration, grouped } from '../format/numbers.js'
import { ofLinks, verbs } from '../run/causes.js'
import { kindOf } from './columns.js'
import { groupedBy, stemOf, sum } from './geometry.js'

const MOST_NAMED = 4

/** Parts that fail in the same ways. */
interface Family {
  readonly name: Content
  readonly parts: readonly SystemPart[]
}

/** The failure rates that a result rests on, and the faults that the file injects. */
export function assumptionsTable(system: SystemView): Content {
  const families = familiesOf(system)
  const rows = families.flatMap(({ name, parts }) =>
    system.profiles[parts[0].profile].map(failure => [name, grouped(parts.length), ...cellsOf(failure, system)]),
  )
  const sound = families.filter(({ parts }) => system.profiles[parts[0].profile].length === 0)
  const names = sound.map(({ name }, i) => [i > 0 && ', ', name])
  return [
    table({ titles: ['part', 'count', 'failure', 'MTTF', 'MTTR', 'distributions'], rows }),
    rows.length > 0 &&
      aside(
        html`MTTF is the mean time from a repair to the next failure, the ${named('mtbf')} of a scenario. MTTR contains all steps of a repair, and the boot after a crash.`,
      ),
    sound.length > 0 && aside(html`The scenario assumes that these parts never fail by themselves: ${names}.`),
    table({
      titles: ['warned part', 'failure', 'announced', 'lead', 'false alarms'],
      rows: families.flatMap(({ name, parts }) =>
        system.profiles[parts[0].profile].flatMap(one => warningRows(name, one)),
      ),
    }),
    table({
      titles: ['crew', 'people', 'begins jobs', 'response'],
      rows: (system.crews ?? []).map(({ id, count, hours, response, onCall }) => [
        named(id),
        grouped(count),
        hours ?? 'always',
        (response === undefined ? 'at once' : lengthOf(response)) +
          (onCall ? `; outside ${onCall.hours}, ${lengthOf(onCall.response)}` : ''),
      ]),
    }),
    table({
      titles: ['spares of', 'in stock', 'delivery'],
      rows: (system.spares ?? []).map(({ id, count, restock }) => [named(id), grouped(count), lengthOf(restock)]),
    }),
    table({
      titles: ['injected fault', 'effect', 'when', 'lasts'],
      rows: system.faults.map(fault => faultCells(fault, system)),
    }),
    table({
      titles: ['requests', 'retries', 'back-off', 'retry budget'],
      rows: (system.retries ?? []).map(({ id, most, waits, budget }) => [named(id), grouped(most), waits, budget]),
    }),
  ]
}

const list = (names: readonly string[]): Content =>
  names.length > MOST_NAMED
    ? html`${named(names[0])} … ${named(names.at(-1)!)}`
    : names.map((name, i) => [i > 0 && ', ', named(name)])

function familiesOf({ domains, nodes }: SystemView): Family[] {
  const ofGroups = (all: readonly (SystemPart & { readonly group: string })[], noun: string): Family[] => {
    const sizes = new Map(groupedBy(all, part => part.group).map(some => [some[0].group, some.length]))
    return groupedBy(all, part => `${part.profile} ${stemOf(part.group)}`).map(parts => {
      // A member with failures of its own is named itself.
      const names = groupedBy(parts, part => part.group).flatMap(some =>
        some.length === sizes.get(some[0].group) ? [some[0].group] : some.map(({ id }) => id),
      )
      return { parts, name: [noun, list(names)] }
    })
  }
  return [
    ...groupedBy(domains, domain => `${domain.profile} ${kindOf(domain)}`).map(parts => ({
      parts,
      name: html`${kindOf(parts[0])} ${list(parts.map(({ id }) => id))}`,
    })),
    ...ofGroups(nodes, ''),
    ...ofGroups(
      nodes.flatMap(({ pods }) => pods),
      'pods of ',
    ),
  ]
}

const meanText = (us: number): string => (us < LONGEST_DURATION ? duration(us) : 'infinite')

const lengthOf = (distribution: Distribution): string =>
  distribution.kind === 'constant' || (distribution.kind === 'exponential' && mean(distribution) >= LONGEST_DURATION)
    ? meanText(mean(distribution))
    : describe(distribution)

function waitsOf({ crew, spares }: Pick<SystemFailure, 'crew' | 'spares'>, system: SystemView): Content {
  return [
    spares !== undefined && html`<div>+ wait for a spare</div>`,
    crew !== undefined && html`<div>+ wait for ${named(system.crews![crew].id)}</div>`,
  ]
}

/** The mean has a column of its own. */
const shapeOf = (distribution: Distribution): string =>
  distribution.kind === 'exponential' || distribution.kind === 'constant' ? distribution.kind : describe(distribution)

function cellsOf({ name, effect, amount, lifetime, repair, ...needs }: SystemFailure, system: SystemView): Content[] {
  const steps =
    repair.length === 1 && repair[0].text === undefined
      ? [`repair: ${shapeOf(repair[0].law)}`]
      : repair.map(({ step, law: distribution, text }) => `${step}: ${text ?? describe(distribution)}`)
  const lines = [`time to failure: ${shapeOf(lifetime)}`, ...steps]
  const isUsual = repair.length === 1 && [lifetime, repair[0].law].every(({ kind }) => kind === 'exponential')
  return [
    html`${`${verbs[effect][0]} ${amount}`.trim()}${name.replace('/', '-') !== effect && html` (${named(name)})`}`,
    meanText(mean(lifetime)),
    [meanText(sum(repair.map(({ law: distribution }) => mean(distribution)))), waitsOf(needs, system)],
    isUsual ? 'exponential' : lines.map(line => html`<div>${line}</div>`),
  ]
}

function warningRows(part: Content, { name, warning }: SystemFailure): Content[][] {
  if (warning === undefined) return []
  const { share, lead, falseEvery } = warning
  const alarms = falseEvery === undefined ? 'none' : `every ${duration(falseEvery)} on average`
  const ahead = lead.kind === 'constant' ? duration(lead.value) : describe(lead)
  return [[part, named(name), `${inPercent(share)}%`, ahead, alarms]]
}

function effectOf(
  { effect, amount, nodes, domains, leaderOf, sides, isOneWay, service, hits }: SystemFault,
  system: SystemView,
): Content {
  const counting = (names: readonly string[]): Content => [
    list(names),
    names.length > MOST_NAMED && ` (${grouped(names.length)} nodes)`,
  ]
  if (service !== undefined)
    return [named(service), effect === 'erase' ? ` ${verbs[effect][0]}` : ` fails ${amount} of its requests`]
  if (effect in ofLinks) {
    const links = sides.map((side, i) => [i > 0 && (isOneWay ? ' → ' : ' ↔ '), counting(side)])
    return [`${ofLinks[effect]} ${amount}`.trim(), ': ', links]
  }
  if (hits !== undefined) {
    const isOne = !('count' in hits) || hits.count === 1
    const does = ` ${verbs[effect][Number(!isOne)]} ${amount}`.trimEnd()
    return 'count' in hits
      ? [`any ${grouped(hits.count)} of `, counting(nodes), does]
      : ['each of ', counting(nodes), `${does} with probability ${inPercent(hits.probability)}%`]
  }
  const domain = system.domains.find(({ id }) => id === domains[0])
  const victim = domain
    ? [`${kindOf(domain)} `, named(domain.id)]
    : leaderOf === null
      ? counting(nodes)
      : ['the leader of ', named(leaderOf)]
  return [victim, ` ${verbs[effect][Number(nodes.length > 1)]} ${amount}`.trimEnd()]
}

function faultCells(fault: SystemFault, system: SystemView): Content[] {
  const { id, when, recurs, hours, planned, duration: lasts } = fault
  const timesOf = (times: readonly number[]): string =>
    times.length > MOST_NAMED
      ? `${grouped(times.length)} times, from ${duration(times[0])} to ${duration(times.at(-1)!)}`
      : `at ${times.map(at => duration(at)).join(', ')}`
  return [
    [named(id), planned === true && ' (planned)'],
    [effectOf(fault, system), fault.probability !== undefined && `, in ${inPercent(fault.probability)}% of cases`],
    [
      'kind' in when ? `repeatedly, after ${lengthOf(when)}` : timesOf(recurs?.first ?? when),
      recurs !== undefined && `, and then every ${duration(recurs.every)}`,
      hours !== undefined && `, only ${hours}`,
      fault.noticed !== undefined && `; that is when it is noticed, ${lengthOf(fault.noticed)} after the damage`,
    ],
    [
      fault.repair?.map(
        ({ step, law: distribution, text }) => html`<div>${step}: ${text ?? lengthOf(distribution)}</div>`,
      ) ?? (lasts === null ? '' : lengthOf(lasts)),
      waitsOf(fault, system),
    ],
  ]
}
