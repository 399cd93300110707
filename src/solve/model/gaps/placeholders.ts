/** No pass may depend on a placeholder, so a target must also hold with all of them twice as bad. */
import {
  lineToState,
  type PlaceholderUse,
  placeholdersOf,
  type Scenario,
  twiceAsBad,
  WRITTEN_FILE,
} from '../../../scenario/index.js'
import { type Gap, OF_SERVICES } from './gap.js'

export const PLACEHOLDERS = 'placeholders'

const WHY = 'it is not shown to hold with the placeholders twice as bad'

export function placeholderGaps(scenario: Scenario): Gap[] {
  const uses = placeholdersOf(scenario)
  if (uses.length === 0) return []
  const remedy = `state those that you know: ${lineFor(scenario, uses[0])}`
  return [{ id: PLACEHOLDERS, service: null, families: OF_SERVICES, why: WHY, remedy, tries: triesOf(scenario, uses) }]
}

/** Another count may be impossible, as when pods need a node each. Counts then stay as they are. */
function triesOf(scenario: Scenario, uses: readonly PlaceholderUse[]): NonNullable<Gap['tries']> {
  const isCount = ({ path }: PlaceholderUse): boolean => path.at(-1) === 'count'
  return twiceAsBad(uses).map(edits =>
    uses.some(isCount) && scenario[WRITTEN_FILE]!.withEdits(edits) === null
      ? edits.map((edit, i) => (isCount(uses[i]) ? { ...edit, value: uses[i].text } : edit))
      : edits,
  )
}

const lineFor = (scenario: Scenario, use: PlaceholderUse): string => `${lineToState(scenario, use)}, with your figure`

/** The search follows at most so many groups. More are needed only where many placeholders matter about equally. */
const MOST_GROUPS = 4

/**
 * Finds the placeholder that matters most, and returns the reason for an open target. It yields scenarios in which only
 * a group of placeholders is worse, and gets how bad the metric is in the worst of them. A group does at least the harm
 * of each of its members, so the search halves the most harmful group until that has one member.
 */
export function* blamePlaceholder(scenario: Scenario): Generator<Scenario[], string, number> {
  const uses = placeholdersOf(scenario)
  const file = scenario[WRITTEN_FILE]!
  const worseIn = (names: readonly string[]): Scenario[] =>
    triesOf(scenario, uses).flatMap(
      edits =>
        file.withEdits(
          edits.map((edit, i) => (names.includes(uses[i].name) ? edit : { ...edit, value: uses[i].text })),
        ) ?? [],
    )
  let groups = [{ names: [...new Set(uses.map(({ name }) => name))], harm: Infinity }]
  while (groups[0].names.length > 1) {
    const { names } = groups.shift()!
    const half = Math.ceil(names.length / 2)
    for (const some of [names.slice(0, half), names.slice(half)])
      groups.push({ names: some, harm: yield worseIn(some) })
    groups = groups.sort((a, b) => b.harm - a.harm).slice(0, MOST_GROUPS)
  }
  const most = uses.find(({ name }) => name === groups[0].names[0])!
  return `${WHY}, and ${most.name} matters most; ${lineFor(scenario, most)}`
}
