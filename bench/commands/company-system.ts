// The scenario of a company: a tree of services in three zones, with databases, providers and weekly releases.

const DAYS = ['Mon', 'Tue', 'Wed', 'Thu']
const STANDBY = 'standby: { detector: { timeout: 30s }, promotion: 1m }'

/** The three services below `s`. Some in the upper half also need one far away, so the tree has shared leaves. */
function dependenciesOf(s: number, count: number): number[] {
  const below = [3 * s + 1, 3 * s + 2, 3 * s + 3].filter(other => other < count)
  const far = Math.ceil(count / 2) + ((s * 37) % Math.floor(count / 2))
  return s > 0 && s < count / 2 && s % 5 < 2 ? [...new Set([...below, far])] : below
}

/**
 * Every service has three nodes. One in three has a database, one in five a weekly release, and one in 25 a provider.
 *
 * @param database a standby of two nodes, or a Raft group of three
 */
export function companySystem(count: number, database: 'standby' | 'raft' = 'standby'): string {
  const nodes: string[] = []
  const services: string[] = []
  const faults: string[] = []
  for (let s = 0; s < count; s++) {
    const needed = dependenciesOf(s, count).map(other => `s${other}`)
    nodes.push(`w${s}: { count: 3, spread: zones, mtbf: 60d, mttr: 10m }`)
    if (s % 25 === 0) {
      services.push(`p${s}: { availability: 99.99% }`)
      needed.push(`p${s}`)
    }
    if (s % 3 === 0) {
      nodes.push(`d${s}: { count: ${database === 'raft' ? 3 : 2}, spread: zones, mtbf: 90d, mttr: 2h }`)
      services.push(`db${s}: { on: d${s}, ${database === 'raft' ? 'protocol: raft' : STANDBY} }`)
      needed.push(`db${s}`)
    }
    services.push(`s${s}: { on: w${s}, needs: 2${needed.length > 0 ? `, depends-on: [${needed.join(', ')}]` : ''} }`)
    const when = `at: ${DAYS[s % 4]} ${10 + (s % 8)}:00, every: 1w, probability: 2%, for: 20m`
    if (s % 5 === 0) faults.push(`r${s}: { ${when}, errors: { service: s${s}, share: 50% } }`)
  }
  const section = (key: string, lines: readonly string[]): string[] => [`${key}:`, ...lines.map(line => `  ${line}`)]
  return [
    ...['version: 1', `name: A company of ${count} services`, 'horizon: 1y'],
    ...section(
      'zones',
      ['a', 'b', 'c'].map(zone => `${zone}: { mtbf: 2y, mttr: 1h }`),
    ),
    ...section('nodes', nodes),
    ...section('services', services),
    ...section('faults', faults),
    ...section('variants', ['quick-repair: { nodes.d0.mttr: 10m }']),
    ...section('expect', ['- availability(s0) >= 99.95%']),
    '',
  ].join('\n')
}
