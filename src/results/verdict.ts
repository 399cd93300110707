import type { Verdict } from './run/result.js'

/** From best to worst. A check without an answer ranks between one that holds and one that does not. */
const ORDER: readonly Verdict[] = ['pass', 'unknown', 'fail']

/** The worst of the verdicts; `pass` if there are none, because there is no target. */
export function worst(verdicts: readonly Verdict[]): Verdict {
  return verdicts.reduce<Verdict>((a, b) => (ORDER.indexOf(b) > ORDER.indexOf(a) ? b : a), 'pass')
}

/** The exit code of a verdict: 0 pass, 1 fail, 3 unknown. */
export function exitCode(verdict: Verdict): 0 | 1 | 3 {
  return verdict === 'pass' ? 0 : verdict === 'fail' ? 1 : 3
}
