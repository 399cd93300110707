/** Keeps outputs from costing a file: tells what an existing file is, and replaces it only by a complete one. */
export { ADVICE_MARK, type FileKind, HEAD_BYTES, kindOfFormat, mayReplace } from './file-kinds.js'
export { finish, linkedFrom, openReplacement, type Writer } from './replace-file.js'
