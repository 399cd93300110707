import { describe, expect, it } from 'vitest'
import { WRITTEN } from '../../../src/app/cli/output-options.js'
import { filesOf, kept, linesOf } from '../../released/kept.js'
import { folder, server } from '../../support/comparing.js'

const given = {
  'a.yaml': server('expect: [availability(shop) >= 99.99%]'),
  'many.yaml': server('variants: { slow: {}, fast: { nodes.web.mttr: 1m } }'),
  'log.yaml': filesOf('0.7.0')['stored/log.story.yaml'],
  'raft.yaml': filesOf('0.7.0')['log.yaml'],
  'stale.jsonl': filesOf('0.7.0')['stale.jsonl'],
  'tree.xml': kept('tree.xml'),
  'outages.csv':
    'start,end\n2025-01-01 10:00,2025-01-01 11:00\n2025-01-09 10:00,2025-01-09 10:10\n2025-01-19 10:00,2025-01-19 10:30\n',
}

/** The commands of a row write the same kind of file. The name of the file follows them. */
const formats = (line: string, ...names: string[]): string[] => names.map(name => `${line} --format ${name} -o`)
const PROSE = ['text', 'markdown']
const KINDS: Record<string, string[]> = {
  report: [
    ...[
      'run a.yaml',
      'run a.yaml -q',
      'run a.yaml many.yaml',
      'solve a.yaml',
      'solve a.yaml -q',
      'solve tree.xml',
    ].flatMap(line => formats(line, ...PROSE)),
    ...['compare many.yaml', 'compare many.yaml -q', 'calc history outages.csv', 'calc fit outages.csv'].flatMap(line =>
      formats(line, ...PROSE),
    ),
    ...[
      'run a.yaml --dry-run',
      'compare many.yaml --dry-run',
      'trace a.yaml',
      'trace raft.yaml --from 0s --to 1s',
      'solve tree.xml -q',
    ].flatMap(line => formats(line, 'text')),
    ...['check stale.jsonl', 'check log.yaml', 'compare a.yaml --what-matters'].flatMap(line => formats(line, 'text')),
  ],
  json: [
    'run a.yaml',
    'run a.yaml many.yaml',
    'run a.yaml --dry-run',
    'solve tree.xml',
    'compare many.yaml',
    'trace a.yaml',
    'check stale.jsonl',
    'calc history outages.csv',
    'calc fit outages.csv',
  ].flatMap(line => formats(line, 'json')),
  html: ['run a.yaml --light', 'calc history outages.csv'].flatMap(line => formats(line, 'html')),
  csv: ['run a.yaml', 'compare a.yaml --vary web.mttr=1h..2h --points 2', 'compare a.yaml --what-matters'].flatMap(
    line => formats(line, 'csv'),
  ),
  svg: ['print a.yaml', 'trace a.yaml'].flatMap(line => formats(line, 'svg')),
  junit: ['run a.yaml', 'check stale.jsonl'].flatMap(line => formats(line, 'junit')),
  mermaid: formats('print a.yaml', 'mermaid'),
  perfetto: formats('trace a.yaml', 'perfetto'),
  openmetrics: formats('trace a.yaml', 'openmetrics'),
  printed: ['print a.yaml -o', 'print log.yaml -o'],
  schema: ['schema -o'],
  part: ['run a.yaml --shard 1/2 -o'],
  trace: ['run a.yaml --trace'],
  baseline: ['compare a.yaml --trials 2 --save-baseline'],
  advice: ['solve a.yaml --save-advice'],
  story: ['check raft.yaml --mutant raft-acts-before-sync --no-cost --story'],
}
const FIRST = Object.values(KINDS).map(([line]) => line)

describe('an option that writes a file', () => {
  it.each(Object.entries(KINDS).flatMap(([kind, lines]) => lines.map(line => [line, kind])))(
    'replaces what `%s` wrote only if it writes a %s',
    async (line, kind) => {
      const { nines, files } = folder(given)
      const { err } = await nines(`${line} out`)
      const written = files.out
      expect(written, err).toBeTruthy()
      for (const other of FIRST.filter(one => one !== KINDS[kind][0]))
        expect((await nines(`${other} out`)).err, other).toContain('would replace `out`')
      expect(files.out).toBe(written)
      expect((await nines(`${line} out`)).code, written.slice(0, 200)).not.toBe(2)
    },
  )

  it.each([
    ['first.yaml', given['a.yaml']],
    ['first.txt', `# FAIL: our shop\n${given['a.yaml']}`],
    ['first.json', '{ "version": 1, "name": "A scenario in JSON" }'],
    ['january.txt', given['outages.csv']],
    ['january.csv', given['outages.csv']],
    ['states.txt', '2025-01-01 10:00 down\n2025-01-01 11:00 up\n'],
    ['repairs.txt', 'Minutes\n5\n7\n'],
    ['titled.txt', 'Our repairs\n\nhost;minutes\nweb;5\ndb;7\n'],
    ['jepsen.txt', 'INFO  jepsen.util - 3 :invoke :read nil\n'],
    ['history.jsonl', given['stale.jsonl']],
    ['jepsen.log', 'INFO  jepsen.util - 3 :invoke :read nil\n'],
    ['model.xml', given['tree.xml']],
    ['policy.mjs', 'export default { pick: members => members[0] }\n'],
    ['Dockerfile', 'FROM node:20\n'],
    ['haproxy.cfg', 'defaults\n  timeout connect  5s\n'],
    ['trials.resume', filesOf('1.4.0')['stored/pods.resume']],
  ])('leaves %s as it is', async (name, text) => {
    const { nines, files } = folder({ ...given, [name]: text })
    for (const line of [...FIRST, 'run a.yaml --resume']) expect((await nines(`${line} ${name}`)).code, line).toBe(2)
    expect(files[name]).toBe(text)
  })

  it('replaces an empty file, and any prose under the name of prose', async () => {
    const { nines } = folder({ ...given, empty: '', 'summary.md': 'Results will follow.\n' })
    expect((await nines('run a.yaml --trace empty -o summary.md')).code).toBe(1)
  })

  it('is among the written ones, or else only reads', async () => {
    const READ = ['--protocol', '--policy', '--against', '--baseline', '--tiers', '--import']
    const commands = new Set(linesOf('documented.txt').flatMap(line => /^nines ([a-z -]+?) -/.exec(line)?.[1] ?? []))
    for (const command of commands) {
      const { out } = await folder({}).nines(`${command} --help`)
      for (const [, flag] of out.matchAll(/(--[a-z-]+) <file>/g)) expect([...WRITTEN, ...READ]).toContain(flag)
    }
  })
})
