import { SeedTree } from '../../src/base/random/index.js'

/** A small system whose outages are frequent enough to be counted. Its service is `shop`. */
export function generatedSystem(seed: number, { ages = false } = {}): string {
  const stream = new SeedTree(`system ${seed}`).stream('choices')
  const pick = <T>(...all: T[]): T => all[Math.floor(stream.unit() * all.length)]
  const repair = (hours: number): string =>
    pick(
      `${hours}h`,
      `${hours}h`,
      `{ constant: ${hours}h }`,
      `{ lognormal: { median: ${hours * 40}m, p99: ${hours * 5}h } }`,
      `{ empirical: [${hours * 15}m, ${hours * 45}m, ${hours * 2}h] }`,
    )
  const life = (days: number): string =>
    ages ? pick(`${days}d`, `{ weibull: { shape: ${pick(0.7, 2)}, scale: ${days}d } }`) : `${days}d`
  const hasZones = pick(false, true)
  const count = pick(2, 3, 4)
  const place = hasZones ? ', spread: zones' : ''
  const standby = `standby: { promotion: ${pick('2m', '{ exponential: 10m }', '25m')}${pick('', ', failback: true', ', resync: 5m')} }`
  const fault = (name: string, share: string): string =>
    `  ${name}: { mtbf: ${life(pick(40, 150))}, for: ${repair(pick(1, 3))}, errors: { service: shop, share: ${share} } }`
  const faults = [...pick([], [fault('bad-config', '100%')]), ...pick([], [fault('bad-release', pick('20%', '50%'))])]
  const zone = `{ mtbf: ${life(200)}, mttr: ${repair(2)} }`
  const hasStore = pick(false, true)
  return `version: 1
name: System ${seed}
seed: system-${seed}
${hasZones ? `zones: { a: ${zone}, b: ${zone} }` : ''}
nodes:
  web: { count: ${count}, mtbf: ${life(pick(10, 20))}, mttr: ${repair(pick(2, 6))}${pick('', ', boot: 5m')}${place} }
  db: { count: 2, mtbf: ${life(pick(30, 90))}, mttr: ${repair(pick(4, 12))}${place} }
services:
  shop: { on: web, needs: ${pick(count - 1, count - 1, count)}${hasStore ? ', depends-on: [store]' : ''} }
${hasStore ? `  store: { on: db, ${pick('needs: 1', standby, standby)} }` : ''}
${faults.length > 0 ? `faults:\n${faults.join('\n')}` : ''}
`
}
