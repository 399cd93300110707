import { suggest } from '../../../base/diagnostics/index.js'
import { canonicalPolicy } from '../aliases.js'
import { described } from '../description.js'
import { adoptedPolicies, NEAREST, policyNamed } from '../policies.js'
import { afterFailuresInRow, BY_OPEN_REQUESTS, BY_RESPONSES } from '../traits.js'
import { adaptPolicy } from './adapter.js'
import { type OwnPolicy, PolicyError, type PolicySource } from './contract.js'
import { moduleFailure } from './guard.js'

type ImportModule = (url: string) => Promise<Readonly<Record<string, unknown>>>

const FUNCTIONS = ['pick', 'init', 'ended']

function findMistake(exported: unknown, { url, digest }: PolicySource): string | null {
  if (typeof exported !== 'object' || exported === null)
    return 'it exports no object `policy`; write `export const policy = { name, pick }`'
  const policy = exported as Record<string, unknown>
  const { name } = policy
  if (typeof name !== 'string' || !/^[a-z][a-z0-9-]{0,62}$/.test(name))
    return '`policy.name` must consist of small letters, digits and `-`, such as `fewest-open`'
  for (const key of FUNCTIONS) {
    const value = policy[key]
    if (value === undefined) {
      const similar = Object.keys(policy).find(
        one => typeof policy[one] === 'function' && suggest(one, FUNCTIONS) === key,
      )
      if (similar !== undefined) return `\`policy.${similar}\` would never be called; did you mean \`${key}\`?`
      if (key !== 'pick') continue
    }
    if (typeof value !== 'function') return `\`policy.${key}\` must be a function`
    if (value.constructor.name === 'AsyncFunction') return `\`policy.${key}\` must return at once; remove \`async\``
  }
  const other = adoptedPolicies.get(name)?.source
  if (other?.digest === digest) return null
  // Node would keep the old code in this thread, and load the new code in the others.
  if (other?.url === url) return 'it has changed since this process loaded it; start the program again'
  if (name !== NEAREST && policyNamed(canonicalPolicy(name)) === null) return null
  return `the name \`${name}\` is taken by ${other?.file ?? 'a built-in policy'}; choose another \`policy.name\``
}

/**
 * Imports a module, and makes its policy available to the scenarios of this thread. Returns the name of the policy.
 *
 * @throws PolicyError
 */
export async function adoptPolicy(source: PolicySource, importModule: ImportModule): Promise<string> {
  const { policy } = await importModule(source.url).catch(error => {
    throw moduleFailure(source, 'the module cannot be loaded', error)
  })
  const mistake = findMistake(policy, source)
  if (mistake !== null) throw new PolicyError(`${source.file}: ${mistake}`)
  const own = policy as OwnPolicy<unknown>
  // `pick` sees the open requests. Whether it hashes is tried where that matters, as its code is not known.
  const traits = own.ended === undefined ? BY_OPEN_REQUESTS : { ...BY_RESPONSES, exclusion: afterFailuresInRow(1) }
  const description = { about: 'a policy of your own', source: source.file, traits, options: {}, server: {} }
  adoptedPolicies.set(own.name, {
    ...described(adaptPolicy(own, source), description),
    source,
    hasState: (own.init ?? own.ended) !== undefined,
  })
  return own.name
}
