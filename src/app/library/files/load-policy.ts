import { createHash } from 'node:crypto'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { adoptPolicy, type PolicySource } from '../../../algorithms/balancers/index.js'
import { importModule, MOST_MODULE_BYTES, readModuleFiles } from '../../../base/modules/index.js'
import { readWhole } from './read-whole.js'

export function readPolicySource(file: string, read: (path: string, limit: number) => Uint8Array): PolicySource {
  const texts = readModuleFiles(file, path => read(path, MOST_MODULE_BYTES))
  const digest = createHash('sha256').update(JSON.stringify(texts)).digest('hex')
  return { file, url: pathToFileURL(resolve(file)).href, digest }
}

/**
 * Loads a balancing policy from a module, as `--policy` does. Returns the name by which scenarios can then use it.
 *
 * @throws Error that names the module and its mistake
 */
export async function loadPolicy(path: string): Promise<string> {
  if (typeof path !== 'string')
    throw new TypeError('`loadPolicy` needs the path of a module, because each thread loads the policy itself')
  return adoptPolicy(readPolicySource(path, readWhole), importModule)
}
