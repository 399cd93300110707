import { sha256 } from '@noble/hashes/sha2.js'
import { byText } from '../base/numerics/index.js'
import type { Scenario } from './scenario.js'

/**
 * SHA-256 in hex of everything in a scenario that affects its trials. It is the same for two files that resolve to
 * equal scenarios. It leaves out the question, the description, the schedule, whether `trials`, `lag`, `drain` and settings are stated, the
 * marks of placeholders, `certainty`, what the figures leave out, the warm-ups of earlier releases and the places of expectations in their file.
 */
export function scenarioDigest(scenario: Scenario): string {
  const {
    description: _,
    question: _question,
    variant: _variant,
    variants: _variants,
    defaultTrials: _default,
    placeholders: _marks,
    certainty: _certainty,
    statedSettings: _stated,
    doubts: _doubts,
    withRequests: _requests,
    schedule: _steps,
    earlierWarmup: _earlier,
    warmupWithoutLockDelay: _undelayed,
    ...rest
  } = scenario
  const expectations = rest.expectations.map(({ span: _span, ...expectation }) => expectation)
  const services = rest.services.map(service => ({
    ...service,
    uncountedCall: undefined,
    checkTime: undefined,
    turnedOff: undefined,
    stateful: service.of === undefined ? service.stateful : undefined,
    replication: service.replication && { ...service.replication, lacksLag: undefined, writers: undefined },
  }))
  const restarts = rest.restarts?.map(restart => ({ ...restart, drain: restart.drain === false ? false : undefined }))
  const costs = rest.costs && { ...rest.costs, isOfMainService: undefined }
  const digest = sha256(new TextEncoder().encode(canonical({ ...rest, services, expectations, restarts, costs })))
  return Array.from(digest, byte => byte.toString(16).padStart(2, '0')).join('')
}

/** JSON with sorted keys. Numbers that JSON does not support are written by name. `writtenKeys` and `writtenLabels` are left out, because stored files lack them. */
function canonical(value: unknown): string {
  if (typeof value === 'number') return Object.is(value, -0) ? '0' : String(value)
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null'
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`
  const entries = Object.entries(value)
    .filter(([key, v]) => v !== undefined && key !== 'writtenKeys' && key !== 'writtenLabels')
    .sort(([a], [b]) => byText(a, b))
  return `{${entries.map(([key, v]) => `${JSON.stringify(key)}:${canonical(v)}`).join(',')}}`
}
