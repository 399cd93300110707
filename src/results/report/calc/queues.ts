import type { Fact } from '../document/blocks.js'
import { bothForms } from '../format/duration-text.js'
import { preciseShareText } from '../format/percent-text.js'
import type { Answer } from './answer.js'
import { plainNumber } from './numbers.js'

/** Lost or delayed arrivals. */
export interface ErlangFacts {
  readonly form: 'erlang-b' | 'erlang-c'
  readonly servers: number
  readonly traffic: number
  readonly probability: number
  /** The share for which the number of servers was searched. */
  readonly target: number | null
  /** The result for numbers of servers near the given one. */
  readonly around: readonly { readonly servers: number; readonly probability: number }[]
}

export function erlangAnswer({ form, servers, traffic, probability, target, around }: ErlangFacts): Answer {
  const name = form === 'erlang-b' ? 'lost' : 'waiting'
  const meaning = form === 'erlang-b' ? 'of the arrivals are lost' : 'of the arrivals have to wait'
  return {
    facts: [
      {
        label: 'servers',
        value: target === null ? String(servers) : `${servers}, the fewest for ${preciseShareText(target)}`,
      },
      {
        label: 'traffic',
        value: `${plainNumber(traffic)} erlangs, ${preciseShareText(traffic / servers)} of the servers`,
      },
      { label: name, value: `${preciseShareText(probability)} ${meaning}` },
    ],
    tables: [
      {
        titles: ['servers', name],
        rows: around.map(row => [String(row.servers), preciseShareText(row.probability)]),
      },
    ],
    notes: [
      form === 'erlang-b'
        ? 'Erlang B: Poisson arrivals, any distribution of service; a request that finds all servers busy is lost.'
        : 'Erlang C: Poisson arrivals, exponential service; a request that finds all servers busy waits.',
    ],
    document: { form, servers, traffic, target, probability, around },
  }
}

/** A queue in the steady state. Times are in microseconds; unknown values are null. */
export interface QueueFacts {
  readonly model: string
  readonly servers: number
  /** The target for which the number of servers was searched. */
  readonly fewestFor?: string
  readonly room: number | null
  /** Arrivals per second. */
  readonly arrivals: number
  readonly service: number
  readonly offered: number
  readonly utilisation: number
  readonly lost: number | null
  readonly waiting: number | null
  readonly meanWait: number
  readonly meanResponse: number
  readonly meanQueue: number
  readonly meanPresent: number
  readonly quantiles: readonly { readonly p: number; readonly wait: number; readonly response: number }[]
}

export function queueAnswer(facts: QueueFacts): Answer {
  const rows: Fact[] = [
    ...(facts.fewestFor ? [{ label: 'servers', value: `${facts.servers}, the fewest for ${facts.fewestFor}` }] : []),
    { label: 'model', value: facts.model },
    {
      label: 'offered',
      value: `${plainNumber(facts.offered)} erlangs to ${facts.servers} ${facts.servers === 1 ? 'server' : 'servers'}`,
    },
    { label: 'utilisation', value: preciseShareText(facts.utilisation) },
    ...(facts.lost === null ? [] : [{ label: 'rejected', value: preciseShareText(facts.lost) }]),
    ...(facts.waiting === null ? [] : [{ label: 'have to wait', value: preciseShareText(facts.waiting) }]),
    { label: 'mean wait', value: bothForms(facts.meanWait) },
    { label: 'mean response', value: bothForms(facts.meanResponse) },
    {
      label: 'waiting',
      value: `${plainNumber(facts.meanQueue)} on average, ${plainNumber(facts.meanPresent)} with those in service`,
    },
  ]
  const { quantiles } = facts
  return {
    facts: rows,
    tables:
      quantiles.length === 0
        ? []
        : [
            {
              titles: ['', 'wait', 'response'],
              rows: quantiles.map(({ p, wait, response }) => [
                `p${plainNumber(p * 100)}`,
                bothForms(wait),
                bothForms(response),
              ]),
            },
          ],
    notes: [],
    document: { form: 'queue', ...facts },
  }
}

/** Queues with a choice of the shortest. Times are in units of the mean service time. */
export interface SupermarketFacts {
  readonly utilisation: number
  readonly choices: number
  readonly rows: readonly { readonly choices: number; readonly response: number; readonly tail: readonly number[] }[]
}

export function supermarketAnswer({ utilisation, choices, rows }: SupermarketFacts): Answer {
  const asked = rows.find(row => row.choices === choices)
  return {
    facts: [
      { label: 'utilisation', value: preciseShareText(utilisation) },
      { label: 'choices', value: String(choices) },
      { label: 'mean response', value: `${plainNumber(asked?.response ?? Number.NaN)} mean service times` },
    ],
    tables: [
      {
        title: 'share of servers with at least this many requests',
        titles: ['choices', 'response', '2', '3', '4', '5'],
        rows: rows.map(row => [String(row.choices), plainNumber(row.response), ...row.tail.map(preciseShareText)]),
      },
    ],
    notes: ['Many servers, Poisson arrivals, exponential service; each arrival joins the shortest of its choices.'],
    document: { form: 'supermarket', utilisation, choices, rows },
  }
}
