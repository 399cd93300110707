import { HOUR, MILLISECOND, MINUTE, SECOND } from '../../../base/units/index.js'
import { entry, guess, type OutputEntry } from '../entry.js'
import { figures } from '../figures.js'
import { count, isVariable, oneOf, printTime, read, time } from '../values.js'
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'

const lengths: Readonly<Record<string, number>> = { ns: 1e-3, us: 1, ms: MILLISECOND, s: SECOND, m: MINUTE, h: HOUR }

/** A duration as Go writes it: `1m30s`, `0.5s`. */
export const duration = time(text => {
  const parts = [...text.matchAll(/(\d+(?:\.\d*)?|\.\d+)(ns|us|ms|s|m|h)/gy)]
  if (text === '' || (text !== '0' && parts.map(([part]) => part).join('') !== text)) return Number.NaN
  return Math.round(parts.reduce((sum, [, number, unit]) => sum + Number(number) * lengths[unit], 0))
})

/**
 * How a container fails and returns. The restart policy ends an exit. The health check detects a hang, but only Swarm
 * replaces an unhealthy container.
 */
export function recoveryOf(service: YamlField, isSwarm: boolean): OutputEntry[] {
  const restart = restartOf(service, isSwarm)
  const detect = detectionOf(at(service, 'healthcheck'))
  const period = at(service, 'healthcheck', 'start_period')
  const grace = read(period, duration, 0)
  // A start may be much shorter than the time that the check allows it.
  const boot =
    grace > 0 && grace < 10 * SECOND ? guess('boot', printTime(grace), 'start_period', period?.place) : figures.boot
  const repair = isSwarm && detect !== null && !restart.guessed ? figures.replace : figures.restart
  return [
    figures.exit,
    restart,
    boot,
    entry('failures', [
      entry('hang', [entry('effect', 'pause'), figures.hang, entry('repair', [detect ?? figures.notice, repair])]),
    ]),
  ]
}

function restartOf(service: YamlField, isSwarm: boolean): OutputEntry {
  const policy = at(service, 'deploy', 'restart_policy')
  const after = (delay: number): string => `{ constant: ${printTime(Math.max(delay, MILLISECOND))} }`
  if (policy !== undefined || isSwarm) {
    const condition = read(
      at(policy, 'condition'),
      oneOf('any', 'on-failure', 'none', 'always', 'unless-stopped', 'no'),
      'any',
    )
    if (condition.startsWith('no')) return manualRestart(policy)
    const delay = read(at(policy, 'delay'), duration, isSwarm ? 5 * SECOND : 100 * MILLISECOND)
    return { ...entry('mttr', after(delay), policy?.place, `restart: ${condition}`), guessed: hasVariable(policy) }
  }
  const restart = at(service, 'restart')
  if (isVariable(restart?.text ?? ''))
    return guess('mttr', figures.restart.value, '`restart` is a variable', restart?.place)
  const written = restart && { ...restart, text: restart.text.replace(/:\d+$/, '').replace(/^(false|none|)$/, 'no') }
  const condition = read(written, oneOf('always', 'unless-stopped', 'on-failure', 'no'), 'no')
  if (condition === 'no') return manualRestart(restart)
  return entry('mttr', after(100 * MILLISECOND), restart?.place, `restart: ${condition}`)
}

const manualRestart = (policy: YamlField | undefined): OutputEntry => ({
  ...figures.restart,
  key: 'mttr',
  place: policy?.place,
})

const hasVariable = (field: YamlField | undefined): boolean =>
  itemsAt(field).some(({ key, text }) => key !== 'test' && isVariable(text))

/** Docker starts an interval when a check has ended, and each check of a hung container runs into its time-out. */
export function detectionOf(check: YamlField | undefined): OutputEntry | null {
  if (
    check === undefined ||
    /^(true|yes|on)$/.test(textAt(check, 'disable')) ||
    itemsAt(check, 'test')[0]?.text === 'NONE'
  )
    return null
  const interval = read(at(check, 'interval'), duration, 0) || 30 * SECOND
  const timeout = read(at(check, 'timeout'), duration, 0) || 30 * SECOND
  const retries = read(at(check, 'retries'), count, 0) || 3
  const longest = retries * (interval + timeout)
  const note = `healthcheck: interval ${printTime(interval)}, timeout ${printTime(timeout)}, retries ${retries}`
  const range = `${printTime(longest - interval)}..${printTime(longest)}`
  return { ...entry('detect', range, check.place, note), guessed: hasVariable(check) }
}
