import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { unzipSync } from 'fflate'
import { describe, expect, vi } from 'vitest'
import { templateFor } from '../../src/app/cli/commands/init-template.js'
import {
  asksBeforeLeaving,
  BROWSERS,
  browsing,
  chromiumPath,
  click,
  named,
  textOf,
  typeText,
} from '../app/studio/support/browser.js'
import { costly } from '../support/costly.js'

const SHOP = templateFor('shop.yaml')
const AUTOMATE = /^Apply: Automate the failover/
const done = page => page.getByText('Done in').waitFor()

async function download(page) {
  const [file] = await Promise.all([page.waitForEvent('download'), click(page, /^Download scenario/)])
  return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) }
}

describe.skipIf(chromiumPath === undefined)('the editor in Chromium', () => {
  const { open, nines, path, studio } = browsing()

  costly('applies advice to a file that extends another, and says how to name a further file', async () => {
    writeFileSync(path('base.yaml'), SHOP)
    writeFileSync(path('other.yaml'), SHOP)
    writeFileSync(path('own.yaml'), 'extends: base.yaml # ours\n')
    const page = await open(await studio('own.yaml'), { viewport: { width: 1280, height: 800 } })
    const apply = page.getByRole('button', { name: AUTOMATE }).first()
    await done(page)
    expect((await apply.boundingBox()).y).toBeLessThan(770)
    await apply.click()
    await named(page, 'change').getByText('target met').waitFor()
    await page.keyboard.press('Control+s')
    await page.getByText('Same as on disk').waitFor()
    expect(readFileSync(path('own.yaml'), 'utf8')).toBe(
      'extends: base.yaml # ours\nservices: { orders: { standby: { manual: null } } }\n',
    )
    await typeText(page, 'extends: other.yaml\n')
    await page.getByText(/save it, so that this one/).waitFor()
    await page.keyboard.press('Control+s')
    await page.getByRole('button', { name: AUTOMATE, disabled: false }).first().waitFor()
  })

  costly('applies no advice of an earlier result, and goes back to the report', async () => {
    writeFileSync(path('shop.yaml'), SHOP.replace('manual: 45m', 'manual: 45m # agreed with the team'))
    nines('run shop.yaml -o shop.html')
    const page = await open('shop.html')
    await click(page, 'Edit the scenario')
    await done(page)
    await named(page, 'live').uncheck()
    await typeText(page, SHOP.replace('mtbf: 45d', 'mtbf: 365d'))
    expect(await page.getByRole('button', { name: /^Apply:/, disabled: false }).count()).toBe(0)
    await page.goBack()
    await click(page, AUTOMATE)
    await page.locator('.cm-line', { hasText: /^ +# agreed with the team/ }).waitFor()
    expect(await named(page, 'scenario').locator('option').allInnerTexts()).toEqual(['shop.yaml •', 'shop.yaml (2) •'])
    const { name, bytes } = await download(page)
    expect([name, `${bytes}`]).toEqual(['shop-edited.yaml', SHOP.replace('manual: 45m', '# agreed with the team')])
  })

  costly('gives a variant another name, and commands for the edited file', async () => {
    writeFileSync(path('two.yaml'), `${SHOP}variants: { slow: { db.mttr: 8h } }\n`)
    nines('run two.yaml --variant slow -o two.html')
    const page = await open('two.html')
    await click(page, AUTOMATE)
    await page
      .locator('.results pre', { hasText: /^nines run two-slow-edited.yaml --seed/ })
      .waitFor({ state: 'attached' })
    const { name, bytes } = await download(page)
    writeFileSync(path(name), bytes)
    expect([name, nines(`run ${name}`).status]).toEqual(['two-slow-edited.yaml', 0])
  })

  costly.each(['lanl-cluster', 'which-alert-pages'])('offers %s with the files that it needs', async example => {
    const page = await open(await studio(example))
    const { name, bytes } = await download(page)
    for (const [file, content] of Object.entries(unzipSync(bytes))) {
      mkdirSync(dirname(path(file)), { recursive: true })
      writeFileSync(path(file), content)
    }
    expect([name, nines(`print ${example}/${example}.yaml`).status]).toEqual([`${example}.zip`, 0])
  })

  costly('keeps a new system as unsaved, with a spare node, and opens it once', async () => {
    const page = await open(await studio())
    await click(page, 'New system')
    expect(await asksBeforeLeaving(page)).toBe(false)
    const tier = page.getByRole('group', { name: 'Tier 1' })
    await tier.getByLabel('Nodes').fill('2')
    await page.getByLabel('Availability target').fill('4 nines')
    expect([await tier.getByLabel('Needed').inputValue(), await asksBeforeLeaving(page)]).toEqual(['1', true])
    await page.getByRole('button', { name: 'Run it in the editor' }).dblclick()
    await done(page)
    expect(await named(page, 'scenario').locator('option').allInnerTexts()).toEqual(['my-system.yaml •'])
    expect([await textOf(page, 'saved'), await asksBeforeLeaving(page)]).toEqual(['Unsaved edits', true])
    await download(page)
    expect(await asksBeforeLeaving(page)).toBe(false)

    await typeText(page, 'version: 1\nstart: ')
    await page.keyboard.type('steady', { delay: 50 })
    await page.waitForTimeout(500)
    await page.keyboard.press('Enter')
    expect(await page.locator('.cm-line').allInnerTexts()).toHaveLength(3)
  })
})

/** A module that lets the server write half of a text, and then do something else. */
const failingWrite = then => `const fs = require('node:fs'), { writeSync } = fs
fs.writeSync = (file, text, ...rest) => {
  if (!String(text).includes('# mine')) return writeSync(file, text, ...rest)
  writeSync(file, String(text).slice(0, 100))
  ${then}
}`

for (const [kind, isMissing] of BROWSERS) {
  describe.skipIf(isMissing)(`saving in ${kind}`, () => {
    const { open, path, studio, server, noise } = browsing(kind)
    async function edited(preload = '') {
      writeFileSync(path('shop.yaml'), SHOP)
      writeFileSync(path('preload.cjs'), preload)
      vi.stubEnv('NODE_OPTIONS', `--require ${JSON.stringify(path('preload.cjs'))}`)
      const address = await studio('shop.yaml').finally(() => vi.unstubAllEnvs())
      const page = await open(address)
      await named(page, 'live').uncheck()
      await page.locator('.cm-content').press('Control+End')
      await page.keyboard.type('# mine')
      return page
    }
    async function expectNothingLost(page, notice) {
      await named(page, 'disk').getByText(notice).waitFor()
      expect([await textOf(page, 'saved'), await asksBeforeLeaving(page)]).toEqual(['Unsaved edits', true])
      expect(readFileSync(path('shop.yaml'), 'utf8')).toBe(SHOP)
      await page.close()
      // A browser logs every request that fails.
      noise.length = 0
    }

    costly('keeps the file and the edits when the disk is full', async () => {
      const page = await edited(failingWrite("throw Object.assign(new Error('full'), { code: 'ENOSPC' })"))
      await click(page, /^Save$/)
      await expectNothingLost(page, /Not saved: .*(space|full)/)
      expect(readdirSync(path('')).filter(name => name.startsWith('shop.yaml'))).toEqual(['shop.yaml'])
    })

    costly('keeps both when the server ends in the middle of the write', async () => {
      const page = await edited(failingWrite("process.kill(process.pid, 'SIGKILL')"))
      await click(page, /^Save$/)
      await expectNothingLost(page, /does not answer/)
    })

    costly('says so until a save that a suspended server missed is repeated', async () => {
      const page = await edited()
      // The page would wait 15 s for each answer.
      await page.evaluate(() => {
        const { timeout } = AbortSignal
        AbortSignal.timeout = () => timeout.call(AbortSignal, 1000)
      })
      await page.waitForTimeout(1000)
      server().kill('SIGSTOP')
      await click(page, /^Save$/)
      await page.waitForTimeout(2500)
      await named(page, 'disk').getByText('does not answer').waitFor()
      server().kill('SIGCONT')
      await named(page, 'disk').getByText('does not answer').waitFor({ state: 'detached' })
      // The server may still find the request in its queue.
      const isSaved = () => readFileSync(path('shop.yaml'), 'utf8') === `${SHOP}# mine`
      await expect
        .poll(async () => isSaved() || (await textOf(page, 'disk')))
        .toSatisfy(one => one === true || /Save again/.test(one))
      await click(page, /^Save$/)
      await page.getByText('Same as on disk').waitFor()
      expect([isSaved(), await textOf(page, 'disk')]).toEqual([true, ''])
      noise.length = 0
    })
  })
}
