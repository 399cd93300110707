/** Crews and stocks of spares: their load, and how long repairs waited for them. */
import type { CrewResult, QueueResult, RunResult, ServiceResult, SparesResult } from '../../index.js'
import { type Fact, factsBlock, type Section } from '../document/blocks.js'
import { counted, duration, grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'

/** Waits with a smaller share of the downtime get no line of their own in the answer. */
const NOTICEABLE = 0.1

export const peopleText = ({ count, hours }: Pick<CrewResult, 'count' | 'hours'>): string =>
  (count === 1 ? '1 person' : `${grouped(count)} people`) + (hours === undefined ? '' : `, ${hours}`)

export const loadText = ({ load, hours }: CrewResult): string =>
  `busy ${percent(load, 1)} of ${hours === undefined ? 'the time' : 'its hours'}`

export const emptyText = ({ empty }: SparesResult): string =>
  empty === 0 ? 'never empty' : `empty ${percent(empty, 1)} of the time`

export const waitText = (time: number): string => (time === 0 ? 'none' : duration(time))

/** The line under the phases of a service. A result does not say which of several crews a service waited for. */
export function queueLines({ phases, downtime }: ServiceResult, { crews = [], spares = [] }: RunResult): Fact[] {
  const matters = (time = 0, all: readonly QueueResult[]): boolean => all.length === 1 && time >= NOTICEABLE * downtime
  const line = (queue: QueueResult, state: string): Fact => ({
    label: '',
    value: `${state}; a repair waits ${duration(queue.meanWait)} on average`,
  })
  return [
    ...(matters(phases.spare, spares) ? [line(spares[0], `the stock is ${emptyText(spares[0])}`)] : []),
    ...(matters(phases.crew, crews) ? [line(crews[0], `the crew ${crews[0].id} is ${loadText(crews[0])}`)] : []),
  ]
}

function waitFacts({ jobs, delayed, meanWait, longestWait, longestQueue }: QueueResult, lack: string): Fact[] {
  const queue = longestQueue > 1 ? `; up to ${grouped(longestQueue)} in the queue` : ''
  return [
    { label: 'jobs', value: grouped(jobs) + (delayed > 0 ? `, of which ${percent(delayed, jobs)} found ${lack}` : '') },
    {
      label: 'wait',
      value: longestWait === 0 ? 'none' : `mean ${waitText(meanWait)}, longest ${duration(longestWait)}${queue}`,
    },
  ]
}

export function queueSections({ crews = [], spares = [] }: RunResult): Section[] {
  return [
    ...crews.map(crew => ({
      title: 'crew',
      name: crew.id,
      aside: `crew · ${peopleText(crew)}`,
      blocks: [
        factsBlock([
          { label: 'load', value: loadText(crew) },
          ...waitFacts(crew, crew.hours === undefined ? 'no person free' : 'no person free and on duty'),
        ]),
      ],
    })),
    ...spares.map(stock => ({
      title: 'spares',
      name: stock.id,
      aside: counted(stock.count, 'spare'),
      blocks: [factsBlock([{ label: 'stock', value: emptyText(stock) }, ...waitFacts(stock, 'no spare')])],
    })),
  ]
}
