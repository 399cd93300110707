/** The events of traces and timelines. Protocols word their own messages and roles, so those are known by usual words. */

/** Reads `db-1: crash strikes` or `outage is over (3 times)`. `times` is the remark in brackets. */
export function readFaultEvent(
  text: string,
): { readonly label: string; readonly begins: boolean; readonly times: string } | null {
  const [, label, what, times = ''] = /^(.*) (strikes|is over)( \(\d+ times\))?$/.exec(text) ?? []
  return label === undefined ? null : { label, begins: what === 'strikes', times }
}

/** Whether an event of a timeline is the start of this fault, with or without its victims. */
export const isStrikeBy = (label: string, text: string): boolean => text.startsWith(`${label} strikes`)

const LINE_KINDS = new Map<string, 'begins' | 'ends' | 'stops' | 'runs'>([
  ['strikes', 'begins'],
  ['is over', 'ends'],
  ['stops', 'stops'],
  ['runs again', 'runs'],
])

/** What a line of a trace says of its subject, which is a fault or a node. */
export const changeInLine = (text: string): 'begins' | 'ends' | 'stops' | 'runs' | null => LINE_KINDS.get(text) ?? null

export const statesAvailability = (text: string): boolean => /^(not )?available/.test(text)

export const stepOfRepair = (text: string): 'delivery' | 'wait' | 'work' =>
  text.endsWith('gets its spare') ? 'delivery' : text.includes(' waits for ') ? 'wait' : 'work'

/** A member may be named `balancer` too. */
export const isOfBalancer = (text: string): boolean => text.endsWith(' by the balancer')

/** The member that a suspicion names; null if it means the leader. */
export const suspectIn = (text: string): string | null =>
  text === 'suspects the master' ? null : text.replace('suspects ', '')

/** Replaces durations in two units, such as `3s 76ms`. `print` gets microseconds. */
export const withDurations = (text: string, print: (time: number) => string): string =>
  text
    .replace(/\b(\d+)s (\d+)ms\b/g, (_, s, ms) => print(s * 1e6 + ms * 1e3))
    .replace(/\b(\d+)ms (\d+)us\b/g, (_, ms, us) => print(ms * 1e3 + Number(us)))

/** Reads `apply 3` or `apply 3-5`. */
export function readApplied(text: string): { readonly first: number; readonly last: number } | null {
  const [, first, last = first] = /^apply (\d+)(?:-(\d+))?$/.exec(text) ?? []
  return first === undefined ? null : { first: Number(first), last: Number(last) }
}

export const statesServing = (status: string): boolean => status.endsWith(' serving')
export const namesLeader = (status: string): boolean => status.startsWith('follows')
export const isCandidacy = (status: string, term: number | undefined): boolean => status === `candidate, term ${term}`

/** Whether a member with this role tries to lead, or to find a leader. */
export const isElecting = (role: string): boolean =>
  /^lead|candidate|looking|prepar|propos|view-change|recover|elect|promot/.test(role)

/** The roles of ZAB after its election. */
export const hasElected = (role: string): boolean => role === 'leading' || role === 'following'

/** Reads the `data` of a lane. */
export const troubleOfWrites = (data?: string): 'stall' | 'refusal' | null =>
  data === 'writes stall' ? 'stall' : data === 'refuses writes' ? 'refusal' : null

export const isReadyPhase = (phase: string): boolean => phase.startsWith('Ready')

export function stanceOfMessage(text: string): 'refuses' | 'grants' | 'asks' | null {
  if (/refuse|reject|nack/.test(text)) return 'refuses'
  return /granted|^promise/.test(text) ? 'grants' : /vote|^prepare b|view-change/.test(text) ? 'asks' : null
}

/** `vote granted` for `vote t32 granted`. */
export const gistOfMessage = (text: string): string =>
  [text.split(' ', 1)[0], ...(/ (granted|refused|check)/.exec(text)?.slice(1) ?? [])].join(' ')

const RAFT_MESSAGES = {
  'request-vote': /^request-vote t(\d+) last (\d+)\/(\d+)/,
  'request-pre-vote': /^request-pre-vote t(\d+) /,
  'vote-granted': /^vote t(\d+) granted$/,
  'vote-refused': /^vote t(\d+) refused$/,
  append: /^append t(\d+) prev (\d+)\/\d+ \+\d+ commit (\d+)$/,
  heartbeat: /^(?:append(?= t\d+ prev)|heartbeat) t(\d+)(?: prev \S+)? commit \d+$/,
  appended: /^appended t(\d+) match (\d+)$/,
}

export type RaftMessageKind = keyof typeof RAFT_MESSAGES

/** `numbers` has the term, and then the further numbers in the order of the text. */
export function readRaftMessage(text: string): { readonly kind: RaftMessageKind; readonly numbers: number[] } | null {
  for (const [kind, form] of Object.entries(RAFT_MESSAGES)) {
    const found = form.exec(text)
    if (found !== null) return { kind: kind as RaftMessageKind, numbers: found.slice(1).map(Number) }
  }
  return null
}
