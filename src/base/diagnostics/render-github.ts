import { helpOf, messageOf, type Problem } from './problem.js'

/**
 * Workflow commands that GitHub turns into annotations. GitHub shows ten of each kind in a step, so the tenth states
 * how many follow.
 * https://docs.github.com/en/actions/reference/workflows-and-actions/workflow-commands
 *
 * @param pathOf gives the path from the root of the repository, which GitHub needs whatever the folder of the step is
 */
export function renderGithub(problems: readonly Problem[], pathOf = (file: string): string => file): string {
  const line = (p: Problem): string => annotation(p, pathOf)
  return (['error', 'warning'] as const)
    .map(severity => {
      const some = problems.filter(p => p.severity === severity)
      if (some.length <= 10) return some.map(line).join('')
      return some.slice(0, 9).map(line).join('') + `::${severity} title=nines::…and ${some.length - 9} more\n`
    })
    .join('')
}

function annotation(p: Problem, pathOf: (file: string) => string): string {
  const place = p.span === null ? '' : `file=${property(pathOf(p.span.file))},line=${p.span.line},col=${p.span.column},`
  return `::${p.severity} ${place}title=${property(p.code)}::${data([messageOf(p), ...helpOf(p).map(h => `help: ${h}`)].join('\n'))}\n`
}

function data(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')
}

function property(text: string): string {
  return data(text).replaceAll(':', '%3A').replaceAll(',', '%2C')
}
