import { type Fields, flag, group, oneOf, real, time, whole } from '../../../base/options/index.js'
import { described } from '../description.js'
import { grpc } from './grpc.js'
import type { GrpcOutlierConfig } from './outliers.js'
import { grpcTraits } from './traits.js'

const outliers: Fields<GrpcOutlierConfig> = {
  interval: time(10_000_000, 'the time between two evaluations', 'A50'),
  baseEjection: time(30_000_000, 'the length of a first ejection; the second lasts twice as long, and so on', 'A50'),
  maxEjection: time(300_000_000, 'the longest ejection', 'A50'),
  maxEjected: whole('%', [0, 100], 10, 'the largest share of the addresses that may be ejected at a time', 'A50'),
  successRate: flag(false, 'whether servers whose success rate is far below the mean are ejected', 'A50'),
  successRateHosts: whole(
    'servers',
    [0, null],
    5,
    'how many servers must have enough requests for a mean success rate',
    'A50',
  ),
  successRateRequests: whole(
    'requests',
    [0, null],
    100,
    'how many a server must have in an interval for its success rate to count',
    'A50',
  ),
  successRateFactor: whole(
    '‰',
    [0, null],
    1900,
    'how far below the mean ejects, in thousandths of a standard deviation: 1900 is 1.9 deviations',
    'A50',
  ),
  failurePercentage: flag(
    false,
    'whether a server is ejected when its share of failures reaches `failure-threshold`',
    'A50',
  ),
  failureThreshold: whole('%', [0, 100], 85, 'the share of failures that ejects', 'A50'),
  failureHosts: whole(
    'servers',
    [0, null],
    5,
    'how many servers must have enough requests for `failure-percentage`',
    'A50',
  ),
  failureRequests: whole(
    'requests',
    [0, null],
    50,
    'how many a server must have in an interval for its share of failures to count',
    'A50',
  ),
}

export const describedGrpc = described(grpc, {
  about: 'a channel of gRPC',
  source: 'grpc/proposal A42, A48, A50, A58; grpc-go',
  traits: grpcTraits,
  options: {
    policy: oneOf(
      'by',
      {
        pick_first: { about: 'the first that is ready', options: {} },
        round_robin: { about: 'each in turn', options: {} },
        least_request: {
          about: 'the fewest requests of some random servers',
          options: { choices: whole('servers', [2, 10], 2, 'how many are drawn', 'A48') },
        },
        ring_hash: {
          about: 'a ring of hashes',
          options: {
            minimum: whole('points', [1, 4096], 1024, 'the smallest number of entries on the ring', 'A42'),
            maximum: whole('points', [1, 4096], 4096, 'the largest number of entries on the ring', 'A42'),
          },
        },
        weighted_round_robin: {
          about: 'round robin by weights from the load that servers report',
          options: {
            blackout: time(10_000_000, 'how long after its first report a server keeps the mean weight', 'A58'),
            expiration: time(180_000_000, 'how long after its last report the weight of a server still counts', 'A58'),
            update: time(1_000_000, 'the time between two updates of the weights', 'A58'),
            errorPenalty: real('1', [0, null], 1, 'how much errors lower the weight of a server', 'A58'),
          },
        },
      },
      'pick_first',
      'the policy',
      'grpc/grpc, load-balancing.md',
    ),
    outliers: group(outliers, 'servers that fail are ejected', 'A50'),
  },
  server: {},
})
