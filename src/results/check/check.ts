import type { Verdict } from '../run/result.js'
import type { BugCost } from './bug-cost.js'

/** The result of `nines check` for one service. */
export interface CheckResult {
  /** The format of this document. */
  readonly format: 'nines.check/1'
  /** Version of the program. */
  readonly version: string
  /** The file, as it was named. */
  readonly file: string
  /** Name of the scenario. */
  readonly name: string
  /** Id of the service. */
  readonly service: string
  /** Name of its protocol. */
  readonly protocol: string
  /** The mutant that replaced the protocol; null for none. */
  readonly mutant: string | null
  /** Number of members. */
  readonly members: number
  /** `replay` for a file with a schedule. */
  readonly strategy: 'random' | 'pct' | 'guided' | 'exhaustive' | 'replay'
  /** Seed of the search. */
  readonly seed: string
  /** `unknown` after an interrupt, at a limit of an exhaustive search, if no selected fault occurred, if the protocol withholds one, if a mutant was not found, and if a condition of `sometimes` was never true. */
  readonly verdict: Verdict
  /** Built-in properties, then invariants. A Node program has its own conditions first. */
  readonly properties: readonly CheckedProperty[]
  /** The conditions of `sometimes`, and whether a run made each true. Absent for none, after a failure, and for a replay without a search. */
  readonly sometimes?: readonly { readonly name: string; readonly reached: boolean }[]
  /** What the `replication` of the service allows to go wrong, whatever the verdict; absent for nothing. */
  readonly risks?: readonly Risk[]
  /** What the verdict rests on. */
  readonly explored: Explored
  /** The selected kinds of faults that no run had; absent for none, and after a failure. */
  readonly untried?: readonly UntriedFault[]
  /** How a kept counterexample was tried; absent for other files. */
  readonly reproduction?: Reproduction
  /** Null unless the verdict is `fail`. */
  readonly counterexample: Counterexample | null
  /** Limits of the verdict, in sentences. */
  readonly notes: readonly string[]
  /** What the bug costs with the failure rates of the scenario. */
  readonly cost?: BugCost
  /** The command that replays the counterexample. */
  readonly replay?: string
  /** The command that goes on shortening the counterexample, if that is `unfinished`. */
  readonly shorten?: string
  /** The command that repeats the search. */
  readonly reproduce?: string
}

export interface CheckedProperty {
  /** As `--properties` names it. */
  readonly name: string
  /** `holds` means that no run so far broke it. A search ends at its first counterexample, so other properties may be broken too. */
  readonly outcome: 'holds' | 'broken' | 'skipped'
  /** What it requires, or why it was skipped. */
  readonly text: string
  /** False if it is skipped because no run could have broken it; else absent. */
  readonly exercised?: false
  /** False if it is about something that a Node program, or a module without a single leader, does not have, such as a log; else absent. */
  readonly applies?: false
}

/** A kind of fault that was selected, but not injected. */
export interface UntriedFault {
  /** As `--faults` names it. */
  readonly kind: string
  /** `withheld`: the fault budget forbids it, so the verdict is `unknown`. `no-effect`: it cannot act on the protocol. `not-drawn`: the search was too short. */
  readonly why: 'withheld' | 'no-effect' | 'not-drawn'
}

/** A property that the settings of `replication` do not claim. */
export interface Risk {
  /** `durability` or `fresh-reads`. */
  readonly property: string
  /** What can happen, such as `acknowledged writes can be lost`. */
  readonly text: string
  /** How the settings allow it. */
  readonly why: string
  /** The command that searches for a counterexample; absent if the result has one. */
  readonly command?: string
}

export interface Explored {
  /** Runs up to the first failure; 0 in an exhaustive search. A replay counts the runs of its search too. */
  readonly runs: number
  /** The short walks between those runs; absent for none. */
  readonly walks?: number
  /** Steps of members. */
  readonly steps: number
  /** Distinct states: exact ones in an exhaustive search, else abstract ones. */
  readonly states: number
  /** Number of the last run that reached a new state. */
  readonly lastNew: number
  /** Number of injected faults, by kind. */
  readonly faults: { readonly [kind: string]: number }
  /** Exhaustive search only: its bounds. */
  readonly scope?: Scope
  /** Exhaustive search only: all runs of up to so many steps were checked. */
  readonly depth?: number
  /** Exhaustive search only: number of members that were treated as interchangeable. */
  readonly symmetric?: number
}

/** Whether the bug of a kept counterexample is still there. */
export interface Reproduction {
  /** The property that the counterexample broke when it was recorded. */
  readonly property: string
  /** What broke a property, which can be another one: the steps of the file, a run near them, or the ordinary search; null for nothing. */
  readonly foundBy: 'schedule' | 'nearby' | 'ordinary' | null
  /** Why the steps of the file could not be played to their end; null if they could. */
  readonly misfit: string | null
  /** Runs near the steps of the file. */
  readonly nearbyRuns: number
  /** Runs of the ordinary search. */
  readonly ordinaryRuns: number
}

/** The bounds of an exhaustive search. */
export interface Scope {
  /** Crashes in a run. */
  readonly crashes: number
  /** Writes of clients. */
  readonly writes: number
  /** Reads of clients. */
  readonly reads: number
  /** States with a higher term are left out. */
  readonly terms: number
  /** Steps of a run. */
  readonly depth: number
  /** With more states the search ends as `unknown`. */
  readonly states: number
}

/** A run that breaks a property. */
export interface Counterexample {
  /** The property; `uncaught-exception` if a Node program threw, `contract` if another protocol threw or misused its host, `state-invariant` if a built-in one's state is inconsistent. */
  readonly property: string
  /** What went wrong. */
  readonly message: string
  /** A remedy; empty if none is known. */
  readonly help: string
  /** Number of steps before the run was shortened. */
  readonly foundSteps: number
  /** Why the shortening ended early: `stopped` by the time limit or an interrupt, or at its `limit` of work; else absent. */
  readonly unfinished?: 'stopped' | 'limit'
  /** Names of the members of the shortened run. */
  readonly members: readonly string[]
  /** True for a user's protocol, which knows its members by their indices; else absent. */
  readonly numbered?: true
  /** Rate error of each member's clock, in parts per million. */
  readonly drift: readonly number[]
  /** The protocol's name for its rounds, such as term or ballot. */
  readonly round?: string
  /** The steps of the schedule. */
  readonly story: readonly CounterexampleRow[]
  /** What follows them, if the property broke after the last one; else absent. */
  readonly afterFaults?: AfterFaults
  /** The requests of clients in all these steps; absent for none. */
  readonly operations?: readonly CounterexampleOperation[]
  /** The status of each member at the end, if the property broke after the last step; else empty. */
  readonly ending: readonly string[]
  /** Null if no change that points to a remedy avoids the failure. */
  readonly sibling: Sibling | null
  /** Text of the scenario file that replays it. */
  readonly scenario: string
}

/** The time without faults, at the end of which progress and durability are judged. */
export interface AfterFaults {
  /** Its first steps, without those that repeat earlier ones. */
  readonly story: readonly CounterexampleRow[]
  /** Number of all its steps. */
  readonly steps: number
}

/** A request of a client, with its first answer. */
export interface CounterexampleOperation {
  /** The member that was asked, as an index into `members`. */
  readonly member: number
  /** The number of a client that moves between members; else absent. */
  readonly client?: number
  /** Such as `write x=1`. */
  readonly text: string
  /** The step, from 1, of the request. */
  readonly called: number
  /** The step of the answer; null for none. */
  readonly returned: number | null
  /** `ok`, the result, or the kind of a rejection; empty for none. */
  readonly answer: string
}

export interface CounterexampleRow {
  /** The number of a step after the faults, from 1 for the first step of the schedule; else absent. */
  readonly step?: number
  /** Microseconds from the start. */
  readonly at: number
  /** Index into `members`. */
  readonly member: number
  /** The key of the step in a schedule, or its word after `do`. The end and the start of a process are `crash` and `restart`. */
  readonly kind: string
  /** The sender of a message; -1 for other steps. */
  readonly from: number
  /** The step, from 1, that sent the message; 0 for the start. Absent for other steps. */
  readonly sentIn?: number
  /** The status of the member after the step; absent while it is down. */
  readonly status?: {
    readonly role: string
    readonly round: number
    readonly serving: boolean
    readonly log: number
    readonly commit: number
  }
  /** What happened to the member. */
  readonly event: string
  /** What changed, and what the member did. */
  readonly effects: readonly string[]
  /** The properties that this step breaks. All others hold. */
  readonly broken: readonly string[]
  /** Of the two steps that applied different commands at one place of the log: the other one, from 1; else absent. */
  readonly conflictsWith?: number
  /** True for a sync that is prompt and answers no client, which reports fold into an earlier step; else absent. */
  readonly routine?: true
  /** True for a step that a Node program does not notice, such as an acknowledgement of TCP or the timeout of a finished request, which reports leave out; else absent. */
  readonly folded?: true
  /** For an HTTP response or a further call of a file: the earlier step, from 1, in whose row reports show it; else absent. */
  readonly partOf?: number
}

/** The nearest run that passes. */
export interface Sibling {
  /** How it differs. */
  readonly change: 'added' | 'moved' | 'removed'
  /** The step, from 1, that is removed, or delayed, or before which an event is put; 0 if clocks or timers differ. */
  readonly step: number
  /** The difference in words. */
  readonly text: string
  /** Text of the scenario file that replays it. */
  readonly scenario: string
}

/** The result of `nines check --mutants` for one file. */
export interface MutantsResult {
  /** The format of this document. */
  readonly format: 'nines.mutants/1'
  /** Version of the program. */
  readonly version: string
  /** The file, as it was named. */
  readonly file: string
  /** Name of the scenario. */
  readonly name: string
  /** Seed of the searches. */
  readonly seed: string
  /** Maximum number of runs for each mutant and service. */
  readonly runs: number
  /** `unknown` if a mutant was missed or not tried, and if none applies. */
  readonly verdict: Verdict
  /** All mutants of the protocols of the file. */
  readonly mutants: readonly MutantScore[]
  /** The command that prints the counterexample of the first mutant that was found. */
  readonly story?: string
}

export interface MutantScore {
  /** As `--mutant` names it. */
  readonly id: string
  /** The bug in words. */
  readonly rule: string
  /** `unused`: no service has the settings that it needs. `untried`: the search was interrupted before. */
  readonly outcome: 'found' | 'missed' | 'unused' | 'untried'
  /** The settings that it needs; empty for none. */
  readonly needs: string
  /** The service in which it was found; else empty. */
  readonly service: string
  /** The property that it broke; else empty. */
  readonly property: string
  /** Runs in all services together. */
  readonly runs: number
  /** Steps of the shortened counterexample. */
  readonly steps: number
}
