import { editedText, loadScenario, scenarioDigest } from '../../../../src/scenario/index.js'
import { commentsIn, restyled } from '../../restyled.js'
import { errorsOf, textOf } from '../subject.js'

/** The changes with edits, wherever a result has them. */
function changesIn(value) {
  if (typeof value !== 'object' || value === null) return []
  return value.edits ? [value] : Object.values(value).flatMap(changesIn)
}

/** The edits of each advised change give a valid file that describes another system, however the file is written. */
function adviceApplies(subject, result) {
  const changes = changesIn(result)
  if (changes.length === 0) return null
  const text = textOf(subject.file)
  const digest = scenarioDigest(subject.loaded().scenario)
  const readFile = () => ({ file: 'base.yaml', text })
  const forms = {
    'in block style': restyled(text, Infinity),
    'in flow style': restyled(text, 2),
    'with variants': `${restyled(text, 3)}variants: { same: {} }\n`,
    'with `extends`': 'extends: base.yaml # note 1;\n',
  }
  return changes.flatMap(({ instruction, edits }) => {
    const edited = loadScenario(editedText(text, edits), 'scenario.yaml')
    if (edited.scenario === null) return [`"${instruction}" gives a file that is refused: ${errorsOf(edited)}`]
    const advised = scenarioDigest(edited.scenario)
    if (advised === digest) return [`"${instruction}" changes nothing`]
    return Object.entries(forms).flatMap(([form, written]) => {
      const other = editedText(written, edits, { file: 'scenario.yaml', readFile })
      const { scenario } = loadScenario(other, 'scenario.yaml', { readFile })
      if (scenario === null || scenarioDigest(scenario) !== advised) return [`"${instruction}" differs ${form}`]
      return `${commentsIn(other)}` === `${commentsIn(written)}` ? [] : [`"${instruction}" loses comments ${form}`]
    })
  })
}

export const adviceOfSolveApplies = subject => adviceApplies(subject, subject.solution())

export const adviceOfRunApplies = async subject => adviceApplies(subject, await subject.advisedRun())
