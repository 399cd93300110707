import { concurrencyOf } from '../../../scenario/index.js'
import { assertSame } from '../world/assert-same.js'
import type { World } from '../world/world.js'

/** Checks that counters of requests agree with the requests themselves. */
export function checkRequests(world: World): void {
  const { pools, requests, workloads, freeRequests } = world.state
  const { services } = world.plan.scenario
  const sent = services.map(({ members }) => members.map(() => 0))
  const open = workloads.map(() => 0)
  for (const { serial, member, ask, workload } of requests) {
    if (serial === 0) continue
    open[workload]++
    if (member >= 0 && ask === 0) sent[world.plan.scenario.workloads[workload].service][member]++
  }
  assertSame(
    'the number of free slots for requests',
    freeRequests.length,
    requests.filter(({ serial }) => serial === 0).length,
  )
  for (const [w, { id }] of world.plan.scenario.workloads.entries())
    assertSame(`the number of open requests of ${id}`, workloads[w].open, open[w])
  checkTimeouts(world)
  checkConnections(world)
  for (const [s, { members, asks }] of pools.entries()) {
    const { id, queue } = services[s]
    assertSame(`whether the number of messages in flight to ${id} is negative`, asks < 0, false)
    for (const [m, { inFlight, working, waiting }] of members.entries()) {
      assertSame(`the number of requests in flight to member ${m} of ${id}`, inFlight, sent[s][m])
      assertSame(
        `whether member ${m} of ${id} works on more requests than it has slots`,
        working.length > concurrencyOf(services[s], m),
        false,
      )
      assertSame(
        `whether more requests wait for member ${m} of ${id} than its queue holds`,
        // A job that returns from its calls was accepted before, and waits even when the queue is full.
        waiting.filter(({ called }) => called === undefined).length > queue,
        false,
      )
    }
  }
}

function checkConnections({ state, plan }: World): void {
  for (const w of plan.connected) {
    const { members } = plan.scenario.services[plan.scenario.workloads[w].service]
    for (const [c, { stage, member }] of state.workloads[w].connections!.all.entries()) {
      if (stage !== 'opening') assertSame(`whether connection ${c} has a member`, member >= 0, stage !== 'closed')
      if (stage === 'open')
        assertSame(`whether the process of connection ${c} runs`, state.nodes[members[member]].running, true)
    }
  }
}

function checkTimeouts({ state: { requests, workloads }, now }: World): void {
  for (const [w, { dormant }] of workloads.entries()) {
    for (const [place, r] of dormant.entries()) {
      const request = requests[r]
      assertSame(`the place of the dormant timeout of request ${r}`, request.dormant, place)
      const isRunning = request.workload === w && request.serial > 0 && request.timeout < 0 && request.expires > now
      assertSame(`whether the dormant timeout of request ${r} is running`, isRunning, true)
    }
  }
}
