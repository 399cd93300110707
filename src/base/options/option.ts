/** An option for every field of a type. */
export type Fields<T> = { readonly [K in keyof T]-?: Option }

/** Options whose names are not known at compile time. */
export interface Options {
  readonly [name: string]: Option
}

/**
 * One option. A default of null means that the feature is off without it, or that another option applies; `about` says
 * which.
 */
export type Option = { readonly about: string; readonly source: string } & Kind

export type Kind =
  | { readonly type: 'flag'; readonly default: boolean | null }
  /** Both limits are included; `most: null` means no upper limit. */
  | {
      readonly type: 'whole' | 'number'
      readonly unit: Unit
      readonly least: number
      readonly most: number | null
      /** Zero is excluded. */
      readonly positive?: true
      readonly default: number | null
    }
  | {
      readonly type: 'choice'
      readonly choices: readonly (string | number)[]
      readonly default: string | number | null
    }
  | { readonly type: 'text'; readonly default: string | null }
  | { readonly type: 'list'; readonly of: Kind; readonly default: readonly (string | number)[] | null }
  /** Whole numbers by name. */
  | { readonly type: 'counts'; readonly default: null }
  /** Options that are given together or not at all. */
  | { readonly type: 'group'; readonly options: Options; readonly default: null }
  /** One of several cases. The field `tag` of the value names the case, and the options of the case are beside it. */
  | { readonly type: 'one-of'; readonly tag: string; readonly cases: Cases; readonly default: string }

export interface Cases {
  readonly [name: string]: { readonly about: string; readonly options: Options }
}

/** Times are in µs, except for products that count whole seconds. */
export type Unit = 'µs' | 's' | '%' | '‰' | '1' | 'requests' | 'servers' | 'points' | 'places' | 'bytes'
