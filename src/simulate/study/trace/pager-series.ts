/** The series that the pagers of a trial scrape, and those that their Prometheus would write. */
import { type Labels, labelOf, withLabels } from '../../../algorithms/alerts/index.js'
import { sum } from '../../../base/numerics/index.js'
import { prometheusOf, type World } from '../../cluster/index.js'
import type { Probe, ProbeGroup, SeriesMetric } from './probes.js'

const ALERTS: SeriesMetric = { name: 'ALERTS', type: 'unknown', help: 'Pending and firing alerts.' }
const PAGES: SeriesMetric = { name: 'nines_pages_total', type: 'counter', help: 'Pages that Alertmanager has sent.' }

/** @param from the earliest sample, from the start of measuring */
export function probesOfPagers(world: World, services: readonly number[], from: number): ProbeGroup[] {
  const pagers = world.plan.scenario.pagers ?? []
  return pagers.flatMap(({ id, service, config }, p) => {
    if (!services.includes(service)) return []
    const prometheus = prometheusOf(world, p)
    const own = ({ __name__: _, ...labels }: Labels): Labels =>
      pagers.length > 1 ? { ...labels, detector: id } : labels
    const groupOf = (offset: number, interval: number, probes: Probe[]): ProbeGroup => {
      const start = offset - world.plan.from
      return { first: start + Math.ceil((from - start) / interval) * interval, interval, probes }
    }
    const scraped = prometheus.series.map(
      ({ labels, latest }): Probe => ({
        metric: { name: labelOf(labels, '__name__'), type: 'unknown', help: 'A series that alert rules read.' },
        labels: own(labels),
        read: now => latest(now)?.value ?? null,
      }),
    )
    const { rules } = world.state.pagers![p].tally
    const pages: Probe = { metric: PAGES, labels: { detector: id }, read: () => sum(rules.map(rule => rule.pages)) }
    const alerts = prometheus.alerts.map(({ rule, interval, instances, active }) => {
      const probes = instances.flatMap((labels, i) =>
        ['pending', 'firing'].map(alertstate => {
          const isSo = (): boolean =>
            active().some(one => one.instance === i && (one.firedAt === null) === (alertstate === 'pending'))
          return {
            metric: ALERTS,
            labels: { ...own(withLabels(labels, rule.writtenLabels ?? {})), alertstate },
            read: whileTrue(isSo),
          }
        }),
      )
      return groupOf(prometheus.offsets.evaluation, interval, probes)
    })
    return [groupOf(prometheus.offsets.scrape, config.scrapeInterval, [...scraped, pages]), ...alerts]
  })
}

/** The format cannot mark a series as stale, so a sample of 0 ends it. */
function whileTrue(isSo: () => boolean): Probe['read'] {
  let was = false
  return () => {
    const before = was
    was = isSo()
    return was || before ? Number(was) : null
  }
}
