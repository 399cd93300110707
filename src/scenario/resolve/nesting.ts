import { detectorFor } from '../../algorithms/detectors/index.js'
import type { PrimaryBackupConfig } from '../../algorithms/protocols/index.js'
import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import { formatDuration } from '../../base/units/index.js'
import type { MonitorBody } from '../language/monitor.js'
import type { BuiltInBody } from '../language/protocols.js'
import type { ServiceEntry } from '../language/services.js'
import type { NestedStandby, Service } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import { type NameIndex, reportUnknownService } from './context.js'
import { monitorOf } from './monitor.js'
import { silenceUntilSuspicion } from './warmup.js'

/** Maximum number of members of a service of services, and of levels of such services. */
const mostMembers = 100
const mostLevels = 10

/** The services that `of` names. Null if one is wrong, which is reported. */
export function memberServicesOf({ name, value }: ServiceEntry, names: NameIndex, reading: Reading): number[] | null {
  const refs = value.of ?? []
  if (refs.length > mostMembers) {
    const message = say`${name} has ${refs.length} member services; the maximum is ${mostMembers}`
    report(reading, 'S228', refs[mostMembers].place, message, { help: [words('group them in further services')] })
    return null
  }
  const members: number[] = []
  for (const ref of refs) {
    const s = names.services.get(ref.value)
    if (s === undefined) {
      reportNoService(ref, names, reading)
    } else if (!members.includes(s)) {
      members.push(s)
    } else {
      const help = [words('a service fails as one, so a second copy needs a service and nodes of its own')]
      report(reading, 'S212', ref.place, say`${name} names ${ref.value} twice`, { help })
    }
  }
  return members.length === refs.length && members.length > 0 ? members : null
}

function reportNoService(ref: Reference, names: NameIndex, reading: Reading): void {
  if (!names.groups.has(ref.value) && !names.nodes.has(ref.value)) return reportUnknownService(reading, names, ref)
  report(reading, 'S201', ref.place, say`there is no service ${ref.value}, only nodes of that name`, {
    help: [say`${'of'} names services; write ${'on'} for nodes`],
  })
}

/** The settings of a failover between services. No heartbeat is simulated, so the silence must be known in advance. */
export function nestedStandbyOf({ settings }: BuiltInBody, reading: Reading): NestedStandby {
  const watch = settings as unknown as MonitorBody
  const monitor = monitorOf(watch)
  const silence = silenceUntilSuspicion(monitor)
  if (detectorFor(monitor.detector).memory(monitor.detector) > 0) {
    const message = say`${monitor.detector.kind} is not supported between services, because it learns from heartbeats that are not simulated`
    report(reading, 'S229', watch.detector.place, message, { help: [words('write a `timeout` or `missed`')] })
  } else if (silence < monitor.heartbeat) {
    const message = say`a timeout of ${formatDuration(silence)} is shorter than the ${formatDuration(monitor.heartbeat)} between heartbeats`
    const place = watch.detector.place.byDefault ? watch.heartbeat.place : watch.detector.place
    report(reading, 'S229', place, message, { help: [words('write a longer timeout, or `detector: { missed: 3 }`')] })
  }
  if (settings['hand-over']) {
    const message = say`${'hand-over'} is not supported between services, because only nodes have warnings`
    report(reading, 'S226', settings['hand-over'].place, message, { help: [say`a failback takes ${'promotion'}`] })
  }
  const setting = <K extends keyof PrimaryBackupConfig>(key: K) =>
    settings[key]?.value as NonNullable<PrimaryBackupConfig[K]>
  return {
    monitor,
    promotion: setting('promotion'),
    ...(settings['clients-learn'] && { clientsLearn: settings['clients-learn'].value as Distribution }),
    resync: setting('resync'),
    failback: setting('failback'),
    stale: setting('stale'),
    ...(![undefined, 'order'].includes(setting('elect')) && { elect: setting('elect') }),
  }
}

/** Reports an operation on a service of services, and returns whether it is one. */
export function refuseNested({ id, of }: Service, { place }: Reference, reading: Reading): boolean {
  if (of === undefined) return false
  report(reading, 'S226', place, say`operations act on nodes, and the members of ${id} are services`, {
    help: [words('name one of the services in its `of`')],
  })
  return true
}

interface Link {
  readonly to: number
  readonly verb: 'is made of' | 'depends on' | 'calls'
}

/**
 * Reports circles that pass through `of`, and services that nest too deep. The result has neither, so that later steps
 * can follow `of`.
 */
export function checkNesting(
  entries: readonly ServiceEntry[],
  services: readonly Service[],
  names: NameIndex,
  reading: Reading,
): readonly Service[] {
  if (services.every(({ of }) => of === undefined)) return services
  const links = services.map(({ of = [], dependsOn }, s): Link[] => [
    ...of.map(to => ({ to, verb: 'is made of' as const })),
    ...dependsOn.map(({ service: to }) => ({ to, verb: 'depends on' as const })),
    ...(entries[s].value.calls?.value ?? []).flat().flatMap(call => {
      const to = names.services.get(call.to.value)
      return to === undefined ? [] : [{ to, verb: 'calls' as const }]
    }),
  ])
  const isSound = checkCircles(entries, links, reading) && checkDepth(entries, services, reading)
  return isSound ? services : services.map(service => (service.of === undefined ? service : { ...service, of: [] }))
}

function checkCircles(
  entries: readonly ServiceEntry[],
  links: readonly (readonly Link[])[],
  reading: Reading,
): boolean {
  for (const s of links.keys()) {
    const circle = circleOf(links, s)
    if (circle === null) continue
    const told = circle.map(({ to, verb }): Phrase => say`${words(verb)} ${entries[to].name}`)
    const chain = told.reduce((text, link) => say`${text}, which ${link}`)
    const place = entries[s].value.of!.find(({ value }) => value === entries[circle[0].to].name)!.place
    report(reading, 'S227', place, say`services form a circle: ${entries[s].name} ${chain}`, {
      help: [words('a member cannot need the service that it belongs to; give what both need a service of its own')],
    })
    return false
  }
  return true
}

function checkDepth(entries: readonly ServiceEntry[], services: readonly Service[], reading: Reading): boolean {
  let deepest = [...services.keys()]
  for (let level = 0; level <= mostLevels; level++) {
    const below = new Set(deepest)
    deepest = deepest.filter(s => services[s].of?.some(m => below.has(m)))
  }
  if (deepest.length === 0) return true
  const { name, namePlace } = entries[deepest[0]]
  report(reading, 'S228', namePlace, say`${name} nests services more than ${mostLevels} deep`, {
    help: [words('join levels that have the same `needs: any` or `needs: all`')],
  })
  return false
}

/** The shortest way from a service through one of its members back to it, or null. */
function circleOf(links: readonly (readonly Link[])[], first: number): Link[] | null {
  const reached = new Map<number, { readonly from: number; readonly link: Link }>()
  for (const link of links[first]) if (link.verb === 'is made of') reached.set(link.to, { from: -1, link })
  for (const from of reached.keys()) {
    if (reached.has(first)) break
    for (const link of links[from]) if (!reached.has(link.to)) reached.set(link.to, { from, link })
  }
  const way: Link[] = []
  for (let step = reached.get(first); step !== undefined; step = reached.get(step.from)) way.push(step.link)
  return way.length === 0 ? null : way.reverse()
}
