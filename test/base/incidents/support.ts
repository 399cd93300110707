import { readIncidents } from '../../../src/base/incidents/index.js'
import { SECOND } from '../../../src/base/units/index.js'

/** The list in a text whose lines are separated by ` / `. */
export const listOf = (text, options = {}) => readIncidents(text.replaceAll(' / ', '\n'), 'a', options)

/** Incidents as `start+duration` in seconds, with `…` behind an open one; or the code of the refusal. */
export function read(text, options = {}) {
  const list = listOf(text, options)
  if ('code' in list) return list.code
  const span = ({ start, duration, open }) => `${start / SECOND}+${(duration ?? 0) / SECOND}${open ? '…' : ''}`
  return list.incidents.map(span).join(' ')
}

export const secondsAt = (utc: string) => Date.parse(`${utc}Z`) / 1000
