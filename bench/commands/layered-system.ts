// Scenario files of many services that depend on each other, in the shapes that large systems have.

export interface SystemShape {
  readonly services: number
  /** With as many layers as services, the system is a chain. By default there are five. */
  readonly layers?: number
  /** A database and DNS under every service. */
  readonly hasBase?: boolean
  /** Where the services run: two nodes each, three each in three shared zones, or three of a shared pool. */
  readonly place?: 'own' | 'zones' | 'pool'
  /** Every third dependency is soft. */
  readonly hasSoft?: boolean
  /** Every fourth service is a standby, and every tenth a standby of two standbys. */
  readonly hasFailovers?: boolean
  /** The services with a target: the first one, or all up to the limit of targets. */
  readonly targets?: 'none' | 'first' | 'all'
  /** The availability that they need. */
  readonly target?: string
}

const MOST_TARGETS = 1000

/** The services of each layer. The first has only `s0`, which needs all of the second. */
function layersOf({ services, layers = 5 }: SystemShape): number[][] {
  const found: number[][] = Array.from({ length: Math.min(layers, services) }, () => [])
  found[0].push(0)
  for (let s = 1; s < services; s++) found[1 + Math.floor(((s - 1) * (found.length - 1)) / (services - 1))].push(s)
  return found
}

/** Two to four services of the next layer, the same in every call. */
function dependenciesIn(next: readonly number[], s: number, place: number): number[] {
  if (s === 0 || next.length === 0) return [...next]
  const others = Array.from({ length: 1 + (s % 3) }, (_, i) => (s * 7919 + i * 104_729) % 10_007)
  return [...new Set([place, ...others].map(at => next[at % next.length]))]
}

/** The text of a scenario. Its first service, `s0`, is the front end. */
export function layeredSystem(shape: SystemShape): string {
  const {
    services: count,
    hasBase,
    place = 'own',
    hasSoft,
    hasFailovers,
    targets = 'first',
    target = '99.999%',
  } = shape
  const nodes: string[] = []
  const services: string[] = []
  const pool = Math.max(3, Math.ceil(count / 4))
  if (place === 'pool') nodes.push(`pool: {count: ${pool}, mtbf: 60d, mttr: 1h}`)
  const hostsOf = (id: string, s: number): string => {
    if (place === 'pool') return `[${[0, 1, 2].map(i => `pool-${1 + ((s + i) % pool)}`).join(', ')}]`
    const where = place === 'zones' ? 'count: 3, spread: zones' : 'count: 2'
    nodes.push(`${id}-vm: {${where}, mtbf: ${30 + ((s * 37) % 61)}d, mttr: 1h}`)
    return `${id}-vm`
  }
  const standby = 'standby: {promotion: 20s}'
  const layers = layersOf(shape)
  for (const [l, layer] of layers.entries()) {
    for (const [i, s] of layer.entries()) {
      const used = dependenciesIn(layers[l + 1] ?? [], s, i).map((d, k) =>
        hasSoft && (s + k) % 3 === 2 ? `{service: s${d}, soft: true}` : `s${d}`,
      )
      if (hasBase) used.push('db', 'dns')
      const keys = used.length === 0 ? [] : [`depends-on: [${used.join(', ')}]`]
      if (hasFailovers && s % 10 === 9) {
        for (const site of ['east', 'west'])
          services.push(`s${s}-${site}: {on: ${hostsOf(`s${s}-${site}`, s)}, ${standby}}`)
        keys.unshift(`of: [s${s}-east, s${s}-west]`, standby)
      } else if (hasFailovers && s % 4 === 3) keys.unshift(`on: ${hostsOf(`s${s}`, s)}`, standby)
      else keys.unshift(`on: ${hostsOf(`s${s}`, s)}`, ...(place === 'own' ? [] : ['needs: 2']))
      services.push(`s${s}: {${keys.join(', ')}}`)
    }
  }
  if (hasBase) services.push(`db: {on: ${hostsOf('db', 1)}, depends-on: dns}`, `dns: {on: ${hostsOf('dns', 2)}}`)
  const judged = { none: 0, first: 1, all: Math.min(count, MOST_TARGETS) }[targets]
  const section = (key: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [`${key}:`, ...lines.map(line => `  ${line}`)]
  return [
    ...['version: 1', `name: ${count} services`, 'horizon: 1y', 'trials: 20'],
    ...section('zones', place === 'zones' ? ['a', 'b', 'c'].map(zone => `${zone}: {mtbf: 1y, mttr: 1h}`) : []),
    ...section('nodes', nodes),
    ...section('services', services),
    ...section(
      'expect',
      Array.from({ length: judged }, (_, s) => `- availability(s${s}) >= ${target}`),
    ),
    '',
  ].join('\n')
}
