import { readFileSync, writeFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import {
  barriersIn,
  browsing,
  chromiumPath,
  downloaded,
  layoutFaults,
  named,
  textOf,
  unfold,
} from '../app/studio/support/browser.js'
import { HOSTILE, MARKUP, WATCHED } from '../app/studio/support/watched.js'
import { costly } from '../support/costly.js'

describe.skipIf(chromiumPath === undefined)('in Chromium', () => {
  const { open, nines, path, studio, noise } = browsing()
  beforeAll(() => {
    writeFileSync(path('store.yaml'), WATCHED)
    expect(nines('run store.yaml --seed other --trials 11 --format html -o store.html').status).toBe(0)
  })

  costly('a report repeats its study, fits a phone and has no barriers', async () => {
    const page = await open('store.html', { viewport: { width: 360, height: 740 }, colorScheme: 'dark' })
    await unfold(page)
    await page.getByText('got the same fingerprint').waitFor()
    expect(await layoutFaults(page)).toEqual([])
    expect(await barriersIn(page)).toEqual([])
  })

  it('a report is readable without scripts', async () => {
    const page = await open('store.html', { javaScriptEnabled: false })
    for (const summary of await page.locator('summary:has(h2)').all()) await summary.click()
    expect(await page.getByRole('img', { name: /store is down for/ }).isVisible()).toBe(true)
    expect(await page.locator('main').innerText()).toMatch(
      /Pass.*against an SLO of 99%.*wins term.*nines trace store\.yaml.*nines run/s,
    )
    expect(await page.getByRole('button').count()).toBe(0)
  })

  costly('the keyboard alone steps, plays, searches, replays and edits', async () => {
    const page = await open('store.html')
    const { keyboard } = page
    const tabTo = async (selector: string, key = 'Tab') => {
      await page.waitForSelector(selector)
      for (let i = 0; i < 60; i++) {
        await keyboard.press(key)
        if (await page.evaluate(wanted => document.activeElement.matches(wanted), selector)) return
      }
      throw new Error(`${selector} cannot be reached`)
    }
    await tabTo('summary:has(+ * .stage), summary:has(~ * .stage)')
    await keyboard.press('Enter')
    await tabTo('.stage')
    expect(await textOf(page, 'why')).toMatch(/^store is not available.*is down \(loss\)/s)
    await keyboard.press('ArrowLeft')
    expect(await textOf(page, 'why')).toMatch(/^db-\d stops/)
    await keyboard.press('Space')
    await page.getByText(/^at \+/).waitFor()
    await keyboard.press('Space')
    expect(await textOf(page, 'play')).toBe('Play')
    await tabTo('[type=search]')
    await keyboard.type('Serving\n')
    expect(await textOf(page, 'members')).toContain('★ leader')
    await tabTo('[data-name=value]')
    await keyboard.type('300ms..600ms\n')
    await page
      .locator('summary', { hasText: /With election-timeout 300ms..600ms: down for \d+ms instead of [\d.]+s/ })
      .waitFor()
    await tabTo('header button', 'Shift+Tab')
    await keyboard.press('Enter')
    await page.getByText('Done in').waitFor()
    await tabTo('.results')
    expect(await downloaded(page, 'Save the result')).toBe(
      nines('run store.yaml --seed other --trials 11 --format json').stdout,
    )
    const [download] = await Promise.all([page.waitForEvent('download'), keyboard.press('Control+s')])
    expect(readFileSync(await download.path(), 'utf8')).toBe(WATCHED)
  })

  costly('markup in a scenario stays text, and the policy blocks a script that is added', async () => {
    writeFileSync(path('hostile.yaml'), HOSTILE)
    nines('run hostile.yaml --format html -o hostile.html')
    const page = await open('hostile.html')
    expect([await page.title(), await page.locator('h1').innerText()]).toEqual([MARKUP, MARKUP])
    await page.getByText('got the same fingerprint').waitFor({ state: 'attached' })
    expect([await page.locator('img').count(), noise]).toEqual([0, []])
    await page.evaluate(() =>
      document.body.append(Object.assign(document.createElement('script'), { text: 'document.title = 1' })),
    )
    await expect.poll(() => noise.join()).toContain('blocked script-src')
    expect(await page.title()).toBe(MARKUP)
    noise.length = 0
  })

  costly('the studio shows an error as the command line does, and then gives its results', async () => {
    const text = 'extends: base.yaml\nnodes:\n  web:\n    mtbff: 30d\n    mttr: { empirical: { csv: times.csv } }\n'
    writeFileSync(
      path('base.yaml'),
      'version: 1\nname: Shop\nhorizon: 1y\ntrials: 20\nservices: { shop: { on: web } }\n',
    )
    writeFileSync(path('times.csv'), 'repair\n10m\n1h\n25m\n')
    writeFileSync(path('shop.yaml'), text.replaceAll('\n', '\r\n'))
    const page = await open(await studio('shop.yaml'))
    const printed = await page.locator('.problem pre').first().innerText()
    expect(printed).toContain('mtbff')
    expect(nines('run shop.yaml').stderr).toContain(printed)
    expect(await page.locator('.cm-lintRange-error').innerText()).toBe('mtbff')
    await page.getByText('Apply the suggestion').click()
    await page.keyboard.press('Control+End')
    await page.keyboard.type('    agi')
    await page.getByRole('option', { name: 'aging' }).click()
    await page.keyboard.type('always')
    await page.getByText('Done in').waitFor()
    await page.locator('.cm-line span', { hasText: 'mtbf' }).hover()
    expect(await page.locator('.meaning').innerText()).toContain('mean up time')
    await page.keyboard.press('Control+s')
    await page.getByText('Same as on disk').waitFor()
    expect(readFileSync(path('shop.yaml'), 'utf8')).toBe(
      `${text.replace('mtbff', 'mtbf')}    aging: always`.replaceAll('\n', '\r\n'),
    )
    for (const [mode, command] of Object.entries({
      run: 'run',
      solve: 'solve',
      compare: 'compare --vary nodes.web.count=1,2',
    })) {
      await named(page, mode).click()
      await page.getByText('Done in').waitFor()
      expect(await downloaded(page, 'Save the result')).toBe(nines(`${command} shop.yaml --format json`).stdout)
    }
    expect(await barriersIn(page)).toEqual([])
    await page.locator('.cm-content').press('Control+a')
    await page.keyboard.type(' x')
    await page.setViewportSize({ width: 360, height: 740 })
    expect(await layoutFaults(page)).toEqual([])
  })
})
