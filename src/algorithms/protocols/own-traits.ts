import { suggest } from '../../base/diagnostics/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import type { Traits } from './traits.js'
import { usualTraits } from './traits.js'

/** Of a user's protocol whose module exports no `traits`. */
export const ownTraits: Traits<unknown> = {
  ...usualTraits,
  roles: {
    leading: ['leader', 'leading', 'holder', 'primary', 'promoting'],
    choosing: ['candidate', 'proposer', 'looking', 'view-change'],
  },
  decisions: { begins: 'propose', ends: 'decided', many: true, longestPause: () => 0 },
}

type Kind = 'string' | 'boolean' | 'function' | 'object'

/** What `typeof` says of each trait. */
const kinds: { readonly [name in Exclude<keyof Traits<unknown>, 'invariants'>]: Kind } = {
  round: 'string',
  hasLeader: 'boolean',
  keepsLog: 'boolean',
  servesAlone: 'boolean',
  roles: 'object',
  quorums: 'function',
  mayLead: 'function',
  waits: 'function',
  patience: 'function',
  orders: 'object',
  opensSession: 'object',
  decisions: 'object',
  staleReads: 'boolean',
  opensCheckedSession: 'object',
  symmetry: 'object',
  abstractState: 'function',
  unclaimed: 'object',
  claims: 'object',
  whileDown: 'object',
  inWords: 'function',
  storedInWords: 'function',
  times: 'object',
}

/** What is wrong with the `traits` of a module, in a sentence; null when they can be used. */
export function wrongTrait(traits: { readonly [name: string]: unknown }): string | null {
  for (const [name, trait] of Object.entries(traits)) {
    if (!Object.hasOwn(kinds, name)) {
      const meant = suggest(name, Object.keys(kinds))
      const hint = meant === null ? `there are ${Object.keys(kinds).join(', ')}` : `did you mean \`${meant}\`?`
      return `there is no trait \`${name}\`; ${hint}`
    }
    const kind = kinds[name as keyof typeof kinds]
    const article = kind === 'object' ? 'an' : 'a'
    if (typeof trait !== kind) return `trait \`${name}\` must be ${article} ${kind}`
  }
  return null
}

interface Declared {
  readonly settings: { readonly [name: string]: { readonly is: string } }
  readonly traits?: Partial<Traits<unknown>>
}

/** All traits of a user's protocol. One of its settings is what it waits for, unless it states its waits. */
export function completeTraits({ settings, traits }: Declared): Traits<unknown> {
  const times = Object.keys(settings).filter(key => settings[key].is === 'duration' || settings[key].is === 'law')
  const waits = (config: unknown) =>
    times.map(key => (config as { readonly [key: string]: Distribution | number })[key])
  return { ...ownTraits, waits, ...traits }
}
