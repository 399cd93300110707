// Requests a second through a queue and through a full service, beside SimPy (Debian package `python3-simpy3`).
import { manyServers } from '../../src/solve/calculator/queueing/index.js'
import { median, onOneCore, spread } from '../support/machine.js'
import { OtherSide } from '../support/other-side.js'
import { publish } from '../support/performance-page.js'

/** As in scenarios/station.yaml: servers, and the mean gap between requests and mean work of one in µs. */
const [SERVERS, GAP, WORK] = [4, 1000, 3500]
/** V8 compiles each process differently, so each side runs in several. */
const PROCESSES = 5
const ROUNDS = 5
const WARM_UPS = 3

const script = new URL('traffic-side.js', import.meta.url).pathname
const sides = [
  { requests: 300_000, command: onOneCore([script, 'bench/traffic/station.yaml']) },
  {
    requests: 20_000,
    command: onOneCore(['bench/traffic/station.py', `${SERVERS}`, `${GAP}`, `${WORK}`], '/usr/bin/python3'),
  },
  { requests: 500_000, command: onOneCore([script, 'bench/traffic/service.yaml']) },
  { requests: 500_000, command: onOneCore([script, 'bench/traffic/service.yaml', '20']) },
]
const erlang = manyServers(SERVERS, { arrivals: 1e6 / GAP, service: WORK }).meanResponse

/** The median pace of each side, in million requests a second. The sides take turns. */
async function paces(): Promise<number[]> {
  const running = sides.map(side => ({
    ...side,
    child: new OtherSide(...side.command, 'station'),
    paces: [] as number[],
    mean: 0,
  }))
  for (let round = -WARM_UPS; round < ROUNDS; round++) {
    for (const side of running) {
      const { seconds, now } = await side.child.run(side.requests)
      if (round >= 0) side.paces.push(side.requests / seconds / 1e6)
      side.mean = now
    }
  }
  for (const { child } of running) child.close()
  if (running.slice(0, 2).some(({ mean }) => Math.abs(mean / erlang - 1) > 0.1))
    throw new Error('the sides do different work')
  return running.map(side => median(side.paces))
}

const all: number[][] = []
for (let i = 0; i < PROCESSES; i++) all.push(await paces())

publish('traffic', [
  ['scenario', 'million requests a second', 'times as fast as SimPy'],
  [
    '[one M/M/4 queue](../bench/traffic/station.yaml)',
    spread(all.map(([station]) => station)),
    spread(
      all.map(([station, simpy]) => station / simpy),
      0,
    ),
  ],
  [
    '[ten servers with a balancer, health checks and retries](../bench/traffic/service.yaml)',
    spread(all.map(([, , service]) => service)),
    '',
  ],
  ['the same with twenty instances of the balancer', spread(all.map(([, , , sidecars]) => sidecars)), ''],
])
