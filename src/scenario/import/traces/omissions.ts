/** What an import of traces leaves out or doubts, in sentences. */
import type { ChosenEnvironment } from './environments.js'
import type { TracedPart } from './parts.js'
import type { FoundRequests } from './requests.js'
import { probeWordOf } from './route-names.js'
import { sizeOfAll } from './span-node.js'
import type { SpanForest } from './span-tree.js'

export interface LeftOut {
  readonly spans: number
  /** It follows the number of spans. */
  readonly text: string
  /** The parts whose shares may be too low without these spans. */
  readonly undercounts?: readonly TracedPart[]
}

export interface TracedDoubt {
  readonly text: string
  /** The parts that may need more than the traces show; absent if any may. */
  readonly parts?: readonly TracedPart[]
}

const MOST_NAMED = 5

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

export const leftOutText = ({ spans, text }: LeftOut): string => `${counted(spans, 'span')} ${text}`

export function namesOf(all: Iterable<string>): string {
  const names = [...new Set(all)].map(name => `\`${name}\``)
  const more = names.length > MOST_NAMED ? ` and ${names.length - MOST_NAMED} more` : ''
  return names.slice(0, MOST_NAMED).join(', ') + more
}

/** With the spans of the routes, these are all spans that were read. */
export function leftOutOf(forest: SpanForest, environment: ChosenEnvironment, found: FoundRequests): LeftOut[] {
  const { requests, probes, fragments, jobs, clients } = found
  const probeNames = probes.map(({ route, operation }) => probeWordOf(route, operation)!)
  const all: LeftOut[] = [
    {
      spans: [...environment.others.values()].reduce((sum, spans) => sum + spans, 0),
      text: `of ${namesOf(environment.others.keys())}, because the draft has only the environment \`${environment.name}\`; to get another, import only its traces`,
    },
    {
      spans: sizeOfAll(probes),
      text: `of ${counted(probes.length, 'request')} taken for probes, scrapes, streams or preflights: ${namesOf(probeNames)}`,
    },
    {
      spans: sizeOfAll(fragments),
      text: `below lost spans: the callers of ${counted(fragments.length, 'request')} are not in the files, so shares may be too low`,
      undercounts: [...new Set(fragments.map(({ to }) => to))],
    },
    { spans: found.straySpans, text: 'whose requests are not in the files' },
    { spans: requests.length > 0 ? sizeOfAll(jobs) : 0, text: 'of work outside requests, such as jobs and consumers' },
    {
      spans: found.clientSpans,
      text:
        clients.size > 0
          ? `of what only sends requests, and so is outside the system: ${namesOf([...clients].map(({ name }) => name))}`
          : 'without a service',
    },
    { spans: forest.duplicates, text: 'that the files repeat' },
    { spans: forest.unreachable, text: 'nested too deeply, or in a circle of parents' },
  ]
  return all.filter(({ spans }) => spans > 0)
}

export function doubtsOf(
  { adopted }: SpanForest,
  { requests, unnamed, untraced }: FoundRequests,
  unread: number,
): TracedDoubt[] {
  const callsOf = (counts: ReadonlyMap<TracedPart, number>): string =>
    counted(
      [...counts.values()].reduce((sum, count) => sum + count, 0),
      'call',
    )
  const partsOf = (counts: ReadonlyMap<TracedPart, number>): string =>
    namesOf([...counts.keys()].map(({ name }) => name))
  const all: (TracedDoubt | false)[] = [
    unnamed.size > 0 && {
      text: `the peer of ${callsOf(unnamed)} by ${partsOf(unnamed)} has no name; add its dependency`,
      parts: [...unnamed.keys()],
    },
    untraced.size > 0 && {
      text: `the server's span is missing for ${callsOf(untraced)} to ${partsOf(untraced)}, so dependencies behind it may be missing or have too low a share`,
      parts: [...untraced.keys()],
    },
    adopted > 0 && {
      text: `the parents of ${counted(adopted, 'span')} are missing; each counts for the nearest request of its trace`,
      parts: [],
    },
    requests.length === 0 && {
      text: 'no trace begins with a request, so jobs and consumers stand for the routes',
      parts: [],
    },
    unread > 0 && { text: `${counted(unread, 'item')} in the files could not be read as spans of a trace` },
  ]
  return all.filter(doubt => doubt !== false)
}
