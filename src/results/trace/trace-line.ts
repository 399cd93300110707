export interface TraceLine {
  /** Time from the start of measuring. */
  readonly at: number
  /** The node, domain, service or fault concerned; empty if the event concerns the whole cluster. */
  readonly subject: string
  /**
   * Kind of event. `fault` and `repair`: what happened in truth. `suspect` and `trust`: opinions of detectors.
   * `protocol`: an action of a process. `down` and `up`: changes of the service's availability.
   */
  readonly kind: 'fault' | 'repair' | 'suspect' | 'trust' | 'protocol' | 'down' | 'up' | 'note'
  /** Readable text. */
  readonly text: string
}
