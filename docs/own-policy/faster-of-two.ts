import type { OwnPolicy, PolicyMember } from 'nines/balancers'

/** Draws two members, and picks the one whose last latency and open requests promise the shorter wait. */
export const policy: OwnPolicy<Map<string, number>> = {
  name: 'faster-of-two',
  init: () => new Map(),
  pick(members, { state, random }) {
    const draw = (): PolicyMember => members[Math.floor(random() * members.length)]
    const wait = ({ name, open, weight }: PolicyMember): number => ((state.get(name) ?? 1) * (open + 1)) / weight
    const first = draw()
    const second = draw()
    return wait(first) <= wait(second) ? first : second
  },
  ended({ name }, { state, ok, latency }) {
    // A member that fails at once must not look fast.
    state.set(name, ok ? latency : Infinity)
  },
}
