import type { EmbeddedScenario } from '../../../results/report/html/index.js'
import { html, type Markup } from '../../../results/report/timeline/index.js'
import { element, part } from '../elements.js'
import { reader } from '../simulator.js'
import type { SystemFields, TierFields, WrittenSystem } from '../worker/system-text.js'

const MOST_TIERS = 8

const FIRST_TIERS: readonly TierFields[] = [
  { name: 'web', count: '3', needs: '2', mtbf: '30d', mttr: '10m', failover: '' },
  { name: 'db', count: '1', needs: '1', mtbf: '90d', mttr: '2h', failover: '' },
]

let fieldsMade = 0

function field(label: string, name: keyof SystemFields | keyof TierFields, value: string): Markup {
  const id = `field-${++fieldsMade}`
  return html`<div class="field"><label for="${id}">${label}</label>
    <input id="${id}" name="${name}" value="${value}" spellcheck="false" autocapitalize="off" autocomplete="off" aria-describedby="${id}-message">
    <span id="${id}-message" class="message" aria-live="polite"></span></div>`
}

const tierRow = ({
  name,
  count,
  needs,
  mtbf,
  mttr,
  failover,
}: TierFields): Markup => html`<div class="fields tier" role="group">
  ${field('Tier', 'name', name)}${field('Nodes', 'count', count)}${field('Needed', 'needs', needs)}
  ${field('MTBF', 'mtbf', mtbf)}${field('MTTR', 'mttr', mttr)}${field('Failover', 'failover', failover)}<button type="button">Remove</button></div>`

const layout = (): Markup => html`<div class="view describe"><form novalidate><h2>Describe your system</h2>
  <div class="fields">${field('Name', 'title', 'My system')}${field('Availability target (SLO)', 'target', '99.95%')}</div>
  <fieldset><legend>Tiers</legend>
    <p class="aside">Each tier depends on the next, and the target is for the first. MTBF is the mean time between failures of one node, MTTR its mean time to repair. With a failover time, one node serves and the others are standbys.</p>
    <div data-name="tiers"></div><button type="button" data-name="add">Add a tier</button></fieldset>
  <fieldset><legend>Zones</legend><p class="aside">The nodes of each tier are spread over the zones. With 0 zones, nodes fail only one by one.</p>
    <div class="fields">${field('Zones', 'zones', '3')}${field('MTBF of a zone', 'zoneMtbf', '2y')}${field('MTTR of a zone', 'zoneMttr', '1h')}</div></fieldset>
  <fieldset><legend>Provider</legend><p class="aside">A service that you rent, and that the first tier needs. Without an SLA there is none.</p>
    <div class="fields">${field('SLA of the provider', 'providerSla', '')}${field('Name of the provider', 'provider', 'payments')}</div></fieldset>
  <fieldset><legend>Releases</legend><p class="aside">Some releases of the first tier fail requests until they are rolled back. Enter a period, such as 1w.</p>
    <div class="fields">${field('Release every', 'releaseEvery', '')}${field('Bad releases', 'releaseBad', '5%')}${field('Time to roll back', 'releaseFor', '20m')}${field('Failing requests', 'releaseShare', '50%')}</div></fieldset>
  <button class="primary">Run it in the editor</button></form>
  <section aria-label="The scenario" data-name="written"><div data-name="drawn"></div><pre data-name="yaml"></pre></section></div>`

/** Fewer nodes need fewer, until the user enters that number. Two nodes of which both are needed are worse than one. */
function keepSpareNode(row: HTMLElement): void {
  const [count, needs] = ['count', 'needs'].map(name => row.querySelector<HTMLInputElement>(`[name="${name}"]`)!)
  const most = Number(needs.value)
  count.oninput = () => {
    if (Number(count.value) >= 1) needs.value = `${Math.max(1, Math.min(most, Math.floor(Number(count.value)) - 1))}`
  }
  needs.oninput = () => {
    count.oninput = null
  }
}

/** A short form that writes a scenario, beside its picture and its text. */
export function createSystemForm(open: (scenario: EmbeddedScenario) => void): HTMLElement {
  const root = element(layout())
  const form = root.querySelector('form')!
  const tiers = part(root, 'tiers')
  const add = part<HTMLButtonElement>(root, 'add')
  const inputsOf = (tier: Element | null): HTMLInputElement[] =>
    [...form.querySelectorAll('input')].filter(input => input.closest('.tier') === tier)
  const valuesOf = <Fields>(tier: Element | null): Fields =>
    Object.fromEntries(inputsOf(tier).map(({ name, value }) => [name, value.trim()])) as Fields

  const write = async (): Promise<WrittenSystem> => {
    const rows = [...tiers.children]
    add.disabled = rows.length >= MOST_TIERS
    for (const [i, row] of rows.entries()) {
      row.setAttribute('aria-label', `Tier ${i + 1}`)
      row.querySelector('button')!.disabled = rows.length === 1
    }
    const written = await reader.ask('form', { ...valuesOf<SystemFields>(null), tiers: rows.map(valuesOf<TierFields>) })
    for (const row of [null, ...rows]) {
      for (const input of inputsOf(row)) {
        const key = row === null ? input.name : `${rows.indexOf(row)}.${input.name}`
        input.nextElementSibling!.textContent = written.problems[key] ?? ''
        input.setAttribute('aria-invalid', `${key in written.problems}`)
      }
    }
    part(root, 'written').classList.toggle('outdated', written.scenario === null)
    if (written.scenario !== null) {
      part(root, 'yaml').textContent = written.scenario.text
      part(root, 'drawn').innerHTML = await reader.ask('picture', written.scenario)
    }
    return written
  }
  const addTier = (values: TierFields): HTMLElement => {
    const row = tiers.appendChild(element(tierRow(values)))
    keepSpareNode(row)
    row.querySelector('button')!.onclick = () => {
      row.remove()
      write()
      add.focus()
    }
    return row
  }

  add.onclick = () => {
    const taken = [...form.querySelectorAll('input')].map(({ value }) => value)
    const name =
      ['cache', 'queue', 'search', 'storage', 'auth', 'api', 'edge', 'dns'].find(one => !taken.includes(one)) ?? ''
    addTier({ name, count: '1', needs: '1', mtbf: '60d', mttr: '30m', failover: '' }).querySelector('input')!.select()
    write()
  }
  let isUnsaved = false
  form.oninput = () => {
    isUnsaved = true
    write()
  }
  addEventListener('beforeunload', event => isUnsaved && event.preventDefault())
  form.onsubmit = async event => {
    event.preventDefault()
    const { scenario } = await write()
    if (scenario === null) return form.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
    isUnsaved = false
    open(scenario)
  }
  for (const values of FIRST_TIERS) addTier(values)
  write()
  return root
}
