/** Targets on time ignore `calls`. So they pass while every request fails, unless `depends-on` names the same services. */

import { listing, type Phrase, say } from '../../base/diagnostics/index.js'
import { printRatio } from '../../base/units/index.js'
import { isAbout, isOfWorkload } from '../../results/index.js'
import type { Root } from '../language/root.js'
import type { Measure, Scenario, Service } from '../scenario.js'
import { dependenciesFirst, dependenciesOf, servicesNeeded } from '../services/nesting.js'
import { readIdOf } from '../services/reads.js'
import { shapeOf } from '../services/service-shape.js'
import { callChainsOf, loadShiftsOf, mayMiss, overloadedBy } from '../traffic/fallbacks.js'
import type { Warn } from './warn.js'

export function warnOfUncountedCalls(root: Root, scenario: Scenario, warn: Warn): void {
  const { services, workloads, expectations, differences = [] } = scenario
  if (services.every(({ calls }) => calls === undefined)) return
  const subjects = new Set([...expectations, ...differences].filter(isOnTime).map(writtenSubjectOf))
  const targeted = [...services.keys()].filter(s => subjects.has(services[s].id))
  const order = dependenciesFirst(services)
  const known = new Map<string, ReadonlyMap<number, number>>()
  /** The subject of a target that relies on `s`, and counts as up while these services are down. */
  const subjectUpWithout = (s: number, failed: readonly number[]): string | undefined => {
    const key = failed.join()
    if (!known.has(key)) known.set(key, servicesUpWithout(services, downWith(services, order, failed), targeted))
    return services[known.get(key)!.get(s) ?? -1]?.id
  }
  for (const [s, service] of services.entries()) {
    const entries = root.services[s].value.calls?.value.flat() ?? []
    const calls = service.calls?.stages.flat() ?? []
    const told = new Set<string>()
    for (const chain of callChainsOf(service)) {
      const [first] = chain
      const callees = chain.map(call => workloads[call.workload].service)
      if (first.optional || first.needs === 0 || first.share === 0 || told.has(callees.join())) continue
      told.add(callees.join())
      const { place } = entries[calls.indexOf(first)].to
      // A cache does not replace the service behind it, which its misses need.
      const needed = [...new Set(callees.filter((_, i) => !mayMiss(scenario, chain[i].workload)))]
      const subject = subjectUpWithout(s, needed)
      if (subject !== undefined) {
        warn(
          'S347',
          place,
          ...missingDependency(
            service.id,
            needed.map(n => services[n].id),
            subject,
            first.share,
            service.cache !== undefined || chain.some(call => mayMiss(scenario, call.workload)),
          ),
        )
      }
      for (const shift of loadShiftsOf(scenario)) {
        if (shift.caller !== s || !callees.includes(shift.from) || !callees.includes(shift.to)) continue
        const unaware = subjectUpWithout(s, [shift.from])
        const overloaded = unaware === undefined ? null : overloadedBy(scenario, shift)
        if (unaware === undefined || overloaded === null) continue
        const message = say`${overloaded.id} may not carry the load without ${services[shift.from].id}, but targets count ${unaware} as up then`
        warn('S347', place, message, [say`give ${overloaded.id} more ${'concurrency'}, ${ON_REQUESTS}`])
        break
      }
    }
  }
}

const ON_REQUESTS = say`or put the target on the ${'request-availability'} of a workload`

function missingDependency(
  caller: string,
  needed: readonly string[],
  subject: string,
  share: number,
  followsCache: boolean,
): [message: Phrase, help: Phrase[]] {
  // A whole dependency would fail the hits of the cache too.
  const dependsOn = (name: string): Phrase =>
    followsCache
      ? say`${`depends-on: { ${name}: 10% }`}, with your share of cache misses`
      : say`${`depends-on: ${share < 1 ? `{ ${name}: ${printRatio(share)} }` : name}`}`
  const otherwise = say`or mark the call ${'optional'}, ${ON_REQUESTS}`
  const [name] = needed
  if (needed.length === 1) {
    return [
      say`${caller} needs its call to ${name}, but targets count ${subject} as up while ${name} is down`,
      [say`make ${name} a hard dependency of ${caller}: ${dependsOn(name)}`, otherwise],
    ]
  }
  const either = needed.join('-or-')
  return [
    say`${caller} needs ${listing(needed, 'or')}, but targets count ${subject} as up while none of them is`,
    [
      say`add the service ${`${either}: { of: [${needed.join(', ')}], needs: any }`}, and give ${caller} ${dependsOn(either)}`,
      otherwise,
    ],
  ]
}

const isOnTime = (target: Measure): boolean =>
  isAbout(target.metric, 'uptime', 'outages', 'first-outage', 'periods', 'minutes') && !isOfWorkload(target)

const writtenSubjectOf = ({ subject }: Measure): string => readIdOf(subject) ?? subject

/** The services that count as down, or partly down, whenever all of `failed` are. In `order` each comes after those that it uses. */
function downWith(services: readonly Service[], order: readonly number[], failed: readonly number[]): Set<number> {
  const down = new Set(failed)
  for (const s of order) {
    const shape = shapeOf(services[s])
    const lacksMembers = 'of' in shape && shape.of.filter(member => !down.has(member)).length < shape.needs
    if (lacksMembers || dependenciesOf(services[s], 'hard').some(needed => down.has(needed))) down.add(s)
  }
  return down
}

/** The services on which a target still relies while others are `down`, each with the subject of such a target. */
function servicesUpWithout(
  services: readonly Service[],
  down: ReadonlySet<number>,
  targeted: readonly number[],
): Map<number, number> {
  const subjects = new Map(targeted.filter(s => !down.has(s)).map(s => [s, s]))
  for (const [s, subject] of subjects) {
    for (const needed of servicesNeeded(services[s]))
      if (!down.has(needed) && !subjects.has(needed)) subjects.set(needed, subject)
  }
  return subjects
}
