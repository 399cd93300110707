/** How long health checks and policies take to follow a change of a member, in microseconds. */
import { healthCheckNamed, type Options, policyNamed } from '../../algorithms/balancers/index.js'
import { silenceUntilSuspicion } from '../resolve/warmup.js'
import type { BalancerUse, CheckUse } from '../services/services.js'

export function detectionTime({ monitor, check }: BalancerUse): number {
  const beats = monitor === null ? 0 : silenceUntilSuspicion(monitor) + monitor.heartbeat
  return beats + (check === undefined ? 0 : checkDuration(check))
}

/**
 * The longest time until an active check changes its verdict. Each of the checks in a row may wait for the sum of all
 * intervals, and then for its timeout. The timeout need not be among the options: HAProxy's is `inter` by default.
 */
export function checkDuration({ name, config }: CheckUse): number {
  const described = healthCheckNamed(name)
  if (described === null) return 0
  const { options } = described.description
  const counts = Object.entries(options).map(([of, option]) => {
    const value = config[of]
    return 'unit' in option && option.unit === '1' && typeof value === 'number' ? value : 1
  })
  const { timeout: _, ...intervals } = options
  const spread = Number(config['spread'] ?? 0) / 100
  return (timesIn(intervals, config) * (1 + spread) + described.check.patience(config).answer) * Math.max(0, ...counts)
}

/** The sum of all times in the configuration of a policy, except maxima. Some of them are lengths of its memory. */
export function policyMemory({ config }: BalancerUse): number {
  if ('policy' in config) return 0
  const described = policyNamed(config.name)
  return described === null ? 0 : timesIn(described.description.options, config.config)
}

/**
 * How long a policy may avoid a member after a fault of this length. A penalty starts from a time of its configuration,
 * and at most doubles with each failed try. So the last one exceeds the first by no more than the fault has lasted.
 */
export function exclusionTime({ config }: BalancerUse, faultLength: number): number {
  const described = 'policy' in config ? null : policyNamed(config.name)
  if ('policy' in config || described === null) return 0
  const { options, server = {} } = described.description
  const ofServers = config.config.servers.reduce((most, own) => Math.max(most, timesIn(server, { ...own })), 0)
  const first = timesIn(options, config.config, /^(max|most)|timeout$/i)
  const longest = timesIn(options, config.config, /timeout$/i)
  return ofServers + Math.min(longest, first + faultLength)
}

function timesIn(options: Options, values: { readonly [name: string]: unknown }, leftOut = /^max/i): number {
  let sum = 0
  for (const [name, option] of Object.entries(options)) {
    const value = values[name]
    if (value === undefined || value === null || leftOut.test(name)) continue
    if (typeof value === 'number' && 'unit' in option) {
      if (option.unit === 'µs') sum += value
      else if (option.unit === 's') sum += value * 1e6
    } else if (typeof value === 'object') {
      const inside = value as { readonly [name: string]: unknown }
      if (option.type === 'group') {
        sum += timesIn(option.options, inside, leftOut)
      } else if (option.type === 'one-of') {
        const chosen = option.cases[String(inside[option.tag])]
        if (chosen !== undefined) sum += timesIn(chosen.options, inside, leftOut)
      }
    }
  }
  return sum
}
