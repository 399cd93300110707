/**
 * The services that have too few slots for the requests of a variant.
 *
 * By Little's law, the mean number of busy slots is the load on a service. Requests that failed would have added to it. A
 * fault leaves fewer slots for the same load.
 */
import { sum } from '../../base/numerics/index.js'
import type { Saturation } from '../../results/index.js'
import { countServing, natureOf, usableSlots } from '../../scenario/index.js'
import { faultsOn, type StudyTrials } from '../study/index.js'

/** Queues grow quickly from this share of busy slots on. */
const SATURATED = 0.8
/** From this share on, no fault is needed to explain a queue. */
const FULL = 0.95

/** The fullest first. */
export function findSaturated({ plan, trials }: StudyTrials): Saturation[] {
  const { services, workloads, nodes } = plan.scenario
  const ofClients = trials.flatMap(trial => trial.workloads.filter((_, w) => workloads[w].caller === undefined))
  const served = 1 - sum(ofClients.map(one => one.failed)) / sum(ofClients.map(one => one.requests))
  const time = sum(trials.map(({ measured }) => measured))
  const found = services.flatMap((service, s) => {
    const members = trials.flatMap(trial => trial.services[s].attempts?.members ?? [])
    const load = sum(members.map(({ busy }) => busy)) / time / served
    const losses = faultsOn(plan, s)
      .filter(({ source, members }) => ['stop', 'pause', 'cut'].includes(natureOf(source.effect.kind)) && members > 0)
      .sort((a, b) => b.share - a.share)
    const states = [{ members: 0, source: null }, ...losses].map(({ members, source }) => ({
      source,
      slots: usableSlots(service) * (countServing(service) - members),
    }))
    const saturated = states.filter(({ slots }) => slots > 0 && load >= SATURATED * slots)
    const state = saturated.find(({ slots, source }) => source !== null || load >= FULL * slots) ?? saturated[0]
    return state === undefined ? [] : [{ ...state, service: service.id, busy: load / state.slots }]
  })
  return found
    .sort((a, b) => b.busy - a.busy)
    .map(({ service, slots, source }) => ({
      service,
      slots,
      ...(source && { during: source.label }),
      ...(source?.nodes.length === 1 && { down: nodes[source.nodes[0]].id }),
    }))
}
