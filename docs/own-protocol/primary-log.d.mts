// Types of primary-log.mjs, so that tests in strict TypeScript can import it.
import type { ProtocolModule } from 'nines/testing'

type Fields = Record<string, unknown>

export const protocol: ProtocolModule<Fields & { members: number }, Fields, Fields>['protocol']
