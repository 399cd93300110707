import { Ajv } from 'ajv'
import { helpOf, makeSource, messageOf, type Problem } from '../../../src/base/diagnostics/index.js'
import { languageSchema } from '../../../src/scenario/index.js'
import { root } from '../../../src/scenario/language/root.js'
import { readingAside } from '../../../src/scenario/shape/reading.js'
import { parseTree } from '../../../src/scenario/text/parse.js'
import { broken, type Draw, type Json, Sampler } from './schema-sampler.js'

/** Texts that are a value in one place or another of the language, and texts that are none anywhere. */
const texts = [
  ...[
    '5m',
    '5 min',
    '1 hour',
    'PT5M',
    '1h30m',
    '1 hour and 30 minutes',
    '2 Weeks',
    '0s',
    '0 days',
    '-2s',
    '5 M',
    '5 mo',
  ],
  ...['1m 2h', '5', '5x', '1e3s', '0e3s', '+5s', '.5s', '1m..5m', '1 min..5 min', '..5m', '1m..', '1m-5m'],
  ...[
    '5%',
    '99.95 %',
    '150%',
    '0.5',
    '10ppm',
    '10 ppb',
    '1,5%',
    '%',
    '200/s',
    '12/hour',
    '0/s',
    '200',
    '4KiB',
    '4 MB',
    '4kb',
  ],
  ...[
    '2 of 3',
    '0 of 3',
    'any',
    'majority',
    'Any',
    '2x3',
    '2 x 3',
    'web',
    'eu/a',
    '',
    ' ',
    'true',
    'yes',
    'ü',
    'a b',
    '401',
  ],
  ...['2026-01-01', '2026-1-1', 'raft', 'round-robin', 'availability(shop) >= 99%', 'availability >= 99%'],
]
const others: readonly Json[] = [
  null,
  true,
  false,
  0,
  1,
  -1,
  2.5,
  0.001,
  100,
  401,
  1e6,
  1e12,
  1e-7,
  [],
  {},
  [[]],
  ['web'],
  [5],
  { web: 2 },
]
const values: readonly Json[] = [...texts, ...others]

/** Errors that JSON Schema has no words for. References come later, when the names of a file are resolved. */
const beyondSchema: { readonly [kind: string]: RegExp } = {
  'which modules with policies are loaded':
    /^S101 unknown policy |^S108 unknown word .* in (`policy` of )?`balancer` of service/,
  // A pattern tells digits and units, not what they amount to.
  'the size of a quantity in a text':
    /^S(105|106|203) (longer than|more than 2|a duration must be a whole number of microseconds|a size must be a whole number of bytes|the (rate|drift) is too large|a share cannot be above|a drift must be from|an availability must be above|a failure rate must be above|failures must be from|this must be from|month \d|there is no month \d)/,
  'the size of a number in quotes': /^S107 expected a (whole )?number .*, found `"/,
  // JSON Schema compares no value with another.
  'numbers that go together':
    /^S107 .*(the rate must be above zero|the number of hot keys must be|phase `\d|`every` must be longer|must be a prime)/,
  'a share of a dependency, which only `soft: false` allows': /^S107 a soft dependency fails no request/,
  'an availability and a repair time of `never`': /^S110 a part without repair has no /,
  'two keys for the number of copies': /^S177 `replicas` is .*, but `replication_factor` is /,
  'the limits of a back-off': /^S263 .* is below /,
  'a heartbeat and its session': /^S217 a heartbeat interval of .* must be shorter than the session/,
  'the digits of a release that is written as a number': /^S106 this is not the number of a release/,
  'the order of releases, which is not that of numbers': /^S264 /,
  'the settings that a release has': /^S265 /,
  'the limits of a release': /^S260 .* refuses this/,
  'a share of one, in any notation without a percent sign': /^S107 a share of .* is ambiguous/,
  'a share of zero, in any notation': /^S224 a breaker would open without any failure/,
  'the grammar of hours': /^S106 .* in `hours`/,
  'the range of a time in a text': /^S107 this time must be from \w+ to \w+ in /,
  'the range of a certainty, in any notation': /^S184 /,
  'the contents of alert rules': /^S131 /,
  'the grammar of PromQL': /^S275 .* is not the selector of a metric/,
  'a sum of weights, an order of parameters': /^S118 /,
  'whole seconds, which a text may make of any units': /^S107 this must be a whole number of seconds/,
  'what stands in other files': /^S12[1-7] /,
  'protocols that were loaded on the command line': /^S215 /,
}

/** What the program says of a scenario in reading it, before names are resolved. */
function read(text: string): readonly Problem[] {
  const problems: Problem[] = []
  const tree = parseTree(makeSource('x.yaml', text), problems)
  if (tree !== null) root.read(tree, readingAside(problems))
  return problems
}

function readingErrors(value: Json): string[] {
  const text = JSON.stringify(value)
  return read(text).flatMap(problem => {
    const quoted = problem.span !== null && text[problem.span.start] === '"'
    const message = messageOf(problem).replace(/(, found `)(?=[\d.+-])/, quoted ? '$1"' : '$1')
    return problem.severity === 'error' ? [`${problem.code} ${message}`] : []
  })
}

/** Congruential, with the multiplier of Numerical Recipes. */
export function draws(seed: number): Draw {
  let state = seed
  return n => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return Math.floor((state / 2 ** 32) * n)
  }
}

/** Reads scenarios with the schema and with the program, and keeps where they disagree. */
export class Agreement {
  readonly #accepts = new Ajv({
    strict: true,
    strictRequired: false,
    strictTypes: false,
    keywords: ['errorMessage'],
  }).compile(languageSchema())
  readonly #sampler: Sampler
  readonly #draw: Draw
  readonly #keys: readonly string[]
  readonly places: ReturnType<Sampler['places']>
  readonly disagreements = new Map<string, Json>()
  maps = 0
  accepted = 0
  refused = 0

  constructor(seed: number) {
    this.#draw = draws(seed)
    this.#sampler = new Sampler(languageSchema(), this.#draw)
    this.places = this.#sampler.places()
    this.#keys = [...new Set(this.places.map(path => path.findLast(step => typeof step === 'string') as string))]
  }

  /** A scenario as it may be, or with one change. */
  tryAny(): void {
    const value = this.#sampler.sample()
    this.compare(this.#draw(2) === 0 ? value : broken(value, values, this.#keys, this.#draw))
  }

  /** A scenario with a value of any kind in this place. */
  tryAt(place: number, value = this.#draw(values.length)): void {
    this.compare(this.#sampler.sample({ path: this.places[place], value: values[value] }))
  }

  tryAllAt(place: number): void {
    for (let value = 0; value < values.length; value++) this.tryAt(place, value)
  }

  /**
   * Keys that only the program or only the schema has in a place. The program names its own where it finds one that it does not
   * know. A form of a value has fewer keys than its place, and is passed over.
   */
  keysApart(place: number): readonly string[] {
    const path = this.places[place]
    if (Number(path.at(-1)) >= 0) return []
    const value = this.#sampler.sampleAt(path)
    const map = typeof value === 'object' && !Array.isArray(value) ? value : {}
    const unknown = 'xyzxyzxyz-xyz'
    const wish = { path, value: { ...map, [unknown]: 1 } }
    const problem = read(JSON.stringify(this.#sampler.sample(wish))).find(
      ({ code, message }) => code === 'S101' && message.some(part => typeof part === 'object' && part.user === unknown),
    )
    if (problem === undefined) return []
    const told = [
      ...helpOf(problem)
        // This line of help names an option and a function, and no key.
        .filter(line => !line.includes('`loadPolicy`'))
        .join()
        .matchAll(/`([^`]+)`/g),
    ].map(([, key]) => key)
    const { named, allowed } = this.#sampler.keysAt(path, map ?? {})
    this.maps++
    return [
      ...told.filter(key => !named.includes(key) && !allowed.test(key)),
      ...named.filter(key => !told.includes(key)),
    ]
  }

  compare(value: Json): void {
    const errors = readingErrors(value)
    const expressible = errors.filter(error => !Object.values(beyondSchema).some(kind => kind.test(error)))
    const accepted = this.#accepts(value)
    if (accepted) this.accepted++
    else this.refused++
    const [first] = this.#accepts.errors ?? []
    if (accepted && expressible.length > 0) this.#keep(`the program alone: ${expressible[0]}`, value)
    // The program only warns of a key that a later version may have stored.
    if (!accepted && errors.length === 0 && !read(JSON.stringify(value)).some(({ code }) => code === 'S130'))
      this.#keep(`the schema alone: ${first?.instancePath} ${first?.message}`, value)
  }

  /** The shortest example of each. */
  #keep(what: string, value: Json): void {
    const kind = what.replace(/`[^`]*`/g, '…')
    const known = this.disagreements.get(kind)
    if (known === undefined || JSON.stringify(value).length < JSON.stringify(known).length)
      this.disagreements.set(kind, value)
  }
}
