import type { Part } from '../../results/index.js'
import { partOptions } from '../../results/json/index.js'
import { type Scenario, scenarioDigest } from '../../scenario/index.js'
import { storedTables } from '../../scenario/variants/index.js'
import { BatchRunner, type TrialStore } from '../../simulate/study/index.js'
import type { TrialSummary } from '../../simulate/tallies/index.js'
import type { Environment } from './environment.js'
import { execute } from './executing.js'
import { limitReached, usageError } from './failure.js'
import { EXIT } from './io.js'
import type { RunnableFile } from './load.js'
import { emit } from './output.js'
import { MOST_STORED, withChecksum } from './stored-file.js'

export interface ShardOfStudy {
  readonly command: Part['study']['command']
  readonly shard: Part['shard']
  readonly files: readonly RunnableFile[]
  /** The scenarios as they are simulated. */
  readonly scenarios: readonly Scenario[]
  readonly seed: string
  readonly store: TrialStore | undefined
}

interface ShardOptions {
  readonly trials: number
  readonly format: string
  readonly output?: string
  readonly workers?: number
  readonly quiet?: boolean
}

/** Runs a share of the trials, and writes them with all that `nines merge` needs to finish the study. */
export async function writePart(share: ShardOfStudy, options: ShardOptions, environment: Environment): Promise<number> {
  if (options.format !== 'text' && options.format !== 'json') {
    throw usageError(
      environment,
      'a shard writes trials and no report',
      `give --format ${options.format} to \`nines merge\``,
    )
  }
  const { command, shard, scenarios } = share
  const done = await runShare(share, options, environment)
  if (done === null) {
    environment.stderr.write('interrupted; no part was written\n')
    return EXIT.interrupted
  }
  const digests = scenarios.map(scenarioDigest)
  const files = share.files.map(({ file, original }) => ({
    file,
    text: original.text,
    tables: [...storedTables(original)],
  }))
  const study = { command, options: partOptions(options), files, digests }
  const trials = done.flatMap((all, v) => all.map((trial): Part['trials'][number] => [digests[v], { ...trial }]))
  await emit(
    environment,
    withChecksum({ format: 'nines.part/1', version: environment.version, shard, study, trials }),
    options.output ?? null,
  )
  return EXIT.ok
}

/** The trials of each scenario in order; null after an interrupt. */
function runShare(
  { shard, scenarios, seed, store }: ShardOfStudy,
  options: ShardOptions,
  environment: Environment,
): Promise<TrialSummary[][] | null> {
  const [before, until] = [shard.index - 1, shard.index].map(index => Math.floor((options.trials * index) / shard.of))
  const done = scenarios.map((): TrialSummary[] => [])
  let bytes = 0
  return execute(environment, options, async execution => {
    const keep = (v: number, trials: readonly TrialSummary[]): void => {
      for (const trial of trials) done[v][trial.trial - before - 1] = trial
      bytes += JSON.stringify(trials).length
      // The rest of the limit is for the scenario and its CSV files.
      if (bytes > MOST_STORED / 2) {
        throw limitReached(environment, {
          message: `the trials of a part may take ${MOST_STORED / 2e6} MB`,
          help: 'more shards',
        })
      }
      execution.onProgress(() => `${done[v].length} of ${until - before} trials`)
    }
    const batches = new BatchRunner(scenarios, { ...execution, seed, store })
    try {
      const reached = await batches.extend(
        new Map(scenarios.map((_, v) => [v, before])),
        until,
        keep,
        () => execution.stop.requested,
      )
      return reached < until ? null : done
    } finally {
      await batches.close()
    }
  })
}
