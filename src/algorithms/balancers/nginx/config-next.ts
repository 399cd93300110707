import type { NginxConfig, NginxNextOn } from './config.js'
import type { Directive } from './config-blocks.js'
import { milliseconds, wholeNumber } from './config-values.js'

/** A directive with the blocks around it, the innermost first. */
interface Placed {
  readonly directive: Directive
  readonly around: readonly (readonly Directive[])[]
  /** The words of its `location`. */
  readonly location: string
}

type Next = Pick<NginxConfig, 'nextOn' | 'nextTries' | 'nextTimeout'>

const pass = /^(proxy|fastcgi|uwsgi|scgi|grpc|memcached)_pass$/

/**
 * The failures after which nginx tries another server of an upstream: `proxy_next_upstream` and related directives, as
 * they apply where requests are passed to it. A location uses its own block, or else the `server` block, or else
 * `http`.
 */
export function nextOf(top: readonly Directive[], upstream: Directive, location: string | undefined): Next {
  const all = placed(top, [], '')
  const passing = all.filter(({ directive: { words } }) => pass.test(words[0]))
  const named = passing.filter(({ directive }) => hostOf(directive) === upstream.words[1].toLowerCase())
  // An address with variables may refer to this upstream as well.
  const there = named.length > 0 ? named : passing.filter(({ directive }) => hostOf(directive) === null)
  const chosen = there.filter(one => location === undefined || one.location === location)
  if (location !== undefined && chosen.length === 0) {
    throw new Error(`location ${location} does not pass to upstream ${upstream.words[1]}`)
  }
  if (chosen.length === 0) {
    return settings('proxy', all.find(({ directive }) => directive === upstream)?.around ?? [])
  }
  const found = chosen.map(({ directive, around }) => settings(directive.words[0].replace('_pass', ''), around))
  const other = found.findIndex(one => JSON.stringify(one) !== JSON.stringify(found[0]))
  if (other === -1) return found[0]
  const places = [chosen[0], chosen[other]].map(one => `${one.location || 'no location'} (line ${one.directive.line})`)
  throw new Error(`retries have different rules in ${places.join(' and ')}: name the location`)
}

function placed(block: readonly Directive[], outside: readonly (readonly Directive[])[], location: string): Placed[] {
  const around = [block, ...outside]
  return block.flatMap(directive => {
    const inner = directive.words[0] === 'location' ? directive.words.slice(1).join(' ') : location
    return [{ directive, around, location }, ...placed(directive.block ?? [], around, inner)]
  })
}

/** The host that receives the requests, in lower case as nginx compares it; null if it contains a variable. */
function hostOf({ words: [, address = ''] }: Directive): string | null {
  const host = /^(?:\w+:\/\/)?([^/:]*)/.exec(address)?.[1] ?? ''
  return host.includes('$') ? null : host.toLowerCase()
}

const reasons: readonly NginxNextOn[] = ['error', 'timeout', 403, 404, 429, 500, 502, 503, 504]

function settings(protocol: string, around: readonly (readonly Directive[])[]): Next {
  const told = (name: string) => {
    for (const block of around) {
      const found = block.find(({ words }) => words[0] === `${protocol}_next_upstream${name}`)
      if (found !== undefined) return found.words.slice(1)
    }
    return null
  }
  const words = told('')
  const [tries] = told('_tries') ?? []
  const [timeout] = told('_timeout') ?? []
  const isTold = (reason: NginxNextOn) =>
    words?.includes(typeof reason === 'number' ? `http_${reason}` : reason) === true && !words.includes('off')
  return {
    // Streams support only `on` and `off`.
    ...(words !== null && !words.includes('on') && { nextOn: reasons.filter(isTold) }),
    ...(tries !== undefined && { nextTries: wholeNumber(tries) }),
    ...(timeout !== undefined && { nextTimeout: milliseconds(timeout) * 1000 }),
  }
}
