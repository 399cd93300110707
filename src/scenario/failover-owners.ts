import { detectorFor } from '../algorithms/detectors/index.js'
import {
  type AnyBuiltInProtocol,
  builtIn,
  type Owner,
  type Owners,
  type Preset,
} from '../algorithms/protocols/index.js'
import { constant } from '../base/laws/index.js'
import { kubernetesPreset } from './kubernetes.js'
import type { Monitor, Service } from './scenario.js'

function describedOf({ redundancy: { kind } }: Service): AnyBuiltInProtocol | null {
  return kind === 'k-of-n' || kind === 'own' ? null : builtIn[kind]
}

/** The preset of a service with its name in the scenario language; null if it models no product. */
export function presetOf(service: Service): (Preset & { readonly name: string }) | null {
  const preset = describedOf(service)?.preset
  if (preset === undefined && service.pods !== undefined) return kubernetesPreset
  return preset === undefined ? null : { name: service.redundancy.kind, ...preset }
}

/** The settings that own the steps of a service's failover. */
export function ownersOf(service: Service): Owners {
  const { redundancy, members } = service
  if (redundancy.kind === 'k-of-n') return service.pods?.waits ?? {}
  const owners = describedOf(service)?.owners?.(redundancy.config) ?? {}
  return 'monitor' in redundancy ? { detect: detectorOwner(redundancy.monitor, members.length - 1), ...owners } : owners
}

function detectorOwner({ detector, heartbeat: period }: Monitor, watchers: number): Owner {
  const { silence, memory } = detectorFor(detector)
  const value = silence(detector, period)
  return {
    setting: 'detector',
    value,
    silence: factor => (memory(detector) > 0 ? null : { timeout: constant(factor * value), period, watchers }),
  }
}
