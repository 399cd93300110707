import { describe, expect, it } from 'vitest'
import { withChecksum } from '../../src/app/cli/stored-file.js'
import { version } from '../../src/results/index.js'
import { parseResult, runResultSchema, writeResult } from '../../src/results/json/index.js'
import { folder } from '../support/comparing.js'
import { filesOf } from './kept.js'
import { later } from './support/fields.js'

const all = filesOf('0.7.0')
const stored = (file: string) => JSON.parse(all[file])
const old = (trials: number) => ({ version: '0.7.0', trials })
const SHOP = 'stored/shop-2.json stored/shop-1.json'

/** A part or a baseline after a change, with its new checksum. */
function rewritten(file: string, change: (document: ReturnType<typeof stored>) => unknown): string {
  const { checksum: _, ...document } = stored(file)
  return withChecksum(change(document) as never)
}

describe('parts of version 0.7.0', () => {
  it('merge to the figures of its own run, and the result names that version', async () => {
    const { nines, json } = folder(all)
    const [merged, run] = [await json(`merge ${SHOP}`), stored('results/run.json')]
    expect(merged).toMatchObject({ version, simulatedBy: [old(4)], fingerprint: run.fingerprint, events: run.events })
    expect(merged.services).toMatchObject(
      run.services.map(({ downtime, causes, phases }) => ({ downtime, causes, phases })),
    )
    for (const format of ['text', 'markdown', 'html --light'])
      expect((await nines(`merge ${SHOP} --format ${format}`)).out).toContain('nines 0.7.0 simulated the trials')
  })

  it.each(['pods', 'requests', 'sampled', 'log'])('merge for %s', async name => {
    const merged = await folder(all).json(`merge stored/${name}.json`)
    const [[, first], [, second]] = stored(`stored/${name}.json`).trials
    expect(merged.simulatedBy).toEqual([old(2)])
    expect(merged.services[0].downtime).toBe(first.services[0].downtime + second.services[0].downtime)
  })

  it('merge for a comparison', async () => {
    const merged = await folder(all).json('merge stored/compare.json')
    const { events, variants } = stored('results/compare.json')
    expect(merged).toMatchObject({ simulatedBy: [old(8)], events })
    expect(merged.variants).toMatchObject(
      variants.map(({ name, estimate }) => ({ name, estimate: { value: estimate.value } })),
    )
  })

  it('merge for a comparison whose warm-up has become longer, and which leaves out health checks', async () => {
    expect((await folder(all).json('merge stored/checked.json')).simulatedBy).toEqual([old(4)])
  })

  it('get no timeline of an outage that this version simulates differently', async () => {
    const { json, files } = folder(all)
    files.moved = rewritten('stored/log.json', part => {
      for (const [, { services }] of part.trials)
        for (const outage of [services[0].longest, ...services[0].records]) outage.start++
      return part
    })
    const merged = await json('merge moved')
    expect([merged.simulatedBy, merged.worstOutage]).toEqual([[old(2)], undefined])
  })

  it('are simulated again, with a warning, if they are of a scenario that this version does not make', async () => {
    const { nines, files } = folder(all)
    files.other = rewritten('stored/log.json', part => ({
      ...part,
      trials: part.trials.map(([, trial]) => ['0', trial]),
    }))
    const { out, err } = await nines('merge other --format json')
    expect(err).toContain('this version needs other trials than the parts have')
    expect(out).toBe((await nines('run log.yaml --trials 2 --format json')).out)
  })

  it('do not merge with parts of another version', async () => {
    const { nines } = folder(all)
    await nines('run shop.yaml --shard 2/2 -o new.json')
    expect(await nines('merge stored/shop-1.json new.json')).toMatchObject({
      code: 2,
      out: '',
      err: expect.stringContaining('`stored/shop-1.json` is of nines 0.7.0, `new.json` is of nines 9.9.9'),
    })
  })
})

describe('a file of --resume of version 0.7.0', () => {
  it.each([
    ['run shop.yaml', 'shop', 1],
    ['run pods.yaml', 'pods', 1],
    ['compare shop.yaml --vary db.mttr=1h,2h', 'compare', 2],
  ])('keeps its trials in `%s`, and each trial keeps its version', async (command, name, variants) => {
    const { nines, json, files } = folder(all)
    const file = `stored/${name}.resume`
    const line = `${command} --resume ${file} --trials`
    const mixed = await json(`${line} 5`)
    expect(mixed.simulatedBy).toEqual([old(2 * variants), { version, trials: 3 * variants }])
    const grown = files[file]
    expect([grown.startsWith(all[file]), grown.trimEnd().split('\n').length]).toEqual([true, 1 + 5 * variants])
    expect(await json(`${line} 5`)).toEqual(mixed)
    expect((await nines(`${line} 5`)).out).toContain(`nines 0.7.0 simulated ${2 * variants} and`)
    expect((await json(`${line} 2`)).simulatedBy).toEqual([old(2 * variants)])
    expect(files[file]).toBe(grown)
  })

  it('keeps the trials after a damaged line, and with the line breaks of Windows', async () => {
    const { nines, files } = folder(all)
    files.log = `\ufeff${all['stored/compare.resume'].replace('"downtime":', '"downtime":9').replaceAll('\n', '\r\n')}`
    const { out, err } = await nines('compare shop.yaml --vary db.mttr=1h,2h --trials 2 --resume log --format json')
    expect(JSON.parse(out).simulatedBy).toEqual([old(3), { version, trials: 1 }])
    expect(err).toContain('1 damaged line')
  })

  it('passes the version of its trials on to a part and a baseline', async () => {
    const { nines, json, files } = folder(all)
    await nines('run shop.yaml --shard 1/1 --resume stored/shop.resume -o part.json')
    expect((await json('merge part.json')).simulatedBy).toEqual([old(2), { version, trials: 2 }])
    await nines('compare shop.yaml --trials 2 --resume stored/shop.resume --save-baseline base.json')
    expect(JSON.parse(files['base.json']).version).toBe('0.7.0')
  })

  it.each(['run shop.yaml --seed 7', 'run log.yaml'])('is refused by `%s`', async command => {
    expect(await folder(all).nines(`${command} --resume stored/shop.resume`)).toMatchObject({
      code: 2,
      err: expect.stringContaining('another scenario or seed'),
    })
  })
})

describe('files of version 0.14.0', () => {
  const files = filesOf('0.14.0')
  const simulatedBy = (trials: number) => [{ version: '0.14.0', trials }]

  it.each([
    ['repairs', 'run'],
    ['copies', 'run-copies'],
    ['regions', 'run-regions'],
  ])('the part of %s merges to the figures of its own run', async (name, result) => {
    const [merged, run] = [
      await folder(files).json(`merge stored/${name}.json`),
      JSON.parse(files[`results/${result}.json`]),
    ]
    expect(merged).toMatchObject({ simulatedBy: simulatedBy(run.trials.done), fingerprint: run.fingerprint })
    expect(merged.services).toMatchObject(run.services.map(({ downtime, causes }) => ({ downtime, causes })))
  })

  it('a file of --resume keeps its trials, with the writes that they lost', async () => {
    const resumed = await folder(files).json('run copies.yaml --resume stored/copies.resume')
    const run = JSON.parse(files['results/run-copies.json'])
    expect(resumed.simulatedBy).toEqual(simulatedBy(2))
    expect(resumed.expectations[0].observed.value).toBe(run.expectations[0].observed.value)
    expect(run.expectations[0].observed.value).toBeGreaterThan(0)
  })

  it('a baseline is compared with', async () => {
    const { variants } = await folder(files).json('compare repairs.yaml --baseline stored/baseline.json')
    expect(variants).toMatchObject([{ trials: 4, difference: { to: 'baseline' } }])
  })
})

describe('files of version 0.19.2', () => {
  const files = filesOf('0.19.2')
  const simulatedBy = [{ version: '0.19.2', trials: 4 }]

  // That version took the array with a backup for whole copies, so its digest differs too.
  it.each([
    ['array', 'run'],
    ['snapshots', 'run-snapshots'],
  ])('the part of %s merges to the figures of its own run', async (name, result) => {
    const merged = await folder(files).json(`merge stored/${name}.json`)
    const run = JSON.parse(files[`results/${result}.json`])
    expect(merged).toMatchObject({ simulatedBy, fingerprint: run.fingerprint })
    expect(merged.services[0].durability.restores).toEqual(run.services[0].durability.restores)
  })

  it('a file of --resume keeps its trials', async () => {
    expect((await folder(files).json('run array.yaml --resume stored/array.resume')).simulatedBy).toEqual(simulatedBy)
  })

  it('a baseline of what restores lose is compared with', async () => {
    const line = "compare snapshots.yaml --by 'data-loss(orders, p50)' --baseline stored/baseline.json"
    expect((await folder(files).json(line)).variants).toMatchObject([{ trials: 4, difference: { to: 'baseline' } }])
  })
})

describe('fields of a later version', () => {
  it('are kept by parseResult and writeResult, and hide no field that is wrong', () => {
    const result = later({ ...stored('results/run.json'), version: '9.0.0' })
    expect(parseResult(JSON.stringify(result))).toEqual({ ok: true, value: result })
    expect(JSON.parse(writeResult(result))).toEqual(result)
    expect(parseResult(JSON.stringify({ ...result, events: 'many' }))).toMatchObject({ ok: false, path: 'events' })
    expect(runResultSchema.safeParse(result).success).toBe(false)
  })

  it('change nothing in parts, and options that are unknown are named', async () => {
    const { nines, files } = folder(all)
    files.part = rewritten('stored/requests.json', later)
    const { out, err } = await nines('merge part')
    expect(out).toBe((await nines('merge stored/requests.json')).out)
    expect(err).toContain('does not know these options of the parts: addedLater')
  })

  it('change nothing in a baseline', async () => {
    const { json, files } = folder(all)
    files.base = rewritten('stored/baseline.json', later)
    const [plain, extended] = [
      await json('compare shop.yaml --baseline stored/baseline.json'),
      await json('compare shop.yaml --baseline base'),
    ]
    expect(plain.variants).toMatchObject([{ trials: 4, difference: { to: 'baseline' } }])
    expect(extended.variants).toEqual(plain.variants)
  })

  it('change nothing in a file of --resume', async () => {
    const { json, files } = folder(all)
    files.log = all['stored/shop.resume'].replace('{', `{"addedLater":"${'x'.repeat(2000)}",`)
    expect((await json('run shop.yaml --trials 2 --resume log')).simulatedBy).toEqual([old(2)])
  })

  it('are refused in a story, with another message than a slip', async () => {
    const { nines, files } = folder(all)
    const story = all['stored/log.story.yaml']
    files['later.yaml'] = story
      .replace('  steps:', '  weather: fine\n  steps:')
      .replace('timer: election', '$&, mood: 1')
    files['slip.yaml'] = story.replace('timers:', 'timres:')
    const play = (file: string) => nines(`check ${file} --mutant raft-acts-before-sync --no-cost`)
    expect(await play('stored/log.story.yaml')).toMatchObject({ code: 1, out: expect.stringContaining('durability') })
    const { code, err } = await play('later.yaml')
    expect([code, err.match(/S130/g)]).toEqual([2, ['S130', 'S130']])
    expect(await play('slip.yaml')).toMatchObject({ code: 2, err: expect.stringContaining('S101') })
  })
})
