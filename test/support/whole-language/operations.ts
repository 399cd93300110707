/** What operators do to services, balancers and Kubernetes. */
import { calendarKeys } from './faults.js'
import { membersOf } from './machines.js'
import { protocolOf } from './services.js'

function onService(system, name: string) {
  const { dice, time, file } = system
  const service = file.services[name]
  if (file.nodes?.[service.on] === undefined) return []
  const members = membersOf(system, service.on)
  const member = members.at(-1)
  const onBalancer = [
    { drain: member },
    { maintenance: member },
    { ready: member },
    { weight: { [member]: dice.pick(0, 1) } },
  ]
  const operations = [
    { restart: { down: time.wait(), ...dice.maybe(0.2, { members: member }), ...dice.maybe(0.3, { drain: false }) } },
    ...(service.balancer ? onBalancer : []),
    ...(protocolOf(service) === 'raft'
      ? [{ transfer: members[1] }, { members: members.slice(0, 2) }, { snapshot: true }]
      : []),
    ...(protocolOf(service) === 'single-paxos' ? [{ propose: 'blue', by: member }] : []),
  ]
  return operations.map(operation => ({ service: name, ...operation }))
}

function onPods({ time, file, podSets }, name: string) {
  return [
    ...(file.kubernetes['replica-sets']?.[name] ? [] : [{ rollout: name }]),
    ...(file.kubernetes['stateful-sets']?.[name] ? [] : [{ scale: { [name]: podSets[name].replicas + 1 } }]),
    { 'drain-nodes': { nodes: 'worker', down: time.wait() } },
    { 'delete-node': 'worker-1' },
  ]
}

export function addOperations(system) {
  const { dice, scale, file, podSets } = system
  const operations = [
    ...Object.keys(file.services).flatMap(name => onService(system, name)),
    ...Object.keys(podSets).flatMap(name => onPods(system, name)),
  ]
  if (system.aim === 'pods' && !podSets.shoppod.autoscaler && dice.chance(0.6)) {
    file.operations = { growth: { at: '2m', scale: { shoppod: podSets.shoppod.replicas + dice.pick(1, 6) } } }
    return
  }
  if (operations.length === 0 || !dice.chance(scale === 'weeks' ? 0.15 : 0.4)) return
  file.operations = {
    deploy: { ...calendarKeys(system), ...dice.pick(...operations), ...dice.maybe(0.2, { planned: true }) },
  }
}
