import { describe, expect, it } from 'vitest'
import { policyAliases, policyNamed } from '../../../src/algorithms/balancers/index.js'
import { loadScenario, scenarioDigest } from '../../../src/scenario/index.js'
import { folder } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'

const shop = (balancer = '', load = 'arrivals: 60/s') => `version: 1
name: Shop
horizon: 3s
trials: 20
nodes: { web: { count: 2 }, old: { speed: 0.25 } }
services:
  shop: { on: [web, old]${balancer && `, balancer: ${balancer}`} }
workload:
  users: { to: shop, ${load}, service: { exponential: 10ms }, timeout: 10s }
`
const { nines, json, files } = folder({
  'shop.yaml': shop(),
  'idle.yaml': shop().replace(/workload:[\s\S]*/, ''),
  'two.yaml': `${shop().replace('services:', 'services:\n  api: { on: web }')}  bots: { to: api, arrivals: 9/s }\n`,
  'closed.yaml': shop('', 'arrivals: { clients: { count: 50 } }').replace('3s', '1y'),
  'log.yaml': shop().replace('[web, old]', '[web, old], protocol: raft'),
})
const digestOf = (policy: string) => scenarioDigest(loadScenario(shop(`{ policy: ${policy} }`), 'a.yaml').scenario!)
const scenariosOf = async (line: string) => {
  const { variants } = await json(`compare ${line} --trials 2`)
  return Object.fromEntries(variants.map(({ name, text }) => [name, loadScenario(text, name).scenario!]))
}

describe('another name of a policy', () => {
  it('gives the scenario of its own name, also with options', () => {
    for (const [alias, name] of policyAliases)
      expect([policyNamed(alias), digestOf(alias)]).toEqual([null, digestOf(name)])
    expect(digestOf('{ p2c: { choices: 3 } }')).toBe(digestOf('{ least-request: { choices: 3 } }'))
    expect(digestOf('power-of-two')).toBe(digestOf('{ least-request: { choices: 2 } }'))
  })
})

describe('--balancers', () => {
  costly('ranks policies in one table, on one screen', async () => {
    const { code, out } = await nines(
      'compare shop.yaml --balancers round-robin,least-conn,power-of-two,consistent-hashing',
    )
    expect([code, out.split('\n').length <= 25]).toEqual([0, true])
    expect(out).toMatch(
      /variant +failed +p50 +p99 +busiest\/average\n +least-conn +0% +[\d.]+ms +[\d.]+ms +1\.\d\d +best/,
    )
    expect(out).toMatch(/consistent-hashing gets a random key/)
  })

  it('has the figures that a run of the variant has', async () => {
    const { variants, reproduce } = await json('compare shop.yaml --balancers rr,p2c --trials 8')
    const [{ text, requests }] = variants
    files['best.yaml'] = text
    const { latency } = (await json('run best.yaml --trials 8')).workloads[0]
    expect(requests.p50.value / latency.p50).toBeCloseTo(1, 1)
    expect(requests.p99.value).toBeGreaterThan(latency.p90)
    expect(reproduce).toContain('--balancers "rr,p2c"')
  })

  it('keeps health checks and weights, and the options of the policy in the file', async () => {
    const policy = '{ least-request: { choices: 3, servers: { old: { weight: 5 } } } }'
    files['set.yaml'] = shop(`{ policy: ${policy}, health-check: { heartbeat: 100ms, detector: { timeout: 300ms } } }`)
    const all = await scenariosOf('set.yaml --balancers p2c,round-robin')
    const own = loadScenario(files['set.yaml'], 'set.yaml').scenario!.services[0].balancer
    expect(all.p2c.services[0].balancer).toEqual(own)
    expect(all['round-robin'].services[0].balancer).toEqual({
      ...own,
      config: { policy: 'round-robin', weights: [1, 1, 5] },
    })
  })

  it('changes only the service that is named, and leaves out the variants of the file', async () => {
    files['more.yaml'] =
      `${files['two.yaml']}variants: { random: { nodes.web.count: 9 }, ring: {} }\nexpect: ["difference(goodput(bots), random, ring) > 99"]`
    const line = 'more.yaml --balancers random,ring --service api'
    const all = await scenariosOf(line)
    expect(all.random.services.map(({ balancer }) => balancer.config.policy)).toEqual(['random', 'round-robin'])
    expect(await json(`compare ${line} --trials 2`)).toMatchObject({ expectations: [], variants: { length: 2 } })
  })

  costly('samples the requests of a year, and still has an imbalance', async () => {
    files['year.yaml'] = `${shop('', 'arrivals: 20/s').replace('3s', '1y')}`
    const { variants, notes } = await json('compare year.yaml --balancers round-robin,least-connections --trials 2')
    // Round robin gives the slow server four times the work of each other one: 4 of 6 against a third.
    expect(variants.find(({ name }) => name === 'round-robin').requests.imbalance.value).toBeCloseTo(2, 1)
    expect(notes.map(({ code }) => code)).toContain('R446')
  })

  it('has no note on keys where the workload has some', async () => {
    files['keys.yaml'] = shop('', 'arrivals: 60/s, keys: { zipf: { keys: 10000 } }')
    expect((await nines('compare keys.yaml --balancers ring,rr --trials 2')).out).not.toContain('R447')
  })

  it.each([
    ['idle.yaml --balancers rr,p2c', 'add this line to the file: workload: { users: { to: shop,'],
    ['two.yaml --balancers rr,p2c', 'add --service api or --service shop'],
    ['closed.yaml --balancers rr,p2c', 'add --vary horizon=9m'],
    ['log.yaml --balancers rr,p2c', 'has no balancer'],
    ['shop.yaml --balancers rr,power-of-too', 'did you mean `power-of-two`?'],
    ['shop.yaml --balancers p2c,least-request', 'the same policy'],
    ['shop.yaml --balancers p2c', 'two or more'],
    ['shop.yaml --balancers p2c,', 'a value is missing'],
    ['shop.yaml two.yaml --balancers rr,p2c', 'a single scenario'],
    ['shop.yaml --balancers rr,p2c --time-only', 'differ only in requests'],
    ['two.yaml --vary speed=1,2 --by p99', "--by 'latency(bots, p99)'"],
    ['idle.yaml --vary speed=1,2 --by mean', 'add a `workload`'],
  ])('%s is refused', async (line, message) => {
    expect(await nines(`compare ${line}`)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) })
  })

  it('works with the workload that its refusal suggests', async () => {
    const [line] = /workload: .*/.exec((await nines('compare idle.yaml --balancers rr,p2c')).err)!
    files['fixed.yaml'] = files['idle.yaml'] + line
    expect((await json('compare fixed.yaml --balancers rr,p2c --trials 2')).variants).toHaveLength(2)
  })
})

describe('--by', () => {
  it.each([
    ['--by p90', 'latency(users, p90)'],
    ['--by mean', 'latency(users, mean)'],
    ['--by latency(users,mean)', 'latency(users, mean)'],
    ['--by failed', 'request-availability(users)'],
    ['--by imbalance', 'imbalance(shop)'],
    ['--target 300ms', 'latency(users, p99)'],
  ])('%s decides by %s', async (option, metric) => {
    expect((await json(`compare shop.yaml --balancers rr,p2c --trials 2 ${option}`)).by.text).toBe(metric)
  })

  // M/M/1 at half its capacity answers in 20 ms on average.
  const queue = `version: 1
name: One queue
horizon: 4s
warmup: 1s
network: { default: { latency: 0s } }
nodes: { web: { count: 1 } }
services: { shop: { on: web, queue: 1000 } }
workload: { users: { to: shop, arrivals: 50/s, service: { exponential: 10ms }, timeout: 5s } }
`

  it('mean is that of the answers, and a winner that turns requests away is called out', async () => {
    files['queue.yaml'] = queue
    const line = 'compare queue.yaml --vary queue=1000,0 --by mean --trials 20'
    const [, { estimate }] = (await json(line)).variants
    expect([estimate.low < 20_000, estimate.high > 20_000]).toEqual([true, true])
    expect((await nines(`${line} -q`)).out).toMatch(
      /queue=0 is best: .*, but 3\d% of its requests fail; .*worse by request-availability/,
    )
  })
})
