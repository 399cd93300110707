/** What traces cannot show, the most important first. Each question has the lines to change, with names of the draft. */
import { quoted } from '../entry.js'
import type { TracedNeed } from '../traces/evidence.js'
import { counted } from '../traces/omissions.js'
import type { TracedSystem } from '../traces/system.js'
import { type PartNames, shareText } from './routes.js'

export interface Question {
  readonly text: string
  readonly lines: readonly string[]
}

/** A service of several instances. `on` is null for pods, which have no nodes of their own. */
export interface Replicated {
  readonly name: string
  readonly on: string | null
  readonly count: number
}

export interface Asked {
  readonly undecided: readonly TracedNeed[]
  readonly replicated: Replicated | undefined
  /** Whether some parts are not in manifests, and so have no hosts or zones. */
  readonly hasUnplaced: boolean
}

/** With more failed requests than this, sampling may have preferred them. */
const MANY_FAILED = 0.02

export function questionsOf(
  traced: TracedSystem,
  nameOf: PartNames,
  { undecided, replicated, hasUnplaced }: Asked,
): Question[] {
  const open = undecided.filter(({ misses }) => misses === undefined)
  const missed = undecided.filter(({ misses }) => misses !== undefined)
  const line = (need: TracedNeed, how: string): string => `- { ${quoted(nameOf(need.part))}: ${how} }`
  const stores = [...new Set(missed.map(({ part }) => nameOf(part)))]
  const all: (Question | false)[] = [
    replicated !== undefined && deadInstance(replicated),
    missed.length > 0 && {
      text: `Do the entries of the cache outlive an outage of ${stores.join(', ')}? The routes assume that they expire. If they last, write the share of misses from the comment:`,
      lines: [line(missed[0], shareText(missed[0].misses!))],
    },
    {
      text: `How often does each part fail, and for how long? Replace the values with \`&\`${hasUnplaced ? '. Instances fail independently here, so import your manifests too, or add the zones and hosts that they share' : ''}.`,
      lines: [],
    },
    open.length > 0 && {
      text: `Does a route work without a part that is marked? For ${counted(open.length, 'call')} the traces do not tell. If it does, write:`,
      lines: [line(open.at(-1)!, 'soft')],
    },
    traced.failed > MANY_FAILED * traced.requests && {
      text: `Does your sampling prefer errors? ${traced.failed} of ${counted(traced.requests, 'request')} failed. If so, the shares of parts that failed are too high.`,
      lines: [],
    },
  ]
  return all.filter(question => question !== false)
}

/** With more instances the lines are too many to show. */
const MOST_SHOWN = 3

function deadInstance({ name, on, count }: Replicated): Question {
  const asked = 'Do callers avoid a dead instance? The draft assumes so.'
  if (on === null) return { text: `${asked} For pods, the readiness probes of the manifests decide.`, lines: [] }
  const share = `${Math.ceil(100 / count)}%`
  const numbers = Array.from({ length: Math.min(count, MOST_SHOWN) }, (_, i) => i + 1)
  const more = count > MOST_SHOWN ? `, and so on up to ${name}-${count}` : ''
  return {
    text: `${asked} If they do not, each instance takes its share of the requests down. For ${name}, write${more}:`,
    lines: [
      `${quoted(name)}:`,
      `  on: ${quoted(on)}`,
      `  depends-on: { ${numbers.map(n => `${quoted(`${name}-${n}`)}: ${share}`).join(', ')} }`,
      ...numbers.map(n => `${quoted(`${name}-${n}`)}: { on: ${quoted(`${on}-${n}`)} }`),
    ],
  }
}
