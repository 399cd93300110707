import type { RunResult } from '../../results/index.js'
import type { EmbeddedScenario } from '../../results/report/html/index.js'
import { html } from '../../results/report/timeline/index.js'
import { button, dataIn, element } from './elements.js'
import { Simulator } from './simulator.js'

/** A larger run is repeated only on request, because it would keep a phone busy for many seconds. */
const MOST_UNASKED = 500_000

const simulator = new Simulator()

/** Repeats the run of a report, and compares the fingerprints. */
export function addProof(article: HTMLElement, carried: EmbeddedScenario): void {
  const end = article.querySelector('[data-name="end"]')
  if (end === null || carried.study === undefined) return
  const study = dataIn<RunResult>(article, 'result')!
  const status = element(html`<p role="status" data-name="proof"></p>`)
  const say = (text: string): void => status.replaceChildren(text)
  const prove = async (): Promise<void> => {
    // A disabled button would lose the focus of the keyboard.
    if (again.ariaDisabled === 'true') return
    again.ariaDisabled = 'true'
    say('Repeating the run in this browser…')
    try {
      const found = await simulator.ask('fingerprint', carried, { progress: say })
      say(
        found === study.fingerprint
          ? `✓ This browser repeated the run and got the same fingerprint, ${found}.`
          : `✗ This browser got the fingerprint ${found}, but the report has ${study.fingerprint}.`,
      )
    } catch (error) {
      say(`✗ ${(error as Error).message}`)
    }
    again.ariaDisabled = 'false'
  }
  const again = button('Repeat the run here', prove)
  end.append(again)
  end.after(status)
  if (study.events <= MOST_UNASKED) setTimeout(prove)
}
