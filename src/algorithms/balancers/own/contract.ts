/** A member of a service. It is the same object throughout a trial. */
export interface PolicyMember {
  /** The name of its node or pod, such as `web-2`. */
  readonly name: string
  /** Its relative weight, which is above 0. */
  readonly weight: number
  /** Its requests in flight, or its open connections if the workload has `connections`. */
  readonly open: number
}

/** What a module for `--policy` exports as `policy`. */
export interface OwnPolicy<State = undefined> {
  /** Its name in scenarios, of small letters, digits and `-`. */
  readonly name: string
  /** Returns the state of one balancer in one trial: data without functions or instances of your own classes. */
  init?(): State
  /** Returns one of the members. They are those that may be chosen, in the order of the service, and at least one. */
  pick(
    members: PolicyMember[],
    context: {
      readonly state: State
      /** Draws a number from 0 to below 1 from the seeded stream of the balancer. */
      readonly random: () => number
      /** The key of the request, or the client of a connection. Without `keys` it is a random number as text. */
      readonly key: string
      /** The simulated time in microseconds. */
      readonly now: number
    },
  ): PolicyMember
  /** Follows each attempt. */
  ended?(
    member: PolicyMember,
    context: {
      readonly state: State
      /** False if the attempt failed or was cancelled. */
      readonly ok: boolean
      /** Microseconds from sending the attempt to its end. */
      readonly latency: number
      /** The simulated time in microseconds. */
      readonly now: number
    },
  ): void
}

export interface PolicySource {
  /** The path as the user wrote it. */
  readonly file: string
  readonly url: string
  /** Of the module and the code that it imports. */
  readonly digest: string
}

/** A mistake in a user's policy. The message begins with the module. */
export class PolicyError extends Error {
  readonly help: string

  constructor(message: string, help = 'docs/guides/own-policy.md describes how to write a policy') {
    super(message)
    this.name = 'PolicyError'
    this.help = help
  }
}
