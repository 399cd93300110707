// Do the tests notice small mistakes? StrykerJS plants them in a sample of a room's code and runs the tests that cover them.
//
//   npm run mutants -- ROOM...         prints what the tests miss; renews docs/measured/mutants.md
//   --missed                           tries again only what the tests missed, after a test or a reason was added
//   --places N                         another number of places
//   --seed TEXT                        another sample, which is only printed
//   --check                            the committed sample; only printed; exit 1 below 85 %

import { readFileSync, writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { parseArgs } from 'node:util'
import { Stryker } from '@stryker-mutator/core'
import { sampleOnly } from './mutants/outside-sample.mjs'
import { pageOf } from './mutants/page.mjs'
import { changeOf, samplePlaces } from './mutants/sample.mjs'

const REQUIRED = 0.85
/** Each has one or two mutants. */
const PLACES = 30
const RESULTS = 'scripts/mutants/results.json'
const PAGE = 'docs/measured/mutants.md'

const readJson = file => JSON.parse(readFileSync(file, 'utf8'))
const tests = readJson('scripts/mutants/tests.json')
const reasons = readJson('scripts/mutants/equivalent.json')

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string' },
    places: { type: 'string' },
    check: { type: 'boolean', default: false },
    missed: { type: 'boolean', default: false },
  },
})
const unknown = positionals.filter(room => !(room in tests))
if (positionals.length === 0 || unknown.length > 0) {
  console.error(`usage: npm run mutants -- ROOM...\nrooms: ${Object.keys(tests).join(', ')}`)
  process.exit(2)
}

const reasonFor = ({ file, was, becomes }) =>
  reasons.find(known => file.endsWith(`/${known.file}`) && known.was === was && known.becomes === becomes)?.reason

const range = ({ file, start, end }) => `${file}:${start.line}:${start.column - 1}-${end.line}:${end.column - 1}`

/** Plants every mutant of these places, one at a time: what each changes, and whether a test failed. */
async function plant(room, places) {
  if (places.length === 0) return []
  sampleOnly(places)
  process.env.MUTANTS_OF = room
  const results = await new Stryker({ mutate: places.map(range) }).runMutationTest()
  return results
    .filter(({ status }) => status !== 'Ignored')
    .map(({ fileName, location, replacement, status, testsCompleted }) => {
      const file = relative('.', fileName)
      const change = changeOf(readFileSync(file, 'utf8').split('\n'), { location, replacement })
      // A busy machine can cause a time-out too, so check that these mutants really loop.
      if (status === 'Timeout') console.log(`${file}:${location.start.line} timed out: ${change.becomes}`)
      // Where no test ran, the files could not even be loaded.
      const caught = status === 'Killed' || status === 'Timeout' || (status === 'Survived' && testsCompleted === 0)
      return { file, line: location.start.line, ...change, covered: status !== 'NoCoverage', caught }
    })
}

async function measure(room) {
  const count = Number(values.places ?? readJson(RESULTS)[room]?.places ?? PLACES)
  const { places, all } = await samplePlaces(`src/${room}/`, count, values.seed ?? 'nines')
  const outcome = { places: places.length, of: all, mutants: 0, caught: 0, equivalent: [], missed: [] }
  for (const { caught, ...mutant } of await plant(room, places)) {
    outcome.mutants++
    if (caught) outcome.caught++
    else (reasonFor(mutant) === undefined ? outcome.missed : outcome.equivalent).push(mutant)
  }
  return { ...outcome, first: readJson(RESULTS)[room]?.first ?? { mutants: outcome.mutants, caught: outcome.caught } }
}

/** The committed outcome of a room, where only the mutants that were missed are tried again. */
async function retry(room) {
  const known = readJson(RESULTS)[room]
  const isSame = one => other => one.was === other.was && one.becomes === other.becomes
  const open = known.missed.filter(mutant => reasonFor(mutant) === undefined)
  const { places } = await samplePlaces(`src/${room}/`, known.places, 'nines')
  const again = await plant(
    room,
    places.filter(({ was }) => open.some(mutant => mutant.was === was)),
  )
  const missed = open.filter(mutant => !again.some(other => other.caught && isSame(mutant)(other)))
  const explained = known.missed.filter(mutant => reasonFor(mutant) !== undefined)
  const caught = known.caught + open.length - missed.length
  return { ...known, caught, equivalent: [...known.equivalent, ...explained], missed }
}

let failed = false
for (const room of positionals) {
  const outcome = await (values.missed ? retry(room) : measure(room))
  const share = outcome.caught / (outcome.mutants - outcome.equivalent.length)
  for (const { file, line, was, becomes, covered } of outcome.missed) {
    console.log(`${file}:${line}${covered ? '' : ' (not covered)'}\n  - ${was}\n  + ${becomes}`)
  }
  const { mutants, caught, equivalent, missed } = outcome
  console.log(
    `${room}: ${mutants} mutants, ${caught} caught, ${equivalent.length} equivalent, ${missed.length} missed: ${(100 * share).toFixed(1)} %`,
  )
  if (values.check) failed ||= share < REQUIRED
  else if (values.seed === undefined) {
    const results = { ...readJson(RESULTS), [room]: outcome }
    writeFileSync(RESULTS, `${JSON.stringify(results, null, 2)}\n`)
    writeFileSync(PAGE, pageOf(results, reasons))
  }
}
process.exitCode = failed ? 1 : 0
