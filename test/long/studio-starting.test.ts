import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { describe, expect } from 'vitest'
import {
  barriersIn,
  browsing,
  chromiumPath,
  click,
  downloaded,
  layoutFaults,
  named,
} from '../app/studio/support/browser.js'
import { costly } from '../support/costly.js'
import { exampleNames } from '../support/pinned.js'

const lineWith = (page, text) => page.locator('.cm-line', { hasText: text })

describe.skipIf(chromiumPath === undefined)('a newcomer in Chromium', () => {
  const { open, nines, path, studio } = browsing()
  const contentOf = file => readFileSync(path(file), 'utf8')

  costly('applies the advice for the first scenario, sees the change, and undoes it', async () => {
    nines('init first.yaml')
    const written = contentOf('first.yaml')
    const page = await open(await studio('first.yaml'), { viewport: { width: 1440, height: 900 } })
    await click(page, /^Apply: Automate the failover/)
    await named(page, 'change')
      .getByText(/^99\.\d+% → 99\.9\d+%$/)
      .waitFor()
    expect(await named(page, 'change').innerText()).toContain('target met')
    expect(await barriersIn(page)).toEqual([])
    await page.keyboard.press('Control+s')
    await expect.poll(() => contentOf('first.yaml')).toBe(written.replace('      manual: 45m\n', ''))
    await page.keyboard.press('Control+z')
    await click(page, /^Save$/)
    await expect.poll(() => contentOf('first.yaml')).toBe(written)

    await page.locator('.cm-content').press('Control+End')
    const before = await named(page, 'editor').boundingBox()
    await page.keyboard.type('X: 1')
    await page.locator('.problem.error').waitFor()
    expect(await named(page, 'editor').boundingBox()).toEqual(before)
  })

  costly('sees the diagram while the first run goes on', async () => {
    const system =
      'nodes: { web: {} }\nservices: { shop: { on: web } }\nworkload: { users: { to: shop, arrivals: 50/s } }'
    writeFileSync(path('slow.yaml'), `version: 1\nname: Slow\nhorizon: 1h\ntrials: 1000\n${system}\n`)
    const page = await open(await studio('slow.yaml'))
    await named(page, 'output').locator('figure.system').waitFor()
    expect(await named(page, 'output').locator('article').count()).toBe(0)
    await click(page, 'Stop')
  })

  costly('edits in two places, and chooses where they conflict', async () => {
    const textWith = name =>
      `version: 1\nname: ${name}\nhorizon: 1y\ntrials: 5\nnodes: { web: { mtbf: 9d, mttr: 1h } }\nservices: { shop: { on: web } }\n`
    const saveByRenaming = name => {
      writeFileSync(path('two.new'), textWith(name))
      renameSync(path('two.new'), path('two.yaml'))
    }
    saveByRenaming('One')
    const page = await open(await studio('two.yaml'))
    saveByRenaming('Two')
    await page.getByRole('heading', { name: 'Two' }).waitFor()
    await page.keyboard.press('Control+End')
    await page.keyboard.type('# mine')
    saveByRenaming('Three')
    await page.getByText('has changed on disk').waitFor()
    expect(await barriersIn(page)).toEqual([])
    await click(page, 'Load the file')
    await lineWith(page, 'Three').waitFor()
    await page.keyboard.press('Control+z')
    await lineWith(page, '# mine').waitFor()
    rmSync(path('two.yaml'))
    await click(page, 'Write my text there')
    await page.getByText('Same as on disk').waitFor()
    expect(contentOf('two.yaml')).toBe(`${textWith('Two')}# mine`)

    await click(page, 'Examples')
    await click(page, /small shop/)
    // The map of this key begins with a comment.
    await page.locator('.cm-scroller').evaluate(scroller => scroller.scrollTo(0, scroller.scrollHeight))
    await page.locator('.cm-line .key', { hasText: 'depends-on' }).waitFor()
    const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Control+s')])
    expect([download.suggestedFilename(), contentOf('two.yaml')]).toEqual(['my-shop.yaml', `${textWith('Two')}# mine`])
  })

  costly('finds every shipped scenario in the gallery, and gets the answer of cheapest-way', async () => {
    const page = await open(await studio())
    await page.locator('.cards > li').last().locator('svg').waitFor()
    expect(await page.locator('.cards code').allInnerTexts()).toEqual(
      expect.arrayContaining(exampleNames.filter(name => name !== 'mutants')),
    )
    expect(await barriersIn(page)).toEqual([])
    await page.getByRole('searchbox').fill('CHEAPEST-way')
    expect(await page.locator('.cards code:visible').allInnerTexts()).toEqual(['cheapest-way'])
    await click(page, /cheapest way/)
    for (const flags of ['', ' --what-matters']) {
      if (flags !== '') await click(page, 'What matters')
      await page.getByText('Done in').waitFor()
      expect(await downloaded(page, 'Save the result')).toBe(nines(`compare cheapest-way${flags} --format json`).stdout)
    }
  })

  costly('uses the calculator and the form on a phone', async () => {
    const page = await open(await studio(), { viewport: { width: 375, height: 740 }, colorScheme: 'dark' })
    await click(page, 'Calculator')
    await page.getByRole('textbox').fill('99.99%')
    await page.getByText('4m 19s').waitFor()
    expect([await barriersIn(page), await layoutFaults(page)]).toEqual([[], []])
    await click(page, 'New system')
    await click(page, 'Add a tier')
    const needed = page.getByRole('group', { name: 'Tier 3' }).getByLabel('Needed')
    await needed.fill('2')
    await page.getByText('This must be 1.').waitFor()
    expect([await barriersIn(page), await layoutFaults(page)]).toEqual([[], []])
    await needed.fill('1')
    await needed.press('Enter')
    await page.getByText('Done in').waitFor()
    expect(await page.locator('.results figure.system').textContent()).toContain('cache')
    expect(await downloaded(page, 'Download scenario')).toContain('    depends-on: cache\n')
    expect(await layoutFaults(page)).toEqual([])
  })
})
