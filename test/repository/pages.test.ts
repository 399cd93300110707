import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { templateFor } from '../../src/app/cli/commands/init-template.js'
import { main } from '../../src/app/cli/program.js'
import { messageOf } from '../../src/base/diagnostics/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import * as experiments from '../../src/simulate/study/index.js'
import { fake } from '../app/cli/fake-environment.js'
import { splitWords } from '../support/command-lines.js'
import { everyNth } from '../support/costly.js'
import { ROOT } from '../support/sources.js'
import { FORMATS, request, server } from '../support/traces.js'
import { packageExports } from './package-exports.js'

/** What pages tell a reader to type: links, commands, scenarios and programs. */
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8')

const pages = [
  'README.md',
  'CONTRIBUTING.md',
  'scenarios/README.md',
  ...readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.md'))
    .map(name => `docs/${name}`)
    .sort(),
].map(path => ({ path, text: read(path) }))

const blocks = (text: string, language: string): string[] =>
  [...text.matchAll(new RegExp(`^\`\`\`${language}\\n([\\s\\S]*?)^\`\`\`$`, 'gm'))].map(([, block]) => block)

/** As GitHub makes them. */
const anchor = (title: string): string =>
  title
    .toLowerCase()
    .replace(/\[([^\]]+)\]\([^)]*\)/g, '$1')
    .replace(/[^\p{L}\p{N}\- _]/gu, '')
    .replaceAll(' ', '-')

const anchors = new Map<string, Set<string>>()

function anchorsOf(path: string): Set<string> {
  const known = anchors.get(path)
  if (known !== undefined) return known
  const text = read(path)
  const titles = [...text.matchAll(/^#+ (.+)$/gm)].map(([, title]) => anchor(title))
  const found = new Set([...titles, ...[...text.matchAll(/<a id="([^"]+)">/g)].map(([, id]) => id)])
  anchors.set(path, found)
  return found
}

/** Pages with a test of their own, which runs all that they show. */
const apart = ['docs/reference/library.md']

describe.each(pages)('$path', ({ path, text }) => {
  it('links to what exists', () => {
    const prose = text.replace(/^```[\s\S]*?^```$/gm, '')
    for (const [, target] of prose.matchAll(/\]\(([^)\s]+)\)/g)) {
      if (/^https?:/.test(target)) continue
      const [file, id] = target.split('#')
      const to = file === '' ? path : join(dirname(path), file)
      expect(existsSync(join(ROOT, to)), `${target} of ${path}`).toBe(true)
      if (id === undefined) expect(to, 'a page links to itself').not.toBe(path)
      else expect(anchorsOf(to), `${target} of ${path}`).toContain(id)
    }
  })

  it('names source files that exist', () => {
    const named = [...text.matchAll(/`((?:[\w-]+\/)+[\w.-]+\.(?:ts|mjs|sh))`/g)].map(([, file]) => file)
    const folders = [
      '',
      'src',
      'src/simulate/cluster',
      'src/algorithms/protocols',
      'src/algorithms/balancers',
      'test/long',
      dirname(path),
    ]
    expect(named.filter(file => !folders.some(folder => existsSync(join(ROOT, folder, file))))).toEqual([])
  })
})

describe.each(pages.filter(({ path }) => !apart.includes(path)))('$path', ({ text }) => {
  it('shows scenarios that load', () => {
    // Tiers of an agreement, OpenSLO and alert rules are read where their file is named.
    // A file that extends a draft is run by `npm run docs`, which imports that draft first.
    const isApart = (block: string) =>
      /^(tiers:|groups:|apiVersion: openslo|extends: shop.yaml\nworkload|extends: draft.yaml)/m.test(block)
    for (const block of blocks(text, 'yaml').filter(each => !isApart(each))) {
      const whole = /^version:/m.test(block)
      const { problems } = loadScenario(whole ? block : completed(block), 'page.yaml', { readFile: fileOf })
      // A protocol of a page's own is loaded by the command line.
      // A page may show a warning of its example.
      // A piece of a file lacks the services, protocols and requests on which its faults and settings act.
      const expected = whole ? ['S215'] : ['S215', 'S394', 'S396']
      const found = problems.filter(({ code }) => !expected.includes(code) && !text.includes(`\nwarning[${code}]: `))
      expect(
        found.map(problem => `${problem.code} ${messageOf(problem)}`),
        block,
      ).toEqual([])
    }
  })

  it('shows programs that run', async () => {
    for (const block of blocks(text.replace(/<!-- from: [\s\S]*?<!-- end -->/g, ''), 'js')) await run(block)
  }, 20_000)
})

it.each(
  everyNth(
    6,
    pages.filter(({ path }) => !apart.includes(path)),
  ),
)('$path shows commands that are understood', async ({ text }) => {
  for (const command of commandsOf(text)) expect(await understood(command), command).toBe('')
})

/** What a piece of a scenario leaves out: every name that a page uses for nodes, and the service that orders are for. */
const left: Readonly<Record<string, string>> = {
  version: 'version: 1',
  name: 'name: a piece',
  horizon: 'horizon: 1h',
  nodes: `nodes: { ${['web', 'db', 'cache', 'index', 'ads', 'leaf'].map(name => `${name}: { count: 5 }`).join(', ')} }`,
  services: 'services: { web: { on: web } }',
  workload: 'workload: { users: { to: web, arrivals: { poisson: 5/s } } }',
}

function completed(piece: string): string {
  const has = (key: string): boolean => new RegExp(`^${key}:`, 'm').test(piece)
  const missing = Object.keys(left).filter(key => !has(key) && !(key === 'workload' && has('services')))
  return [...missing.map(key => left[key]), piece].join('\n')
}

const faultTree =
  '<opsa-mef><define-fault-tree name="t"><define-gate name="top"><or><basic-event name="a"/><basic-event name="b"/></or></define-gate><define-basic-event name="a"><float value="0.1"/></define-basic-event><define-basic-event name="b"><float value="0.2"/></define-basic-event></define-fault-tree></opsa-mef>'

const fileIn = (page: string, name: string): string => blocks(read(page).split(`<!-- file: ${name} -->`)[1], '\\w+')[0]

/** Files that commands and programs of pages name as a reader's own. */
const own: Readonly<Record<string, string>> = {
  'shop.yaml': templateFor('shop.yaml'),
  'review.yaml': read('scenarios/two-zones-or-three.yaml'),
  'incidents.csv': fileIn('docs/model/nodes.md', 'incidents.csv'),
  'alerts.yaml': fileIn('docs/model/on-call.md', 'alerts.yaml'),
  'traces.jsonl': FORMATS['OTLP lines'](request(server('web', '/'))),
  'tree.xml': faultTree,
  'plant.xml': faultTree,
  'data.xml': '<opsa-mef><model-data/></opsa-mef>',
  'compute.yaml': blocks(read('docs/guides/calculator.md'), 'yaml').find(block => /^tiers:/m.test(block)) ?? '',
  'haproxy.cfg': 'backend backend-name\n  balance roundrobin\n  server s1 127.0.0.1:8001\n  server s2 127.0.0.1:8002\n',
}

/** A reader's own file, or one that comes with the project. */
function textOf(path: string): string | null {
  if (path in own) return own[path]
  const found = ['', 'docs/protocols', 'docs/own-protocol'].map(folder => join(ROOT, folder, path)).find(existsSync)
  return found === undefined ? null : readFileSync(found, 'utf8')
}

function fileOf(path: string): { file: string; text: string } | { reason: string } {
  const text = textOf(path)
  return text === null ? { reason: 'no such file' } : { file: path, text }
}

/** The package as it is installed at `/nines`. */
const packaged = Object.fromEntries(
  ['scenarios', 'scenarios/check', 'docs/own-policy', 'docs/own-protocol'].flatMap(folder =>
    readdirSync(join(ROOT, folder))
      .filter(name => name.includes('.'))
      .map(name => [`/nines/${folder}/${name}`, read(`${folder}/${name}`)]),
  ),
)

/** Lines of shell blocks, commands of transcripts, and commands in a sentence that are whole. */
function commandsOf(text: string): string[] {
  const typed = blocks(text, 'sh')
    .join('')
    .split('\n')
    .map(line => line.replace(/\s+#.*$/, '').trim())
  const shown = blocks(text, 'text').flatMap(block => [...block.matchAll(/^\$ (.+)$/gm)].map(([, line]) => line))
  const said = [...text.matchAll(/`((?:npx |npm |node |[A-Z_]+=\S+ npx )[^`]+|nines [^`]+)`/g)].map(([, line]) => line)
  const whole = said.filter(
    line =>
      !/…|\b[A-Z]{4,}\b(?!=)|^npx nines$|^nines (calc (history|fit)|\w+)( --[\w-]+( \w+)?)*$/.test(
        line.replace(/\S+=\S+ /g, ''),
      ),
  )
  return [...typed, ...shown, ...whole].filter(line => line !== '')
}

const scripts = Object.keys(JSON.parse(read('package.json')).scripts)

/** Empty where the program takes the command; else what is wrong. */
async function understood(command: string): Promise<string> {
  const words = splitWords(command)
  const typed = words.filter(word => !/^[A-Z_]+=/.test(word))
  const [program, ...rest] = typed[0] === 'npx' ? typed.slice(typed[1] === '--no-install' ? 2 : 1) : typed
  if (program === 'npm') {
    const known =
      ['ci', 'install', 'link', 'pack', 'test', 'version'].includes(rest[0]) ||
      (rest[0] === 'run' && scripts.includes(rest[1]))
    return known ? '' : 'no such script'
  }
  if (program === 'node' || program === 'vitest') {
    const absent = rest.filter(word => /^[\w-]+\/.*\.\w+$/.test(word) && !existsSync(join(ROOT, word)))
    return absent.map(file => `${file} does not exist`).join()
  }
  if (program !== 'nines') return `${program} is not a program that pages may use`
  const files = Object.fromEntries(rest.flatMap(word => (textOf(word) === null ? [] : [[word, textOf(word)!]])))
  if (rest[0] === 'init') delete files['shop.yaml']
  const modules = Object.fromEntries(
    await Promise.all(
      rest
        .filter(word => word.endsWith('.mjs') && word in files)
        .map(async word => [word, await import(pathToFileURL(join(ROOT, 'docs/own-protocol', word)).href)]),
    ),
  )
  if (command.includes('values.repair')) files['shop.yaml'] = fileIn('docs/model/values.md', 'shop.yaml')
  if (command.includes('--by Cause')) files['incidents.csv'] = read('scenarios/incidents.csv')
  if (command.includes('--against record.json')) {
    const history = fake({ files: { 'incidents.csv': own['incidents.csv'] } })
    await main(['calc', 'history', 'incidents.csv', '--format', 'json'], history.environment)
    files['record.json'] = history.out()
  }
  if (rest[0] === 'report') files[rest[1]] = read('test/pinned/web-shop.json')
  // A picture runs the trial that a result names, so the result must be real.
  const isPicture = /--format (html|svg|perfetto)|(trace .*|cloud-system) -o /.test(command)
  const on = fake({ files: { ...packaged, ...files }, modules, ...(isPicture && { experiments }) })
  const onInterrupt = handler => {
    if (rest[0] === 'studio') setImmediate(handler)
    return () => {}
  }
  const code = await main(rest, { ...on.environment, cpus: 1, onInterrupt })
  return code === 2 || code === 70 ? on.err() : ''
}

/** Runs a program on the sources, with the files that a page supposes. */
async function run(program: string): Promise<void> {
  const imported: { readonly name: string; readonly from: string }[] = []
  const body = program.replace(/^import \{([^}]+)\} from '([^']+)'$/gm, (_, list: string, from: string) => {
    imported.push(...list.split(',').map(name => ({ name: name.trim(), from })))
    return ''
  })
  const given = await Promise.all(imported.map(async ({ name, from }) => (await moduleOf(from))[name]))
  for (const [i, { name, from }] of imported.entries()) expect(given[i], `${name} of ${from}`).toBeDefined()
  const names = ['console', ...imported.map(({ name }) => name)]
  const Program = (async () => {}).constructor as new (...parts: string[]) => (...given: unknown[]) => Promise<void>
  await new Program(...names, body.replace(/^export /gm, ''))({ log() {} }, ...given)
}

async function moduleOf(name: string): Promise<Record<string, unknown>> {
  if (name === 'node:fs/promises') return { readFile: async (path: string) => textOf(path) }
  const entry = packageExports().find(entry => entry.name === name)
  return import(entry === undefined ? name : pathToFileURL(join(ROOT, entry.source)).href)
}
