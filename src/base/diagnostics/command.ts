/**
 * The words as one line for bash, zsh and PowerShell. It is the same on every system, because results contain it.
 * Double quotes come first, because cmd knows no others. Only bash and zsh read the last two forms: an apostrophe
 * within single quotes, and `$'…'` for control characters, with which the line can be printed safely.
 */
export function shellCommand(words: readonly string[]): string {
  return words.map(quote).join(' ')
}

/** A file name as an argument. A name that begins with a dash would be read as an option. */
export function operand(file: string): string {
  return file.length > 1 && file.startsWith('-') ? `./${file}` : file
}

/** The help for a value that may have been typed as a list; empty for any other value. */
export function helpOnQuotes(value: string): string[] {
  const mayBeList = /\S \S/.test(value) && !value.includes(',')
  return mayBeList ? ['a list needs double quotes in PowerShell, which turns its commas into spaces'] : []
}

/** PowerShell makes a list at a comma, expands `@a`, and splits `-a.b`. zsh expands `=a`. */
const PLAIN = /^(?![@=]|-[a-z_].*[.:])[\w@%+=:./-]+$/i
/** PowerShell takes typographic quotes for plain ones. */
const SPECIAL_IN_DOUBLE_QUOTES = /["“”„$`!]|\\\\|\\$/
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what must not reach a terminal
const UNSAFE = /[\u0000-\u001f\u007f-\u009f\u200e\u200f\u2028-\u202e\u2066-\u2069]/g

function quote(word: string): string {
  if (PLAIN.test(word)) return word
  if (word.search(UNSAFE) >= 0) return `$'${word.replace(/[\\']/g, '\\$&').replace(UNSAFE, escapeBytes)}'`
  return SPECIAL_IN_DOUBLE_QUOTES.test(word) ? `'${word.replaceAll("'", "'\\''")}'` : `"${word}"`
}

/** The bytes of UTF-8, because bash reads `\u202e` neither on macOS nor without a locale. */
const escapeBytes = (character: string): string => encodeURIComponent(character).toLowerCase().replaceAll('%', '\\x')
