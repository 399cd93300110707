import type { AnyProtocol } from '../protocol-for.js'
import type { Traits } from '../traits.js'
import { syncingEarly } from './early-sync.js'
import { type Mutant, mutate, type Needs } from './mutant.js'
import { ignoringSessions, notRestoring, readingLocally, writing } from './wrappers.js'

/**
 * Mutants of any protocol, made through its inputs and effects alone. With `traits`, the list includes mutants of the
 * reads, sessions and snapshots that the protocol declares. A mutant of an effect that is never used changes nothing.
 */
export function generalMutants(protocol: AnyProtocol, traits?: Traits<unknown> | null): readonly Mutant[] {
  const disk: Needs<unknown> = {
    text: 'a protocol that keeps a disk',
    met: config => protocol.budget?.(config).keeps !== 'nothing',
  }
  const clocks: Needs<unknown> = {
    text: 'a protocol with a drift bound',
    met: config => typeof protocol.budget?.(config).drift === 'number',
  }
  const ofHost = mutate(protocol, [
    {
      id: 'acts-before-sync',
      rule: 'a member acts before its disk has synced',
      needs: disk,
      step: syncingEarly(protocol),
    },
    {
      id: 'restarts-empty',
      rule: 'a member restarts with an empty disk',
      needs: disk,
      step: writing(protocol, () => []),
    },
    {
      id: 'clock-stands-still',
      rule: 'the monotonic clock stands still, so its deadlines never pass',
      needs: clocks,
      step: (config, state, input, out) => protocol.step(config, state, input, { ...out, clock: () => 0 }),
    },
  ])
  if (traits?.keepsLog !== true) return ofHost
  const ofLog = mutate(protocol, [
    {
      id: 'stale-local-read',
      rule: 'a serving member answers reads without asking the others',
      step: readingLocally(protocol),
    },
    {
      id: 'retry-applied-twice',
      rule: 'a request that is retried in its session is applied again',
      needs: { text: 'a protocol with sessions', met: () => traits.opensSession !== null },
      step: ignoringSessions(protocol),
    },
    {
      id: 'snapshot-not-restored',
      rule: 'a restarted member does not restore its snapshot',
      needs: { text: 'a protocol with snapshots', met: () => traits.orders.snapshot !== undefined },
      step: notRestoring(protocol, 'start'),
    },
  ])
  return [...ofHost, ...ofLog]
}
