import { parseResult, renderResults, renderSolved, renderText } from '../../../../src/index.js'
import { loadScenario, printResolved } from '../../../../src/scenario/index.js'
import { errorsOf } from '../subject.js'

/** Every command gives an answer that can be rendered. What an invariant throws is reported as a finding of this one. */
export async function noInternalError(subject) {
  const findings = []
  const loaded = subject.loaded()
  renderText(loaded.problems, { sources: loaded.sources })
  const printed = loadScenario(printResolved(loaded), 'printed.yaml')
  if (printed.scenario === null) findings.push(`the output of print is refused: ${errorsOf(printed)}`)
  const solution = subject.solution()
  for (const format of solution ? ['text', 'markdown', 'json'] : []) renderSolved(solution, format)
  const result = await subject.longRun()
  for (const format of ['text', 'markdown', 'junit']) renderResults(result, format)
  const stored = parseResult(renderResults(result, 'json'))
  if (!stored.ok) findings.push(`the result cannot be read again: ${JSON.stringify(stored)}`)
  return findings
}
