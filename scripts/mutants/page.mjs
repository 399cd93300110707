// The page of docs/measured that tells what the tests notice.

const INTRODUCTION = `# Mistakes that the tests notice

[StrykerJS](https://stryker-mutator.io) plants small mistakes (_mutants_) in the code: another comparison, an empty block, a condition that is
always true. A test has to fail with each. For every room a seeded sample of places is drawn from all places that StrykerJS can change, and
every mutant there is tried; text with blanks is left out. The mutants of a room are judged by the tests listed for it in
\`scripts/mutants/tests.json\`, which run in one process, without the built program. Other tests may notice more.

A mutant is equivalent when it changes nothing that a user or a caller can see. \`scripts/mutants/equivalent.json\` has the reason for each.
At least 85 % of the others must be caught; \`test/long/mutants.test.ts\` holds this.

**The last column overstates the tests.** Tests were added for the mutants that a sample missed, and the same sample was tried again. The rest of
the room did not get that attention. The column _first run_ has the share before any test was added or listed for the sample, with equivalent
mutants counted as missed. It is the better estimate for a new mistake. With samples of this size its 95 % interval is about ± 15 points.
A time-out counts as caught, so a busy machine can raise both shares.

\`npm run mutants -- ROOM...\` measures rooms, prints what is missed, and writes this page.
`

const line = cells => `| ${cells.join(' | ')} |`
const code = text => `\`\` ${text.replaceAll('|', '\\|')} \`\``
const nameOf = file => file.split('/').at(-1)

export function pageOf(results, reasons) {
  const rooms = Object.keys(results).sort()
  const head = [
    'room',
    'places',
    'mutants',
    'caught',
    'equivalent',
    'missed',
    'first run',
    'caught of those that change anything',
  ]
  const rows = rooms.map(room => {
    const { places, of, mutants, caught, equivalent: same, missed, first } = results[room]
    const share = ((100 * caught) / (mutants - same.length)).toFixed(1)
    const before = `${((100 * first.caught) / first.mutants).toFixed(1)} %`
    return [`\`${room}\``, `${places} of ${of}`, mutants, caught, same.length, missed.length, before, `${share} %`]
  })
  const table = [head, ['---', ...head.slice(1).map(() => '---:')], ...rows].map(line).join('\n')
  const missed = rooms.flatMap(room =>
    results[room].missed.map(({ file, was, becomes }) => line([`\`${nameOf(file)}\``, code(was), code(becomes)])),
  )
  const same = rooms.flatMap(room =>
    results[room].equivalent.map(({ file, was, becomes }) => {
      const known = reasons.find(e => e.file === nameOf(file) && e.was === was && e.becomes === becomes)
      return line([`\`${nameOf(file)}\``, code(was), code(becomes), known.reason])
    }),
  )
  const section = (heading, cells, lines) =>
    lines.length === 0 ? '' : `\n## ${heading}\n\n${[line(cells), line(cells.map(() => '---')), ...lines].join('\n')}\n`
  return `${INTRODUCTION}\n${table}\n${section('Missed', ['file', 'line', 'with the mistake'], missed)}${section('Equivalent', ['file', 'line', 'mutant', 'reason'], same)}`
}
