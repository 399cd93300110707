import { chosenVariant, type RunResult } from '../../index.js'
import { withPlaceholders } from '../document/headline.js'
import { OUTCOMES, type RefusedFile, type TestCase, toJunit } from '../document/junit.js'
import { observed, shortfall } from '../format/expectation.js'
import { designName } from '../format/heading.js'
import { rangesText } from '../format/ranges.js'
import { hoursLines } from '../format/service-hours.js'
import { withExactFigures } from './exact-figures.js'
import { missedText } from './record-facts.js'
import { scopeOfRun, shortLines } from './verdict-scope.js'

/** A suite for each study, and a test case for each expectation. */
export function renderJunit(results: readonly RunResult[], refused: readonly RefusedFile[] = []): string {
  const seen = new Set<string>()
  const suites = results
    .map(withExactFigures)
    .map(result => ({ ...result, scope: shortLines(scopeOfRun(result), undefined) }))
    .map(({ scenario, expectations, services, fingerprint, reproduce, record, notes, scope }) => ({
      // CI tracks a suite by its name, so that stays when a file gets variants.
      name: withPlaceholders(designName({ name: scenario.name, variant: chosenVariant(scenario) }), scenario),
      cases: expectations.map(
        (e): TestCase => ({
          file: scenario.file,
          name: claimName(seen, scenario.file, e.name === '' ? e.text : e.name),
          outcome: OUTCOMES[e.verdict],
          type: e.verdict === 'fail' ? 'expectation' : 'inconclusive',
          message: `${e.text}: observed ${observed(e)}; ${[shortfall(e), rangesText(e)].filter(Boolean).join('; ')}`,
        }),
      ),
      output: [
        ...notes.filter(({ severity }) => severity === 'warning').map(note => `warning[${note.code}]: ${note.message}`),
        ...scope,
        missedText(record),
        ...hoursLines(services),
        `seed: ${scenario.seed}\nfingerprint: ${fingerprint}\nreproduce: ${reproduce}`,
      ]
        .filter(Boolean)
        .join('\n'),
    }))
  return toJunit(suites, refused)
}

/** GitLab shows only one of several cases with equal names in a file, so repeated names are numbered. */
function claimName(seen: Set<string>, file: string, wanted: string): string {
  const keyOf = (name: string): string => JSON.stringify([file, name])
  let name = wanted
  for (let n = 2; seen.has(keyOf(name)); n++) name = `${wanted} (${n})`
  seen.add(keyOf(name))
  return name
}
