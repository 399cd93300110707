import { commandPattern, type Dialect, offers, quoted } from './completion-posix.js'
import type { CompletionNode } from './completion-tree.js'

const DIALECT: Dialect = {
  offer({ words, files }) {
    const parts = [
      ...(words.length > 0 ? [`choices=${quoted(words.map(({ word }) => word).join(' '))}`] : []),
      ...(files ? ['files=1'] : []),
    ]
    return parts.length === 0 ? ':' : parts.join('; ')
  },
  offerFlags: flags => `choices=${quoted(flags.flatMap(({ names }) => names.slice(0, 1)).join(' '))}`,
}

/** Works with bash 3.2, which macOS has, and without the package bash-completion. */
export function bashScript(places: readonly CompletionNode[]): string {
  return `# Completion of nines for bash. In ~/.bashrc: eval "$(nines completion bash)"
_nines() {
  local cur=\${COMP_WORDS[COMP_CWORD]} prev=\${COMP_WORDS[COMP_CWORD - 1]} at=nines choices='' files='' word i
  # bash splits --flag=value at the sign.
  if [[ $cur == = ]]; then
    cur=''
  elif [[ $prev == = ]]; then
    prev=\${COMP_WORDS[COMP_CWORD - 2]}
  fi
  for ((i = 1; i < COMP_CWORD; i++)); do
    case $at/\${COMP_WORDS[i]} in
      ${commandPattern(places)}) at=$at/\${COMP_WORDS[i]} ;;
    esac
  done
${offers(places, DIALECT)}
  COMPREPLY=()
  while IFS= read -r word; do
    [[ -n $word ]] && COMPREPLY+=("$word")
  done < <(
    compgen -W "$choices" -- "$cur"
    [[ -n $files ]] && compgen -f -- "$cur"
  )
  # Quotes file names and ends folders with a slash; bash 3.2 lacks compopt.
  [[ -n $files ]] && compopt -o filenames 2>/dev/null
  return 0
}
complete -F _nines nines
`
}
