import type { Effects, Protocol } from '../contract.js'
import type { Step } from './mutant.js'

/** Maximum number of syncs that are reported in one step. A protocol may answer every sync with another write. */
const maxReports = 64

/** Tokens beyond that maximum wait in the state for the real disk. Later ones queue behind them, to keep the order. */
interface Overflow {
  unreportedSyncs?: number[]
}

/** Reports every write as synced in the step that makes it. */
export function syncingEarly<C, S, M>(protocol: Protocol<C, S, M>): Step<C, S, M> {
  return (config, state, input, out) => {
    const overflow = state as Overflow
    const tokens = overflow.unreportedSyncs ?? []
    const waits = tokens.length > 0
    if (input.kind === 'stored') {
      if (input.token !== tokens[0]) return
      tokens.shift()
    }
    const watched: Effects<M> = {
      ...out,
      persist(token, writes) {
        tokens.push(token)
        out.persist(token, writes)
      },
    }
    protocol.step(config, state, input, watched)
    for (let reports = 0; !waits && tokens.length > 0 && reports < maxReports; reports++) {
      protocol.step(config, state, { kind: 'stored', token: tokens.shift() as number }, watched)
    }
    if (tokens.length > 0) overflow.unreportedSyncs = tokens
  }
}
