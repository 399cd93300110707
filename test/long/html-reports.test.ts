import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  barriersIn,
  browsing,
  chromiumPath,
  downloaded,
  firefoxPath,
  installed,
  layoutFaults,
  named,
  textOf,
  unfold,
} from '../app/studio/support/browser.js'
import { WATCHED } from '../app/studio/support/watched.js'
import { costly, everyNth } from '../support/costly.js'
import { exampleText } from '../support/pinned.js'
import { ROOT } from '../support/sources.js'
import { resultFileOf, usualExamples } from './support/examples.js'

const node = (...args: string[]) =>
  execFileSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8', maxBuffer: 2 ** 26 })
const drawn = [...new Set(['web-shop', 'mutants', ...usualExamples().map(({ name }) => name)])]
const BARRIERS = everyNth(4, ['web-shop', 'raft-three-or-five', 'cheapest-way', 'mutants'])
/** Between them, these have Kubernetes, traffic, protocols, standbys, replication and repair crews. */
const SIMULATED = [
  ...['careful-rollout', 'web-shop', 'balancers', 'retry-storm', 'lock-service', 'zookeeper-sync-limit'],
  ...['active-standby', 'synchronous-or-not', 'cassandra-ring', 'one-technician-or-two', 'false-alarms'],
]

const costlyWith = program => (installed(program) ? costly : it.skip)

// `-u` writes them again.
costly.each(['web-shop', 'balancers'])('the committed page of %s is current', async name => {
  await expect(
    node(
      'dist/cli/main.js',
      /^variants:/m.test(exampleText(name)) ? 'compare' : 'run',
      name,
      '--format',
      'html',
      '--light',
    ),
  ).toMatchFileSnapshot(`../../reports/examples/${name}.html`)
})

describe.skipIf(chromiumPath === undefined)('in a browser', () => {
  const { open, nines, path } = browsing()
  /** Writes the report of an example, unless an earlier test has, and returns the name of the file. */
  function reportOf(name: string): string {
    const file = `${name}.html`
    if (existsSync(path(file))) return file
    if (name === 'mutants') nines(`check mutants --mutant raft-heartbeat-commit-unmatched --no-cost -o ${file}`)
    else expect(nines(`report ${resultFileOf(name)} -o ${file}`).stderr, name).not.toContain('no simulator')
    return file
  }

  costly.each(drawn)('the report of %s opens in silence, and fits a phone', async name => {
    const page = await open(reportOf(name), { viewport: { width: 360, height: 740 } })
    await unfold(page)
    expect(await layoutFaults(page)).toEqual([])
    expect(await page.locator('main').innerText()).not.toMatch(/undefined|NaN|Infinity|\[object/)
    expect(await page.locator('.stage svg[role=img]').count()).toBe(await page.locator('.timeline').count())
  })

  it.each(everyNth(SIMULATED.length, SIMULATED))('a trial of %s has the bytes that it has in Node', async name => {
    const { stdout } = nines(`run ${name} --trials 1 --format json`)
    writeFileSync(path('one.json'), stdout)
    nines('report one.json -o one.html')
    const page = await open('one.html')
    await page.getByText('Edit the scenario').click()
    await page.getByText('Done in').waitFor({ timeout: 120_000 })
    await unfold(page)
    expect(await downloaded(page, 'Save the result')).toBe(stdout)
  })

  costly.each(BARRIERS)('%s has no barriers, light or dark', async name => {
    const page = await open(reportOf(name))
    await unfold(page)
    for (const colorScheme of ['light', 'dark']) {
      await page.emulateMedia({ colorScheme })
      expect(await barriersIn(page)).toEqual([])
    }
  })

  costly('a changed report fails its proof', async () => {
    writeFileSync(
      path('changed.html'),
      readFileSync(path(reportOf('web-shop')), 'utf8').replaceAll('boot: 90s', 'boot: 91s'),
    )
    await (await open('changed.html')).getByText('but the report has').waitFor({ state: 'attached' })
  })

  costly('100,000 events can be scrubbed, zoomed, searched and clicked', async () => {
    writeFileSync(path('store.yaml'), WATCHED.replace('horizon: 10m', 'horizon: 1h'))
    nines('trace store.yaml --from 0s --to 11m --format html -o long.html')
    const page = await open('long.html')
    const step = async () =>
      (await textOf(page, 'clock')) && Number(await named(page, 'stage').getAttribute('aria-valuenow'))
    const drag = async (name: string, from: number, to: number) => {
      const { x, y, width } = await named(page, name).boundingBox()
      await page.mouse.move(x + from * width, y + 30)
      await page.mouse.down()
      await page.mouse.move(x + to * width, y + 30, { steps: 10 })
      await page.mouse.up()
    }
    await drag('stage', 0.2, 0.99)
    expect(await step()).toBeGreaterThan(100_000)
    expect(await page.getByRole('option', { selected: true, name: /db-/ }).getAttribute('aria-posinset')).toBe(
      `${await step()}`,
    )
    expect(await page.locator('.viewer *').count()).toBeLessThan(1000)
    await drag('near', 0.5, 0.55)
    expect(await textOf(page, 'clock')).toMatch(/· 3\d\.?\d?s in view/)

    await named(page, 'search').fill('fault hiccup begins')
    expect(await textOf(page, 'found')).toMatch(/^1 of 1\d\d,\d{3}$/)
    await page.getByRole('option', { name: 'fault hiccup begins' }).click()
    expect(await textOf(page, 'members')).toContain('paused')
    for (let i = 0; i < 16; i++) await named(page, 'stage').press('+')
    expect(await textOf(page, 'clock')).toBe('at +3m · 4us in view')
    const ring = await named(page, 'cursor').locator('circle[r="9"]').boundingBox()
    await drag('stage', 0.2, 0.1)
    expect(await textOf(page, 'why')).not.toContain('hiccup')
    await page.mouse.click(ring.x + ring.width / 2, ring.y + ring.height / 2)
    expect(await textOf(page, 'why')).toMatch(/^fault hiccup begins\s+The scenario causes/)

    await drag('far', 0.8, 0.81)
    expect(await named(page, 'picture').textContent()).toContain('messages not recorded')
    const command = await named(page, 'command').textContent()
    await page.getByText('Record all messages').click()
    await expect.poll(() => textOf(page, 'holds'), { timeout: 30_000 }).toMatch(/messages from \+4\dm/)
    const [count] = /holds [\d,]+ events/.exec(await textOf(page, 'holds'))
    nines(command.replace('nines ', ''))
    expect(readFileSync(path('timeline.html'), 'utf8')).toContain(count)
  })

  costly('the first screen has the verdict, the picture, the causes and the best change', async () => {
    nines('init shop.yaml')
    nines('run shop.yaml -o shop.html')
    expect(readFileSync(path('shop.html')).length).toBeLessThan(3e6)
    const page = await open('shop.html', { viewport: { width: 1280, height: 800 } })
    for (const part of [
      'h1 .badge',
      '.tiles',
      '.cause-bar',
      '.system-picture',
      'text=db-1 crashes',
      'text=Automate the failover',
    ]) {
      const { y, height } = await page.locator(part).first().boundingBox()
      expect(y + height, part).toBeLessThan(800)
    }
  })

  costlyWith('pdftotext')('a PDF is one sheet, and has what the reader has unfolded', async () => {
    nines('run raft-three-or-five -o raft.html')
    const page = await open('raft.html', { colorScheme: 'dark' })
    const printed = async () => {
      await page.pdf({ path: path('a.pdf'), format: 'A4' })
      return execFileSync('pdftotext', ['-layout', path('a.pdf'), '-'], { encoding: 'utf8' })
    }
    const sheet = await printed()
    expect(sheet.split('\f')).toHaveLength(2)
    expect(sheet).toContain('What takes it down')
    await unfold(page)
    const whole = await printed()
    for (const words of ['candidate · term', 'Split vote', 'MTTF', 'nines run']) expect(whole).toContain(words)
    expect(whole).not.toMatch(/Step back|Replay the same|Edit the scenario/)
  })
})

describe.skipIf(firefoxPath === undefined)('in Firefox', () => {
  const { open, nines } = browsing('Firefox')

  costly('a report draws its timeline and gets the same fingerprint', async () => {
    nines('run web-shop --trials 20 -o shop.html')
    const page = await open('shop.html')
    await unfold(page)
    await page.locator('.stage svg').first().waitFor()
    await page.getByText('got the same fingerprint').waitFor()
  })
})
