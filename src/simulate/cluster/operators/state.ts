declare module '../world/state.js' {
  interface WorldState {
    readonly operations: OperationState[]
  }
}

export interface OperationState {
  /** When the current order was first given, or -1. */
  since: number
  /** The process that received the order and has not replied, or -1. */
  asked: number
}
