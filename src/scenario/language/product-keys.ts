/** The keys of products' own configuration files, where they differ from ours. Users copy them from those files. */
import type { KeyFields } from '../shape/object.js'

interface ProductKey {
  readonly alias: string
  /** The unit that the product gives to a bare number. */
  readonly aliasUnit?: 'ms' | 's'
}

const inSeconds = (alias: string): ProductKey => ({ alias, aliasUnit: 's' })

const PRODUCT_KEYS: ReadonlyMap<string, ProductKey> = new Map([
  // sentinel.conf
  ['down-after', { alias: 'down-after-milliseconds', aliasUnit: 'ms' }],
  // The leader election of Kubernetes components, whose values have their own units.
  ['lease-duration', { alias: 'leaseDuration' }],
  ['renew-deadline', { alias: 'renewDeadline' }],
  ['retry-period', { alias: 'retryPeriod' }],
  // Manifests of Kubernetes.
  ['initial-delay', inSeconds('initialDelaySeconds')],
  ['period', inSeconds('periodSeconds')],
  ['timeout', inSeconds('timeoutSeconds')],
  ['failure-threshold', { alias: 'failureThreshold' }],
  ['success-threshold', { alias: 'successThreshold' }],
  ['termination-grace-period', inSeconds('terminationGracePeriodSeconds')],
  ['toleration', inSeconds('tolerationSeconds')],
  ['min-ready', inSeconds('minReadySeconds')],
  ['readiness-probe', { alias: 'readinessProbe' }],
  ['liveness-probe', { alias: 'livenessProbe' }],
  ['startup-probe', { alias: 'startupProbe' }],
  ['max-surge', { alias: 'maxSurge' }],
  ['max-unavailable', { alias: 'maxUnavailable' }],
  ['min-available', { alias: 'minAvailable' }],
  ['min-replicas', { alias: 'minReplicas' }],
  ['max-replicas', { alias: 'maxReplicas' }],
  // cassandra.yaml before 4.1
  ['max_hint_window', { alias: 'max_hint_window_in_ms', aliasUnit: 'ms' }],
])

/** The keys of a preset, each of which also takes the product's own spelling. */
export function withProductKeys<F extends KeyFields>(fields: F): F {
  const entries = Object.entries(fields).map(([key, field]) => [key, { ...field, ...PRODUCT_KEYS.get(key) }])
  return Object.fromEntries(entries) as F
}

export const productKeyOf = (key: string): string | undefined => PRODUCT_KEYS.get(key)?.alias
