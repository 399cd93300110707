import * as fc from 'fast-check'
import { SaxesParser } from 'saxes'
import { describe, expect, it } from 'vitest'
import { causesByFormula, systemOf } from '../../../src/app/library/system/index.js'
import type { SystemView } from '../../../src/results/index.js'
import { html } from '../../../src/results/report/drawing/markup.js'
import {
  assumptionsTable,
  measuredShares,
  renderSystemMermaid,
  renderSystemSvg,
  solvedShares,
  systemFigure,
  systemTemplates,
} from '../../../src/results/report/system/index.js'
import { diagramOf } from '../../../src/results/report/system/layout.js'
import { Marks } from '../../../src/results/report/system/marks.js'
import { withPodsAsNodes } from '../../../src/results/report/system/pod-rows.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { MARKUP } from '../../app/studio/support/watched.js'
import { costly } from '../../support/costly.js'
import { loadPinned, pinnedNames } from '../../support/pinned.js'

function load(text: string) {
  const { scenario, problems } = loadScenario(`version: 1\nname: test\nhorizon: 1y\n${text}`, { file: 'test.yaml' })
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario
}

const checkout = load(`
zones: { a: { mtbf: 1y, mttr: 2h }, b: { mtbf: 1y, mttr: 2h } }
nodes:
  api: { count: 4, spread: zones, mtbf: 30d, mttr: 10m, boot: 1m }
  cache: { in: a, mtbf: 45d, mttr: 25m }
  mail: { in: b }
services:
  sessions: { on: cache }
  mails: { on: mail }
  checkout: { on: api, needs: 2, depends-on: { sessions: hard, mails: soft } }
expect: [availability(checkout) >= 99.99%]
`)

const drawn = (system: SystemView, shares?) => diagramOf(system, new Marks(system, shares))
const times = <T>(count: number, make: (i: number) => T) => Array.from({ length: count }, (_, i) => make(i))
const textOf = content => html`${content}`.text.replace(/<\/(td|div)>/g, '|').replace(/<[^>]*>/g, '')

const overlap = (a, b) =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > 0.01 &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > 0.01
const contains = (a, b) =>
  a.x <= b.x + 0.01 &&
  a.y <= b.y + 0.01 &&
  a.x + a.width >= b.x + b.width - 0.01 &&
  a.y + a.height >= b.y + b.height - 0.01

/** What is wrong with the picture of a system. */
function faultsOf(given: SystemView) {
  const system = withPodsAsNodes(given)
  const { width, height, cards, clients, nodes, domains, lines } = drawn(system)
  const solid = [...cards, ...clients, ...nodes]
  const faults: string[] = []
  const once = (what: string, shown, all) => {
    if (shown.length !== all.length || new Set(shown).size !== all.length) faults.push(`not all ${what} are drawn once`)
  }
  once(
    'nodes',
    nodes.flatMap(box => box.parts),
    system.nodes,
  )
  once(
    'domains',
    domains.flatMap(box => box.parts),
    system.domains,
  )
  once(
    'services',
    cards.flatMap(card => card.services),
    system.services,
  )
  for (const box of [...solid, ...domains])
    if (!contains({ x: 0, y: 0, width, height }, box)) faults.push(`${box.title} is outside`)
  for (const [i, a] of solid.entries())
    for (const b of solid.slice(0, i)) if (overlap(a, b)) faults.push(`${a.title} covers ${b.title}`)
  const isWithin = (d: number, box) =>
    d >= 0 && (box.parts.includes(system.domains[d]) || isWithin(system.domains[d].parent, box))
  for (const domain of domains) {
    for (const card of cards) if (overlap(domain, card)) faults.push(`${domain.title} covers ${card.title}`)
    for (const other of domains)
      if (overlap(domain, other) && !contains(domain, other) && !contains(other, domain)) faults.push('domains cross')
    for (const box of nodes)
      if (box.parts.some(node => (isWithin(node.domain, domain) ? !contains(domain, box) : overlap(domain, box))))
        faults.push(`${box.title} is misplaced in ${domain.title}`)
  }
  for (const { points } of lines)
    for (const [i, to] of points.slice(1).entries())
      for (const part of [0.1, 0.3, 0.5, 0.7, 0.9]) {
        const [x, y] = [points[i].x + (to.x - points[i].x) * part, points[i].y + (to.y - points[i].y) * part]
        const hit = solid.find(box => overlap(box, { x: x - 0.02, y: y - 0.02, width: 0.04, height: 0.04 }))
        if (hit !== undefined && (x !== to.x || y !== to.y)) faults.push(`a line crosses ${hit.title}`)
      }
  return faults
}

/** Up to three levels of domains, groups anywhere in them, and services on one or two groups. */
const systems = fc
  .record({
    levels: fc.array(fc.integer({ min: 1, max: 5 }), { maxLength: 3 }),
    groups: fc.array(fc.record({ count: fc.constantFrom(1, 2, 3, 7, 30), first: fc.nat(), step: fc.nat(2) }), {
      minLength: 1,
      maxLength: 18,
      size: 'max',
    }),
    services: fc.array(
      fc.record({
        on: fc.array(fc.nat(), { minLength: 1, maxLength: 2 }),
        to: fc.array(fc.nat(), { maxLength: 2 }),
        hasClients: fc.boolean(),
      }),
      { maxLength: 18, size: 'max' },
    ),
    stems: fc.array(fc.constantFrom('a', 'shard', 'кэш', '缓存服务器', 'long-name-'.repeat(6)), {
      minLength: 1,
      maxLength: 5,
    }),
  })
  .map(({ levels, groups, services, stems }): SystemView => {
    const domains = []
    const add = (parent: number, level: number) => {
      for (let i = 0; i < (levels[level] ?? 0); i++) {
        const kind = ['region', 'zone', 'rack'][level]
        add(domains.push({ id: `${domains[parent]?.id ?? ''}/d${i}`, kind, parent, profile: i % 2 }) - 1, level + 1)
      }
    }
    add(-1, 0)
    const nameOf = (i: number) => `${stems[i % stems.length]}${i}`
    const nodes = groups.flatMap(({ count, first, step }, g) =>
      times(count, i => ({
        ...{ id: `${nameOf(g)}-${i}`, group: nameOf(g), profile: 0, pods: [] },
        domain: ((first + i * step) % (domains.length + 1)) - 1,
      })),
    )
    return {
      ...{
        name: 'random',
        subject: services.length === 0 ? '' : nameOf(0),
        domains,
        nodes,
        faults: [],
        profiles: [[], []],
      },
      services: services.map(({ on, to }, s) => ({
        ...{ id: nameOf(s), rule: 'needs 2 of 3 nodes', details: [], target: null, singlePoints: [nodes[0].id] },
        nodes: [...nodes.keys()].filter(n => on.some(g => nodes[n].group === nameOf(g % groups.length))),
        links: [...new Set(to.map(other => other % services.length))]
          .filter(other => other > s || (other < s && s % 7 === 6))
          .map(other => ({ to: other, kind: other % 3 === 0 ? 'call' : 'hard' })),
      })),
      workloads: services.flatMap(({ hasClients }, s) =>
        hasClients && s % 2 === 0 ? [{ id: 'users', service: s, load: '5/s' }] : [],
      ),
    }
  })

describe('the picture of a system', () => {
  costly('has every part once, in its domain, and nothing covers anything', async () => {
    await fc.assert(
      fc.property(systems, system => void expect(faultsOf(system)).toEqual([])),
      { numRuns: 30 },
    )
  })

  costly('is as sound for every shipped scenario, and fits a page', () => {
    for (const name of pinnedNames) {
      const system = systemOf(loadPinned(name).scenario!)
      expect([name, faultsOf(system), drawn(system).width < 1000]).toEqual([name, [], true])
    }
  })

  it('has rules, targets, links and single points of failure', () => {
    const { cards, lines, nodes, domains } = drawn(systemOf(checkout))
    expect(cards.map(({ title, lines }) => [title, ...lines])).toEqual([
      ['checkout', 'needs 2 of 4 nodes', 'target 99.99%'],
      ['sessions', '1 node'],
      ['mails', '1 node'],
    ])
    expect(lines.map(({ kind }) => kind).filter(kind => kind !== 'runs on')).toEqual(['hard', 'soft'])
    expect([...nodes, ...domains].filter(box => box.isSinglePoint).map(box => box.title)).toEqual(['cache', 'a'])
  })

  it('draws equal services, nodes and racks once', () => {
    const system = systemOf(
      load(`
racks: { ${times(25, i => `r${i}: { mtbf: 1y, mttr: 1h }`)} }
nodes: { web: { count: 50, spread: racks }, ${times(12, i => `db${i}: { count: 3, spread: racks }`)} }
services: { shop: { on: web, depends-on: [${times(12, i => `shard-${i + 1}`)}] }, ${times(12, i => `shard-${i + 1}: { on: db${i} }`)} }`),
    )
    const { cards, nodes, domains } = drawn(system)
    expect(cards.map(({ title }) => title)).toEqual(['shop', 'shard-1 … shard-12'])
    expect(nodes.map(({ title, note }) => `${title}, ${note}`)).toEqual([
      'web × 50, 2 in each rack',
      'db* × 36, in 3 racks',
    ])
    expect(domains.map(({ note, title }) => `${note} ${title}`)).toEqual(['rack × 25'])
  })

  it('keeps the one weak node of 50 services on 1,000 nodes in sight', () => {
    const nameOf = (i: number) => `s${String.fromCharCode(97 + (i % 26), 97 + Math.floor(i / 26))}`
    const needed = (i: number) =>
      [2 * i + 1, 2 * i + 2, 49].filter((to, k) => to < 49 || (k === 2 && i === 30)).map(nameOf)
    const system = systemOf(
      load(`
zones: { ${['a', 'b', 'c'].map(zone => `${zone}: { racks: { ${times(20, i => `r${i}: {}`)} } }`)} }
nodes: { ${times(50, i => `${nameOf(i)}: { count: ${i === 49 ? 1 : i === 0 ? 39 : 20}, spread: racks }`)} }
services: { ${times(50, i => `${nameOf(i)}: { on: ${nameOf(i)}${needed(i).length === 0 ? '' : `, depends-on: [${needed(i)}]`} }`)} }`),
    )
    const { width, cards, nodes, lines } = drawn(system)
    expect([system.nodes.length, faultsOf(system), width < 1200, nodes.length < 20]).toEqual([1000, [], true, true])
    expect(nodes.filter(box => box.isSinglePoint).map(box => box.title)).toEqual([expect.stringMatching(/^sxb/)])
    expect(cards.filter(card => card.finding).map(card => card.title)).toEqual(['sxb'])
    // The path 0, 2, 6, 14, 30, 49.
    expect(lines.filter(line => !line.isPale)).toHaveLength(5)
  })

  it('counts the links that it leaves out', () => {
    const names = [...'abcdefghijklmnopqrst']
    const figureWith = (kind: string) => {
      const needs = (i: number) =>
        i === 19 ? '' : `, depends-on: { ${names.slice(i + 1).map(to => `${to}: ${kind}`)} }`
      const text = `nodes: { host: { count: 2 } }\nservices: { ${names.map((name, i) => `${name}: { on: host${needs(i)} }`)} }`
      return renderSystemMermaid(systemOf(load(text)))
    }
    // Of 190 links, a chain needs 19. With up to 11 for each service there are 154.
    expect(figureWith('hard')).toContain('171 dependencies that others imply')
    expect(figureWith('soft')).toContain('36 more links')
  })

  it('puts pods in the row of their service, and names their nodes', () => {
    const { nodes, cards } = drawn(withPodsAsNodes(systemOf(loadPinned('stateful-set-lost-node').scenario!)))
    const beside = card => nodes.filter(({ y }) => y >= card.y && y < card.y + card.height)
    expect(cards.map(card => [card.title, ...beside(card).map(({ title, note }) => `${title} ${note}`)])).toEqual([
      ['deployment', 'api-1 pod on worker-1'],
      ['stateful-set', 'db-1 pod on worker-1'],
    ])
  })

  it('marks a primary and its replica, and colours a provider and a service that fails over', () => {
    const system = systemOf(
      load(`
nodes: { db: { count: 2, mtbf: 30d, mttr: 1h } }
services:
  pay: { availability: 99.9% }
  db: { on: db, standby: { promotion: 1m }, replication: { lag: 1s }, depends-on: pay }
`),
    )
    const causes = [
      { label: '', ids: ['db/failover'], share: 0.3 },
      { label: '', ids: [system.faults[0].id], share: 0.7 },
    ]
    const { nodes, cards, lines } = drawn(system, { service: 'db', causes })
    expect(nodes.map(({ note }) => note)).toEqual(['primary', 'replica'])
    expect(lines.filter(({ kind }) => kind === 'replication')).toHaveLength(1)
    expect(cards.map(({ title, finding }) => [title, finding.share])).toEqual([
      ['db', 0.3],
      ['pay', 0.7],
    ])
  })
})

describe('the copy above a timeline', () => {
  it('has only the main service and the culprit of a long chain', () => {
    const names = [...'abcdefgh']
    const system = systemOf(
      load(`
nodes: { ${names.map(name => `${name}: {}`)} }
services: { ${names.map((name, i) => `${name}: { on: ${name}${i < 7 ? `, depends-on: ${names[i + 1]}` : ''} }`)} }`),
    )
    const lanes = [
      ...names.map(name => ({ name, kind: 'service', culprit: true })),
      { name: 'h', kind: 'member', parent: 7, culprit: true },
    ]
    const { text } = html`${systemTemplates(system, [{ service: 'a', lanes }])}`
    expect(text).toContain('<desc>a on a: 1 node; uses h. h on h: 1 node.</desc>')
  })
})

describe('the shares of downtime', () => {
  it('are equal for equal zones, whatever the trials saw', async () => {
    const scenario = load(`
zones: { ${['a', 'b', 'c'].map(zone => `${zone}: { mtbf: 100d, mttr: 1h }`)} }
nodes: { web: { count: 3, spread: zones } }
services: { shop: { on: web, needs: 3 } }`)
    const [service] = (await runStudy(scenario, { file: 'test.yaml', trials: 2, workers: 1 })).services
    expect(new Set(service.causes.map(({ downtime }) => downtime)).size).toBe(3)
    const { domains } = drawn(systemOf(scenario), measuredShares(service))
    expect(domains.map(({ figure }) => figure)).toEqual(['33%', '33%', '33%'])
    expect(new Set(domains.map(({ heat }) => heat)).size).toBe(1)
  })

  it('by formula are those of the single points, from `print` and from `solve` alike', () => {
    const system = systemOf(checkout)
    const solved = solveScenario(checkout, { file: 'test.yaml', cutSets: null, reproduce: '' }).services[2]
    const [cache, zone] = [25 / (45 * 24 * 60), 2 / (365 * 24)]
    for (const service of [causesByFormula(checkout, 'checkout')!, solved]) {
      const marks = new Marks(system, solvedShares(service))
      expect(marks.of([system.nodes[4]]).share).toBeCloseTo(cache / (cache + zone), 2)
      expect(marks.of([system.domains[0]]).share).toBeCloseTo(zone / (cache + zone), 2)
    }
  })

  it('name a cause that belongs to no part', () => {
    const shares = { service: 'checkout', causes: [{ label: 'false suspicion', ids: ['suspicion'], share: 0.4 }] }
    expect(systemFigure(systemOf(checkout), shares).text).toContain('40% caused by: false suspicion')
  })
})

describe('the files', () => {
  const plain = systemOf(checkout)
  const hostile: SystemView = {
    ...{ ...plain, name: MARKUP },
    domains: plain.domains.map(domain => ({ ...domain, kind: MARKUP })),
    nodes: plain.nodes.map(node => ({ ...node, id: `"<${node.id}>\u0000`, group: MARKUP })),
    services: plain.services.map(service => ({ ...service, id: `%%{\`${service.id}"]\n`, rule: '<b>&amp;' })),
  }

  it('the SVG is well-formed with any name, refers to nothing, and has a title and a description', () => {
    const svg = renderSystemSvg(hostile)
    const [parser, tags] = [new SaxesParser({ xmlns: true }), new Set<string>()]
    parser.on('opentag', ({ name }) => tags.add(name))
    parser.write(svg).close()
    expect([...tags].sort()).toEqual(['desc', 'g', 'path', 'rect', 'style', 'svg', 'text', 'title', 'tspan'])
    expect(svg.replace(/<style>.*<\/style>/, '')).not.toMatch(/var\(|url\(|href| style=/)
    expect(renderSystemSvg(plain)).toContain('Single points of failure of checkout: cache, zone a.</desc>')
  })

  it('the Mermaid has nested boxes and the kinds of links', () => {
    expect(renderSystemMermaid(plain)).toMatch(
      /subgraph d1\["⚠ zone a"\]\n {4}n1\["api-1"\]\n {4}n2\["api-3"\]\n {4}n5\["⚠ cache"\]\n {2}end.*s1 ==> s2\n {2}s1 -\. soft \.-> s3/s,
    )
  })

  it('the Mermaid has no markup of a name', () => {
    const outline = (text: string) => text.replace(/"[^"\n]*"|accTitle.*/g, '')
    const text = renderSystemMermaid({ ...hostile, subject: '' })
    expect(outline(text)).toBe(outline(renderSystemMermaid({ ...plain, subject: '' })))
    expect(text.replace(/<br>|(?<=n\d) & (?=n\d)/g, '')).not.toMatch(/[<`&{]|%%/)
  })
})

describe('the table of assumptions', () => {
  it('has each family once, counts the boot to the repair, and names what never fails', () => {
    const text = textOf(assumptionsTable(systemOf(checkout)))
    expect(text).toContain('zone a, b|2|fails|1y|2h|exponential|')
    expect(text).toContain(
      'api|4|crashes|30d|11m|time to failure: exponential|repair: exponential, mean 10m|boot: constant 1m|',
    )
    expect(text).toContain('never fail by themselves: mail.')
  })

  it('lists the injected faults', () => {
    const scenario = load(`
zones: { a: {} }
nodes: { db: { count: 3, in: a } }
services: { store: { on: db, protocol: { raft: {} } } }
faults:
  lag: { at: 1m, for: 3m, slow: db-1, factor: 8 }
  coup: { at: 2m, for: 1m, crash-leader: store }
  cable: { at: 3m, for: 2m, loss: { between: [db-1, db-2], probability: 5% } }`)
    const text = textOf(assumptionsTable(systemOf(scenario)))
    expect(text).toContain('lag|db-1 slows down 8 times|at 1m|3m|')
    expect(text).toContain('coup|the leader of store crashes|at 2m|1m|')
    expect(text).toContain('cable|packet loss of 5%: db-1 ↔ db-2|at 3m|2m|')
  })
})
