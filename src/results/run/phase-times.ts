/** Downtime by what the service was waiting for. */
export interface PhaseTimes {
  /** Time until the failure was detected. */
  readonly detect: number
  /** Time until a successor was chosen or the cause was diagnosed. */
  readonly decide: number
  /** Time until the successor or the repaired part was ready. */
  readonly restore: number
  /** Time until the broken part worked again. */
  readonly repair: number
  /** Time until a person came; absent for none. */
  readonly crew?: number
  /** Time until a spare was delivered; absent for none. */
  readonly spare?: number
}
