import { html } from '../../../results/report/timeline/index.js'
import { button, element, fill, part } from '../elements.js'
import { reader } from '../simulator.js'

const SAMPLES = ['99.95%', '4 nines', '1h/y', 'mtbf 60d mttr 10m', '2 of 3 (99.9%) & 99.99%']

/** The error budget of a target, or the downtime of an expression, as one types. */
export function createCalculator(): HTMLElement {
  const root = element(html`<div class="view calculator"><h2>How much downtime is that?</h2>
    <label class="field">A target, or an expression of parts
      <input value="${SAMPLES[0]}" spellcheck="false" autocapitalize="off" aria-describedby="calculated"></label>
    <div class="tools" data-name="samples"><span class="aside">Try</span></div>
    <div id="calculated" role="status" data-name="answer"></div></div>`)
  const input = root.querySelector('input')!
  const answer = part(root, 'answer')
  const calculate = async (): Promise<void> => {
    try {
      answer.innerHTML = await reader.ask('calculate', input.value)
      input.removeAttribute('aria-invalid')
    } catch (error) {
      fill(answer, html`<pre>${(error as Error).message}</pre>`)
      input.setAttribute('aria-invalid', 'true')
    }
  }
  const enter = (sample: string): void => {
    input.value = sample
    calculate()
  }
  part(root, 'samples').append(...SAMPLES.map(sample => button(sample, () => enter(sample))))
  input.oninput = calculate
  calculate()
  return root
}
