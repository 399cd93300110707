import { describe, expect, it } from 'vitest'
import { folder } from '../support/comparing.js'
import { filesOf } from './kept.js'

describe('files of version 0.23.0', () => {
  const files = filesOf('0.23.0')
  const simulatedBy = [{ version: '0.23.0', trials: 4 }]

  // In that version a target on lost writes took the requests out of their protocol, so the digest of `asked` differs.
  it.each([
    ['store', 'results/run.json'],
    ['asked', 'stored/run-asked.json'],
  ])('the part of %s merges to the figures of its own run', async (name, result) => {
    const merged = await folder(files).json(`merge stored/${name}.json`)
    const run = JSON.parse(files[result])
    expect(merged).toMatchObject({ simulatedBy, fingerprint: run.fingerprint })
    expect(merged.services).toMatchObject(run.services.map(({ downtime, causes }) => ({ downtime, causes })))
  })

  it('a file of --resume keeps its trials', async () => {
    expect((await folder(files).json('run store.yaml --resume stored/store.resume')).simulatedBy).toEqual(simulatedBy)
  })

  it('a baseline is compared with', async () => {
    const { variants } = await folder(files).json('compare store.yaml --baseline stored/baseline.json')
    expect(variants).toMatchObject([{ trials: 4, difference: { to: 'baseline' } }])
  })
})

describe.each(['1.0.0', '1.1.1', '1.2.3', '1.3.0', '1.4.0', '2.0.0'])('files of version %s', version => {
  const files = filesOf(version)
  const simulatedBy = [{ version, trials: 2 }]

  it('a part merges to the figures of its own run', async () => {
    const merged = await folder(files).json('merge stored/pods.json')
    const run = JSON.parse(files['results/run-pods.json'])
    expect(merged).toMatchObject({ simulatedBy, fingerprint: run.fingerprint })
    expect(merged.services).toMatchObject(run.services.map(({ downtime, causes }) => ({ downtime, causes })))
  })

  it('a file of --resume keeps its trials', async () => {
    expect((await folder(files).json('run pods.yaml --resume stored/pods.resume')).simulatedBy).toEqual(simulatedBy)
  })

  it('a baseline is compared with', async () => {
    const { variants } = await folder(files).json('compare shop.yaml --baseline stored/baseline.json')
    expect(variants).toMatchObject([{ trials: 2, difference: { to: 'baseline' } }])
  })
})

describe.each([
  ['1.3.0', 'calls'],
  ['1.3.0', 'pool'],
  ['1.4.0', 'calls'],
  ['2.0.0', 'calls'],
])('the sampled requests of version %s in %s', (version, name) => {
  const files = filesOf(version)
  const run = JSON.parse(files[`results/run-${name}.json`])

  it.each([`merge stored/${name}.json`, `run ${name}.yaml --resume stored/${name}.resume`])(
    'keep their trials in `%s`',
    async command => {
      const result = await folder(files).json(command)
      expect(result.simulatedBy).toEqual([{ version, trials: 2 }])
      expect(result.services).toMatchObject(run.services.map(({ downtime }) => ({ downtime })))
      expect(result.expectations[0].observed.value / run.expectations[0].observed.value).toBeCloseTo(1, 1)
    },
  )
})

describe('files of version 1.4.0', () => {
  const files = filesOf('1.4.0')
  const run = JSON.parse(files['results/run-tables.json'])
  const only = (file: string) => folder({ [file]: files[file] })

  it.each([
    ['merge stored/tables.json', only('stored/tables.json')],
    ['run tables.yaml --resume stored/tables.resume', folder(files)],
  ])('keep their trials on whole CSV files with keys in `%s`', async (command, { json }) => {
    const result = await json(command)
    expect(result).toMatchObject({ simulatedBy: [{ version: '1.4.0', trials: 2 }], fingerprint: run.fingerprint })
    expect(result.expectations[0].observed.value).toBe(run.expectations[0].observed.value)
  })

  it('a page with whole CSV files is drawn again with its whole result', async () => {
    expect(files['stored/tables.html']).toContain('private-token-23')
    const { out, err } = await only('stored/tables.html').nines('report stored/tables.html --light')
    expect(JSON.parse(/(?<=data-name="result">)[^<]*/.exec(out)?.[0] ?? 'null'), err).toMatchObject(run)
  })

  it.each(['calls', 'tables'])('the baseline of %s is compared with', async name => {
    const { variants } = await folder(files).json(`compare ${name}.yaml --baseline stored/baseline-${name}.json`)
    expect(variants).toMatchObject([{ trials: 2, difference: { to: 'baseline' } }])
  })
})

describe('files of version 2.0.0', () => {
  const files = filesOf('2.0.0')
  const run = JSON.parse(files['results/run-paged.json'])
  const only = (file: string) => folder({ [file]: files[file] })

  it.each([
    ['merge stored/paged.json', only('stored/paged.json')],
    ['run paged.yaml --resume stored/paged.resume', folder(files)],
  ])('keep their trials with the values of a Helm chart in `%s`', async (command, { json }) => {
    const result = await json(command)
    expect(result).toMatchObject({ simulatedBy: [{ version: '2.0.0', trials: 2 }], fingerprint: run.fingerprint })
    expect(result.expectations[0].observed.value).toBe(run.expectations[0].observed.value)
  })

  it('a page with those values is drawn again with its whole result', async () => {
    expect(files['stored/paged.html']).toContain('private-fake-password')
    const { out, err } = await only('stored/paged.html').nines('report stored/paged.html --light')
    expect(JSON.parse(/(?<=data-name="result">)[^<]*/.exec(out)?.[0] ?? 'null'), err).toMatchObject(run)
  })

  it.each(['calls', 'paged'])('the baseline of %s is compared with', async name => {
    const { variants } = await folder(files).json(`compare ${name}.yaml --baseline stored/baseline-${name}.json`)
    expect(variants).toMatchObject([{ difference: { to: 'baseline' } }])
  })
})
