/** Recognises the files from which Sloth and Pyrra generate rules. They are neither OpenSLO nor rules themselves. */
import { shellCommand } from '../../base/diagnostics/index.js'
import type { Tree } from '../text/tree.js'
import { valueAt } from './fields.js'

export interface RuleGenerator {
  readonly name: string
  /** The command that writes the rules of the file. */
  readonly command: string
}

export function findRuleGenerator(documents: readonly Tree[], file: string): RuleGenerator | null {
  const has = (key: string, pattern: RegExp): boolean =>
    documents.some(document => {
      const value = valueAt(document, key)
      return value?.kind === 'scalar' && pattern.test(value.text)
    })
  if (has('version', /^prometheus\/v\d/) || has('apiVersion', /^sloth\.slok\.dev\//))
    return { name: 'Sloth', command: shellCommand(['sloth', 'generate', '-i', file, '-o', 'rules.yaml']) }
  if (!has('apiVersion', /^pyrra\.dev\//)) return null
  return {
    name: 'Pyrra',
    command: shellCommand(['pyrra', 'generate', '--config-files', file, '--prometheus-folder', 'rules']),
  }
}
