import { group, real, time, whole } from '../../../base/options/index.js'
import { described } from '../description.js'
import { afterFailuresInRow, BY_RESPONSES } from '../traits.js'
import { linkerd } from './linkerd.js'

const annotation = (name: string) => `Linkerd, balancer.linkerd.io/failure-accrual-consecutive-${name}`

export const describedLinkerd = described(linkerd, {
  about: 'Linkerd’s power of two choices by latency',
  source: 'linkerd2-proxy, linkerd/proxy/balance/src/pool/p2c.rs; tower, load/peak_ewma.rs',
  traits: ({ breaker }) => ({
    ...BY_RESPONSES,
    runTimeWeights: 'ignored',
    retries: 'elsewhere',
    isProduct: true,
    exclusion: breaker
      ? { ...afterFailuresInRow(breaker.failures ?? 7, breaker.least), sureFor: breaker.least ?? 1e6 }
      : null,
  }),
  options: {
    decay: time(
      10_000_000,
      'the time in which the weight of an old latency falls to 1/e',
      'linkerd2-proxy, linkerd/app/core',
    ),
    defaultLatency: time(
      30_000,
      'the latency that is assumed for a server before its first answer',
      'linkerd2-proxy, linkerd/app/core',
    ),
    breaker: group(
      {
        failures: whole(
          '1',
          [1, null],
          7,
          'consecutive failures after which a server is avoided',
          annotation('max-failures'),
        ),
        least: time(1_000_000, 'how long it is avoided at first', annotation('min-penalty')),
        most: time(60_000_000, 'the maximum time for which it is avoided', annotation('max-penalty')),
        jitter: real(
          '1',
          [0, 100],
          0.5,
          'the maximum random addition to that time, as a part of it',
          annotation('jitter-ratio'),
        ),
      },
      'a server is avoided after consecutive failures',
      'linkerd2-proxy, linkerd/app/outbound/src/http/breaker/consecutive_failures.rs',
    ),
  },
  server: {},
})
