import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, onTestFinished } from 'vitest'

const root = join(import.meta.dirname, '../../../..')
const main = join(root, 'dist/cli/main.js')

/** The path of a program. A missing one is announced, because tests are skipped for it. */
export function installed(name: string) {
  const path = (process.env.PATH ?? '')
    .split(delimiter)
    .map(folder => join(folder, name))
    .find(existsSync)
  if (path === undefined) process.stderr.write(`${name} is not installed, so the tests that need it are skipped\n`)
  return path
}

export const chromiumPath = installed('chromium')
export const firefoxPath = installed('firefox-esr')

/** The browsers, each with whether it is missing. */
export const BROWSERS = [
  ['Chromium', chromiumPath === undefined],
  ['Firefox', firefoxPath === undefined],
]

/** Playwright sets the colour scheme of every page, by a command that Debian's Firefox does not know yet. */
function skipColourScheme(browser): void {
  const session = browser._connection.toImpl(browser)._browserSession
  const send = session.send.bind(session)
  session.send = (command, options) => (command === 'emulation.setMediaFeaturesOverride' ? {} : send(command, options))
}

/** A browser and a folder for a suite. A console message, an error or a request for another address fails its test. */
export function browsing(kind = 'Chromium') {
  let browser: Browser
  let folder = ''
  let server: ChildProcess
  const noise: string[] = []
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'nines-pages-'))
    const { chromium, firefox } = await import('playwright-core')
    browser = await (kind === 'Firefox'
      ? firefox.launch({ executablePath: firefoxPath, channel: 'moz-firefox' })
      : chromium.launch({ executablePath: chromiumPath }))
    if (kind === 'Firefox') skipColourScheme(browser)
  })
  afterEach(async () => {
    for (const context of browser.contexts()) await context.close()
    expect(noise.splice(0)).toEqual([])
  })
  afterAll(async () => {
    await browser.close()
    rmSync(folder, { recursive: true, force: true })
  })
  return {
    noise,
    path: (name: string) => join(folder, name),
    nines: (line: string) =>
      spawnSync(process.execPath, [main, ...line.split(' ')], { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 27 }),
    server: () => server,
    async studio(...file: string[]) {
      const child = spawn(process.execPath, [main, 'studio', ...file], { cwd: folder })
      server = child
      onTestFinished(() => void child.kill('SIGKILL'))
      return `${await once(child.stdout, 'data')}`.trim()
    },
    async open(name: string, options: BrowserContextOptions = {}) {
      const url = name.startsWith('http') ? name : new URL(name, pathToFileURL(`${folder}/`)).href
      const page = await browser.newPage({
        viewport: { width: 1200, height: 900 },
        ...options,
      })
      page.on('console', message => noise.push(message.text()))
      page.on('pageerror', error => noise.push(`${error.stack}`))
      page.on(
        'request',
        request =>
          [url.split('#')[0], `${url}/file`].includes(request.url().split('#')[0]) ||
          request.url().startsWith('blob:') ||
          noise.push(request.url()),
      )
      await page.addInitScript(() =>
        addEventListener('securitypolicyviolation', event => console.error(`blocked ${event.violatedDirective}`)),
      )
      await page.goto(url)
      if (options.javaScriptEnabled !== false) await drawn(page)
      return page
    },
  }
}

/** Waits until the viewers have drawn the input so far. */
export const drawn = (page: Page) =>
  page.evaluate(async () => {
    for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame)
  })

export const named = (page: Page, name: string) => page.locator(`[data-name="${name}"]`).first()

export async function textOf(page: Page, name: string) {
  await drawn(page)
  return named(page, name).innerText()
}

export async function downloaded(page: Page, button: string) {
  await unfold(page)
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: button }).click(),
  ])
  return readFileSync(await download.path(), 'utf8')
}

export const unfold = (page: Page) =>
  page.evaluate(() => {
    for (const details of document.querySelectorAll('details')) details.open = true
  })

/** The findings of axe-core with all its default rules. */
export async function barriersIn(page: Page) {
  await drawn(page)
  await page.evaluate(readFileSync(join(root, 'node_modules/axe-core/axe.min.js'), 'utf8'))
  const { violations } = await page.evaluate('axe.run({ resultTypes: ["violations"] })')
  return violations.map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 150)} ${nodes[0].failureSummary}`)
}

/** What is wider than the screen, and labels of charts that leave their chart or cover each other. */
export async function layoutFaults(page: Page) {
  await drawn(page)
  return page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement
    const faults = scrollWidth > clientWidth ? [`the page is ${scrollWidth} wide`] : []
    for (const chart of document.querySelectorAll('.chart')) {
      const boxes = [...chart.querySelectorAll('text')].map(text => [text.textContent, text.getBoundingClientRect()])
      const { left, right } = chart.getBoundingClientRect()
      for (const [i, [one, a]] of boxes.entries()) {
        // A label at the end of an axis may reach into the margin of the page.
        if (a.width > 0 && (a.left < Math.max(0, left - 10) || a.right > right + 10)) faults.push(`${one} is cut off`)
        for (const [other, b] of boxes.slice(0, i))
          if (a.left < b.right && b.left < a.right && Math.abs(a.top - b.top) < 10)
            faults.push(`${one} covers ${other}`)
      }
    }
    return faults
  })
}

export const click = (page: Page, name) => page.getByRole('button', { name }).first().click()

/** Replaces the whole text of the editor. */
export async function typeText(page: Page, text: string) {
  await page.locator('.cm-content').press('Control+a')
  await page.keyboard.insertText(text)
}

/** Whether the browser would ask before it leaves the page. */
export const asksBeforeLeaving = (page: Page) =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))
