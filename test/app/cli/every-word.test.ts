import { describe, expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'

const given = {
  'a.yaml': server(),
  'january.csv': 'Start,End,Cause\n2025-01-07 09:00,2025-01-07 09:20,release\n',
  'february.csv': 'Start,End,Cause\n2025-02-11 14:00,2025-02-11 22:00,database\n',
}
const { nines } = folder(given)

describe('a command line', () => {
  it.each([
    'calc 99.9% 99%',
    'calc budget 99.9% 20m',
    'calc alert 99.9% 28d',
    'calc fit january.csv february.csv',
    'calc replicas 99% 3',
    'calc erlang-b 14 10 1%',
    'calc queue --arrivals 200/s --service 8 ms',
    'calc supermarket 90% 2 3',
    'trace a.yaml a.yaml',
    'print a.yaml out.svg',
    'schema out.json',
    'studio a.yaml a.yaml',
    'completion bash zsh',
  ])('`%s` is refused for its surplus word', async line => {
    expect(await nines(line)).toMatchObject({ code: 2, out: '', err: expect.stringContaining('too many arguments') })
  })

  it.each([
    ['help calc history', 'write `nines calc history --help`'],
    ['calc history january.csv --hours Mon-Fri 08:00-18:00', 'cannot read `08:00-18:00`'],
    ['run a.yaml -o a.json -o a.html', '--output takes one value'],
    ['run a.yaml --against january.csv --against february.csv', '--against takes one value'],
    ['run a.yaml --variant a --variant b', '--variant takes one value'],
    ['compare a.yaml --balancers random,maglev --balancers round-robin', '--balancers takes one value'],
    ['calc history january.csv --target 99.99% --target 99%', '--target takes one value'],
    ['run a.yaml --seed --strict', '--seed needs a value, but the option `--strict` follows it'],
    ['run a.yaml --seed --strcit', '--seed needs a value'],
    ['run a.yaml --seed -q', '--seed needs a value'],
    ['run a.yaml -qo --details', '-qo needs a value'],
    ['run --seed --color never a.yaml a.yaml', '--seed needs a value'],
    ['--policy --color never run a.yaml', '--policy needs a value'],
    ['calc history january.csv --by --target 99.9%', '--by needs a value'],
  ])('`%s` is refused', async (line, reason) => {
    expect(await nines(line)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(reason) })
  })

  it('may repeat an option that collects its values', async () => {
    const { out, err } = await nines(
      'compare a.yaml --vary mttr=1h,2h --with mtbf=10d,30d --with nodes.web.count=1,2 --trials 2',
    )
    expect(out, err).not.toBe('')
    expect((await nines('check a.yaml --faults crash --faults pause')).err).not.toContain('takes one value')
  })

  it('may override how a script works', async () => {
    const { out } = await nines('run a.yaml --trials 9 --format csv --trials 2 --format text')
    expect(out).toContain('2 trials')
  })

  it.each(['run a.yaml --seed=--strict', 'run a.yaml --seed -7 -o -', 'calc history january.csv --zone -05:00'])(
    '`%s` has a value that begins with a dash',
    async line => expect((await nines(line)).code).toBe(0),
  )
})

describe('calc history with several files', () => {
  const history = async (...texts: string[]) => {
    const files = Object.fromEntries(texts.map((text, i) => [`${i + 1}.csv`, text]))
    return folder(files).nines(`calc history ${Object.keys(files).join(' ')} --from 2025-01 --to 2025-03 --format json`)
  }
  const minutesIn = async (...texts: string[]) => {
    const { out, err } = await history(...texts)
    return out === '' ? err : JSON.parse(out).downtime / 60e6
  }
  const [january, february] = [given['january.csv'], given['february.csv']]

  it.each([
    ['the same columns', [january, february]],
    ['another order, case and separator', [january, 'cause;END;Start\ndatabase;2025-02-11 22:00;2025-02-11 14:00\n']],
    ['a month without incidents', ['Start,End,Cause\n', february, january]],
    ['an incident in both', [january, february + january.split('\n')[1]]],
    [
      'a total in each',
      ['Start,Minutes\n2025-01-07 09:00,20\nTotal,20\n', 'Start,Minutes\n2025-02-11 14:00,480\nTotal,480\n'],
    ],
    [
      'an outage that lasts from one log into the next',
      [
        'time,state\n2025-02-01 08:00,up\n2025-02-28 00:00,up\n',
        'time,state\n2025-01-01 00:00,up\n2025-01-31 23:40,down\n',
      ],
    ],
  ])('counts all of them, with %s', async (_, texts) => {
    expect(await minutesIn(...texts)).toBe(500)
  })

  it.each([
    [february.replace('End', 'Until'), '`2.csv` lacks `End`'],
    ['[{ "start": "2025-02-11T14:00Z", "end": "2025-02-11T22:00Z" }]', 'that of `2.csv` is JSON'],
    [`${february}soon,later,dns\n`, /row 2003 .*row 2005 is row 5 of the second file/s],
  ])('refuses a file that does not fit, and says where: %j', async (text, reason) => {
    expect(await minutesIn(january, text)).toMatch(reason)
  })

  it.each([
    ['Start,Minutes\n2025-01-07 09:00,1.5\n', 'Start;Minutes\n2025-02-07 09:00;1,500\n'],
    ['Start,Minutes\n01/27/2025 09:00,5\n', 'Start;Minutes\n01/02/2025 09:00;5\n'],
  ])('lets no file decide what the values of a file from another country mean: %j', async (first, second) => {
    expect(await minutesIn(first, second)).toContain('have different separators')
  })

  it('needs no column of --ignore in both', async () => {
    const { json } = folder({ ...given, 'short.csv': 'Start,End\n2025-02-11 14:00,2025-02-11 22:00\n' })
    expect((await json('calc history january.csv short.csv --ignore cause')).downtime).toBe(500 * 60e6)
  })
})
