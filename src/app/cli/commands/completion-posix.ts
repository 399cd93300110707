import type { CompletionNode, CompletionValue, Flag } from './completion-tree.js'

/** How a shell of the Bourne family offers completions. */
export interface Dialect {
  readonly offer: (value: CompletionValue) => string
  readonly offerFlags: (flags: readonly Flag[]) => string
}

/** A word in single quotes. */
export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`

/** A pattern of `case` that matches every command after the words before it. */
export const commandPattern = (places: readonly CompletionNode[]): string =>
  places
    .slice(1)
    .map(({ path }) => path)
    .join('|')

/** Sets the completions, given the commands so far in `$at` and the previous word in `$prev`. */
export function offers(places: readonly CompletionNode[], { offer, offerFlags }: Dialect): string {
  const values = places.flatMap(({ path, flags }) =>
    flags.flatMap(({ names, value }) =>
      value === null ? [] : names.map((name): Arm => [`${path}/${name}`, offer(value)]),
    ),
  )
  const flags = places.map(({ path, flags }): Arm => [path, offerFlags(flags)])
  const next = places.map(({ path, next }): Arm => [path, offer(next)])
  return `  case $at/$prev in
${arms(values, '    ')}
    *)
      if [[ $cur == -* ]]; then
        case $at in
${arms(flags, '          ')}
        esac
      else
        case $at in
${arms(next, '          ')}
        esac
      fi
      ;;
  esac`
}

/** A pattern of `case` and its commands. */
type Arm = readonly [pattern: string, done: string]

/** Joins the patterns that have the same commands. */
function arms(all: readonly Arm[], indent: string): string {
  const grouped = new Map<string, string[]>()
  for (const [pattern, done] of all) grouped.set(done, [...(grouped.get(done) ?? []), pattern])
  return [...grouped].map(([done, patterns]) => `${indent}${patterns.join('|')}) ${done} ;;`).join('\n')
}
