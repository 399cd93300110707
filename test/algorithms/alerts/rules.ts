import {
  advanceAlert,
  bindRules,
  isFiring,
  listedSeries,
  parsePromql,
  seriesNameOf,
} from '../../../src/algorithms/alerts/index.js'

export const S = 1_000_000

/** A series from pairs of seconds and values. */
export function series(name, ...samples) {
  const labels = Object.fromEntries(parsePromql(name).matchers.map(({ label, value }) => [label, value]))
  return listedSeries(
    labels,
    samples.map(([time, value]) => ({ time: time * S, value })),
  )
}

/** A series with a sample a minute, from 0 on. */
export const minutely = (name, values) => series(name, ...values.map((value, i) => [60 * i, value]))

/** A rule that has been through JSON. */
export function rule(expr, more = {}) {
  const defaults = { kind: 'alert', name: 'A', interval: null, queryOffset: 0, labels: {}, for: 0, keepFiringFor: 0 }
  return JSON.parse(JSON.stringify({ ...defaults, expression: parsePromql(expr), ...more }))
}

export const record = (name, expr, more = {}) => rule(expr, { kind: 'record', name, ...more })

export const alertOf = (rules, data) => bindRules(rules, data, 60 * S).alerts[0]

/** The result of an expression, or of the first alert among rules, by labels. */
export function query(rules, data, seconds = 0) {
  const alert = alertOf(typeof rules === 'string' ? [rule(rules)] : rules, data)
  const values = alert.evaluate(seconds * S)
  if (typeof values === 'string') return values
  const names = alert.instances.map(labels => seriesNameOf({ ...labels, alertname: '' }))
  return Object.fromEntries(names.map((name, i) => [name, values[i]]).filter(([, value]) => value !== null))
}

/** The seconds of the evaluations at which the first alert fires. */
export function firingTimes(rules, data, until) {
  const alert = alertOf(rules, data)
  const times = []
  let state = []
  for (let time = 0; time <= until * S; time += alert.interval) {
    state = JSON.parse(JSON.stringify(advanceAlert(alert, state, time)))
    if (isFiring(state)) times.push(time / S)
  }
  return times
}
