// The syntax tree of a text of TypeScript, for the rules of the repository and the scripts that read the source.
import { API } from 'typescript/sync'

/** It runs in a process of its own, which ends with this one. */
export const compiler = new API()

export const treeOf = (text, name = 'a.ts') => compiler.createSourceFile(name, text).sourceFile
