import { makeSource, operand, type Problem, type SourceText, shellCommand } from '../../base/diagnostics/index.js'
import type { LoadedScenario, Scenario } from '../../scenario/index.js'
import type { Original } from '../../scenario/variants/index.js'
import type { BatchOptions, RoughOptions, Variation } from '../study/index.js'

/** What to compare, and how. Each field has the meaning and the notation of the option of `nines compare`. */
export interface CompareRequest extends Variation {
  readonly balancers?: string
  readonly vary?: readonly string[]
  readonly points?: number
  readonly scale?: 'linear' | 'log'
  readonly by?: string
  readonly service?: string
  readonly reference?: string
  readonly matters?: string
  readonly target?: string
  readonly expect?: readonly string[]
  readonly seed?: string
  readonly trials?: number
  readonly maxTrials?: number
  readonly simulate?: boolean
}

/** A scenario file without errors. */
export interface ComparedFile extends Pick<LoadedScenario, 'problems' | 'sources'> {
  /** The file as given on the command line. */
  readonly file: string
  readonly scenario: Scenario
  readonly original: Original
}

/** How the work is done. No result depends on it, unless it is stopped. */
export interface Execution extends Omit<BatchOptions, 'seed' | 'needsEveryRequest' | keyof RoughOptions> {
  /** Called often, with a function that describes the progress in a line. */
  readonly onProgress?: (describe: () => string) => void
}

/** A comparison that cannot be made. Its message is empty if the problems of the `ComparisonInput` explain it. */
export class CannotCompare extends Error {
  readonly help: string
  /** The number of variants, if there are too many. */
  readonly variants: number | null

  constructor(message = '', help = '', variants: number | null = null) {
    super(message)
    this.name = 'CannotCompare'
    this.help = help
    this.variants = variants
  }
}

/** The files and options of a comparison, and the problems found in them so far. */
export class ComparisonInput {
  readonly files: readonly ComparedFile[]
  readonly request: CompareRequest
  /** Those of the files come first. */
  readonly problems: Problem[]
  readonly #options = new Map<string, SourceText>()

  constructor(files: readonly ComparedFile[], request: CompareRequest) {
    this.files = files
    this.request = request
    this.problems = files.flatMap(file => file.problems)
  }

  /** The text of a file or an option, for renderers of problems. */
  readonly sources = (name: string): SourceText | undefined =>
    this.#options.get(name) ?? this.files.map(file => file.sources(name)).find(source => source !== undefined)

  /** Reads the text of an option with a function that returns null after a report. */
  read<T>(text: string, reader: (source: SourceText, problems: Problem[]) => T | null): T {
    const source = makeSource(`<option ${this.#options.size + 1}>`, text.replace(/[\r\n]/g, ' '))
    this.#options.set(source.file, source)
    const value = reader(source, this.problems)
    if (value === null) throw new CannotCompare()
    return value
  }

  /** The command line of this comparison. */
  command(changes: CompareRequest, further: readonly string[]): string {
    const request = { ...this.request, ...changes }
    const options = FLAGS.flatMap(name => {
      const flag = `--${name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`
      return [request[name] || []].flat().flatMap(value => (value === true ? [flag] : [flag, String(value)]))
    })
    const files = this.files.map(({ file }) => operand(file))
    return shellCommand(['nines', 'compare', ...files, ...options, ...further, '--seed', request.seed ?? ''])
  }
}

const FLAGS = [
  ...(['balancers', 'vary', 'points', 'scale', 'by', 'service', 'reference', 'matters', 'target', 'expect'] as const),
  ...(['fidelity', 'traffic', 'timeOnly', 'simulate', 'trials', 'maxTrials'] as const),
] satisfies (keyof CompareRequest)[]

/** The options that decide a comparison, without any others that the object has, such as the names of outputs. */
export const comparisonOptionsIn = (request: CompareRequest): CompareRequest =>
  Object.fromEntries(
    [...FLAGS, 'seed' as const].flatMap(name => (request[name] === undefined ? [] : [[name, request[name]]])),
  )
