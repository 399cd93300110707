import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect } from 'vitest'
import {
  BROWSERS,
  barriersIn,
  browsing,
  chromiumPath,
  click,
  named,
  textOf,
  unfold,
} from '../app/studio/support/browser.js'
import { WATCHED } from '../app/studio/support/watched.js'
import { costly } from '../support/costly.js'
import { pinnedText } from '../support/pinned.js'

describe.skipIf(chromiumPath === undefined)('in a browser', () => {
  const { open, nines, path } = browsing()

  costly(
    'a link draws one of the longest outages, and the address keeps its view',
    async () => {
      nines('run web-shop --trials 20 -o links.html')
      const page = await open('links.html')
      await unfold(page)
      const link = page.getByRole('link', { name: /^trial \d+, after/ }).nth(2)
      const name = `in ${(await link.innerText()).split(',')[0]}`
      await link.click()
      const outage = page.locator('.further-outage:visible')
      expect(await outage.locator('h3').innerText()).toContain(name)
      await outage.getByRole('button', { name: 'Zoom in' }).click({ timeout: 60_000 })
      await outage.getByRole('button', { name: 'Step', exact: true }).click()
      await expect.poll(() => page.url()).toContain('&from=')
      await page.waitForTimeout(600)
      const clock = () => outage.locator('[data-name=clock]').innerText()
      const before = await clock()
      await page.reload()
      await expect.poll(clock, { timeout: 60_000 }).toBe(before)

      nines('run web-shop --trials 20 --light -o links.html')
      await page.goto(page.url().split('&')[0])
      await page.reload()
      expect(nines((await outage.locator('pre').innerText()).replace('nines ', '')).status).toBe(0)
      expect(readFileSync(path('outage.html'), 'utf8')).toContain(name)
    },
    180_000,
  )

  costly(
    'a switch shows routine messages, and the address keeps it',
    async () => {
      writeFileSync(path('sentinel.yaml'), pinnedText('sentinel-stale-replica'))
      nines('trace sentinel.yaml --trial 1 --light -o sentinel.html')
      const page = await open('sentinel.html')
      const [, all] = /^\d+ of (\d+)$/.exec(await textOf(page, 'found'))
      await page.getByLabel('Show routine messages').check()
      await expect.poll(() => page.url(), { timeout: 10_000 }).toMatch(/#timeline&.*&routine$/)
      await page.reload()
      expect([await named(page, 'routine').isChecked(), await textOf(page, 'found')]).toEqual([true, all])
      expect(await barriersIn(page)).toEqual([])
    },
    60_000,
  )
})

for (const [kind, isMissing] of BROWSERS) {
  describe.skipIf(isMissing)(`the address of a timeline in ${kind}`, () => {
    const { open, nines, path } = browsing(kind)

    costly(
      'opens the event on the screen, after every way of moving',
      async () => {
        writeFileSync(path('store.yaml'), WATCHED)
        nines('trace store.yaml --trial 1 -o e.html')
        const page = await open('e.html')
        const screenOf = async one =>
          `${await textOf(one, 'clock')} ${await textOf(one, 'found')} ${await textOf(one, 'why')}`
        const expectShared = async () => {
          await page.waitForTimeout(500)
          const other = await open(`e.html${await page.evaluate(() => location.hash)}`)
          await expect.poll(() => screenOf(other), { timeout: 20_000 }).toBe(await screenOf(page))
          await other.close()
        }
        const chosen = named(page, 'chapters').locator('[aria-pressed=true]')
        await named(page, 'chapters').getByRole('button').first().click()
        await expectShared()
        expect(await chosen.count()).toBe(1)
        await click(page, 'Zoom out')
        await named(page, 'speed').selectOption('fast')
        await click(page, 'Play')
        await page.getByRole('button', { name: 'Pause' }).waitFor()
        await page.getByRole('button', { name: 'Play', exact: true }).waitFor()
        await expectShared()
        expect(await chosen.count()).toBe(0)
        const before = await textOf(page, 'found')
        await click(page, 'Record all messages')
        await expect.poll(() => textOf(page, 'found'), { timeout: 20_000 }).not.toBe(before)
        for (let i = 0; i < 3; i++) await click(page, /^Step$/)
        await expectShared()
        await named(page, 'value').fill('2s..3s')
        await click(page, 'Replay the same faults')
        await named(page, 'replay').getByText('does not keep this view').first().waitFor()
      },
      120_000,
    )
  })
}
