/** Fallbacks, circuit breakers, and caches before a fallback. */

const breaker = ({ maybe, pick }) => ({
  ...maybe(0.8, { window: pick(3, 10, '30s'), minimum: pick(1, 3) }),
  ...maybe(0.5, { failures: pick('30%', '100%'), 'open-for': pick('2s', '40s'), probes: pick(1, 3) }),
})

/** It comes after the settings, because a fallback has no `share`. */
export function addFallbacks({ dice, file }) {
  const { chance, maybe, pick } = dice
  const { services } = file
  if (services.shop?.calls === undefined || chance(0.3)) return
  // Sampled traffic refuses breakers and caches.
  const hasState = file.traffic === undefined
  const withBreaker = call => ({ ...call, ...(hasState && maybe(0.5, { 'circuit-breaker': breaker(dice) })) })
  const changed = written => {
    if (Array.isArray(written)) return written.map(changed)
    const { share = '100%', ...call } = withBreaker(written)
    if (!('count' in call || 'each' in call) && chance(0.5)) {
      services.substitute = { availability: '99%' }
      call.fallback = pick('substitute', withBreaker({ to: 'substitute', timeout: '100ms' }))
      if (hasState && services[call.to].on && chance(0.3)) services[call.to].cache = { entries: 40 }
    }
    if (!hasState || chance(0.5)) return { ...call, share }
    // On the nodes or pods of the shop, the cache meets their faults and operations.
    services.memo ??= { on: services.shop.on, needs: 1, cache: { entries: 30 }, ...maybe(0.5, { balancer: 'ring' }) }
    return withBreaker({ to: 'memo', timeout: '100ms', keys: pick(20, 100), share, fallback: call })
  }
  services.shop.calls = changed(services.shop.calls)
}
