import { isAboutData } from '../../results/index.js'
import { metrics, type Scenario, subjectText } from '../../scenario/index.js'
import { pathOf } from './changes.js'
import { dataServiceOf, textOf } from './measures.js'
import { CannotCompare } from './request.js'

const OTHER_NAMES: ReadonlyMap<string, string> = new Map([
  ['failed', 'request-availability'],
  ['errors', 'request-availability'],
  ['mean-latency', 'mean'],
  ['latency', 'p99'],
  ['median', 'p50'],
  ['rpo', 'data-loss'],
])

/**
 * The whole metric for one word of `--by`: `p99` is `latency(users, p99)`. Other text stays as it is.
 *
 * @param service the service that the comparison is about
 * @param isChosen whether the user named that service, so that only its workloads count
 * @throws CannotCompare if the word fits no workload, or several
 */
export function wholeMetric(text: string, scenario: Scenario, service: string | undefined, isChosen: boolean): string {
  const word = OTHER_NAMES.get(text.trim()) ?? text.trim()
  if (isAboutData({ metric: word })) {
    const subject = (isChosen ? service : dataServiceOf([scenario], service)) ?? service
    return `${word}(${subject}${word === 'data-loss' ? ', p99' : ''})`
  }
  const metric = metrics.find(({ name, quantile }) => name === word && !quantile)
  const isLatency = /^(p[\d.]+|max|mean)$/.test(word)
  // These fit services and workloads, and good minutes need a share. So a target of the file says what is meant.
  const written = scenario.expectations.find(one => one.metric === word && (one.ofWorkload || one.errorShare))
  const isOfService = scenario.expectations.some(one => one.metric === word && one.subject === service)
  if (written !== undefined && (word === 'good-minutes' || !isOfService)) return textOf(written)
  if (metric?.subjects.includes('service') && service !== undefined) return `${word}(${subjectText(service)})`
  if (!isLatency && !metric?.subjects.includes('workload')) return text
  const texts = scenario.workloads
    .filter(load => load.caller === undefined && (!isChosen || pathOf(scenario, load).some(({ id }) => id === service)))
    .map(({ id }) => (isLatency ? `latency(${id}, ${word})` : `${word}(${id})`))
  if (texts.length === 1) return texts[0]
  if (texts.length === 0)
    throw new CannotCompare(`--by ${text} needs requests`, 'add a `workload` to the file, or compare by availability')
  throw new CannotCompare(
    `--by ${text} fits several workloads`,
    `write ${texts.map(one => `--by '${one}'`).join(' or ')}`,
  )
}
