import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { request } from 'node:http'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { version } from '../../../src/results/index.js'
import { folder, server } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { exampleNames } from '../../support/pinned.js'
import { WATCHED } from './support/watched.js'

const home = join(import.meta.dirname, '../../..')

function place(given = {}) {
  const { files, nines } = folder({
    'a.yaml': server('expect: [availability(shop) >= 99.99%]'),
    'store.yaml': WATCHED,
    ...given,
  })
  return {
    files,
    nines: (line, tty = false) =>
      nines(line, {}, on =>
        Object.assign(on.environment, { version, stdout: { ...on.environment.stdout, isTTY: tty } }),
      ),
  }
}

const dataOf = page => JSON.parse(/data-name="result">([^<]*)/.exec(page)[1])

describe('--format html', () => {
  it.each([
    'run a.yaml',
    'solve a.yaml --cut-sets 2',
    'compare a.yaml --vary web.mttr=1h,2h',
    'compare a.yaml --vary web.mttr=1h..2h',
    'compare a.yaml --what-matters --points 20',
  ])('of %s has the data and exit code of JSON, and `nines report` draws both again', async command => {
    const { nines, files } = place()
    const json = await nines(`${command} --format json -o a.json`)
    expect(await nines(`${command} --format html --light -o a.html`)).toEqual({
      ...json,
      err: json.err.replace('a.json', 'a.html'),
    })
    expect(`${JSON.stringify(dataOf(files['a.html']), null, 2)}\n`).toBe(files['a.json'])
    for (const file of ['a.json', 'a.html'])
      expect(await nines(`report ${file} --light`)).toEqual({ code: 0, out: files['a.html'], err: '' })
    expect(files['a.html']).toContain('<svg role="img"')
    expect(files['a.html']).not.toContain('data-name="simulator"')
  })

  it('has its sections in order, and a table behind each chart', async () => {
    const { out } = await place().nines('run a.yaml --format html --light')
    expect([...out.matchAll(/<h2>(.*?)</g)].map(([, title]) => title)).toEqual([
      'What takes it down',
      'What to change',
      'The system',
      'More changes',
      'Month by month',
      'The worst outage',
      'How sure that is',
      'All figures',
      'Method',
    ])
    const charts = out.match(/<figure>.*?<\/figure>/g).filter(figure => figure.includes('<title>'))
    expect(charts).toHaveLength(1)
    for (const chart of charts)
      expect(chart.replace(/<\/?code>/g, '')).toMatch(/<figcaption>(.+?)<.*<title>\1<.*<table/)
    expect(out).toContain('>✗ Fail<')
  })

  it('shows no chart for a run without an outage', async () => {
    const { out } = await place({ 'b.yaml': server('', 'mtbf: 200y, mttr: 1h') }).nines(
      'run b.yaml --trials 1 --format html --light',
    )
    expect(out).toContain('<code>shop</code> had no outage.')
    expect(out).not.toContain('<div class="chart')
  })

  it('of a history names the operation that cannot be placed', async () => {
    const lines = [':write :value 1', ':read :value "<b>"'].flatMap(f =>
      ['invoke', 'ok'].map(type => `{:process 0 :type :${type} :f ${f}}`),
    )
    const { code, out } = await place({ 'h.edn': lines.join('\n') }).nines('check h.edn --format html')
    expect(code).toBe(1)
    expect(out).toMatch(/not linearizable.*cannot place.*read \S*&lt;b/s)
  })

  it('names a file that could not run', async () => {
    const { out, code } = await place({ 'b.yaml': 'version: 1\nnods: 1' }).nines(
      'run a.yaml b.yaml --format html --light',
    )
    expect(code).toBe(2)
    expect(out).toMatch(/<nav.*Error<\/span> b\.yaml/)
  })

  it('is refused for a terminal, and is needed for --light', async () => {
    const { nines } = place()
    expect(await nines('run a.yaml --format html', true)).toMatchObject({
      code: 2,
      out: '',
      err: expect.stringContaining('-o report.html'),
    })
    expect(await nines('run a.yaml --light')).toMatchObject({ code: 2, err: expect.stringContaining('--format html') })
  })

  costly('of a trace finds the worst outage by itself', async () => {
    const { nines } = place()
    const { trial } = JSON.parse((await nines('run store.yaml --format json')).out).worstOutage
    const found = await nines('trace store.yaml --format svg')
    expect(found.out).toContain(`in trial ${trial}<`)
    expect(found).toEqual(await nines(`trace store.yaml --format svg --trial ${trial}`))
  })
})

describe('nines report', () => {
  it.each([
    ['', 'it is empty'],
    ['{\n "format": "nines.run/1" "a"', 'line 2, column 26'],
    ['[]', 'no result'],
    ['<html></html>', 'no result'],
    ['null', 'no format'],
    [server(), 'it is a scenario'],
    ['{"format": "nines.run/2"}', 'its format is nines.run/2'],
    ['{"format": "nines.run/1"}', 'the field version'],
    ['{"format": "nines.compare/1"}', 'missing or wrong'],
  ])('refuses %j', async (text, why) => {
    expect(await place({ x: text }).nines('report x')).toEqual({ code: 2, out: '', err: expect.stringContaining(why) })
  })

  it.each([
    [{ version: '0.4.0' }, 'nines 0.4.0 wrote'],
    [{ text: server() }, 'has changed'],
  ])('does not simulate again after %j', async (change, why) => {
    const result = JSON.parse((await place().nines('run a.yaml --format json')).out)
    const { out, err } = await place({ x: JSON.stringify({ ...result, ...change }) }).nines('report x')
    expect(err).toContain(why)
    expect(out).toMatch(/<td[^>]*>web crashes/)
    expect(out).not.toContain('data-name="simulator"')
  })

  costly('draws the results of version 0.1.0', async () => {
    const files = readdirSync(join(home, 'test/released'), { recursive: true }).filter(file => file.endsWith('.json'))
    const texts = files
      .map(file => readFileSync(join(home, 'test/released', file), 'utf8'))
      .filter(text => /^\{\s*"format": ?"nines.(run|solve|fault-tree)/.test(text))
    expect(texts.length).toBeGreaterThan(2)
    for (const x of texts)
      expect(await place({ x }).nines('report x')).toMatchObject({ code: 0, out: expect.stringContaining('<h1>') })
  })
})

costly('the studio serves its page at a secret path and nothing else, until Ctrl-C', async () => {
  const child = spawn(process.execPath, [join(home, 'dist/cli/main.js'), 'studio'], { cwd: home })
  onTestFinished(() => void child.kill())
  const url = `${await once(child.stdout, 'data')}`.trim()
  expect(url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/[\da-f]{32}$/)
  const status = async options =>
    (await once(request(url, { agent: false, ...options }).end(), 'response'))[0].resume().statusCode
  const secret = new URL(url).pathname
  const { examples } = JSON.parse(/data-name="studio">([^<]*)/.exec(await (await fetch(url)).text())[1])
  expect(examples.map(({ scenario }) => scenario.file)).toEqual(expect.arrayContaining([...exampleNames]))
  for (const path of ['/', '/package.json', `${secret}/../package.json`, `/${'0'.repeat(32)}`])
    expect(await status({ path })).toBe(404)
  expect(await status({ headers: { host: 'example.test' } })).toBe(403)
  expect(await status({ method: 'POST' })).toBe(405)
  expect(await status({ path: `${secret}/file` })).toBe(404)
  child.kill('SIGINT')
  expect(await once(child, 'exit')).toEqual([0, null])
  await expect(status({})).rejects.toThrow('ECONNREFUSED')
})

costly.each([
  ['package.json', true],
  ['scenarios/web-shop.yaml', false],
])('the page of the studio for %s may reach its file: %s', async (file, isSaved) => {
  const child = spawn(process.execPath, [join(home, 'dist/cli/main.js'), 'studio', file], { cwd: home })
  onTestFinished(() => void child.kill())
  const url = `${await once(child.stdout, 'data')}`.trim()
  const [policy] = /default-src[^"]*/.exec(await (await fetch(url)).text())
  expect([policy.includes("connect-src 'self'"), (await fetch(`${url}/file`)).ok]).toEqual([isSaved, isSaved])
})

it('the studio has only what a report has of the files that a scenario from standard input names', async () => {
  const cwd = join(home, 'test/released/2.0.0/scenarios')
  const child = spawn(process.execPath, [join(home, 'dist/cli/main.js'), 'studio', '-'], { cwd })
  onTestFinished(() => void child.kill())
  child.stdin.end('extends: paged.yaml\n')
  const url = `${await once(child.stdout, 'data')}`.trim()
  const { named } = JSON.parse(/data-name="studio">([^<]*)/.exec(await (await fetch(url)).text())[1])
  expect(named.files.map(({ path }) => path)).toEqual(['values.yaml'])
  expect(JSON.stringify(named)).not.toContain('private')
})
