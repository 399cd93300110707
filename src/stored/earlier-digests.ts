import { type ConsulConfig, failsAfter } from '../algorithms/protocols/index.js'
import { constant, type Distribution, mean } from '../base/distributions/index.js'
import { SECOND } from '../base/units/index.js'
import {
  type Arrivals,
  defaultPause,
  type PodSet,
  patroniDefaults,
  readIdOf,
  type Scenario,
  type Service,
  scenarioDigest,
  type Workload,
} from '../scenario/index.js'

/**
 * Parts and files of `--resume` name a scenario by its digest, and the latter do not contain it. So a release that
 * resolves a file differently adds a function at the top of this list, which undoes its change. A new field that is
 * absent unless the file has its key needs none. `test/released/stored.test.ts` fails where one is missing.
 */
const UNDO: readonly ((scenario: Scenario) => Scenario)[] = [
  withVolumesAcrossRegions,
  withWrittenLabels,
  withWrittenKeys,
  withoutDependenciesOfCalls,
  withMajoritiesOfRequests,
  withEarlierMainService,
  withoutMajorities,
  withRulesOfTargets,
  withBackupsOnCopies,
  withEarlierStores,
  scenario => withEarlierConsul(withOneShard(scenario)),
  scenario => withPodsInTurn(withShortWarmup(scenario)),
]

/** The digest of a scenario, and then those that earlier releases gave the same file, the latest first. */
export function digestsOfReleases(scenario: Scenario): string[] {
  const forms = [scenario]
  for (const undo of UNDO) forms.push(undo(forms[forms.length - 1]))
  const digests = new Map([...new Set(forms)].map(form => [form, scenarioDigest(form)]))
  return forms.map(form => digests.get(form)!)
}

/** Until version 2.0.0 the labels of alerts kept their values. */
function withWrittenLabels(scenario: Scenario): Scenario {
  const pagers = scenario.pagers?.map(pager => {
    const rules = pager.config.rules.map(rule => ({ ...rule, labels: rule.writtenLabels ?? rule.labels }))
    return { ...pager, config: { ...pager.config, rules } }
  })
  return pagers === undefined ? scenario : { ...scenario, pagers }
}

/** Until version 2.0.0 all nodes outside zones were one place for a zonal volume, whatever their regions. */
function withVolumesAcrossRegions(scenario: Scenario): Scenario {
  const { kubernetes, domains } = scenario
  if (kubernetes === undefined) return scenario
  const sets = kubernetes.sets.map(set => {
    if (set.volume?.over !== 'zone') return set
    const places = set.volume.places.map(d => (domains[d]?.kind === 'region' ? -1 : d))
    return { ...set, volume: { ...set.volume, places } }
  })
  return { ...scenario, kubernetes: { ...kubernetes, sets } }
}

/** Until version 1.4.0 a needed call was no dependency. Only the services of reads come after those of fallbacks, and nothing names them. */
function withoutDependenciesOfCalls(scenario: Scenario): Scenario {
  if (!scenario.services.some(({ dependsOn }) => dependsOn.some(({ ofCall }) => ofCall))) return scenario
  const services = scenario.services
    .filter(({ ofFallbacks }) => !ofFallbacks)
    .map(service => ({ ...service, dependsOn: service.dependsOn.filter(({ ofCall }) => !ofCall) }))
  return { ...scenario, services }
}

/** Until version 1.4.0 `needs: majority` was only a number for a service without requests. */
function withMajoritiesOfRequests(scenario: Scenario): Scenario {
  const isNew = ({ needsMajority }: Service, s: number): boolean =>
    needsMajority === true && !scenario.workloads.some(({ service }) => service === s)
  if (!scenario.services.some(isNew)) return scenario
  const services = scenario.services.map((service, s) => {
    const { needsMajority: _, ...earlier } = service
    return isNew(service, s) ? earlier : service
  })
  return { ...scenario, services }
}

/** Until version 1.4.0 the keys of a CSV file kept their text. */
function withWrittenKeys(scenario: Scenario): Scenario {
  let hasKeys = false
  const restore = <T extends { readonly arrivals?: Arrivals }>(load: T): T => {
    if (load.arrivals?.kind !== 'replay' || load.arrivals.writtenKeys === undefined) return load
    hasKeys = true
    return { ...load, arrivals: { ...load.arrivals, keys: load.arrivals.writtenKeys } }
  }
  const services = scenario.services.map(({ replication, backup, ...service }) => ({
    ...service,
    ...(replication && { replication: { ...replication, load: replication.load.map(restore) } }),
    ...(backup && { backup: { ...backup, load: backup.load.map(restore) } }),
  }))
  const workloads = scenario.workloads.map(restore)
  return hasKeys ? { ...scenario, services, workloads } : scenario
}

/** Until version 1.2.3 a bare `per-outage-hour` went to the first service that a target names, or else by the order of the file. */
function withEarlierMainService(scenario: Scenario): Scenario {
  const { costs, services, expectations } = scenario
  if (!costs?.isOfMainService) return scenario
  const members = new Set(services.flatMap(({ of = [] }) => of))
  const named = expectations.map(({ subject }) => services.findIndex(({ id }) => id === (readIdOf(subject) ?? subject)))
  const composed = services.findIndex(({ of }, s) => of !== undefined && !members.has(s))
  const lead = [...named, composed].find(s => s >= 0) ?? 0
  const price = Math.max(...costs.perOutageHour)
  return {
    ...scenario,
    costs: { ...costs, perOutageHour: costs.perOutageHour.map((_, s) => (s === lead ? price : 0)) },
  }
}

/** Until version 1.1.1 `needs: majority` was only a number. */
function withoutMajorities(scenario: Scenario): Scenario {
  if (!scenario.services.some(({ needsMajority }) => needsMajority)) return scenario
  return { ...scenario, services: scenario.services.map(({ needsMajority: _, ...service }) => service) }
}

/** Until version 0.23.0 a target on the data of a protocol gave it a whole block `replication`, which took its requests. */
function withRulesOfTargets(scenario: Scenario): Scenario {
  if (!scenario.services.some(({ replication }) => replication?.onlyObserves)) return scenario
  const services = scenario.services.map((service): Service => {
    if (!service.replication?.onlyObserves) return service
    const { onlyObserves: _, ...replication } = service.replication
    const defaults = service.redundancy.kind === 'patroni' && patroniDefaults
    return { ...service, balancer: null, replication: { ...replication, ...defaults } }
  })
  const workloads = scenario.workloads.map((workload): Workload => {
    const load = scenario.services[workload.service].replication?.load.find(one => one.workload === workload.id)
    return load === undefined ? workload : { orders: { reads: load.reads, pause: defaultPause }, ...workload }
  })
  return { ...scenario, services, workloads }
}

/** Until version 0.20.0 a service with a backup and without shards had whole copies, whatever its `needs`. */
function withBackupsOnCopies(scenario: Scenario): Scenario {
  if (!scenario.services.some(({ backup }) => backup !== undefined)) return scenario
  const services = scenario.services.map((service): Service => {
    const { backup, sharding, storage } = service
    return backup && storage && !sharding ? { ...service, storage: { ...storage, rebuildFrom: 1 } } : service
  })
  return { ...scenario, services }
}

/** Until version 0.18.0 Patroni had no default lag and waited exactly `ttl`, and Kafka had no eligible leader replicas. */
function withEarlierStores(scenario: Scenario): Scenario {
  if (!scenario.services.some(({ replication }) => replication?.preset !== undefined)) return scenario
  const services = scenario.services.map((service): Service => {
    const { replication, redundancy } = service
    if (replication === undefined) return service
    const { eligibleBelow: _, byDefault = [], ...earlier } = replication
    for (const key of byDefault) delete earlier[key]
    const waitsTtl = redundancy.kind === 'patroni' && earlier.cutOff !== undefined
    return { ...service, replication: waitsTtl ? { ...earlier, cutOff: constant(redundancy.config.ttl) } : earlier }
  })
  return { ...scenario, services }
}

/** Until version 0.12.0 only the first shard of Redis Cluster failed over, and it ignored the outages of the others. */
function withOneShard(scenario: Scenario): Scenario {
  if (!scenario.services.some(({ redundancy }) => redundancy.kind === 'redis-cluster')) return scenario
  const services = scenario.services.map(service => {
    if (service.redundancy.kind !== 'redis-cluster' || !service.redundancy.config.fullCoverage) return service
    const { shards: _, fullCoverage: _coverage, ...config } = service.redundancy.config
    const votes = (needed: number) => ({
      kind: 'joint',
      of: [config.serves, { kind: 'count', of: config.masters, needed }],
    })
    const quorums = { elect: votes(config.majority), commit: votes(config.majority - 1) }
    return { ...service, redundancy: { ...service.redundancy, config: { ...config, quorums } } }
  })
  return { ...scenario, services } as Scenario
}

/** Until version 0.12.0 the default warm-up ignored `lock-delay`, and a session had no check `serfHealth`. */
function withEarlierConsul(scenario: Scenario): Scenario {
  if (!scenario.services.some(({ redundancy }) => redundancy.kind.startsWith('consul'))) return scenario
  const services = scenario.services.map((service): Service => {
    const { redundancy } = service
    if (redundancy.kind === 'consul')
      return { ...service, redundancy: { ...redundancy, config: withShortSilence(redundancy.config) } }
    if (redundancy.kind !== 'consul-lock') return service
    const { serfHealth, ...config } = redundancy.config
    // With `serf-health` or `agents` the file is another one, and must not get the trials of a file without them.
    const usual = failsAfter(config.members - config.resource.length)
    if (serfHealth === undefined || mean(serfHealth) !== mean(usual)) return service
    const raft = withShortSilence(config.raft as ConsulConfig)
    return { ...service, redundancy: { ...redundancy, config: { ...config, raft } } }
  })
  return { ...scenario, services, warmup: scenario.warmupWithoutLockDelay ?? scenario.warmup }
}

/** Until version 0.12.0 a follower of Consul counted from the last heartbeat, so its silence began at the timeout. */
function withShortSilence(config: ConsulConfig): ConsulConfig {
  const low = config.multiplier * SECOND
  const shifted = (distribution: Distribution): Distribution => {
    if (distribution.kind === 'mixture')
      return { ...distribution, parts: distribution.parts.map(part => ({ ...part, law: shifted(part.law) })) }
    return distribution.kind === 'uniform'
      ? { ...distribution, low, high: low + distribution.high - distribution.low }
      : distribution
  }
  return { ...config, silence: shifted(config.silence) }
}

/** Version 0.7.0 did not wait for the first promotion. Its default rests on health checks, which `timeOnly` removes. */
function withShortWarmup(scenario: Scenario): Scenario {
  return scenario.earlierWarmup === undefined ? scenario : { ...scenario, warmup: scenario.earlierWarmup }
}

/** Version 0.7.0 put the first pods on the nodes in turn, whatever their zones. A pod has the settings of its node. */
function withPodsInTurn(scenario: Scenario): Scenario {
  const { kubernetes } = scenario
  if (kubernetes === undefined) return scenario
  const nodes = [...scenario.nodes]
  const room = nodes.map(() => kubernetes.maxPods)
  for (const set of kubernetes.sets) {
    for (const [i, home] of homesInTurn(set, room).entries()) {
      const { id, group, domain, failures, boot, process } = nodes[set.slots[i]]
      const own = { id, group, domain, failures, boot, process, pod: { home, vacant: false } }
      nodes[set.slots[i]] = { ...nodes[home], ...own, disk: { ...nodes[home].disk, stallEvery: null } }
    }
  }
  return { ...scenario, nodes }
}

/** Begins at the emptiest node. Takes from `room`, which is the number of further pods that fit on each node. */
function homesInTurn({ hosts, replicas, antiAffinity }: PodSet, room: number[]): number[] {
  const homes: number[] = []
  const order = hosts.toSorted((a, b) => room[b] - room[a])
  const fits = (n: number): boolean => room[n] > 0 && !(antiAffinity && homes.includes(n))
  while (homes.length < replicas) {
    const home = order.slice(order.indexOf(homes.at(-1) ?? -1) + 1).find(fits) ?? order.find(fits)
    // That version refused the file.
    if (home === undefined) break
    room[home]--
    homes.push(home)
  }
  return homes
}
