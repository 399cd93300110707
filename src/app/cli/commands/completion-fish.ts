import type { CompletionNode, CompletionValue, CompletionWord } from './completion-tree.js'

/** In fish a backslash is an escape even within single quotes. */
const quoted = (text: string): string => `'${text.replace(/[\\']/g, '\\$&')}'`

export function fishScript(places: readonly CompletionNode[]): string {
  /** For each line of the script, the places where it applies. */
  const lines = new Map<string, string[]>()
  for (const place of places) {
    for (const line of linesOf(place)) lines.set(line, [...(lines.get(line) ?? []), place.path])
  }
  return `# Completion of nines for fish: nines completion fish > ~/.config/fish/completions/nines.fish
function __nines_at
  set -l at nines
  for word in (commandline -opc)[2..-1]
    switch $at/$word
      case ${places.map(({ path }) => path).join(' ')}
        set at $at/$word
    end
  end
  contains $at $argv
end
complete -c nines -f
${[...lines].map(([line, paths]) => `complete -c nines -n '__nines_at ${paths.join(' ')}' ${line}`).join('\n')}
`
}

function linesOf({ flags, next }: CompletionNode): string[] {
  return [
    ...next.words.map(offered),
    ...(next.files ? ['-F'] : []),
    ...flags.map(({ names, about, value }) => {
      const named = names.map(name => (name.startsWith('--') ? `-l ${name.slice(2)}` : `-s ${name.slice(1)}`))
      return [...named, ...(value === null ? [] : [taken(value)]), `-d ${quoted(about)}`].join(' ')
    }),
  ]
}

const offered = ({ word, about }: CompletionWord): string => `-a ${word}${about === '' ? '' : ` -d ${quoted(about)}`}`

function taken({ words, files }: CompletionValue): string {
  const list = words.length === 0 ? '' : ` -a ${quoted(words.map(({ word }) => word).join(' '))}`
  return `${files ? '-r -F' : '-x'}${list}`
}
