import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { barriersIn, browsing, chromiumPath, drawn, layoutFaults, unfold } from '../app/studio/support/browser.js'
import { WATCHED } from '../app/studio/support/watched.js'
import { company } from '../support/company.js'
import { costly } from '../support/costly.js'

const SHOP = `version: 1
name: Shop
horizon: 1h
trials: 1
zones: { a: {}, b: {} }
nodes: { web: { count: 20, spread: zones }, cache: { in: a } }
services: { sessions: { on: cache }, shop: { on: web, needs: 5, depends-on: [sessions] } }
faults:
  early: { at: 5m, for: 40m, crash: web-2 }
  blackout: { at: 10m, for: 5m, power: a }
expect: [availability(shop) >= 99%]
`

describe.skipIf(chromiumPath === undefined)('the picture of the system in Chromium', () => {
  const { open, nines, path } = browsing()
  const stateOf = async page => {
    await drawn(page)
    return page.locator('.system-state').first().locator('.tag').allTextContents()
  }

  costly('follows the cursor of a timeline', async () => {
    writeFileSync(path('shop.yaml'), SHOP)
    expect(nines('trace shop.yaml --light -o shop.html').status).toBe(0)
    const page = await open('shop.html')
    // The zone, its nodes, the cache and both services; and one node of the other zone.
    expect(await stateOf(page)).toEqual(['down', '10 of 10 down', '1 of 10 down', 'down', 'down', 'down'])
    await page.getByRole('button', { name: 'shop is available' }).click()
    expect(await stateOf(page)).toEqual(['1 of 10 down'])
  })

  costly('shows who leads', async () => {
    writeFileSync(path('store.yaml'), WATCHED)
    nines('run store.yaml --light -o store.html')
    const page = await open('store.html')
    await unfold(page)
    await page.getByRole('button', { name: 'store is available' }).first().click()
    expect((await stateOf(page)).sort()).toEqual(['down', '★ leader'])
  })

  it('keeps its text inside its boxes, and legible on a phone', async () => {
    nines('solve web-shop --light -o solved.html')
    const page = await open('solved.html', { viewport: { width: 375, height: 740 } })
    expect(await layoutFaults(page)).toEqual([])
    const { outside, heights } = await page.locator('.system-picture:visible').evaluate(picture => {
      const texts = [...picture.querySelectorAll('g:has(> title) text')]
      const rightOf = element => element.getBoundingClientRect().right
      return {
        outside: texts.filter(text => rightOf(text) > rightOf(text.parentNode.querySelector('rect'))).length,
        heights: texts.map(text => text.getBoundingClientRect().height),
      }
    })
    expect([outside, heights.length > 15, Math.min(...heights) >= 9]).toEqual([0, true, true])
  })

  costly('is an outline for a large system, with a table that can be sorted and searched', async () => {
    writeFileSync(path('company.yaml'), company(40))
    nines('solve company.yaml --light -o company.html')
    const plain = await open('company.html', { viewport: { width: 1280, height: 800 }, javaScriptEnabled: false })
    const { y, height } = await plain.locator('.outline').boundingBox()
    expect(y + height).toBeLessThan(800)
    await plain.getByText('more services').click()
    expect(await plain.locator('.outline .box:visible').count()).toBeGreaterThan(40)

    const page = await open('company.html', { viewport: { width: 375, height: 740 } })
    await unfold(page)
    expect([await layoutFaults(page), await barriersIn(page)]).toEqual([[], []])
    const names = () => page.locator('.sortable tbody tr:visible code').allTextContents()
    await page.getByRole('button', { name: 'availability' }).click()
    expect((await names())[0]).toBe('s0')
    await page.getByRole('button', { name: 'service' }).click()
    await page.getByRole('button', { name: 'service' }).click()
    await page.getByRole('searchbox').fill('S2')
    expect(await names()).toEqual(['s29', 's28', 's27', 's26', 's25', 's24', 's23', 's22', 's21', 's20', 's2'])
  })

  costly('is drawn for a stored result of another version', () => {
    const result = JSON.parse(nines('run web-shop --trials 2 --format json').stdout)
    writeFileSync(path('old.json'), JSON.stringify({ ...result, version: '0.7.0' }))
    expect(nines('report old.json -o old.html').stderr).toContain('nines 0.7.0 wrote the result')
    expect(readFileSync(path('old.html'), 'utf8')).toContain('<figure class="system">')
  })
})
