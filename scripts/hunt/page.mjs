import { KNOWN_WITHIN, MARGIN } from './examine.mjs'

const ROWS = {
  falsePass: 'false PASS',
  falseFail: 'false FAIL',
  excludesTruth: 'the bounds or the interval exclude the true value',
  missesFailure: 'undecided, where FAIL is right',
  missesSuccess: 'undecided, where PASS is right',
}

/** The counts of a hunt, as Markdown. */
export function pageOf(seed, reports) {
  const judged = reports.filter(report => report.run !== undefined)
  const count = (command, kind) => judged.filter(report => report[command][kind]).length
  const rows = Object.entries(ROWS).map(
    ([kind, words]) => `| ${words} | ${count('solve', kind)} | ${count('run', kind)} |`,
  )
  return `# Verdicts against a second simulator

Made by \`npm run hunt -- ${seed} ${reports.length}\`. Each generated scenario combines two to four features, such as crews, spares, shards, shocks, cold or manual
standbys and services of services. A second simulator, which shares no code with \`nines\`, gives its true downtime: that of the long run for \`solve\`, and that of the first year for \`run\`.
One target then allows ${MARGIN} times that downtime, and another
${MARGIN} times less. A scenario is left out if the standard error of its true downtime is above ${100 * KNOWN_WITHIN}%.
A scenario with a finding is judged again, after a simulation that is up to twenty times as long.

The second simulator follows the manual, so it cannot find a mistake that the manual shares. It has no consensus protocols, presets or requests.

## Verdicts

| of the scenarios | solve | run |
| --- | ---: | ---: |
| judged | ${judged.length} | ${judged.length} |
${rows.join('\n')}
`
}
