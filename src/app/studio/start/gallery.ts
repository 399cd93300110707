import type { EmbeddedScenario, ShippedExample } from '../../../results/report/html/index.js'
import { html } from '../../../results/report/timeline/index.js'
import { element } from '../elements.js'
import { reader } from '../simulator.js'

const FIRST = { question: 'Why does this small shop miss its target, and what would help?' }

/** A card for each example, with its question and its system. The search also reads the files. */
export function createGallery(
  starter: EmbeddedScenario,
  shipped: readonly ShippedExample[],
  open: (scenario: EmbeddedScenario) => void,
): HTMLElement {
  const examples: ShippedExample[] = [{ ...FIRST, group: shipped[0].group, scenario: starter }, ...shipped]
  const root = element(
    html`<div class="view"><p class="answer">Each example answers a question. Open one, change it, and see the answer change.</p>
      <div class="tools"><label>Search <input type="search" placeholder="raft, backup, Kubernetes"></label><span class="aside" role="status"></span></div></div>`,
  )
  const lists = new Map<string, Element>()
  const cards = examples.map(({ scenario, group, question }) => {
    if (!lists.has(group)) {
      const section = root.appendChild(element(html`<section><h2>${group}</h2><ul class="cards"></ul></section>`))
      lists.set(group, section.lastElementChild!)
    }
    const card =
      element(html`<li><div class="thumbnail" aria-hidden="true"></div><button type="button">${question}</button>
      <p><code>${scenario.file}</code>${scenario === starter && html` <span class="badge pass">Start here</span>`}</p></li>`)
    card.querySelector('button')!.onclick = () => open(scenario)
    lists.get(group)!.append(card)
    return { scenario, card, words: `${scenario.file} ${group} ${question} ${scenario.text}`.toLowerCase() }
  })
  const search = root.querySelector('input')!
  search.oninput = () => {
    const wanted = search.value.toLowerCase().split(/\s+/)
    for (const { card, words } of cards) card.hidden = !wanted.every(word => words.includes(word))
    for (const list of lists.values()) list.parentElement!.hidden = list.querySelector('li:not([hidden])') === null
    const found = cards.filter(({ card }) => !card.hidden).length
    root.querySelector('[role=status]')!.textContent =
      found < cards.length ? `${found} of ${cards.length} examples` : ''
  }
  drawInTurn(cards)
  return root
}

/** One job at a time, so that the editor's jobs do not wait behind all pictures. */
async function drawInTurn(cards: readonly { scenario: EmbeddedScenario; card: Element }[]): Promise<void> {
  for (const { scenario, card } of cards) card.firstElementChild!.innerHTML = await reader.ask('thumbnail', scenario)
}
