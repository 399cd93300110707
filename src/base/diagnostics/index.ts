/** Problems in input files: their codes and places, and how they are printed. */
export { explain, pages, renderPage } from './codes.js'
export { helpOnQuotes, operand, shellCommand } from './command.js'
export { decodeText } from './decode-text.js'
export { displayWidth } from './display-width.js'
export { escapeControls } from './escape.js'
export { adviceFor, findTopics, stemsOf, topicHint, withoutLinks } from './find-topics.js'
export type { PaintRole } from './frame.js'
export { commentInJson } from './json-comment.js'
export { leftOut } from './left-out.js'
export type { CodePage, Example } from './page.js'
export { inPlural, inSingular, listing, type Phrase, plain, say, shortListing, words } from './phrase.js'
export {
  asErrors,
  type Details,
  hasErrors,
  helpOf,
  type Label,
  messageOf,
  type Problem,
  problem,
  sortProblems,
} from './problem.js'
export { REMOVED_CODES } from './removed-codes.js'
export { renderGithub } from './render-github.js'
export { renderJson } from './render-json.js'
export { renderConcise, renderText, wrap } from './render-text.js'
export { lineAt, lineText, makeSource, type SourceText, type Span, STDIN, spanIn } from './source.js'
export {
  type Basis,
  findPlaceholder,
  OTHER_PLACEHOLDERS,
  otherStartingValues,
  type Placeholder,
  type PlaceholderName,
  placeholders,
} from './starting-values.js'
export { distance, suggest } from './suggest.js'
export { reasonOf } from './system-error.js'
export { terms } from './terms.js'
export { topics } from './topics.js'
export { hasInvalidBytes, SAVE_AS_UTF8, whyNotText } from './unreadable-text.js'
