/** One line about a service, detector or workload. Text and Markdown show the same. */
export interface Fact {
  readonly label: string
  readonly value: string
  /** A qualification of the value. */
  readonly aside?: string
  /** A command that shows more about the value. */
  readonly command?: string
}
