import { stringify } from 'yaml'
import { Draw } from '../advice/random-designs.js'

/** Scenario files of every shape: nested domains, groups in one place or spread, dependencies, faults by every kind of name. */
export function randomFile(seed: number): string {
  const draw = new Draw(seed)
  const racks = draw.chance(0.5)
  const zones = draw.below(4)
  const failing = (chance: number) =>
    draw.chance(chance)
      ? { mtbf: `${5 + draw.below(40)}d`, mttr: `${1 + draw.below(9)}h`, aging: draw.of('always', 'while-up') }
      : {}
  const zone = (): object => ({
    ...failing(0.8),
    effect: draw.of('power', 'power', 'network'),
    ...(racks && { racks: Object.fromEntries(['r', 'q'].slice(draw.below(2)).map(name => [name, failing(0.7)])) }),
  })
  const declared = Object.fromEntries(['a', 'b', 'c'].slice(0, zones).map(name => [name, zone()]))
  const places = Object.entries(declared).flatMap(([name, body]) =>
    racks ? Object.keys((body as { racks: object }).racks).map(rack => `${name}/${rack}`) : [name],
  )
  const groups = ['web', 'db', 'api'].slice(0, 1 + draw.below(3))
  const spread = zones > 0 && draw.chance(0.5)
  const node = () => ({
    disk: { sync: '0s' },
    ...(draw.chance(0.8) && { count: 1 + draw.below(5) }),
    ...failing(0.95),
    ...(draw.chance(0.3) && { boot: `${draw.below(30)}m` }),
    ...(zones > 0 && (spread ? { spread: draw.of('zones', racks ? 'racks' : 'zones') } : { in: draw.of(...places) })),
  })
  const nodes = Object.fromEntries(groups.map(name => [name, node()]))
  const services = Object.fromEntries(
    groups.map((name, i) => {
      const on = draw.chance(0.3) ? groups : [name]
      const members = on.reduce((sum, group) => sum + (nodes[group].count ?? 1), 0)
      const kinds = [
        { needs: draw.of<string | number>('any', 'majority', 'all', 1 + draw.below(members)) },
        { needs: 'majority' },
        { protocol: { raft: { 'election-timeout': '1.28s..2.56s', heartbeat: '64ms' } } },
        ...(members > 1 ? [{ standby: { heartbeat: '640ms', detector: { timeout: '3.2s' }, promotion: '6.4s' } }] : []),
      ]
      const dependsOn = i > 0 && draw.chance(0.3) ? { 'depends-on': [`${groups[i - 1]}-service`] } : {}
      return [`${name}-service`, { on, ...draw.of<object>(...kinds), ...dependsOn }]
    }),
  )
  const { count } = nodes[groups[0]]
  const first = count === undefined ? groups[0] : `${groups[0]}-${1 + draw.below(count)}`
  const someone = (): string => draw.of(draw.of(...groups), draw.of(...groups), first, ...places.slice(0, 1))
  const effects = (): object =>
    draw.of<object>(
      { crash: someone() },
      { pause: someone() },
      { partition: [[someone()]] },
      { 'one-way': { from: someone(), to: 'clients' } },
      { loss: { between: [[someone()], ['clients']], probability: draw.of('100%', '40%') } },
      zones > 0 ? { [draw.of('power', 'network')]: draw.of(...places) } : { crash: someone() },
    )
  const faults = Object.fromEntries(
    ['release', 'mistake']
      .slice(draw.below(3))
      .map(name => [name, { mtbf: `${10 + draw.below(90)}d`, for: `${1 + draw.below(20)}h`, ...effects() }]),
  )
  // A failover takes what its service says, so that it can be halved alone.
  const network = { default: { latency: '0s' } }
  const head = { version: 1, name: `random ${seed}`, horizon: '1y', network }
  return stringify({ ...head, zones: declared, nodes, services, faults })
}
