/**
 * Every message carries the last decision that its sender knows: epoch `decided` of the lock went to `holder` (0 and
 * -1: none yet). Ballots belong to the instance that decides the next epoch, `decided + 1`.
 */
interface Known {
  readonly decided: number
  readonly holder: number
}

export interface Heartbeat extends Known {
  readonly type: 'heartbeat'
}

/** A member that has just started asks for the decisions that it missed. */
export interface Ask extends Known {
  readonly type: 'ask'
}

/** The learners' message. Also the answer to `ask`, and to a member that lags behind. */
export interface Learn extends Known {
  readonly type: 'learn'
}

/** Phase 1a. */
export interface Prepare extends Known {
  readonly type: 'prepare'
  readonly ballot: number
}

/** Phase 1b: with the highest-numbered proposal accepted so far, or ballot 0 for none. */
export interface Promised extends Known {
  readonly type: 'promise'
  readonly ballot: number
  readonly acceptedBallot: number
  readonly acceptedValue: number
}

/** Phase 2a: the value is the next holder of the lock. */
export interface Accept extends Known {
  readonly type: 'accept'
  readonly ballot: number
  readonly value: number
}

/** Phase 2b. */
export interface Accepted extends Known {
  readonly type: 'accepted'
  readonly ballot: number
}

/**
 * "It is probably a good idea to abandon a proposal if some proposer has begun trying to issue a higher-numbered one"
 * (section 2.2).
 */
export interface Refuse extends Known {
  readonly type: 'refuse'
  readonly ballot: number
  readonly promised: number
}

export type PaxosLockMessage = Heartbeat | Ask | Learn | Prepare | Promised | Accept | Accepted | Refuse

export function describe(message: PaxosLockMessage): string {
  const epoch = `e${message.decided + 1}`
  switch (message.type) {
    case 'heartbeat':
    case 'ask':
    case 'learn':
      return `${message.type} e${message.decided} holder ${message.holder}`
    case 'prepare':
    case 'accepted':
      return `${message.type} ${epoch} b${message.ballot}`
    case 'promise':
      return message.acceptedBallot === 0
        ? `promise ${epoch} b${message.ballot} nothing accepted`
        : `promise ${epoch} b${message.ballot} accepted b${message.acceptedBallot}=${message.acceptedValue}`
    case 'accept':
      return `accept ${epoch} b${message.ballot}=${message.value}`
    case 'refuse':
      return `refuse ${epoch} b${message.ballot} promised b${message.promised}`
  }
}

/** The same for the rows of a counterexample. */
export function inWords(message: PaxosLockMessage): string {
  const { type, decided, holder } = message
  if (!('ballot' in message))
    return `${type}: ${holder < 0 ? 'no holder yet' : `member ${holder} holds epoch ${decided}`}`
  const ballot = `ballot ${message.ballot} of epoch ${decided + 1}`
  if (message.type === 'accept') return `accept member ${message.value} in ${ballot}`
  if (message.type === 'refuse') return `refuse ${ballot}: has promised ballot ${message.promised}`
  if (message.type !== 'promise') return `${type} in ${ballot}`
  const { acceptedBallot, acceptedValue } = message
  return `promise for ${ballot}: has accepted ${acceptedBallot === 0 ? 'nothing' : `member ${acceptedValue} in ballot ${acceptedBallot}`}`
}
