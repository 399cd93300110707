/** How a span ended. Only what is known to mean success, or to mean that no answer came, is read so. */
import { stated, type WrittenSpan } from './attributes.js'
import type { Outcome, TraceSpan } from './spans.js'

/**
 * The codes that blame the client: those of gRPC and Connect that the conventions do not count as errors of the server,
 * by name and by number, Dubbo's `BAD_REQUEST`, and those of JSON-RPC for an invalid request. Any other code is a failure.
 */
const OF_CLIENT =
  /^(cancell?ed|invalid_argument|not_found|already_exists|permission_denied|resource_exhausted|failed_precondition|aborted|out_of_range|unauthenticated|bad_request|-32(700|60[012]))$/i
const OF_GRPC_CLIENT = /^([135-9]|1[016])$/

function blamesClient(status: string, system: string): boolean {
  return OF_CLIENT.test(status) || (/^(grpc|connect\w*|)$/.test(system) && OF_GRPC_CLIENT.test(status))
}

// These are whole phrases of clients, because the answer of a store can have any word, as in `password_resets_pkey`.
const UNREACHABLE =
  /\b(ECONNREFUSED|ECONNRESET|EHOSTUNREACH|ENETUNREACH|ENOTFOUND|EAI_AGAIN|EPIPE|connection (is )?(refused|reset|closed|terminated)|no such host|no route to host|broken pipe|socket hang up|stream isn't writeable|\w*(Connect|Connection|UnknownHost)(Refused)?(Error|Exception))\b/i
const TIMED_OUT =
  /\b(ETIMEDOUT|(connect|connection|read|command|socket|i\/o) ?(timed out|timeout)|deadline exceeded)|^timeout\b/i

const NOT_MODIFIED = 304

function hasErrorStatus({ error, attributes }: WrittenSpan): boolean {
  const isTagged = (attributes.get('error') ?? 'false') !== 'false'
  return error !== null || isTagged || stated(attributes, 'spanStatus') === 'ERROR'
}

/** A code of the database shows that it has answered, whatever its message says. */
function hasClientError({ error, attributes }: WrittenSpan, phrases: RegExp): boolean {
  if (stated(attributes, 'databaseStatus') !== '') return false
  const texts = (['errorType', 'errorTag', 'errorMessage', 'exception'] as const).map(what => stated(attributes, what))
  return [error ?? '', ...texts].some(text => phrases.test(text))
}

export const isUnreachable = (written: WrittenSpan): boolean => hasClientError(written, UNREACHABLE)

/** @param isOfStore whether it calls a database, a cache or a broker, which have no status for a success */
export function outcomeOf(written: WrittenSpan, isOfStore: boolean): Outcome {
  const { attributes } = written
  const status = Number(stated(attributes, 'status'))
  if (status >= 500) return 'failed'
  if (status >= 400) return 'declined'
  if (status >= 300 && status !== NOT_MODIFIED) return 'redirected'
  const rpcStatus = stated(attributes, 'rpcStatus')
  if (rpcStatus !== '' && !/^(0|ok)$/i.test(rpcStatus))
    return blamesClient(rpcStatus, stated(attributes, 'rpcSystem')) ? 'declined' : 'failed'
  const isOfHttp = stated(attributes, 'method') !== ''
  if (hasErrorStatus(written) || stated(attributes, 'errorType') !== '') {
    const gotNoAnswer = isUnreachable(written) || hasClientError(written, TIMED_OUT)
    return gotNoAnswer || (isOfHttp && !isOfStore) ? 'failed' : 'error'
  }
  // An RPC has its errors inside a 200.
  if (rpcStatus !== '' || (status >= 200 && stated(attributes, 'rpcSystem') === '')) return 'ok'
  if (stated(attributes, 'exception') !== '') return 'error'
  return isOfStore || (!isOfHttp && stated(attributes, 'spanStatus') === 'OK') ? 'ok' : 'unknown'
}

/**
 * GraphQL has its errors inside a 200. Some instrumentations give the operation a status. That of JavaScript does not,
 * and marks only the spans of resolvers, which can be switched off.
 */
export function graphqlOf(written: WrittenSpan): TraceSpan['graphql'] {
  const { name, attributes } = written
  if (Number(stated(attributes, 'status')) >= 300) return null
  if (stated(attributes, 'graphqlField') !== '') return 'reporting'
  if (stated(attributes, 'graphqlOperation') !== '')
    return hasErrorStatus(written) || stated(attributes, 'spanStatus') === 'OK' ? 'reporting' : 'silent'
  return [name, stated(attributes, 'route'), stated(attributes, 'path')].some(text => /graphql|\/gql\b/i.test(text))
    ? 'silent'
    : null
}
