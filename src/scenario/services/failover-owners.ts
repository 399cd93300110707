import { detectorFor } from '../../algorithms/detectors/index.js'
import {
  type AnyBuiltInProtocol,
  builtIn,
  type Owner,
  type Owners,
  type Preset,
} from '../../algorithms/protocols/index.js'
import { makeSource } from '../../base/diagnostics/index.js'
import { constant, type Distribution, mean } from '../../base/distributions/index.js'
import { SECOND } from '../../base/units/index.js'
import { controlPlaneKeys, podKeys } from '../language/kubernetes.js'
import { fieldsOf } from '../language/protocol-settings.js'
import type { Monitor, Service } from '../scenario.js'
import type { KeyFields } from '../shape/object.js'
import { readingAside } from '../shape/reading.js'
import { treeOf } from '../text/tree.js'
import { kubernetesPreset } from './kubernetes.js'
import { isProtocol } from './service-shape.js'

function describedOf({ redundancy: { kind } }: Service): AnyBuiltInProtocol | null {
  return kind === 'k-of-n' || kind === 'own' ? null : builtIn[kind]
}

/** The preset of a service with its name in the scenario language; null if it models no product. */
export function presetOf(service: Service): (Preset & { readonly name: string }) | null {
  const preset = describedOf(service)?.preset
  if (preset === undefined && service.pods !== undefined) return kubernetesPreset
  return preset === undefined ? null : { name: service.redundancy.kind, ...preset }
}

const storePresets: { readonly [name: string]: Preset | undefined } = {
  kafka: {
    product: 'Kafka',
    version: null,
    source: 'kafka.apache.org/documentation, Design, Replication',
    recorded: {},
  },
  mysql: { product: 'MariaDB', version: '10.11', source: 'mysql/mysql-server, plugin/semisync', recorded: {} },
  cassandra: { product: 'Cassandra', version: null, source: 'apache/cassandra, dynamo.adoc', recorded: {} },
}

/** Like `presetOf`, with the presets that stand for `replication` and have no protocol of their own. */
export function productOf(service: Service): ReturnType<typeof presetOf> {
  const name = service.replication?.preset ?? ''
  const store = storePresets[name]
  return store === undefined ? presetOf(service) : { name, ...store }
}

/** The settings that own the steps of a service's failover. */
export function ownersOf(service: Service): Owners {
  const { redundancy, members, standby, manual } = service
  // With a crew the step includes the wait for it, which no single setting owns.
  const manualFailover = manual !== undefined &&
    manual.crew === undefined && { agree: { setting: 'manual', value: mean(manual.time) } }
  if (standby !== undefined) {
    return {
      detect: { setting: 'detector', value: detectorOwner(standby.monitor, 1).value },
      ...manualFailover,
      promote: { setting: 'promotion', value: mean(standby.promotion) },
      ...(standby.clientsLearn && { learn: { setting: 'clients-learn', value: mean(standby.clientsLearn) } }),
    }
  }
  if (!isProtocol(redundancy)) return ownersOfPods(service)
  const owners = describedOf(service)?.owners?.(redundancy.config) ?? {}
  if (!('monitor' in redundancy)) return owners
  const detect = detectorOwner(redundancy.monitor, members.length - 1)
  const setting = service.replication?.preset === 'kafka' ? 'broker.session.timeout.ms' : detect.setting
  return { detect: { ...detect, setting }, ...manualFailover, ...owners }
}

function ownersOfPods({ pods }: Service): Owners {
  if (pods === undefined) return {}
  const { waits } = pods
  // A pod has `tolerationSeconds`.
  return waits.agree.setting === 'toleration' ? { ...waits, agree: { ...waits.agree, unit: SECOND } } : waits
}

/** Whether the setting that owns a step has the value of its default; for a distribution, the same mean. */
export function hasDefaultValue(service: Service, { setting, value }: Owner): boolean {
  const described = describedOf(service)
  const keys: KeyFields = described === null ? { ...controlPlaneKeys, ...podKeys } : fieldsOf(described.settings)
  const key = keys[setting]
  if (key === undefined || key.preset === null || setting === 'detector') return false
  const place = { source: makeSource('', ''), start: 0, end: 0, byDefault: true }
  const read: Read | { readonly value: Read; readonly place: unknown } = key.shape.read(
    treeOf(key.preset, place),
    readingAside([]),
  )
  const plain = typeof read === 'object' && 'place' in read ? read.value : read
  return (typeof plain === 'number' ? plain : mean(plain)) === value
}

type Read = number | Distribution

function detectorOwner({ detector, heartbeat: period }: Monitor, watchers: number): Owner {
  const { silence, memory } = detectorFor(detector)
  const value = silence(detector, period)
  return {
    setting: 'detector',
    value,
    silence: factor => (memory(detector) > 0 ? null : { timeout: constant(factor * value), period, watchers }),
  }
}
