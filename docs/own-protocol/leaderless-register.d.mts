// Types of leaderless-register.mjs, so that tests in strict TypeScript can import it.
import type { ProtocolModule } from 'nines/testing'

type Fields = Record<string, unknown>
type Module = Required<ProtocolModule<Fields & { members: number }, Fields, Fields>>

export const workload: Module['workload']
export const traits: Module['traits']
export const protocol: Module['protocol']
