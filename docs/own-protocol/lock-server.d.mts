// Types of lock-server.mjs, so that tests in strict TypeScript can import it.
import type { ProtocolModule } from 'nines/testing'

type Fields = Record<string, unknown>
type Module = Required<ProtocolModule<Fields & { members: number }, Fields, Fields>>

export const settings: Module['settings']
export const protocol: Module['protocol']
export const invariants: Module['invariants']
export const traits: Module['traits']
export const sometimes: Module['sometimes']
