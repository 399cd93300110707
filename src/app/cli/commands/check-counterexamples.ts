import { basename } from 'node:path'
import { type Case, CheckError, impossibleSteps } from '../../../check/protocols/index.js'
import { loadScenario, mostBytes } from '../../../scenario/index.js'
import type { Environment } from '../environment.js'
import { fileError } from '../failure.js'

/**
 * Writes the counterexample of a failure, and returns its file; null if it cannot be written. An earlier counterexample may be a regression
 * test by now. So only a file that the user named is replaced, and only by the first failure.
 */
export async function saveCounterexample(
  environment: Environment,
  file: string,
  text: string,
  named: string | undefined,
  isFirst: boolean,
): Promise<string | null> {
  const stem = (named ?? (file === '-' ? 'scenario' : basename(file))).replace(
    /(\.story)?\.(ya?ml|json|[cm]?[jt]s)$/i,
    '',
  )
  const isTaken = async (path: string): Promise<boolean> =>
    (await environment.files.exists(path)) && new TextDecoder().decode(environment.files.peek(path, mostBytes)) !== text
  let path = named ?? `${stem}.story.yaml`
  try {
    if (named !== undefined && isFirst) {
      await environment.files.write(path, text)
    } else {
      for (let n = 2; await isTaken(path); n++) path = `${stem}-${n}.story.yaml`
      if (!(await environment.files.exists(path))) await environment.files.write(path, text)
    }
    return path
  } catch (error) {
    // The report is still worth printing.
    fileError(environment, 'write', path, error, '--story names another file')
    return null
  }
}

/** A counterexample whose steps fit, and the way to write it to its file. */
export interface Refit {
  readonly of: Case
  save(): Promise<void>
}

/**
 * Marks the steps that no longer happen as optional; null if there are none. The rest of the file keeps its text, with
 * all comments.
 */
export async function refitted(environment: Environment, file: string, of: Case): Promise<Refit | null> {
  const schedule = of.scenario.schedule!
  const missed = impossibleSteps(of, schedule).filter(i => !schedule.steps[i].optional)
  if (missed.length === 0) return null
  let { text } = of.original
  // The places must be those of this text, whose line breaks are uniform.
  const steps = loadScenario(text, file).scenario?.schedule?.steps ?? []
  for (const { start, end, column } of missed.reverse().flatMap(i => steps[i]?.span ?? [])) {
    const step = text.slice(start, end)
    const marked = step.startsWith('{')
      ? step.replace(/[\s,]*\}\s*$/, ', optional: true }')
      : `optional: true\n${' '.repeat(column - 1)}${step}`
    text = text.slice(0, start) + marked + text.slice(end)
  }
  const { scenario, original } = loadScenario(text, file)
  const numbers = missed
    .reverse()
    .map(i => i + 1)
    .join(', ')
  // An alias or a merge key passes the mark of a step on to others, which still happen.
  const isExact = scenario?.schedule?.steps.every(
    ({ optional = false }, i) => optional === (schedule.steps[i].optional || missed.includes(i)),
  )
  if (scenario === null || !isExact || !(await environment.files.exists(file)))
    throw new CheckError(`--refit cannot change ${file}`, `add \`optional: true\` to the steps ${numbers}`)
  const save = async (): Promise<void> => {
    try {
      await environment.files.rewrite(file, text)
    } catch (error) {
      throw fileError(environment, 'write', file, error)
    }
  }
  return { of: { ...of, scenario, original: original! }, save }
}
