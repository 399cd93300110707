import fc from 'fast-check'
import { expect, it } from 'vitest'
import { PackedTrials } from '../../../src/simulate/study/run/packed-trials.js'
import { type JsonData, Packer } from '../../../src/simulate/study/run/packing.js'
import { FULL_SIZE } from '../../support/effort.js'
import { loadShipped } from '../../support/shipped.js'
import { trialsOf } from '../../support/trials.js'

it('plain data comes back as it was packed', () => {
  const packer = new Packer()
  const number = fc.oneof(fc.maxSafeNat(), fc.nat(300), fc.double(), fc.maxSafeInteger())
  const leaf = fc.oneof(number, fc.string({ unit: 'binary' }), fc.boolean(), fc.constant(null))
  const { value: any } = fc.letrec(tie => ({
    value: fc.oneof(
      { maxDepth: 4 },
      leaf,
      fc.array(tie('value')),
      fc.dictionary(fc.string({ maxLength: 5 }), tie('value')),
    ),
  }))
  fc.assert(
    fc.property(fc.array(any as fc.Arbitrary<JsonData>), values => {
      packer.clear()
      packer.write(values)
      const bytes = packer.written.slice()
      expect(packer.read(bytes, 0)).toEqual(values)
      for (const [i, value] of values.entries()) expect(packer.readPart(bytes, 0, i)).toEqual(value)
    }),
    { seed: 1, numRuns: 100 },
  )
})

it.each([0, 1, 65_534, 65_535, 65_536])('a list of %i bytes is skipped', length => {
  const packer = new Packer([next => ({ list: next(), after: next() })])
  const value = { list: new Array(length).fill(1), after: 'end' }
  packer.write(value)
  expect(packer.readPart(packer.written, 0, 'after')).toBe('end')
  expect(JSON.stringify(packer.read(packer.written, 0))).toBe(JSON.stringify(value))
})

it.each(['web-shop', 'lock-service', 'balancers'])('trials of %s say the same when they are packed', name => {
  const packed = new PackedTrials(0)
  const summaries = trialsOf(
    { ...loadShipped(name).scenario!, horizon: 2_000_000 * 3600 ** Number(name !== 'balancers') },
    4,
  )
  // The last three come from another thread.
  const worker = new PackedTrials()
  const parcels = [summaries.slice(1, 3), summaries.slice(3)].map(range => structuredClone(worker.packBatch(range)))
  const trials = [summaries[0], ...parcels.flatMap(parcel => packed.receive(parcel))].map(one => packed.add(one))
  expect(trials.map(({ trial }) => trial)).toEqual([1, 2, 3, 4])
  for (const [t, { services, trial: _, ...rest }] of summaries.entries()) {
    for (const key of Object.keys(rest) as (keyof typeof rest)[]) expect(trials[t][key], key).toEqual(rest[key])
    for (const [s, service] of services.entries()) {
      const found = trials[t].services[s]
      for (const key of Object.keys(service) as (keyof typeof service)[]) expect(found[key], key).toEqual(service[key])
    }
  }
})

it.runIf(FULL_SIZE)(
  'a study whose worker packs trials equals one on a single thread, and stores plain trials',
  async () => {
    // Threads run JavaScript files, so this is the built package.
    const { runStudy } = await import(new URL('../../../dist/simulate/study/index.js', import.meta.url).href)
    const study = more => runStudy(loadShipped('web-shop').scenario, { trials: 7000, file: 'x.yaml', ...more })
    const alone = await study({ workers: 1 })
    expect(await study({ workers: 2 })).toEqual(alone)
    let plain = 0
    const put = (_, trials) => (plain += trials.filter(trial => Object.hasOwn(trial, 'services')).length)
    expect(await study({ workers: 2, store: { get() {}, put } })).toEqual(alone)
    expect(plain).toBe(7000)
  },
)
