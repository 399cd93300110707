import { readFileSync } from 'node:fs'
import { parse, stringify } from 'yaml'
import { type loadScenario, printResolved } from '../../../src/scenario/index.js'
import { shippedFolder } from '../../support/pinned.js'

/**
 * Advice carried out as a user would: by editing the text of the file. Shares no code with the models, and knows of a change
 * only what its words say.
 */

type Loaded = ReturnType<typeof loadScenario>
type Value = string | number | boolean | null | Value[] | Body
interface Body {
  [key: string]: Value
}

interface File extends Body {
  nodes: { [name: string]: Body }
  services: { [name: string]: Body }
  network: { [name: string]: Body }
}

/** The file with every default written out, and the advice taken. */
export function carriedOut(loaded: Loaded, what: string): string {
  const file: File = parse(printResolved(loaded))
  // A target on reads makes them a service.
  file.expect = ((file.expect ?? []) as Value[]).filter(line => /,\s*reads\b/.test(JSON.stringify(line)))
  const failures = /^(.+) (repaired in half the time|half as often)$/.exec(what)
  const risk = /^(.+) (fails half the share|detected in half the time)$/.exec(what)
  if (failures !== null) scaleFailures(file, failures[1], failures[2] === 'half as often')
  else if (risk !== null) halveRisk((file.faults as Body)[risk[1]] as Body, risk[2].startsWith('fails'))
  else {
    const [, service, change] = /^([^:]+): (.+)$/.exec(what) as RegExpExecArray
    const wider = /^over \d+ (.+)s instead of \d+(?:, moving (.+))?$/.exec(change)
    const shorter = /^failover in (?:half|(\d+)% of) the time$/.exec(change)
    if (shorter !== null) shortenFailover(file, service, Number(shorter[1] ?? 50) / 100)
    else if (/^(automatic failover|half as many failovers fail)$/.test(change)) failLess(file.services[service], change)
    else if (Object.hasOwn(settings, change.replace(/\d+$/, ''))) changeSetting(file, service, change)
    else if (wider !== null) widen(file, loaded, service, wider[1], moved(loaded, wider[2] ?? ''))
    else if ('shards' in file.services[service]) reshard(file, file.services[service], change)
    else grow(file, file.services[service], change)
  }
  return stringify(file)
}

const halvedShare = (share: Value): string => `${Number.parseFloat(share as string) / 2}%`

function failLess({ standby }: Body, change: string): void {
  const settings = standby as Body
  settings.fails = change === 'automatic failover' ? '0%' : halvedShare(settings.fails)
}

const inside = (body: Value, ...keys: string[]): Body => keys.reduce((at, key) => (at as Body)[key], body) as Body

/** The groups of a service, and their further failures. */
const failuresOf = ({ nodes, services }: File, service: string): Body[] =>
  [
    ...new Set(([services[service].on].flat() as string[]).map(on => (on in nodes ? on : on.replace(/-\d+$/, '')))),
  ].flatMap(group => [nodes[group], ...(Object.values(nodes[group].failures ?? {}) as Body[])])

const halve = (body: Body, key: string): void => void (body[key] = scaled(body[key], 0.5))

/** Changes of a crew, of the spares of a group, and of the standby and the warnings of a service, by their words. */
const settings: { readonly [change: string]: (file: File, name: string, count: number) => unknown } = {
  'a crew of ': (file, name, count) => (inside(file, 'crews', name).count = count),
  'around the clock': (file, name) => delete inside(file, 'crews', name).hours,
  'every day'(file, name) {
    const crew = inside(file, 'crews', name)
    crew.hours = (crew.hours as string).replace(/^\D+/, 'Mon-Sun ')
  },
  'a pager'(file, name) {
    const crew = inside(file, 'crews', name)
    // Where the crews of these files have a time to answer, it is longer than the 15m of a pager.
    crew['off-hours'] = JSON.stringify(crew.response).includes('"0s"') ? '15m' : crew.response
  },
  'a standby'(file, name) {
    const service = inside(file, 'services', name)
    grow(file, service, 'one more')
    delete service.needs
    service.standby = { detector: { timeout: '30s' }, promotion: '1m' }
  },
  'response in half the time': (file, name) => halve(inside(file, 'crews', name), 'response'),
  'a stock of ': (file, name, count) => (inside(file, 'nodes', name, 'spares').count = count),
  'restocked in half the time': (file, name) => halve(inside(file, 'nodes', name, 'spares'), 'restock'),
  'hand-over in half the time': (file, name) => halve(inside(file, 'services', name, 'standby'), 'hand-over'),
  'resync in half the time': (file, name) => halve(inside(file, 'services', name, 'standby'), 'resync'),
  'fall-back in half the time': (file, name) => halve(inside(file, 'services', name, 'replication'), 'fall-back'),
  'no warnings': (file, name) => failuresOf(file, name).map(mode => delete mode.warning),
  'half as many false alarms'(file, name) {
    for (const { warning } of failuresOf(file, name) as { warning?: Body }[]) {
      if (warning?.['false-every'] !== undefined) warning['false-every'] = scaled(warning['false-every'], 2)
    }
  },
}

function changeSetting(file: File, name: string, change: string): void {
  settings[change.replace(/\d+$/, '')](file, name, Number(/\d+$/.exec(change)?.[0]))
}

function halveRisk(fault: Body, ofShare: boolean): void {
  const { errors, repair } = fault as { [key: string]: Body }
  if (ofShare) errors.share = halvedShare(errors.share)
  else repair.detect = scaled(repair.detect, 0.5)
}

/** Another placement, or another number of replicas, on as many nodes as it says. */
function reshard({ nodes }: File, service: Body, change: string): void {
  const count = /, on (\d+) nodes$/.exec(change)?.[1]
  if (count !== undefined) nodes[[service.on].flat()[0] as string].count = Number(count)
  const spread = /^replicas in different (.+)$/.exec(change)
  if (change.startsWith('fixed groups')) service.placement = 'fixed'
  else if (spread !== null) service.spread = spread[1]
  else service.replicas = Number.parseInt(change, 10)
}

/** Nodes by name, or the last so many of a group. */
function moved({ scenario }: Loaded, said: string): string[] {
  return said.split(' and ').flatMap(each => {
    const [, count, group] = /^(\d+) of (.+)$/.exec(each) ?? []
    const inGroup = scenario?.nodes.filter(node => node.group === group).map(({ id }) => id) ?? []
    return count === undefined ? [each] : inGroup.slice(-Number(count))
  })
}

/** One more member, or two: `count` of the group that is named, or of the only one; and `needs` as it says. */
function grow({ nodes }: File, service: Body, change: string): void {
  const on = [service.on].flat() as string[]
  const groups = / in groups? (.+)$/.exec(change)?.[1].split(' and ') ?? [
    on[0] in nodes ? on[0] : on[0].replace(/-\d+$/, ''),
  ]
  for (let i = 0; i < (change.startsWith('two') ? 2 : 1); i++) {
    const group = groups[i % groups.length]
    const count = ((nodes[group].count as number | undefined) ?? 1) + 1
    nodes[group].count = count
    if (!on.includes(group)) on.push(`${group}-${count}`)
  }
  service.on = on
  const needs = /(\d+) of \d+/.exec(change)
  if (needs !== null && service.needs !== 'majority') service.needs = Number(needs[1])
}

/** Distributions of one kind of failure: of a group of nodes, of all domains of a kind, or of a fault of the file's own. */
function scaleFailures(file: File, family: string, rarer: boolean): void {
  const scale = (of: Body): void => {
    if (rarer && 'probability' in of) {
      of.probability = halvedShare(of.probability)
      return
    }
    for (const key of rarer ? ['mtbf', 'every'] : ['mttr', 'repair', 'for'])
      if (key in of) of[key] = scaled(of[key], rarer ? 2 : 0.5)
  }
  const faults = (file.faults ?? {}) as { [name: string]: Body }
  if (Object.hasOwn(faults, family)) return scale(faults[family])
  const [kind, name] = family.split(' ')
  const parts = domainsOf(file).filter(domain => domain.kind === kind)
  for (const body of [...parts.map(({ body }) => body), ...(kind in file.nodes ? [file.nodes[kind]] : [])]) {
    if (name === (body.effect ?? 'crash')) scale(body)
    const others = (body.failures ?? {}) as { [name: string]: Body }
    if (Object.hasOwn(others, name)) scale(others[name])
  }
}

/** Durations times a factor, those measured in a file and those given as a rate among them. */
function scaled(distribution: Value, factor: number): Value {
  if (typeof distribution === 'string' && /^[\d.]+%?\//.test(distribution))
    return distribution.replace(/^[\d.]+/, rate => `${Number(rate) / factor}`)
  if (typeof distribution === 'string' && /^[\d.]+[a-z]/.test(distribution))
    return distribution.replace(/\d+(\.\d+)?/g, digits => `${Number(digits) * factor}`)
  if (Array.isArray(distribution)) return distribution.map(each => scaled(each, factor))
  if (typeof distribution !== 'object' || distribution === null) return distribution
  if (typeof distribution.csv === 'string')
    return measured(distribution).map(value => `${Number(value) * factor}${distribution.unit}`)
  return Object.fromEntries(Object.entries(distribution).map(([key, value]) => [key, scaled(value, factor)]))
}

/** A column of a file beside the shipped scenarios, whose cells are plain numbers. */
function measured({ csv, column }: Body): string[] {
  const [head, ...rows] = readFileSync(new URL((csv as string).replace('../../scenarios/', ''), shippedFolder), 'utf8')
    .trim()
    .split('\n')
    .filter(line => !line.startsWith('#'))
    .map(line => line.trim().split(','))
  return rows.map(row => row[head.indexOf(column as string)])
}

/** All that a failover waits for takes this share of its time: timeouts, messages and disks. */
function shortenFailover({ nodes, services, network }: File, service: string, share: number): void {
  const { protocol, standby, replication } = services[service] as { [key: string]: Body }
  const settings = standby ?? (Object.values(protocol)[0] as Body)
  const kept = ['hand-over', ...(replication === undefined ? [] : ['resync'])]
  for (const [key, value] of Object.entries(settings)) if (!kept.includes(key)) settings[key] = scaled(value, share)
  // A printed file has the default latency only in a comment.
  network.default.latency ??= '500us'
  for (const link of Object.values(network)) link.latency = scaled(link.latency, share)
  for (const node of Object.values(nodes)) (node.disk as Body).sync = scaled((node.disk as Body).sync, share)
}

interface Found {
  readonly id: string
  readonly kind: string
  readonly body: Body
  /** The map in which it stands, under its own name. */
  readonly among: Body
}

function domainsOf(nested: Body, above = ''): Found[] {
  return ['regions', 'zones', 'racks', 'domains'].flatMap(level => {
    const among = (nested[level] ?? {}) as { [name: string]: Body }
    return Object.entries(among).flatMap(([name, body]) => {
      const id = above + name
      return [{ id, kind: (body.kind as string) ?? level.slice(0, -1), body, among }, ...domainsOf(body, `${id}/`)]
    })
  })
}

/**
 * A domain more, like the one that has most of the members, unless one beside it is free. Groups that are spread find it; else
 * the advice says which nodes move: each to the same place in that domain, or the first where there is none.
 */
function widen(file: File, { scenario }: Loaded, name: string, kind: string, moving: readonly string[]): void {
  const { domains, nodes, services } = scenario as NonNullable<Loaded['scenario']>
  const members = services.find(({ id }) => id === name)?.members ?? []
  const placeOf = (n: number): string => domains[nodes[n].domain]?.id ?? ''
  const standsIn = (n: number, id: string): boolean => `${placeOf(n)}/`.startsWith(`${id}/`)
  const inside = (id: string): number => members.filter(n => standsIn(n, id)).length
  const all = domainsOf(file).filter(domain => domain.kind === kind)
  const most = all.reduce((most, next) => (inside(next.id) > inside(most.id) ? next : most))
  const free = all.find(({ id, among }) => among === most.among && inside(id) === 0)
  const fresh = free?.id ?? `${most.id}-${all.length + 1}th`
  if (free === undefined) most.among[fresh.slice(fresh.lastIndexOf('/') + 1)] = structuredClone(most.body)
  const there = domainsOf(file).flatMap(({ id }) => (`${id}/`.startsWith(`${fresh}/`) ? [id] : []))
  const places = nodes.map(({ id }, n) => {
    if (!moving.includes(id)) return placeOf(n)
    const home = all.find(domain => standsIn(n, domain.id)) as Found
    const like = fresh + placeOf(n).slice(home.id.length)
    return there.includes(like) ? like : (there[1] ?? fresh)
  })
  for (const group of new Set(nodes.flatMap(({ id, group }) => (moving.includes(id) ? [group] : [])))) {
    file.nodes[group].in = places.filter((_, n) => nodes[n].group === group)
    delete file.nodes[group].spread
  }
}
