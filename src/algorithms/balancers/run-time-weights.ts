/**
 * The effect of a weight other than 0 that is set at run time. With weight 0 a server receives no requests under any
 * policy.
 */
export type RunTimeWeights =
  /** The policy uses the new weight. */
  | 'taken'
  /** The policy uses no weights. */
  | 'ignored'
  /** After 0, only the weight of the configuration can be restored. */
  | 'fixed'

const ignoring = ['jump', 'prequal', 'subset', 'finagle', 'linkerd']

/** For the name of a policy and its configuration. */
export function runTimeWeights(name: string, config: object): RunTimeWeights {
  if (name === 'haproxy') return ofHaproxy(config as { readonly balance?: { by?: unknown; type?: unknown } })
  if (name === 'nginx') return ofNginx(config as { readonly method?: unknown })
  if (name === 'rendezvous' && (config as { readonly lots?: unknown }).lots === 'pymemcache') return 'ignored'
  if (name !== 'grpc') return ignoring.includes(name) ? 'ignored' : 'taken'
  const { policy } = config as { readonly policy?: { readonly by?: unknown } }
  return policy?.by === 'ring_hash' ? 'taken' : 'ignored'
}

/** nginx computes these tables when it reads its configuration: random choice and hashes. */
function ofNginx({ method }: { readonly method?: unknown }): RunTimeWeights {
  return ['random', 'hash', 'hash-consistent', 'ip-hash'].includes(String(method)) ? 'ignored' : 'taken'
}

/**
 * HAProxy's management guide, `set weight`: algorithms on a static map accept only 0 and the weight of the
 * configuration; `first` uses the servers' numbers.
 */
function ofHaproxy({ balance }: { readonly balance?: { by?: unknown; type?: unknown } }): RunTimeWeights {
  const by = String(balance?.by ?? 'roundrobin')
  if (by === 'first') return 'ignored'
  if (['roundrobin', 'leastconn', 'random'].includes(by)) return 'taken'
  return balance?.type === 'consistent' ? 'taken' : 'fixed'
}
