/** Reports what Kubernetes and replacements cannot do or be combined with. The scenario must have no other errors. */

import { traitsFor } from '../../algorithms/protocols/index.js'
import { membersOf } from '../../algorithms/quorum/index.js'
import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import { breaches } from '../assumptions/index.js'
import type { FaultEntry } from '../language/faults.js'
import type { Root } from '../language/root.js'
import { watchersIn } from '../language/watchers.js'
import type { Scenario } from '../scenario.js'
import type { Kubernetes } from '../services/kubernetes.js'
import { firstQuorums } from '../services/service-quorums.js'
import { isProtocol } from '../services/service-shape.js'
import { type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import type { Place } from '../text/tree.js'
import { setEntries } from './pods.js'

type Refuse = (place: Place, message: Phrase, help: string) => void

export function checkControllers(root: Root, scenario: Scenario, reading: Reading): void {
  const refusing =
    (code: string): Refuse =>
    (place, message, help) =>
      report(reading, code, place, message, { help: [words(help)] })
  for (const s of scenario.services.keys()) checkReplacement(root, scenario, s, refusing('S253'))
  checkSteadyStart(root, scenario, refusing('S254'))
  if (scenario.kubernetes === undefined) return
  checkSettings(root, scenario.kubernetes, refusing('S251'))
  checkServices(root, scenario, scenario.kubernetes, refusing('S252'))
  checkNames(root, scenario, refusing('S252'))
  checkAims(root, scenario, scenario.kubernetes, refusing('S252'))
}

function checkSteadyStart(root: Root, scenario: Scenario, refuse: Refuse): void {
  const [breach] = scenario.start === 'steady' ? breaches(scenario, 'steady-start') : []
  if (breach === undefined) return
  const entries = [...setEntries(root), ...root.services, ...root.faults, ...root.crews, ...root.nodes]
  const { namePlace } = entries.find(({ name }) => name === breach.of) ?? root.nodes[0]
  const message = say`${'start: steady'} is not supported, because ${words(breach.reason)}`
  refuse(namePlace, message, 'write `start: new`, with a horizon of many repairs')
}

function checkReplacement(root: Root, scenario: Scenario, s: number, refuse: Refuse): void {
  const place = root.services[s].value.replacement?.place
  if (place === undefined) return
  const { services, operations = [], restarts = [], kubernetes } = scenario
  const { id, members, redundancy, pods } = services[s]
  const quorums = firstQuorums(services[s])
  const hasWitnesses = 'config' in redundancy && 'witnesses' in redundancy.config
  const others = [
    ...services.map((other, o) => (o === s ? [] : other.members)),
    ...(kubernetes?.sets ?? []).map(set => set.hosts),
  ]
  if (quorums === null || traitsFor(redundancy)?.orders.change === undefined || hasWitnesses || pods !== undefined) {
    refuse(
      place,
      say`the members of ${id} cannot be changed`,
      'use a protocol such as `raft`, on machines and without witnesses',
    )
  } else if (membersOf(quorums.commit).length === members.length) {
    refuse(
      place,
      say`${id} has no spare, because all its members vote`,
      'add nodes, and name the first voters under `members` of the protocol',
    )
  } else if (others.flat().some(n => members.includes(n))) {
    refuse(place, say`${id} shares its nodes`, 'give it nodes of its own, because spares are stopped')
  } else if (
    [...operations.filter(({ order }) => order.kind === 'members'), ...restarts].some(({ service }) => service === s)
  ) {
    refuse(place, say`an operation also changes or restarts the members of ${id}`, 'keep one of the two')
  }
}

function checkSettings(root: Root, kubernetes: Kubernetes, refuse: Refuse): void {
  if (kubernetes.gracePeriod <= kubernetes.leaseRenewal) {
    const { place } = root.kubernetes!['node-monitor-grace-period']
    refuse(
      place,
      say`${'node-monitor-grace-period'} must be longer than ${'node-lease-renewal'}`,
      'allow several renewals, such as 50s for 10s',
    )
  }
  for (const [i, { name, namePlace, value }] of setEntries(root).entries()) {
    const { rolling, autoscaler } = kubernetes.sets[i]
    if (rolling?.surge.value === 0 && rolling.unavailable.value === 0)
      refuse(namePlace, say`${'max-surge'} and ${'max-unavailable'} of ${name} are both 0`, 'set one of them to 1')
    if (autoscaler === null) continue
    const { place } = value.autoscaler!
    if (autoscaler.min > autoscaler.max)
      refuse(place, say`${'min-replicas'} is greater than ${'max-replicas'}`, 'swap them')
    if (autoscaler.target === 0) refuse(place, say`${'target'} must be above zero`, 'the default is 80%')
  }
}

function checkServices(root: Root, { services, nodes }: Scenario, { sets }: Kubernetes, refuse: Refuse): void {
  for (const [s, { id, pods, members, redundancy }] of services.entries()) {
    const { namePlace, value } = root.services[s]
    const changing = sets.filter(({ slots, replicas }) => slots.length > replicas)
    if (isProtocol(redundancy) && changing.some(({ slots }) => slots.some(n => members.includes(n)))) {
      refuse(
        namePlace,
        say`the protocol of ${id} needs pods that keep their names`,
        'use a set under `stateful-sets` that is not scaled up',
      )
    }
    if (pods === undefined || value.on === null) continue
    const set = sets[pods.set]
    if (isProtocol(redundancy)) {
      // The members of a protocol are not found by endpoints. Its faults are those of the hosts of one set.
      const alike = sets.filter(
        ({ hosts }) => hosts.length === set.hosts.length && hosts.every(n => set.hosts.includes(n)),
      )
      const allowed = new Set(alike.flatMap(({ id, slots }) => [id, ...slots.map(n => nodes[n].id)]))
      for (const { value: other, place } of value.on.filter(ref => !allowed.has(ref.value))) {
        refuse(
          place,
          say`${id} runs on pods of ${set.id}, so it cannot run on ${other}`,
          'name only pods whose sets have the same nodes under `on`',
        )
      }
    } else if (value.on.length > 1 || value.on[0].value !== set.id) {
      refuse(
        value.on[0].place,
        say`${id} must run on all pods of ${set.id} and on nothing else`,
        'name only the set under `on`',
      )
    }
    if (!isProtocol(redundancy) && value.balancer?.['health-check']) {
      refuse(
        namePlace,
        say`the balancer of ${id} follows the endpoints, and has no ${'health-check'}`,
        'give the pods a `readiness-probe`',
      )
    }
    for (const { service, restart } of root.operations.map(operation => operation.value)) {
      if (service?.value === id && (restart !== null || !isProtocol(redundancy)))
        refuse(service.place, say`Kubernetes manages the members of ${id}`, 'use `rollout`, `scale` or `drain-nodes`')
    }
    for (const { 'crash-leader': led } of root.faults.map(fault => fault.value))
      if (led?.value === id) refuse(led.place, say`the leader of ${id} is a pod, not a machine`, 'use `kill-leader`')
  }
}

function checkNames(root: Root, { nodes }: Scenario, refuse: Refuse): void {
  const ofPods = new Set(nodes.flatMap(({ id, group, pod }) => (pod === undefined ? [] : [id, group])))
  const refs = [
    ...root.faults.flatMap(({ value }) => machinesIn(value)),
    ...(root.kubernetes?.['control-plane']?.on ?? []),
    ...watchersIn(root).flatMap(({ value }) => value.on),
  ]
  for (const { value, place } of refs) {
    if (ofPods.has(value)) {
      refuse(
        place,
        say`${value} names pods, and this needs machines`,
        'name their nodes; `kill-process` ends a container',
      )
    }
  }
}

/** A pod of a Deployment loses its name when it is replaced, and later faults would miss it unnoticed. */
function checkAims(root: Root, { faults }: Scenario, { sets }: Kubernetes, refuse: Refuse): void {
  for (const [f, { when, effect }] of faults.entries()) {
    if ((when.kind === 'at' && when.recurs === undefined) || !('nodes' in effect)) continue
    const struck = new Set(effect.nodes)
    const set = sets.find(
      ({ kind, slots }) =>
        kind !== 'stateful-set' && slots.some(n => struck.has(n)) && !slots.every(n => struck.has(n)),
    )
    if (set === undefined) continue
    const message = say`a recurring fault cannot name single pods of ${set.id}, because their names change`
    refuse(root.faults[f].namePlace, message, 'name the whole set, or use its `failures`')
  }
}

/** The names in a fault that must be those of machines. A pod has the power and the network of its node. */
function machinesIn({ crash, partition, loss, delay, 'one-way': oneWay }: FaultEntry): Reference[] {
  const ways = loss ?? delay ?? oneWay
  const groups = partition ?? (loss ?? delay)?.between ?? []
  return [crash, ways?.from, ways?.to, ...groups].flatMap(refs => refs ?? [])
}
