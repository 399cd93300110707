// Other guests of a virtual machine's host slow a core for moments or minutes, and JavaScript more than C++.
import { median, spread } from './machine.js'

/** A round is slowed if the other side stays below this share of its best pace. */
export const UNDISTURBED = 0.85

/** Our pace, and that of the other side on the same core before and after. All are per second of processor time. */
export interface Round {
  readonly pace: number
  readonly others: readonly [before: number, after: number]
}

/** The rounds of each process. */
export type Processes = readonly (readonly Round[])[]

export const ratioOf = ({ pace, others }: Round): number => pace / ((others[0] + others[1]) / 2)

export const bestOfOther = (processes: Processes): number => Math.max(...processes.flat().flatMap(r => r.others))

/** The processes with only their quiet rounds, and with only their slowed ones. Those without any are left out. */
export function byHost(processes: Processes, best: number): { readonly quiet: Processes; readonly slowed: Processes } {
  const isQuiet = ({ others }: Round): boolean => Math.min(...others) >= UNDISTURBED * best
  const only = (isChosen: (round: Round) => boolean): Processes =>
    processes.map(rounds => rounds.filter(isChosen)).filter(rounds => rounds.length > 0)
  return { quiet: only(isQuiet), slowed: only(round => !isQuiet(round)) }
}

/** A process counts with the median of its rounds. */
export const medians = (processes: Processes, of: (round: Round) => number): number[] =>
  processes.map(rounds => median(rounds.map(of)))

export const cell = (values: readonly number[]): string =>
  values.length === 0 ? '' : `${spread(values)} in ${values.length}`
