import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { describe, expect } from 'vitest'
import { templateFor } from '../../src/app/cli/commands/init-template.js'
import { browsing, chromiumPath, click, named, textOf, typeText, unfold } from '../app/studio/support/browser.js'
import { costly } from '../support/costly.js'

const WEB = `version: 1
name: One slow server
horizon: 1m
trials: 4
nodes: { fast: { count: 3 }, slow: { speed: 0.33 } }
services: { web: { on: [fast, slow] } }
workload:
  users: { to: web, arrivals: { poisson: 100/s }, service: { exponential: 10ms }, timeout: 5s }
`

/** Forty services in a chain, of which two miss their targets. */
const tiers = Array.from({ length: 40 }, (_, i) => `tier${String.fromCharCode(97 + (i % 26), 97 + Math.floor(i / 26))}`)
const MANY = `version: 1
name: Many
horizon: 1y
trials: 20
nodes: { ${tiers.map((id, i) => `${id}: { mtbf: ${30 + i}d, mttr: 1h }`)} }
services: { ${tiers.map((id, i) => `${id}: { on: ${id}, ${i < 39 ? `depends-on: ${tiers[i + 1]}` : ''} }`)} }
expect: ['availability(${tiers[0]}) >= 99%', 'availability(${tiers[39]}) >= 99.99%']
`

describe.skipIf(chromiumPath === undefined)('in Chromium', () => {
  const { open, nines, path, studio } = browsing()
  async function whatIf(page, setting, value) {
    await unfold(page)
    await named(page, 'setting').selectOption({ label: setting })
    await named(page, 'value').fill(value)
    await click(page, 'Replay the same faults')
    await named(page, 'targets').locator('p').first().waitFor({ timeout: 60_000 })
    return textOf(page, 'targets')
  }

  costly('What if answers for requests and latency, also without a timeline', async () => {
    writeFileSync(
      path('web.yaml'),
      `${WEB}expect: ['request-availability(users) >= 99%', 'latency(users, p50) <= 1s']\n`,
    )
    nines('run web.yaml -o web.html')
    const page = await open('web.html')
    expect(await whatIf(page, 'timeout of users', '1ms')).toMatch(
      /request-availability\(users\) .* → \d(\.\d+)?%\s+target missed.*latency\(users, p50\)/s,
    )
    expect(await page.locator('main').innerText()).toContain('no outage to show as a timeline')
  })

  costly('What if begins with the largest cause, and its errors are about what was typed', async () => {
    writeFileSync(path('shop.yaml'), templateFor('shop.yaml'))
    nines('run shop.yaml -o shop.html')
    const page = await open('shop.html')
    expect(await whatIf(page, 'manual of orders', '5m')).toMatch(
      /availability\(shop\) 99\.91\d*% → 99\.97\d*%\s+target met/,
    )
    expect(await named(page, 'setting').locator('option').first().innerText()).toBe('manual of orders')
    expect(await named(page, 'other').textContent()).not.toMatch(/constant/)
    expect(await textOf(page, 'replay')).toContain('With manual 5m')
    await named(page, 'value').fill('5x')
    await click(page, 'Replay the same faults')
    await page.locator('.what-if [data-name=status]', { hasText: '5x' }).first().waitFor()
    expect(await page.locator('.what-if').first().innerText()).not.toMatch(/--vary|shop\.needs/)
    await page.getByRole('button', { name: 'Repeat the run here' }).press('Enter')
    expect(await page.evaluate(() => document.activeElement.textContent)).toBe('Repeat the run here')
  })

  costly(
    'the studio matches figures by their targets, and shows a verdict before its advice',
    async () => {
      const targets = ['latency(users, p50) <= 1s', 'latency(users, p99) <= 10ms']
      writeFileSync(path('two.yaml'), `${WEB}expect: ${JSON.stringify(targets)}\n`)
      const page = await open(await studio('two.yaml'))
      await named(page, 'progress').getByText('looking for changes that would help').waitFor()
      expect(await page.locator('.results h1').innerText()).toContain('Fail')
      await page.getByText('Done in').waitFor({ timeout: 60_000 })
      await typeText(page, `${WEB}expect: ${JSON.stringify(targets.slice(1))}\n`)
      await named(page, 'change').getByText('The edit did not change latency(users, p99).').waitFor()
    },
    120_000,
  )

  costly('a comparison keeps the names of its balancers and one rival, also in the editor', async () => {
    writeFileSync(path('web.yaml'), WEB)
    nines('compare web.yaml --trials 10 --balancers round-robin,least-connections,power-of-two -o b.html')
    const page = await open('b.html')
    await unfold(page)
    const answer = await page.locator('.answer').innerText()
    expect(await page.locator('.tiles li').first().innerText()).toContain(/against \S+/.exec(answer)[0])
    expect(await page.locator('.designs').first().textContent()).not.toContain('least-request')
    await click(page, 'Edit the scenario')
    await page.getByText('Done in').waitFor()
    expect(await page.locator('.answer').innerText()).toBe(answer)
    await named(page, 'path').fill('nodes.fast.count')
    await named(page, 'values').fill('1,,2')
    await click(page, 'Compare these')
    await named(page, 'failure').waitFor()
    expect(await textOf(page, 'failure')).toBe('a value is missing here')
  })

  costly('shares add up on a phone and in cards, which count only the zones that have nodes', async () => {
    const totalIn = async picture => {
      const figures = (await picture.locator('text').allTextContents()).filter(text => /^>?\d+%$/.test(text))
      return figures.reduce((sum, text) => sum + Number.parseInt(text.replace('>', ''), 10), 0)
    }
    nines('run nginx-keepalived-mysql --trials 20 --light -o n.html')
    nines('compare two-zones-or-three --light -o z.html')
    const phone = await open('n.html', { viewport: { width: 390, height: 800 } })
    const cards = await open('z.html')
    for (const picture of [
      phone.locator('.system-picture:visible').first(),
      cards.locator('.design .system-picture:visible').last(),
    ])
      expect(Math.abs((await totalIn(picture)) - 100)).toBeLessThanOrEqual(2)
    expect(await cards.locator('.design .system figcaption').allInnerTexts()).toEqual(
      ['1 zone', '2 zones', '3 zones'].map(zones => `1 service on 3 nodes in ${zones}`),
    )
  })

  costly('paper has all causes and the advice for every target, and no buttons', async () => {
    writeFileSync(path('many.yaml'), MANY)
    expect(nines('run many.yaml -o many.html')).toMatchObject({ status: 1 })
    const page = await open('many.html')
    await page.pdf({ path: path('a.pdf'), format: 'A4' })
    const printed = execFileSync('pdftotext', ['-layout', path('a.pdf'), '-'], { encoding: 'utf8' })
    expect(tiers.filter(id => !new RegExp(`${id} crashes`).test(printed))).toEqual([])
    expect(printed).toMatch(/More changes.*the target of 99\.99%/s)
    expect(printed).not.toMatch(/Apply|Edit the scenario/)
    expect(await page.locator('details.on-paper[open]').count()).toBe(0)
  })
})
