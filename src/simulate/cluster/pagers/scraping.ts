/** Tells each pager what happens to its service, and runs it when a rule or a notification is due. */
import { firstPagerState, PrometheusPager } from '../../../algorithms/alerts/pager/index.js'
import { DAY } from '../../../base/units/index.js'
import { alertNamesOf, scrapeTargetsOf } from '../../../scenario/index.js'
import { failingShare } from '../services/partial-outages.js'
import { ARRIVALS_FIRST, EVALUATE } from '../world/events.js'
import type { World } from '../world/world.js'
import { followOutage, noticeIncidents } from './incidents.js'

export function prometheusOf(world: World, p: number): PrometheusPager {
  const { id, config, offsets } = world.plan.scenario.pagers![p]
  const offsetOf = (of: 'scrape' | 'evaluation'): number =>
    world.plan.from + (offsets[of] ?? Math.floor(world.streams.unkept('pager', id, of).unit() * DAY))
  const watch = world.state.pagers![p]
  watch.prometheus ??= firstPagerState(config, { scrape: offsetOf('scrape'), evaluation: offsetOf('evaluation') })
  return (world.tools.prometheus[p] ??= new PrometheusPager(config, watch.prometheus))
}

/** Passes on what has changed in this event. */
export function observeService(world: World, p: number): void {
  const { service, config } = world.plan.scenario.pagers![p]
  const { state, now } = world
  const watch = state.pagers![p]
  const share = failingShare(world, service)
  if (share !== watch.share) {
    followOutage(world, p, share)
    prometheusOf(world, p).setFailingShare(share, now)
  }
  const { kind, indices } = scrapeTargetsOf(world.plan.scenario.services[service], service)
  for (const { of } of config.series) {
    if (typeof of !== 'number') continue
    const isUp = kind === 'node' ? state.nodes[indices[of]].serving : state.services[indices[of]].up
    const place = watch.down.indexOf(of)
    if (isUp === place < 0) continue
    if (isUp) watch.down.splice(place, 1)
    else watch.down.push(of)
    prometheusOf(world, p).setTarget(of, isUp, now)
  }
  if (watch.prometheus !== null) goOn(world, p, -1)
}

export function onEvaluate(world: World, p: number): void {
  const pager = world.plan.scenario.pagers![p]
  const watch = world.state.pagers![p]
  watch.handle = -1
  let paged = -1
  const events = prometheusOf(world, p).advance(world.now)
  for (const [i, { kind, rule }] of events.entries()) {
    // The alerts of a rule for many members take one record.
    if (world.trace.story && (kind !== events[i - 1]?.kind || rule !== events[i - 1].rule)) {
      const { id: service } = world.plan.scenario.services[pager.service]
      world.trace.record(world.now, 'story', pager.id, 'alert', {
        service,
        alert: alertNamesOf(pager)[rule],
        state: kind,
      })
    }
    if (kind !== 'page') continue
    paged = rule
    watch.tally.rules[rule].pages++
    if (watch.share > 0 || watch.down.length + watch.waiting.length > 0) continue
    watch.tally.rules[rule].inVain++
    watch.detection.falseSuspicions++
  }
  goOn(world, p, paged)
}

/** Lets an open page take effect, and schedules the next event. `paged` is the rule of a new page, or -1. */
function goOn(world: World, p: number, paged: number): void {
  const watch = world.state.pagers![p]
  const { paging, next } = prometheusOf(world, p)
  if (paging >= 0) noticeIncidents(world, watch, paged < 0 ? paging : paged, paged >= 0)
  if (watch.handle >= 0 && watch.at === next) return
  if (watch.handle >= 0) world.sim.cancel(watch.handle)
  watch.handle = world.scheduleWithin(next, EVALUATE, p, ARRIVALS_FIRST)
  if (watch.handle >= 0) watch.at = next
}
