import type { ServerConfig } from '../contract.js'

/** A `server` line of an `upstream` block. */
export interface NginxServerConfig extends ServerConfig {
  /** At least 1. */
  readonly weight: number
  /** The number of failures after which the server is unavailable; 1 by default, 0 for never. */
  readonly maxFails?: number
  /** `fail_timeout` in whole seconds: how long the server stays unavailable; 10 by default. */
  readonly failTimeout?: number
  /** The maximum number of concurrent requests; 0 (the default) means no limit. */
  readonly maxConns?: number
  readonly backup?: boolean
  /** The server is never used, but its weight counts for hashes. */
  readonly down?: boolean
}

export interface NginxConfig {
  readonly servers: readonly NginxServerConfig[]
  readonly method: 'round-robin' | 'least-conn' | 'random' | 'random-two' | 'ip-hash' | 'hash' | 'hash-consistent'
  /**
   * The failures after which nginx tries the next server (`proxy_next_upstream`); `error` and `timeout` by default.
   * All of them count as failures of the server.
   */
  readonly nextOn?: readonly NginxNextOn[]
  /** The maximum number of attempts (`proxy_next_upstream_tries`); 0 (the default) means one for each server. */
  readonly nextTries?: number
  /**
   * µs from the arrival of a request after which it is not retried (`proxy_next_upstream_timeout`); 0 (the default)
   * means no limit.
   */
  readonly nextTimeout?: number
  /** Requests that are not idempotent, such as POST, are not repeated after they were sent (`non_idempotent`). */
  readonly idempotent?: boolean
  /** An upstream of the stream module: only a refused or timed-out connection counts against a server, or is tried again. */
  readonly stream?: boolean
}

/** `error` means a refused or reset connection, and a number an answer of that status. */
export type NginxNextOn = 'error' | 'timeout' | 403 | 404 | 429 | 500 | 502 | 503 | 504
