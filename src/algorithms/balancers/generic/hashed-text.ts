import { choice, type Fields } from '../../../base/options/index.js'
import type { Request } from '../contract.js'
import { bytesOf } from '../hashes/bytes.js'
import { murmur3 } from '../hashes/murmur3.js'
import type { GenericConfig } from './generic-policy.js'

export interface HashConfig extends GenericConfig {
  /** The input of the hash: the request's key (the default), the client's address, or the URI without its query. */
  readonly of?: 'key' | 'source' | 'uri'
}

/** The 32-bit hash of a request; the hash of an empty text if the request has no such input. */
export function requestHash({ of = 'key' }: HashConfig, request: Request, seed = 0): number {
  if (of === 'source') return murmur3(Uint8Array.from(request.source), seed)
  return murmur3(bytesOf(hashedText({ of }, request)), seed)
}

/** The input as text, with an address in dotted form. Empty if the request has none. */
export function hashedText({ of = 'key' }: Pick<HashConfig, 'of'>, request: Request): string {
  if (of === 'source') return request.source.join('.')
  return of === 'uri' ? request.uri.split('?', 1)[0] : (request.key ?? '')
}

/** The option for it in a scenario. */
export const hashOptions: Fields<Omit<HashConfig, 'servers'>> = {
  of: choice(
    ['key', 'source', 'uri'],
    'key',
    'the input of the hash: the key, the client’s address, the path',
    'textbook',
  ),
}
