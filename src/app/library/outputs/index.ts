/** Keeps outputs from costing a file: tells what an existing file is, and replaces it only by a complete one. */
export { ADVICE_MARK, type FileKind, HEAD_BYTES, kindOfFormat, mayReplace } from './file-kinds.js'
export { linkedFrom } from './linked-from.js'
export { withPrintMark } from './printed-scenario.js'
export { replaceFile, writeUnlessUnread } from './replace-file.js'
