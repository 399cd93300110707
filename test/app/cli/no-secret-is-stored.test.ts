import { expect, it } from 'vitest'
import { messageOf } from '../../../src/base/diagnostics/index.js'
import { loadScenario, scenarioDigest } from '../../../src/scenario/index.js'
import { storedTables } from '../../../src/scenario/variants/index.js'
import { filesOf } from '../../released/kept.js'
import { folder } from '../../support/comparing.js'
import { sourcesUnder } from '../../support/sources.js'

// All that begins with `private` is planted, and no stored file may have it.
const PRIVATE = /private-[\w-]+/
const RULES = `# private-comment
groups:
  - name: private-group
    interval: 30s
    query_offset: 15s
    rules:
      - record: errors
        labels: { window: short }
        expr: |
          # private-note
          sum(rate(requests_total{code=~"5..", # private-remark
            path!="/#top"}[5m])) / sum(rate(requests_total{path!="/#top"}[5m]))
      - { record: private-recording, expr: 'vector(1)' }
      - alert: Fails
        expr: errors{window="short"} > 0.05
        for: 1m30s
        keep_firing_for: 2m
        labels: { severity: page, team: shop, routing_key: private-key }
        annotations: { runbook: private-link }
      - { alert: Slow, expr: 'errors{host="private-host"} > 0', labels: { severity: ticket, team: private-team } }
`
const indented = (depth: number): string => RULES.replace(/^(?=.)/gm, ' '.repeat(depth))
const RULE_FILES = {
  'a plain file': RULES,
  'a PrometheusRule': `kind: PrometheusRule\nspec:\n${indented(2)}---\nkind: Secret\ndata: { token: private-token }\n`,
  'a ConfigMap': `kind: ConfigMap\ndata:\n  webhook: private-hook\n  rules.yml: |\n${indented(4)}`,
  'the values of a Helm chart': `grafana: { adminPassword: private-password }\nserverFiles:\n  rules:\n${indented(4)}`,
}

const paged = (prometheus: string): string => `version: 1
name: x
horizon: 20d
trials: 2
nodes: { web: { mtbf: 5d, repair: { detect: pager, repair: { empirical: { csv: a.csv, column: took, unit: m } } } } }
services: { shop: { on: web } }
detectors: { pager: { service: shop, prometheus: { ${prometheus} } } }
`

/** A file with secrets for each place in the source that reads a file which a scenario names. */
const PLANTED = {
  'src/scenario/language/pagers.ts': { 'rules.yaml': RULE_FILES['the values of a Helm chart'] },
  'src/scenario/resolve/pagers.ts': { 'unused.yaml': 'groups: [{ rules: [{ record: private-name, expr: up }] }]' },
  'src/scenario/shape/csv.ts': { 'a.csv': 'took,note\n5,private-cell\n7,private-cell\n' },
  'src/scenario/text/extend.ts': {
    'base.yaml': `# private-comment\ndescription: private-overridden\n${paged('rules: [rules.yaml, unused.yaml]')}`,
  },
}
const files = Object.assign({ 'x.yaml': 'extends: base.yaml\ndescription: Ours\n' }, ...Object.values(PLANTED))

it('has planted secrets in every kind of file that a scenario can name', () => {
  const readers = sourcesUnder('src/scenario').filter(({ text }) => /\.readFile\(/.test(text))
  expect(readers.map(({ path }) => path)).toEqual(Object.keys(PLANTED))
})

it.each([
  'run x.yaml --format html --resume out.resume --trace out.jsonl',
  'solve x.yaml --format html',
  'trace x.yaml --from 0s --to 1s --format html',
  'compare x.yaml --vary web.mtbf=5d,9d --trials 2 --format html --save-baseline out.json',
  'compare x.yaml --vary web.mtbf=5d,9d --trials 2 --shard 1/1',
])('`%s` stores none of them', async line => {
  const { nines, files: now } = folder(files)
  const { out, err } = await nines(line)
  expect(out.includes('requests_total'), err).toBe(true)
  const written = Object.entries(now).flatMap(([name, text]) => (name in files ? [] : [text]))
  expect(PRIVATE.exec([out, ...written].join())?.[0]).toBeUndefined()
})

it('a part without them merges to the bytes of the whole run', async () => {
  const { out } = await folder(files).nines('run x.yaml --shard 1/1')
  const merged = await folder({ part: out }).nines('merge part --format json')
  expect(merged.err).not.toContain('other trials')
  expect(merged.out).toBe((await folder(files).nines('run x.yaml --format json')).out)
})

it.each([
  'merge stored/paged.json --format html',
  'report stored/paged.html',
  'compare paged.yaml --baseline stored/baseline-paged.json --format html --save-baseline new.json',
])('`%s` does not pass on the secrets in a file of version 2.0.0', async line => {
  const { nines, files: now } = folder(filesOf('2.0.0'))
  const { out, err } = await nines(line)
  expect(out.includes('data-name="result"'), err).toBe(true)
  expect(PRIVATE.exec(out + now['new.json'])?.[0]).toBeUndefined()
})

const load = (text: string, tables: Record<string, string>, variant?: string) =>
  loadScenario(text, 'x.yaml', { variant, readFile: path => ({ file: path, text: tables[path] }) })
const meaningOf = ({ scenario, problems }) => [scenarioDigest(scenario), problems.map(messageOf)]

it.each([
  ...Object.entries(RULE_FILES).map(([form, rules]) => [form, '', rules]),
  ['alerts that are chosen by a label', ', page: { team: shop }', RULES],
  ['a group with a limit', '', `${RULES}  - { limit: 5, rules: [{ alert: Limited, expr: up == 0 }] }\n`],
])('a pager is the same with the stored form of %s', (_, page, rules) => {
  const text = paged(`rules: rules.yaml${page}`)
  const real = load(text, { ...files, 'rules.yaml': rules })
  const stored = Object.fromEntries(storedTables(real.original!))
  expect(PRIVATE.exec(JSON.stringify(stored))?.[0]).toBeUndefined()
  expect(meaningOf(load(text, stored))).toEqual(meaningOf(real))
})

it('an alert is stored if a variant pages by it, and is otherwise not taken for the real one', () => {
  const tables = { ...files, 'rules.yaml': RULES.replace('{host="private-host"}', '') }
  const text = paged('rules: rules.yaml')
  const varied = `${text}variants: { slow: { detectors.pager.prometheus.page: Slow } }`
  const storedFor = (one: string) => Object.fromEntries(storedTables(load(one, tables).original!))
  expect(meaningOf(load(varied, storedFor(varied), 'slow'))).toEqual(meaningOf(load(varied, tables, 'slow')))
  expect(load(varied, storedFor(text), 'slow').problems.map(({ code }) => code)).toContain('S277')
})
