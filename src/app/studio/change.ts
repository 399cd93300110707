import { type Content, html } from '../../results/report/timeline/index.js'
import type { Headline } from './worker/headlines.js'

const MOST_ROWS = 4

const VERDICTS = { pass: 'target met', fail: 'target missed', unknown: 'inconclusive' }

/** What an edit did to the main figures: `99.944% → 99.977%`. Figures whose verdict changed come first. */
export function changeOf(before: readonly Headline[], after: readonly Headline[], cause = 'The edit'): Content {
  const pairs = after.flatMap(now => {
    const alike = before.filter(({ label }) => label === now.label)
    const old = alike.find(({ target }) => target === now.target) ?? alike[0]
    return old === undefined ? [] : [{ old, now, hasTurned: old.verdict !== now.verdict }]
  })
  if (pairs.length === 0) return null
  const changed = pairs
    .filter(({ old, now, hasTurned }) => hasTurned || old.text !== now.text)
    .sort((a, b) => Number(b.hasTurned) - Number(a.hasTurned))
  if (changed.length === 0)
    return html`<p>${cause} did not change ${pairs.map(({ now }, i) => html`${i > 0 && ' or '}<code>${now.label}</code>`)}.</p>`
  const rest = changed.length - MOST_ROWS
  const rows = changed.slice(0, MOST_ROWS).map(({ old, now }) => rowOf(old, now))
  return html`${rows}${rest > 0 && html`<p class="aside">and ${rest} more</p>`}`
}

function rowOf(old: Headline, now: Headline): Content {
  const mayBeChance =
    old.text !== now.text &&
    old.interval !== null &&
    now.interval !== null &&
    old.interval[0] < now.interval[1] &&
    now.interval[0] < old.interval[1]
  return html`<p><code>${now.label}</code> <b>${old.text} → ${now.text}</b>
    ${now.verdict !== null && html` <span class="badge ${now.verdict}">${VERDICTS[now.verdict]}</span>`}
    ${mayBeChance && html` <span class="aside">The confidence intervals overlap.</span>`}</p>`
}
