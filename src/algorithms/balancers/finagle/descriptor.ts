import { choice, oneOf, real, time, whole } from '../../../base/options/index.js'
import { described } from '../description.js'
import { finagle } from './finagle.js'
import { finagleTraits } from './traits.js'

const accrual = 'Finagle, liveness/FailureAccrualPolicy.scala'
const band = 'Finagle, loadbalancer/Balancers.scala'
const slice = 'Finagle, loadbalancer/aperture/DeterministicAperture.scala'

export const describedFinagle = described(finagle, {
  about: 'Finagle’s power of two choices',
  source: 'Finagle, finagle-core/src/main/scala/com/twitter/finagle/loadbalancer',
  traits: finagleTraits,
  options: {
    load: choice(['least-loaded', 'peak-ewma'], 'least-loaded', 'what is compared', 'Finagle, LoadBalancerFactory'),
    decay: time(
      10_000_000,
      'the time in which the average latency forgets; Finagle has 15s with an aperture',
      'Finagle, Balancers.scala',
    ),
    maxEffort: whole(
      '1',
      [0, 1000],
      4,
      'how often it draws again after a dead server, before it takes the next one',
      'Finagle, PanicMode.scala',
    ),
    accrual: choice(['hybrid', 'consecutive', 'success-rate', 'none'], 'hybrid', 'what marks a server dead', accrual),
    failures: whole('1', [1, null], 5, 'failures in a row that mark a server dead', accrual),
    successRate: real('1', [0, 1], 0.8, 'a smaller share of successes marks a server dead', accrual),
    window: time(30_000_000, 'the time over which the share of successes is taken', accrual),
    minimumRequests: whole(
      'requests',
      [0, null],
      5,
      'with fewer in the window, the share of successes does not count',
      accrual,
    ),
    leastDead: time(5_000_000, 'how long a server is avoided when it is first marked dead', accrual),
    mostDead: time(300_000_000, 'the maximum time for which a dead server is avoided', accrual),
    aperture: oneOf(
      'by',
      {
        none: { about: 'all servers', options: {} },
        deterministic: {
          about: 'a slice of the ring of servers',
          options: {
            client: whole('1', [0, null], 0, 'the number of this client', slice),
            clients: whole('1', [1, null], 1, 'how many clients there are', slice),
            least: whole('servers', [2, null], 12, 'the smallest number that is used', slice),
          },
        },
        random: {
          about: 'as many servers as the load needs',
          options: {
            least: whole('servers', [1, null], 1, 'the smallest number that is used', band),
            low: real(
              'requests',
              [0, null],
              0.875,
              'requests in flight for each server in use: below this one server fewer is used',
              band,
            ),
            high: real(
              'requests',
              [0, null],
              1.125,
              'requests in flight for each server in use: above this one server more is used',
              band,
            ),
            smooth: time(15_000_000, 'the time over which requests in flight are averaged', band),
          },
        },
      },
      'none',
      'which part of the servers is used',
      slice,
    ),
  },
  server: {},
})
