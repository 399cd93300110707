/** The members cannot form such a quorum system, or the answer to a question is too large to list. */
export class QuorumError extends RangeError {
  constructor(message: string) {
    super(message)
    this.name = 'QuorumError'
  }
}
