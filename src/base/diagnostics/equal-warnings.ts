import { listing, say } from './phrase.js'
import type { Problem } from './problem.js'

/** The place in a message of the first word of the user, which names what the message is about; -1 without one. */
const placeOfName = ({ message }: Problem): number => message.findIndex(part => typeof part !== 'string')

const nameOf = (problem: Problem): string => (problem.message[placeOfName(problem)] as { user: string }).user

/** All that a warning says, apart from its name. A problem that has more to show at its place is equal to no other. */
function contentOf(problem: Problem, index: number): string {
  const { severity, code, message, label, help, secondary, suggestion, span } = problem
  const place = placeOfName(problem)
  if (severity !== 'warning' || place < 0 || secondary.length > 0 || suggestion !== null) return String(index)
  return JSON.stringify([code, span?.file, message.filter((_, i) => i !== place), label, help])
}

/** Keeps the first of the warnings that differ only in a name, and lets it name the others. */
export function mergeEqualWarnings(problems: readonly Problem[]): Problem[] {
  const groups = Map.groupBy([...problems.keys()], i => contentOf(problems[i], i))
  return [...groups.values()].flatMap(indices => {
    const equal = indices.map(i => problems[i])
    const [first, ...others] = equal
    // Without a name of its own, only its place tells a warning from the others.
    if (others.length === 0 || new Set(equal.map(nameOf)).size < equal.length) return equal
    return [{ ...first, help: [...first.help, say`the same holds for ${listing(others.map(nameOf), 'and')}`] }]
  })
}
