import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { main } from '../../../src/app/cli/program.js'
import { isCommandLine } from '../../support/command-lines.js'
import { costly } from '../../support/costly.js'
import { fake } from './fake-environment.js'
import { transcript } from './transcript.js'

const files = {
  'compute.yaml': `name: Compute, region level
tiers:
  - { below: 99.99%, credit: 10% }
  - { below: 99%, credit: 30% }
  - { below: 95%, credit: 100% }
`,
  'wrong.yaml': 'per: moth\ntiers:\n  - { below: 99.9, credit: 10% }\n  - { belwo: 99%, credit: 30% }\n',
}

describe('nines calc', () => {
  it.each(['calc', 'calc-forms', 'calc-markdown'])('prints what its transcript says: %s', async name => {
    const { recorded, actual } = await transcript(name, files)
    expect(actual).toBe(recorded)
  })

  // But for the one message of commander's that repeats the choices.
  it.each(['calc', 'calc-forms'])('stays within 80 columns: %s', async name => {
    const { actual } = await transcript(name, files)
    const output = actual.split('\n').filter(line => !/^([$#]|! error: option)/.test(line) && !isCommandLine(line))
    expect(output.filter(line => line.replace(/^! /, '').length > 80)).toEqual([])
  })

  it('has Erlang C of 14 servers and 10 erlangs to twelve digits', async () => {
    const machine = fake({ files })
    expect(await main(['calc', 'erlang-c', '14', '10', '--format', 'json'], machine.environment)).toBe(0)
    expect(JSON.parse(machine.out()).probability.toFixed(12)).toBe('0.174131933595')
  })

  it.each(['60d', '60 days', 'PT90M'])('tells a duration alone from a promise: %s', async typed => {
    const machine = fake({ files })
    expect(await main(['calc', typed], machine.environment)).toBe(2)
    expect(machine.err()).toContain('this is a duration; a downtime is per day, month or year')
  })

  it('offers a correction only where it is accepted in place of what was typed', async () => {
    const wrong = {
      '': [
        '99,95%',
        '99.95',
        '99.9 percent',
        '5/month',
        '4h',
        '4.38 h/m',
        '3,5 nines',
        '99.9 * 99,5%',
        '99.9%^3',
        '[99.9%]',
        'db=99.9%',
      ],
      alert: ['99.9', '5 mo/y', '1,5h/month', './slo.yaml', 'slo.yaml', 'nines'],
      replicas: ['99 pct', '-99%', '.99', '1:30/y', '0:42:00/month'],
      'queue --servers 20 --service 8ms --arrivals': ['200', '200 rps', '1.5k/s', '5 per minute', '5/month', 'many'],
      'queue --arrivals 6/m --service': ['8', '8,5ms', '8000 ns', '8 M', 'soon', '0:00:00'],
    }
    let corrected = 0
    for (const [form, arguments_] of Object.entries(wrong)) {
      const run = async (text: string) => {
        const machine = fake({ files })
        const code = await main(['calc', ...form.split(' ').filter(Boolean), text], machine.environment)
        return { code, told: machine.err() }
      }
      for (const text of arguments_) {
        const { code, told } = await run(text)
        expect([text, code]).toEqual([text, 2])
        const [, meant] = /= help: (?:write|did you mean) `([^`]+)`/.exec(told) ?? []
        if (meant === undefined) continue
        corrected++
        // A correction of one sign stands in its place: `db=99.9%` with `:`.
        const whole = meant === ':' ? text.replace('=', ':') : meant
        expect([text, whole, (await run(whole)).code]).toEqual([text, whole, 0])
      }
    }
    expect(corrected).toBeGreaterThan(15)
  })

  costly('answers or refuses whatever its forms are given, without a stack trace', async () => {
    const forms = ['budget', 'alert', 'credit', 'replicas', 'erlang-b', 'erlang-c', 'queue', 'supermarket']
    const values = [
      '99.9%',
      '0',
      '1',
      '1e9',
      '0.5',
      '30d',
      '1us',
      '200/s',
      '?',
      'majority',
      '100%',
      '0%',
      '-1',
      'x',
      '1e-300',
    ]
    const flags = ['spent', 'errors', 'failed', 'requests', 'elapsed', 'window', 'burn', 'tiers', 'needed', 'beta']
    const more = ['target', 'arrivals', 'service', 'servers', 'room', 'variation']
    const option = fc.tuple(fc.constantFrom(...flags, ...more), fc.constantFrom(...values))
    const given = fc.record({
      form: fc.constantFrom(...forms),
      operands: fc.array(fc.constantFrom(...values), { maxLength: 2 }),
      options: fc.array(option, { maxLength: 4 }),
    })
    await fc.assert(
      fc.property(given, async ({ form, operands, options }) => {
        const machine = fake({ files })
        const code = await main(
          ['calc', form, ...options.map(([name, value]) => `--${name}=${value}`), ...operands],
          machine.environment,
        )
        expect([0, 2]).toContain(code)
        expect(machine.err() === '').toBe(code === 0)
        expect(machine.out()).not.toMatch(/NaN|undefined|Infinity/)
      }),
      { seed: 2, numRuns: 600 },
    )
  })

  costly('answers or refuses whatever is written, without a stack trace', async () => {
    const text = fc.oneof(
      fc.array(fc.integer({ min: 0, max: 0xffff }), { maxLength: 30 }).map(units => String.fromCharCode(...units)),
      fc.array(fc.constantFrom('9', '.', '%', '/', 'y', 'm', 'nines', '5', ' ', '-', 'e', '∞', '\u001b[2J', '\n'), {
        maxLength: 8,
      }),
    )
    const words = fc.record({ promise: text, mtbf: text, mttr: text }, { requiredKeys: [] })
    await fc.assert(
      fc.property(words, async given => {
        const machine = fake()
        const args = ['calc']
        for (const name of ['mtbf', 'mttr'] as const)
          if (given[name] !== undefined) args.push(`--${name}=${join(given[name])}`)
        if (given.promise !== undefined) args.push('--', join(given.promise))
        const code = await main(args, machine.environment)
        expect([0, 2]).toContain(code)
        expect(machine.err() === '').toBe(code === 0)
        expect(machine.err()).not.toContain('\u001b')
        expect(machine.err()).not.toMatch(/\n\s+at /)
      }),
      { seed: 1, numRuns: 150 },
    )
  })
})

function join(text: string | string[]): string {
  return typeof text === 'string' ? text : text.join('')
}
