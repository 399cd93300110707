import type { Entry, MultiPaxosMessage } from './messages.js'

/** One short line: `accept b7 s12 "x" no-op chosen 11`. */
export function describe(message: MultiPaxosMessage): string {
  switch (message.type) {
    case 'prepare':
      return `prepare b${message.ballot} from s${message.slot}`
    case 'promise': {
      const { ballot, slot, entries, chosen, snapshot } = message
      const from = snapshot === null ? '' : ` snapshot ${snapshot.index}`
      return `promise b${ballot}${from}${listed(slot, entries, true)} chosen ${chosen}`
    }
    case 'accept':
      return `accept b${message.ballot}${listed(message.slot, message.entries, false)} chosen ${message.chosen}`
    case 'accepted':
      return `accepted b${message.ballot} s${message.slot}${message.last > message.slot ? `–${message.last}` : ''}`
    case 'refuse':
      return `refuse b${message.ballot} promised b${message.promised}`
    case 'heartbeat':
      return `heartbeat b${message.ballot} chosen ${message.chosen} last ${message.last}`
    case 'heard':
      return `heard b${message.ballot} chosen ${message.chosen} accepted ${message.matched}`
    case 'ask':
      return `ask from s${message.slot}`
    case 'learn': {
      const { slot, entries, chosen, snapshot } = message
      return `learn${snapshot === null ? '' : ` snapshot ${snapshot.index}`}${listed(slot, entries, false)} chosen ${chosen}`
    }
  }
}

function listed(slot: number, entries: readonly Entry[], ballots: boolean): string {
  if (entries.length === 0) return ''
  const texts = entries.map(({ ballot, kind, command }) => {
    if (ballot === 0) return '–'
    const what = kind === 'command' ? JSON.stringify(command) : kind
    return ballots ? `b${ballot}:${what}` : what
  })
  return ` s${slot} ${texts.join(' ')}`
}

const slotsInWords = (first: number, last: number): string =>
  last > first ? `slots ${first} to ${last}` : `slot ${first}`

/** The same for the rows of a counterexample: `accept in ballot 7: slot 12, chosen up to 11`. */
export function inWords(message: MultiPaxosMessage): string {
  const content = (slot: number, entries: readonly Entry[], snapshot: { readonly index: number } | null): string =>
    [
      snapshot !== null && `a snapshot up to slot ${snapshot.index}`,
      entries.length > 0 && slotsInWords(slot, slot + entries.length - 1),
    ]
      .filter(Boolean)
      .join(' and ') || 'no slot'
  switch (message.type) {
    case 'prepare':
      return `prepare for ballot ${message.ballot}, from slot ${message.slot}`
    case 'promise':
      return `promise for ballot ${message.ballot}: has ${content(message.slot, message.entries, message.snapshot)}, chosen up to ${message.chosen}`
    case 'accept':
      return `accept in ballot ${message.ballot}: ${content(message.slot, message.entries, null)}, chosen up to ${message.chosen}`
    case 'accepted':
      return `accepted in ballot ${message.ballot}: ${slotsInWords(message.slot, message.last)}`
    case 'refuse':
      return `refuse ballot ${message.ballot}: has promised ballot ${message.promised}`
    case 'heartbeat':
      return `heartbeat in ballot ${message.ballot}: last slot ${message.last}, chosen up to ${message.chosen}`
    case 'heard':
      return `heard in ballot ${message.ballot}: accepted up to slot ${message.matched}, chosen up to ${message.chosen}`
    case 'ask':
      return `ask for the slots from ${message.slot}`
    case 'learn':
      return `learn ${content(message.slot, message.entries, message.snapshot)}, chosen up to ${message.chosen}`
  }
}
