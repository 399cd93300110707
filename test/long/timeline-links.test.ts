import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect } from 'vitest'
import { barriersIn, browsing, chromiumPath, named, textOf, unfold } from '../app/studio/support/browser.js'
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
