import { editedText, loadScenario, scenarioDigest } from '../../../../src/scenario/index.js'
import { errorsOf, textOf } from '../subject.js'

/** The changes with edits, wherever a result has them. */
function changesIn(value) {
  if (typeof value !== 'object' || value === null) return []
  return value.edits ? [value] : Object.values(value).flatMap(changesIn)
}

/** The edits of each advised change give a valid file that describes another system. */
function adviceApplies(subject, result) {
  const changes = changesIn(result)
  if (changes.length === 0) return null
  const text = textOf(subject.file)
  const digest = scenarioDigest(subject.loaded().scenario)
  return changes.flatMap(({ instruction, edits }) => {
    const edited = loadScenario(editedText(text, edits), 'scenario.yaml')
    if (edited.scenario === null) return [`"${instruction}" gives a file that is refused: ${errorsOf(edited)}`]
    return scenarioDigest(edited.scenario) === digest ? [`"${instruction}" changes nothing`] : []
  })
}

export const adviceOfSolveApplies = subject => adviceApplies(subject, subject.solution())

export const adviceOfRunApplies = async subject => adviceApplies(subject, await subject.advisedRun())
