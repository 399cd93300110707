import { byForm, isMapTree, isScalarTree, refine } from '../shape/collection.js'
import { maybe, object, preset } from '../shape/object.js'
import { choice, count, positiveDuration, share } from '../shape/scalar.js'
import { tagged } from '../shape/tagged.js'
import { usualSampling } from '../traffic/sampled-traffic.js'

/** The settings of sampled traffic. */
export interface SampledBody {
  readonly precision: number
  readonly floor: number | null
  readonly quiet: number | null
  readonly requests: number
}

const options = object({
  precision: preset(share, '5%', 'relative half-width, at 95%, to which the failed share of requests is estimated'),
  floor: maybe(
    share,
    'absolute half-width at which sampling stops; by default `precision` times the failed share that the strictest target allows, or times 0.1%',
  ),
  quiet: maybe(
    positiveDuration,
    'time without a change after which the cluster counts as settled; by default the sum of all timeouts, checks, warm-ups and memories of the balancer',
  ),
  requests: preset(
    count(10_000, 1_000_000_000),
    1_000_000,
    'size of the sample: it takes about 1.5 times as many events, or 12 times while a target is open, and one simulation has at most a fifth of these requests',
  ),
})

/** Null if every request is simulated. */
export const traffic = byForm<SampledBody | null>([
  { when: isScalarTree, shape: refine(choice(['full', 'sampled']), way => (way === 'full' ? null : usualSampling)) },
  {
    when: isMapTree,
    shape: tagged<SampledBody>('way to simulate traffic', {
      sampled: {
        shape: refine(options, (body): SampledBody => body),
        about: 'requests in a sample of the time, weighted by the time in each state',
      },
    }),
  },
])
