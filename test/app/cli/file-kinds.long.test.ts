import { describe, expect, it } from 'vitest'
import { WRITTEN } from '../../../src/app/cli/output-options.js'
import { mayReplace } from '../../../src/app/library/outputs/index.js'
import { filesOf, kept, linesOf } from '../../released/kept.js'
import { folder, server } from '../../support/comparing.js'

const given = {
  'a.yaml': server('expect: [availability(shop) >= 99.99%]'),
  'long.yaml': server()
    .replace('One server', `"[${'Ünser long name '.repeat(8)}]"`)
    .replace('shop', 'shop-'.repeat(12) + 'x'),
  'never.yaml': server('', ''),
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
      'run long.yaml',
      'run long.yaml -q',
      'run a.yaml --details --color always',
      'solve long.yaml',
      'solve a.yaml',
      'solve a.yaml -q',
      'solve tree.xml',
      'check stale.jsonl',
      'check stale.jsonl stale.jsonl',
      'check raft.yaml --runs 2 --no-cost -q',
      'compare a.yaml --what-matters --points 20',
      'compare a.yaml --what-matters --points 20 -q',
    ].flatMap(line => formats(line, ...PROSE)),
    ...['compare many.yaml', 'compare many.yaml -q', 'calc history outages.csv', 'calc fit outages.csv'].flatMap(line =>
      formats(line, ...PROSE),
    ),
    ...[
      'run a.yaml --dry-run',
      'compare many.yaml --dry-run',
      'run long.yaml --dry-run',
      'trace long.yaml',
      'trace never.yaml --trial 1',
      'trace a.yaml',
      'trace raft.yaml --from 0s --to 1s',
      'solve tree.xml -q',
    ].flatMap(line => formats(line, 'text')),
    ...formats('check log.yaml', 'text'),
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
    ['design.md', '# Design review\n\nWe chose two zones.\n\n## Reproduce\n\n```sh\nnines run a.yaml\n```\n'],
    ['incident.md', '# FAIL: the launch\n\nWhat we have learnt.\n'],
    ['owners.md', '### Owners\n| service | team |\n|---|---|\n| shop | ours |\n'],
    ['todo.md', '- **availability**: ask on Monday\n'],
    ['requirements.txt', 'flask==3.0\n'],
    ['notes.txt', 'Our fault tree is in the wiki.\n'],
    ['index.html', '<!doctype html>\n<title>Our team</title>\n'],
    ['logo.svg', '<svg xmlns="http://www.w3.org/2000/svg" role="img"><text>Ours</text></svg>\n'],
    ['flow.mmd', 'flowchart TB\n  a --> b\n'],
    ['tests.xml', '<?xml version="1.0"?>\n<testsuites>\n  <testsuite name="ours" tests="1" time="0.2">'],
    ['dashboard.json', '{ "title": "ours", "data": { "format": "nines.run/1" } }'],
    ['noted.story.yaml', `# Found on Monday.\n${given['log.yaml']}`],
    ['trials.resume', filesOf('1.4.0')['stored/pods.resume']],
  ])('leaves %s as it is', async (name, text) => {
    const { nines, files } = folder({ ...given, [name]: text })
    for (const line of [...FIRST, 'run a.yaml --resume']) expect((await nines(`${line} ${name}`)).code, line).toBe(2)
    expect(files[name]).toBe(text)
  })

  it('replaces an empty file, and a report that a shell has saved with colours and the line breaks of Windows', async () => {
    const { out } = await folder(given).nines('run a.yaml --color always')
    const { nines } = folder({ ...given, empty: '', 'out.txt': out.replaceAll('\n', '\r\n') })
    expect((await nines('run a.yaml --trace empty -o out.txt')).code).toBe(1)
  })

  it('replaces a printed scenario only while it is unchanged', async () => {
    const { out } = await folder(given).nines('print a.yaml')
    // Version 2.0.0 wrote neither the list of defaults nor the checksum.
    const withoutChecksum = out.replace(/(?<=\n)(#.*\n)+$/, '')
    const codeOver = async (text: string) => (await folder({ ...given, text }).nines('print a.yaml -o text')).code
    expect(await Promise.all([out, withoutChecksum].map(codeOver))).toEqual([0, 0])
    const edited = [
      out.replace('30d', '60d'),
      `${out}# Ours.\n`,
      withoutChecksum.replace('30d', '100d'),
      `${withoutChecksum}precision: 5%\n`,
    ]
    expect(await Promise.all(edited.map(codeOver))).toEqual([2, 2, 2, 2])
  })

  it.each([
    ['0.7.0', 'stored/log.story.yaml', 'a counterexample'],
    ['0.7.0', 'stored/shop-1.json', 'a part'],
    ['0.7.0', 'stored/baseline.json', 'a baseline'],
    ['0.14.0', 'results/calc-fit.json', 'a result in JSON'],
    ['1.4.0', 'stored/tables.html', 'a web page'],
    ['2.0.0', 'stored/paged.html', 'a web page'],
  ] as const)('knows what version %s wrote in %s', (version, file, kind) => {
    expect(mayReplace(kind, Buffer.from(kept(`${version}/${file}`)))).toBe(true)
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
