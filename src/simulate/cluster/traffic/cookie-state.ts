import type { MemberIndex } from '../world/indices.js'

/** The cookies of the users of one workload. */
export interface Cookies {
  /** Without `keys`, the fixed number of users. A request has a random key then, which picks one of them. */
  readonly fixedUsers: number | null
  /** Users whose keys are below this number have a cookie from the start. Null if all do. */
  readonly firstUsers: number | null
  readonly first: FirstMembers
  /** Only the cookies that were set later are stored, by user. */
  later: Record<string, Cookie>
  laterCount: number
}

export interface Cookie {
  readonly member: MemberIndex
  readonly setAt: number
}

/** Where the users were when requests began. */
export interface FirstMembers {
  readonly placedAt: number
  /** The member of each user, by the user's number modulo its length. Null for a policy that goes by keys. */
  readonly table: readonly MemberIndex[] | null
  /** The state of the policy that placed them. */
  readonly policy: object
}
