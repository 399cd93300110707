import { describe, expect, it } from 'vitest'
import { expandPatterns } from '../../../src/app/cli/file-patterns.js'
import { folder, server } from '../../support/comparing.js'
import { fake } from './fake-environment.js'

describe('a pattern that no shell has expanded', () => {
  const names = ['k8s/b.yaml', 'k8s/a.yaml', 'k8s/.c.yaml', 'k8s/a-yaml', '5.csv', '-x.json', 'nodes.a.mtbf']
  const { files } = fake({ files: Object.fromEntries(names.map(name => [name, ''])) }).environment
  const expand = async line => (await expandPatterns(files, line.split(' '))).join(' ')

  it.each([
    ['init --import k8s/*.yaml -', 'init --import k8s/a.yaml k8s/b.yaml -'],
    ['merge *.json', 'merge ./-x.json'],
    ['calc history *.csv --down 5*', 'calc history 5.csv --down 5*'],
  ])('stands for its files in %s', async (line, expanded) => {
    expect(await expand(line)).toBe(expanded)
  })

  it.each(['run none*.yaml', 'run a --seed *', 'compare a --vary nodes.*.mtbf=1d,2d', '--color never calc 99% * 99%'])(
    'stays in %s',
    async line => {
      expect(await expand(line)).toBe(line)
    },
  )
})

describe('a list whose commas PowerShell has turned into spaces', () => {
  const values = ['1', '0', '2', '1'].map((value, minute) => [1_700_000_000 + 60 * minute, value])
  const { nines } = folder({
    'server.yaml': server(),
    'web.yaml': `{ version: 1, name: a, horizon: 1s, nodes: { n: { count: 2 } }, services: { s: { on: n } },
      workload: { users: { to: s, arrivals: 20/s, service: 1ms } } }`,
    'raft.yaml': `{ version: 1, name: a, horizon: 1m, nodes: { n: { count: 3 } },
      services: { s: { on: n, protocol: raft } } }`,
    'up.json': JSON.stringify({ status: 'success', data: { resultType: 'matrix', result: [{ metric: {}, values }] } }),
    'list.csv': 'start,end,impact\n2025-01-01 10:00,2025-01-01 11:00,major\n2025-02-01 10:00,2025-02-01 11:00,minor\n',
  })

  it.each([
    'compare web.yaml --trials 2 --balancers "random,round-robin"',
    'check raft.yaml --runs 1 --faults "crash,partition"',
    'check raft.yaml --strategy exhaustive --scope "crashes = 0,depth=2"',
    'calc history up.json --down "0,2"',
  ])('gives the same answer in %s', async line => {
    const { code, out, err } = await nines(line)
    expect(code, err).not.toBe(2)
    expect(await nines(line.replace(',', ' '))).toMatchObject({ code, out })
  })

  it.each([
    'compare server.yaml --vary "nodes.web.count=3,5"',
    'compare server.yaml --vary "nodes.web.mttr=1h,30m" --vary nodes.web.count=1..2',
    'check raft.yaml --runs 1 --properties "one-leader,durability"',
    'calc history list.csv --only "impact=major,minor"',
    'calc history list.csv --except "impact=minor,none"',
  ])('gets help on quotes in %s, whose values may have spaces', async line => {
    expect(JSON.stringify(await nines(line))).not.toContain('PowerShell')
    expect(JSON.stringify(await nines(line.replace(',', ' ')))).toContain('PowerShell')
  })
})

it('a report prints a long command on one line', async () => {
  const file = `the  ${'very '.repeat(12)}long name.yaml`
  const { nines } = folder({ [file]: server('expect: [availability(shop) >= 99.99%]') })
  const { out } = await nines(`run "${file}" --save-advice "for ${file}"`)
  expect(out).toContain(`nines trace "${file}" --trial`)
  expect(out).toContain(`to compare  nines compare "for ${file}"\n`)
})
