import { type Distribution, mean } from '../../../base/distributions/index.js'
import type { Effects } from '../contract.js'

export const loadSetting = {
  is: 'law',
  default: '0s',
  about: 'time for which a restarted server loads its data, and answers clients with `-LOADING`',
  misspellings: ['loading', 'load-time', 'recovery'],
} as const

/** The part of a configuration that the setting gives. */
export const loadOf = (load: Distribution): { readonly load?: Distribution } => (mean(load) > 0 ? { load } : {})

/** Sets the timer `loaded` if a starting server has to load. Servers have run for long when a trial begins. */
export function beginLoad<M>(load: Distribution | undefined, out: Effects<M>): boolean {
  if (load === undefined || out.clock() === 0) return false
  out.after('loaded', load)
  return true
}
