import type { ServerConfig } from '../contract.js'

/** A `server` line. */
export interface HaproxyServerConfig extends ServerConfig {
  /** Weight from 0 to 256. A server of weight 0 is drained. */
  readonly weight: number
  /** The `id`, which consistent hashing and `first` use; by default its index in the backend, from 1. */
  readonly id?: number
  readonly backup?: boolean
  /** The server is out of service at the start. */
  readonly disabled?: boolean
  /** The maximum number of concurrent requests; 0 (the default) means no limit. */
  readonly maxconn?: number
  /** The limit while the load of the backend is low; by default `maxconn`. */
  readonly minconn?: number
  /** The maximum number of requests that wait for this server; 0 (the default) means no limit. */
  readonly maxqueue?: number
  /** µs from coming up to full weight, rounded up to whole seconds. */
  readonly slowstart?: number
}

export type HaproxyBalance =
  | { readonly by: 'roundrobin' | 'static-rr' | 'leastconn' | 'first' }
  /** The least loaded of `draws` servers from the ring; 2 by default. `balanceFactor` works as for hashes. */
  | { readonly by: 'random'; readonly draws?: number; readonly balanceFactor?: number }
  /** The client's address. */
  | ({ readonly by: 'source' } & HaproxyHashing)
  /** The URI before the question mark, or a part of it. */
  | ({
      readonly by: 'uri'
      readonly whole?: boolean
      /** Without scheme and host, if the request has them (`path-only`). */
      readonly pathOnly?: boolean
      /** The maximum number of bytes. */
      readonly len?: number
      /** The maximum number of directories. */
      readonly depth?: number
    } & HaproxyHashing)
  /** `hdr(name)`: the value of a header, which is the request's `key`. Requests without a value use round robin. */
  | ({
      readonly by: 'key'
      /** Only the second-level domain of a name such as `www.example.com` (`use_domain_only`). */
      readonly domainOnly?: boolean
    } & HaproxyHashing)
  /**
   * `hash <expression>`: the value of the expression, which is the request's `key`. An empty value is hashed as well.
   */
  | ({ readonly by: 'hash' } & HaproxyHashing)
  /** `url_param <name>`: the value of a parameter in the query of the `uri`. Requests without it use round robin. */
  | ({ readonly by: 'url_param'; readonly param: string } & HaproxyHashing)

/**
 * `conn-failure`: the connection was refused or timed out. `empty-response`: it was reset before an answer.
 * `response-timeout`: a timeout, reported with status 504. A number: an answer of that status.
 */
export type HaproxyRetryOn =
  'conn-failure' | 'empty-response' | 'response-timeout' | 401 | 403 | 404 | 408 | 425 | 500 | 501 | 502 | 503 | 504

export interface HaproxyHashing {
  readonly type?: 'map-based' | 'consistent'
  readonly function?: 'sdbm' | 'djb2' | 'wt6' | 'crc32' | 'none'
  /** By default only with `consistent` and without `function`. */
  readonly avalanche?: boolean
  /** The maximum load of a server in percent of its fair share; 0 means no limit. For consistent hashing only. */
  readonly balanceFactor?: number
}

/** Whether the request determines its server (`BE_LB_KIND_HI`, backend-t.h). */
export function hashes({ by }: HaproxyBalance): boolean {
  return by === 'source' || by === 'uri' || by === 'key' || by === 'hash' || by === 'url_param'
}

/** A backend of HAProxy 2.6, as in its configuration file. */
export interface HaproxyConfig {
  readonly servers: readonly HaproxyServerConfig[]
  readonly balance: HaproxyBalance
  /** `option allbackups`: all backup servers are used, not only the first one. */
  readonly allBackups?: boolean
  /**
   * The number of requests from which `maxconn` applies in place of `minconn`; 1 by default, so that `maxconn` always
   * applies.
   */
  readonly fullconn?: number
  /** The maximum number of retries; 3 by default. */
  readonly retries?: number
  /** The failures that are retried (`retry-on`); only `conn-failure` by default. */
  readonly retryOn?: readonly HaproxyRetryOn[]
  /** `option redispatch n`: 0 for never (the default), -1 for the last retry, n for every n-th retry. */
  readonly redispatch?: number
  /** `timeout connect` in µs. A retry on the same server waits for this time, at most a second. */
  readonly connectTimeout?: number
  /** `timeout queue` in µs. The host keeps that time, and reports the request as `gone`. */
  readonly queueTimeout?: number
  /** The `maxconn` of the process or of the frontend, which limits all requests together; 0 (the default) means no limit. */
  readonly totalMaxconn?: number
}

/** Fixed-point scale of weights (`BE_WEIGHT_SCALE`, include/haproxy/backend-t.h). */
export const weightScale = 16
/** `SRV_EWGHT_MAX`: the maximum effective weight (include/haproxy/server-t.h). */
export const heaviest = 4096
