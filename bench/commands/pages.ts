/** Reports and the simulator in Chromium, each in turns with its baseline: `npm run bench -- pages`. */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { chromium, type Page } from 'playwright-core'
import { machine, median } from '../support/machine.js'
import { markdownTable } from '../support/markdown-table.js'
import { writeMeasuredPage } from '../support/measured-page.js'

const ROUNDS = 3
const folder = mkdtempSync(join(tmpdir(), 'nines-bench-'))
const file = join(folder, 'page.html')
const browser = await chromium.launch({
  executablePath: execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim(),
})

/** Seconds of a whole process. */
function nines(line: string): number {
  // A command replaces no file of another kind, and text and HTML take turns here.
  rmSync(file, { force: true })
  const start = performance.now()
  const { status, stderr } = spawnSync(process.execPath, ['dist/cli/main.js', ...line.split(' '), '-o', file], {
    encoding: 'utf8',
  })
  if (status === 2 || status === 70) throw new Error(stderr)
  return (performance.now() - start) / 1000
}

/** The page, and the seconds from navigation until its timelines are drawn. */
async function open(): Promise<[Page, number]> {
  const page = await browser.newPage({ viewport: { width: 1200, height: 900 } })
  await page.goto(pathToFileURL(file).href)
  const drawn =
    '(async () => { for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame); return performance.now() / 1000 })()'
  return [page, await page.evaluate<number>(drawn)]
}

async function medians(round: () => Promise<number[]>): Promise<string[]> {
  const all: number[][] = []
  for (let i = 0; i < ROUNDS; i++) {
    all.push(await round())
    for (const context of browser.contexts()) await context.close()
  }
  return all[0].map((_, column) => median(all.map(row => row[column])).toFixed(2))
}

const reports = [['400 trials of', 'as text, s', 'more as HTML, s', 'opens in, s', 'MB']]
for (const name of ['web-shop', 'stateful-set-lost-node']) {
  const row = await medians(async () => {
    const [text, html] = ['text', 'html'].map(format => nines(`run ${name} --trials 400 --format ${format}`))
    return [text, html - text, (await open())[1], statSync(file).size / 1e6]
  })
  reports.push([name, ...row])
}

/** Frames a second while each frame gets a new position of the pointer. The button is held by the real mouse. */
async function frameRate(page: Page, part: string): Promise<number> {
  await page.hover(`[data-name=${part}]`, { position: { x: 80, y: 30 } })
  await page.mouse.down()
  const rate = await page.evaluate<number>(`(async () => {
    const start = performance.now()
    for (let i = 0; i < 120; i++) {
      document.querySelector('[data-name=${part}]').dispatchEvent(new PointerEvent('pointermove', { clientX: 180 + 8 * i }))
      await new Promise(requestAnimationFrame)
    }
    return 120_000 / (performance.now() - start)
  })()`)
  await page.mouse.up()
  return rate
}

nines('trace raft-three-or-five --from 0s --to 10m --format html')
const frames = await medians(async () => {
  const [page, seconds] = await open()
  const events = Number(await page.getAttribute('.stage', 'aria-valuemax'))
  return [events / 1000, seconds, await frameRate(page, 'stage'), await frameRate(page, 'near')]
})

const studies = [['run', 'Node, s', 'Chromium, s', 'share of the speed in Node']]
for (const study of ['raft-three-or-five --trials 80', 'balancers', 'web-shop --trials 5000']) {
  nines(`run ${study} --format html`)
  const row = await medians(async () => {
    const [page] = await open()
    await page.waitForTimeout(1000)
    const inPage = await page.evaluate<number>(`new Promise(resolve => {
      const [proof, start] = [document.querySelector('[data-name=proof]'), performance.now()]
      new MutationObserver(() => /^[✓✗]/.test(proof.textContent) && resolve(proof.textContent[0] === '✓' ? (performance.now() - start) / 1000 : NaN)).observe(proof, { childList: true })
      document.querySelector('[data-name=end]').lastChild.click()
    })`)
    await page.close()
    const start = performance.now()
    spawnSync(process.execPath, ['dist/cli/main.js', 'run', ...study.split(' '), '--workers', '1', '-q'])
    const inNode = (performance.now() - start) / 1000
    return [inNode, inPage, inNode / inPage]
  })
  studies.push([study, ...row])
}

const timeline = [['thousand events', 'opens in, s', 'scrubbing, frames a second', 'zooming, frames a second'], frames]
const text = `# Speed of web pages

Written by \`npm run bench -- pages\` on ${machine}, with Chromium ${browser.version()} and no graphics card. Figures are medians of ${ROUNDS} rounds by the clock.

## Reports

A page is open when its timelines are drawn.

${markdownTable(reports)}

## A long timeline

All events are in view at first, and each frame gets a new position of the pointer. The browser draws at most 60 frames a second.

${markdownTable(timeline)}

## The simulator

Both sides use one thread. They include the start of the process or the worker. The share is the median of the ratios of pairs. Chromium has a newer
version of V8 than this Node.

${markdownTable(studies)}
`
console.log(text)
writeMeasuredPage('page-speed', text)
await browser.close()
rmSync(folder, { recursive: true })
