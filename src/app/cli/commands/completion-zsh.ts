import { commandPattern, type Dialect, offers, quoted } from './completion-posix.js'
import type { CompletionNode, CompletionWord } from './completion-tree.js'

/** `word:about`, as \`_describe\` reads it. */
const described = ({ word, about }: CompletionWord): string =>
  quoted(word.replaceAll(':', '\\:') + (about === '' ? '' : `:${about}`))

const listed = (choices: readonly CompletionWord[]): string => `choices=(${choices.map(described).join(' ')})`

const DIALECT: Dialect = {
  offer({ words, files }) {
    const parts = [...(words.length > 0 ? [listed(words)] : []), ...(files ? ['files=1'] : [])]
    return parts.length === 0 ? ':' : parts.join('; ')
  },
  offerFlags: flags => listed(flags.map(({ names: [word], about }) => ({ word, about }))),
}

export function zshScript(places: readonly CompletionNode[]): string {
  return `#compdef nines
# Completion of nines for zsh. In ~/.zshrc: eval "$(nines completion zsh)"
_nines() {
  local cur=$words[CURRENT] prev=$words[CURRENT-1] at=nines files='' i
  for ((i = 2; i < CURRENT; i++)); do
    case $at/$words[i] in
      ${commandPattern(places)}) at=$at/$words[i] ;;
    esac
  done
  if [[ $cur == --*=* ]]; then
    prev=\${cur%%=*}
    compset -P '*='
    cur=$PREFIX
  fi
  local -a choices
${offers(places, DIALECT)}
  local found=1
  ((\${#choices})) && _describe nines choices && found=0
  [[ -n $files ]] && _files && found=0
  return found
}
# Runs both when sourced and as a file in fpath.
if [[ $funcstack[1] == _nines ]]; then
  _nines "$@"
else
  (($+functions[compdef])) || { autoload -Uz compinit && compinit; }
  compdef _nines nines
fi
`
}
