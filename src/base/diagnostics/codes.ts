import { backupPages } from './codes-backups.js'
import { calendarErrorPages, calendarWarningPages } from './codes-calendar.js'
import { schedulePages } from './codes-checking.js'
import { commonCausePages, shockNotePages } from './codes-common-causes.js'
import { comparingPages, variantPages, winnerPages } from './codes-comparing.js'
import { connectionPages } from './codes-connections.js'
import { crewPages } from './codes-crews.js'
import { dataTargetPages } from './codes-data-targets.js'
import { defaultPages } from './codes-defaults.js'
import { durabilityPages } from './codes-durability.js'
import { expressionPages } from './codes-expression.js'
import { faultTreePages } from './codes-fault-trees.js'
import { firstOutagePages } from './codes-first-outage.js'
import { fitPages } from './codes-fit.js'
import { forcingPages } from './codes-forcing.js'
import { historyPages } from './codes-histories.js'
import { importingPages } from './codes-importing.js'
import { incidentPages } from './codes-incidents.js'
import { markovPages } from './codes-markov.js'
import { meaningPages } from './codes-meaning.js'
import { nestingPages } from './codes-nesting.js'
import { pagerPages } from './codes-pagers.js'
import { partialOutagePages } from './codes-partial-outages.js'
import { plausibilityPages } from './codes-plausibility.js'
import { presetErrorPages, presetNotePages, presetWarningPages } from './codes-presets.js'
import { controllerPages, processPages, rolloutPages } from './codes-processes.js'
import { prometheusPages } from './codes-prometheus.js'
import { providerPages } from './codes-providers.js'
import { replicationPages } from './codes-replication.js'
import { retryNotePages, retryPages, retryWarningPages } from './codes-retries.js'
import { runningPages } from './codes-running.js'
import { samplingPages } from './codes-sampling.js'
import { serviceHoursPages } from './codes-service-hours.js'
import { shardingNotePages, shardingPages } from './codes-sharding.js'
import { solvingPages } from './codes-solving.js'
import { standbyPages } from './codes-standby.js'
import { storePages } from './codes-stores.js'
import { syntaxPages } from './codes-syntax.js'
import { valuePages } from './codes-values.js'
import { failureWarningPages } from './codes-warnings.js'
import { withoutEffectPages } from './codes-without-effect.js'
import { escapeControls } from './escape.js'
import { type CodePage, type Example, errorPage } from './page.js'
import { wrap } from './render-text.js'

const internal = errorPage(
  'X900',
  'an internal error',
  'This is a bug in nines, not a mistake in your scenario. Please report it with the printed lines and the scenario file. `NINES_DEBUG=1` in the environment adds the stack.',
)

/** All codes in order. */
export const pages: readonly CodePage[] = [
  ...expressionPages,
  ...faultTreePages,
  ...firstOutagePages,
  ...durabilityPages,
  ...historyPages,
  ...runningPages,
  ...solvingPages,
  ...comparingPages,
  ...controllerPages,
  ...winnerPages,
  ...shardingNotePages,
  ...shockNotePages,
  ...markovPages,
  ...retryNotePages,
  ...samplingPages,
  ...forcingPages,
  ...syntaxPages,
  ...prometheusPages,
  ...meaningPages,
  ...shardingPages,
  ...nestingPages,
  ...standbyPages,
  ...replicationPages,
  ...dataTargetPages,
  ...storePages,
  ...partialOutagePages,
  ...valuePages,
  ...variantPages,
  ...schedulePages,
  ...calendarErrorPages,
  ...processPages,
  ...commonCausePages,
  ...pagerPages,
  ...crewPages,
  ...backupPages,
  ...providerPages,
  ...presetErrorPages,
  ...retryPages,
  ...connectionPages,
  ...failureWarningPages,
  ...importingPages,
  ...incidentPages,
  ...fitPages,
  ...plausibilityPages,
  ...rolloutPages,
  ...presetWarningPages,
  ...presetNotePages,
  ...calendarWarningPages,
  ...serviceHoursPages,
  ...retryWarningPages,
  ...withoutEffectPages,
  ...defaultPages,
  internal,
].sort((a, b) => (a.code < b.code ? -1 : 1))

/** The page of a code in upper or lower case; null for an unknown code. */
export function explain(code: string): CodePage | null {
  return pages.find(page => page.code === code.toUpperCase()) ?? null
}

const OUTCOMES = {
  doubt: 'This is a doubt: no target passes that it could change.',
  remark: 'This is a remark: it changes no verdict.',
}

/** A page as text of 80 columns. It ends with a line break. */
export function renderPage({ severity, outcome, code, title, text, wrong, right }: CodePage): string {
  // A note does not mark a mistake, so neither example is wrong.
  const [before, after] = severity === 'note' ? ['With this note', 'Without it'] : ['Wrong', 'Right']
  const parts = [
    `${severity}[${code}]: ${title}\n`,
    `${wrap(text, 80, 0).join('\n')}\n`,
    ...(outcome === 'refusal' ? [] : [`${OUTCOMES[outcome]}\n`]),
    ...(wrong === null ? [] : [`${before}:\n\n${renderExample(wrong)}`]),
    ...(right === null ? [] : [`${after}:\n\n${renderExample(right)}`]),
  ]
  return parts.join('\n')
}

function renderExample({ text, inWords, files = {} }: Example): string {
  const indented = (shown: string) =>
    shown
      .trimEnd()
      .split('\n')
      .map(line => `    ${escapeControls(line)}`)
      .join('\n')
  const others = Object.entries(files).map(([path, shown]) => `\n    # ${path}\n${indented(shown)}\n`)
  return [`${indented(inWords ?? text)}\n`, ...others].join('')
}
