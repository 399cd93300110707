import { say, words } from '../../base/diagnostics/index.js'
import { formatDuration } from '../../base/units/index.js'
import type { Root } from '../language/root.js'
import type { Scenario } from '../scenario.js'
import { callsThatOutlast } from '../traffic/time-limits.js'
import type { Warn } from './warn.js'

export function warnOfCallTimeouts(root: Root, scenario: Scenario, warn: Warn): void {
  for (const { call, place, limit, mustEnd, needed, shorter } of callsThatOutlast(scenario)) {
    const { to } = root.services[call.caller!].value.calls!.value.flat()[place]
    const callee = to.value
    const work = needed < limit.timeout ? `, of which work takes ${formatDuration(Math.round(limit.work))}` : ''
    const caller = say`${limit.id} waits only ${formatDuration(limit.timeout)}${words(work)}`
    const time = formatDuration(Math.round(needed))
    const message = !mustEnd
      ? say`the call to ${callee} retries a silent member after ${time}, but ${caller}`
      : call.hasFallback
        ? say`the call to ${callee} falls back from a silent member after ${time}, but ${caller}`
        : say`the optional call to ${callee} waits ${time} for a silent member, but ${caller}`
    const effect = words(mustEnd ? 'such requests fail' : 'such retries come too late')
    warn('S348', to.place, message, [
      say`${effect}: give the call a shorter ${shorter.path.at(-1)!}, or let ${limit.id} wait longer`,
    ])
  }
}
