// Types of two-phase-commit.mjs, so that tests in strict TypeScript can import it.
import type { ProtocolModule } from 'nines/testing'

type Fields = Record<string, unknown>
type Module = Required<ProtocolModule<Fields & { members: number }, Fields, Fields>>

export const protocol: Module['protocol']
export const traits: Module['traits']
export const invariants: Module['invariants']
export const mutants: object
export const eventually: Module['eventually']
export const sometimes: Module['sometimes']
