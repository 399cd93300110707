import { bit, type MultiPaxosState } from './state.js'

export function countAccepted(
  { acks, chosen, next }: MultiPaxosState,
  member: number,
  slot: number,
  last: number,
): void {
  const end = Math.min(last, next - 1)
  for (let place = Math.max(slot, chosen + 1); place <= end; place++) acks[place - chosen - 1] |= bit(member)
}

/**
 * Drops the acceptances that were counted for chosen slots. A leader that learned of these slots from others continues
 * after them.
 */
export function forgetAcks(state: MultiPaxosState, chosen: number): void {
  if (state.role !== 'leader') return
  if (state.next <= chosen) {
    state.next = chosen + 1
    state.acks = []
  } else {
    state.acks.splice(0, chosen - state.chosen)
  }
}
