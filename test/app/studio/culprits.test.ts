import { describe, expect, it } from 'vitest'
import { ViewerState } from '../../../src/app/studio/viewer/player.js'
import { anchorIn, fragmentOf, viewIn } from '../../../src/app/studio/viewer/view-address.js'
import { HOUR } from '../../../src/base/units/index.js'
import { renderSpaceTime, renderStory } from '../../../src/results/report/index.js'
import { outageCause } from '../../../src/results/report/timeline/explanations.js'
import { renderPerfetto, renderTimelineSvg, TimelineLayout } from '../../../src/results/report/timeline/index.js'
import { eventText } from '../../../src/results/report/trace/event-words.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { recordTimeline, traceOutage, traceWindow } from '../../../src/simulate/study/index.js'
import { pinnedText } from '../../support/pinned.js'

function traced(text: string, service: string) {
  const { scenario, problems } = loadScenario(text, 'a.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  const options = { file: 'a.yaml', trial: 1, service }
  const outage = traceOutage(scenario, { ...options, outage: 'worst' })!
  const stretch = { ...options, from: outage.start, to: outage.start + outage.length }
  const timeline = recordTimeline(scenario, { ...stretch, outage: true })
  const layout = new TimelineLayout(timeline)
  return {
    outage,
    timeline,
    layout,
    window: () => traceWindow(scenario, stretch),
    /** Indented by depth, and culprits with a `!`. */
    tree: timeline.lanes.map(({ name, culprit }, i) => `${' '.repeat(layout.depthOf(i))}${name}${culprit ? '!' : ''}`),
    bands: (name: string) =>
      layout.roles[timeline.lanes.findIndex(lane => lane.name === name)].map(({ label }) => label),
  }
}
const HEAD = 'version: 1\nname: x\nhorizon: 3h\n'

const shop = (faults: string) => `${HEAD}zones: { east: {}, west: {} }
nodes:
  api: { count: 4, spread: zones }
  auth: { in: west }
  cache: { in: east }
  ads: { in: east }
services:
  sessions: { on: cache }
  login: { on: auth, depends-on: sessions }
  banners: { on: ads }
  checkout: { on: api, needs: 2, depends-on: { banners: soft, login: hard } }
faults: { ${faults} }
`

describe('an outage through a dependency of a dependency', () => {
  const blackout = 'blackout: { at: 1h, for: 20m, power: east }'
  const { outage, timeline, layout, tree, window } = traced(shop(blackout), 'checkout')

  it('has the failed members and their zone under their service, the culprits first', () => {
    expect(tree).toEqual([
      ...['checkout', ' login!', '  sessions!', '   zone east!', '   cache!', ' banners', '  ads'],
      ...[' api-1', ' api-2', ' api-3', ' api-4'],
    ])
    expect(renderTimelineSvg(timeline)).toContain('>cache</text>')
    expect(renderPerfetto(timeline)).toContain('"sessions / cache"')
    expect(renderSpaceTime(window())).toMatch(/cache stops[\s\S]*sessions is not available/)
  })

  it('is explained without the harmless losses', () => {
    expect(outageCause(layout)).toBe(
      'checkout depends on login. login depends on sessions. sessions runs on a single node. cache is down (blackout).',
    )
    expect(renderStory(outage)).toContain('checkout needs login; login needs sessions')
    expect(renderStory(outage)).not.toMatch(/api-|ads|banners/)
    expect(renderStory(outage, { details: true })).toMatch(/api-1, api-3, cache, ads stop/)
  })

  it('blames no member that fails while the service is down anyway', () => {
    const { culprits } = traced(shop(`${blackout}, also: { at: 65m, for: 1m, crash: api-2 }`), 'checkout').outage
    expect(culprits.flatMap(({ nodes }) => nodes)).toEqual(['cache'])
  })

  it('blames those that keep it down afterwards', () => {
    const longer = `${blackout}, also: { at: 65m, for: 1h, crash: [api-1, api-2, api-4] }`
    const { culprits } = traced(shop(longer), 'checkout').outage
    expect(culprits.flatMap(({ nodes }) => nodes)).toEqual(expect.arrayContaining(['cache', 'api-1', 'api-2', 'api-4']))
  })
})

it('the culprit at the end of a long chain has a lane', () => {
  const places = [...Array(40).keys()]
  const nodes = places.map(i => `n${i}: {}`)
  const services = places.map(i => `s${i}: { on: n${i}${i < 39 ? `, depends-on: s${i + 1}` : ''} }`)
  const text = `${HEAD}nodes: { ${nodes} }\nservices: { ${services} }\nfaults: { f: { at: 1h, for: 1m, crash: n39 } }`
  const { tree, outage } = traced(text, 's0')
  expect(tree.map(name => name.trim())).toContain('n39!')
  expect(renderStory(outage)).toContain('s39 loses n39')
  expect(renderStory(outage).trimEnd().split('\n').length).toBeLessThanOrEqual(24)
})

it('a dependency with a protocol shows who takes over', () => {
  const { tree, bands, layout } = traced(
    `${HEAD}nodes: { web: {}, db: { count: 3 } }
services: { store: { on: db, protocol: { raft: {} } }, shop: { on: web, depends-on: store } }
faults: { loss: { at: 1h, for: 1m, crash-leader: store } }`,
    'shop',
  )
  expect(tree.filter(name => /db-\d!/.test(name))).toHaveLength(1)
  expect(['db-1', 'db-2', 'db-3'].flatMap(bands)).toContainEqual(expect.stringMatching(/^★ leader · term [2-9]/))
  expect(outageCause(layout)).toMatch(/^shop depends on store\. No member of store serves\. db-\d is down \(loss\)\.$/)
})

describe('a lost node of Kubernetes', () => {
  const text = pinnedText('stateful-set-lost-node')

  it('has a lane, and a pod that never exists has none', () => {
    const { tree, bands } = traced(text, 'deployment')
    expect(tree).toEqual(['deployment', ' worker-1!', ' worker-2', ' api-1!'])
    expect(bands('worker-1').slice(0, 3)).toEqual(['Ready', 'still Ready · down', 'NotReady · down'])
    expect(
      bands('api-1')
        .filter(label => !/^(Pending|Terminating)/.test(label))
        .slice(-7),
    ).toEqual([
      'Ready · on worker-1',
      'still Ready · worker-1 is lost',
      'not Ready · worker-1 is lost',
      'starting · on worker-2',
      'not Ready · on worker-2',
      'Ready, no endpoint yet · on worker-2',
      'Ready · on worker-2',
    ])
  })

  it('keeps the pod of a StatefulSet in Terminating until it is deleted', () => {
    const { bands } = traced(text, 'stateful-set')
    expect(bands('db-1')).toContain('Terminating · on worker-1')
    expect(bands('worker-1')).toContain('deleted · down')
  })
})

describe('the failover of Sentinel', () => {
  const { timeline, layout, outage } = traced(pinnedText('sentinel-stale-replica'), 'careless')
  const texts = ({ arrows }: TimelineLayout) => new Set(arrows.map(({ text }) => text))

  it('hides pings, but not the routine messages that spread the new master', () => {
    expect([...texts(layout)]).toEqual(expect.arrayContaining(['vote? e1', 'replicaof', 'hello e1']))
    const pings = ({ arrows }: TimelineLayout) => arrows.filter(({ text }) => text === 'ping')
    expect(pings(new TimelineLayout(timeline, true)).length).toBeGreaterThan(100)
    // It directs the clients to the new master.
    expect(pings(layout).map(({ peer }) => layout.nameOf(peer))).toEqual(['redis-2'])
  })

  it('steps over hidden events', () => {
    const player = new ViewerState(layout)
    player.step(1)
    expect(layout.timeOf(player.event) - timeline.origin).toBeGreaterThan(5e6)
  })

  it('fits a screen with its promotion', () => {
    expect(renderStory(outage)).toContain('redis-2 becomes master')
    expect(renderStory(outage).trimEnd().split('\n').length).toBeLessThanOrEqual(24)
  })

  it('comes back from an address', () => {
    const [one, other] = [new ViewerState(layout), new ViewerState(layout)]
    one.step(1)
    one.zoom(4)
    const fragment = fragmentOf('outage-x', one.saved)
    other.restore(viewIn(fragment))
    expect([anchorIn(fragment), fragmentOf('outage-x', other.saved)]).toEqual(['outage-x', fragment])
    other.restore(viewIn(`x&from=${HOUR}&to=1e99&at=-1e99&event=1000000`))
    expect([other.view, other.event]).toEqual([other.axis.whole, other.axis.eventAt(other.axis.whole[0])])
  })
})

it.each(['x', 'x&from=1&to=1&at=0&event=0', 'x&from=&to=1&at=0&event=0', 'x&from=0&to=1&at=0&event=0.5'])(
  'the fragment %s has no view',
  fragment => expect(viewIn(fragment)).toBeNull(),
)

it.each([
  ['fault', 'db-1: crash strikes', 'db-1 crashes'],
  ['fault', 'db-1: disk stall strikes', 'db-1 has a disk stall'],
  ['fault', 'db-1: constructor strikes', 'db-1 fails (constructor)'],
  ['repair', 'zone a: power is over', 'power returns to zone a'],
  ['repair', 'storm is over', 'fault storm ends'],
  ['note', 'web is restarted in 3s 76ms', 'web is restarted in 3.08s'],
])('the %s "%s" reads "%s"', (kind, stored, sentence) => expect(eventText(kind, stored)).toBe(sentence))
