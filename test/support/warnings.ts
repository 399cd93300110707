import { SeedTree } from '../../src/base/random/index.js'

/** A pair whose failover takes 59.5 s and whose hand-over takes 5 s, unless `standby` says otherwise. */
export const warnedPair = (node: string, standby = 'hand-over: 5s', top = 'horizon: 1y'): string => `
nodes:
  db: { count: 2, ${node} }
services:
  db: { on: db, standby: { detector: { timeout: 10s }, promotion: 50s, ${standby} } }
${top}`

/** A standby or a Raft group of unequal members with warnings, some of which come late, seldom or all the time. */
export function generatedWarnings(seed: number): string {
  const stream = new SeedTree(`warnings ${seed}`).stream()
  const one = <T>(...choices: T[]): T => choices[stream.below(choices.length)]
  const lead = one('10m', '10m', '6h', '3d', '3s', '{ exponential: 1h }')
  const warning = () =>
    `warning: { share: ${one('0%', '50%', '90%', '100%')}, lead: ${lead}${one('', ', false-every: 2d', ', false-every: 3/month')} }`
  const node = (isWarned: boolean) =>
    `{ mtbf: ${one('10d', '30d', '{ weibull: { shape: 2, mean: 20d } }')}, mttr: ${one('2m', '10m')}${isWarned ? `, ${warning()}` : ''} }`
  const keys = [
    one('', 'hand-over: 5s', 'hand-over: 80s', 'hand-over: { exponential: 2s }'),
    one('', '', 'failback: true', 'elect: random'),
    one('', '', 'resync: 1m'),
    one('', '', 'dormancy: 0%', 'dormancy: 50%'),
    one('', '', 'fails: 20%, manual: 10m'),
  ]
  const standby = `standby: { ${['heartbeat: 5s, detector: { missed: 3 }, promotion: 40s', ...keys].filter(Boolean).join(', ')} }`
  const isRaft = one(false, false, false, true)
  const hasThree = isRaft || one(false, true)
  return `
horizon: 2y
nodes:
  a: ${node(true)}
  b: ${node(one(true, true, false))}${hasThree ? `\n  c: ${node(true)}` : ''}
services:
  db: { on: [a, b${hasThree ? ', c' : ''}], ${isRaft ? 'protocol: raft' : standby} }`
}
