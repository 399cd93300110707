import { describe, expect, it } from 'vitest'
import { makeSource, messageOf } from '../../../src/base/diagnostics/index.js'
import { compileDiagram, topProbability } from '../../../src/solve/fault-tree/index.js'
import { readOpenPsa, treeOf } from '../../../src/solve/open-psa/index.js'

/** Models after the text of the standard, Open-PSA Model Exchange Format 2.0d (github.com/open-psa/mef), worked by hand. */

const float = (value: number | string) => `<float value="${value}"/>`
const model = (data: string, top = '<basic-event name="x"/>') =>
  `<opsa-mef><define-fault-tree name="T"><define-gate name="top"><or>${top}</or></define-gate></define-fault-tree>${data}</opsa-mef>`
const lambda = (body: string, unit = '') =>
  model(
    `<model-data><define-parameter name="lambda"${unit}>${body}</define-parameter><define-basic-event name="x"><exponential><parameter name="lambda"/><system-mission-time/></exponential></define-basic-event></model-data>`,
  )

async function solved(text: string, missionTime = 100): Promise<number> {
  const { model, problems } = await readOpenPsa([makeSource('model.xml', text)], { missionTime })
  expect(problems.map(messageOf)).toEqual([])
  return topProbability(compileDiagram(treeOf(model!, 'top').tree))
}

const told = async (text: string) =>
  (await readOpenPsa([makeSource('model.xml', text)])).problems.map(p => `${p.code} ${messageOf(p)}`)

describe('the stochastic layer', () => {
  it('takes the value of a bin of a histogram, as often as its bin is wide', async () => {
    const bins: readonly [number, string][] = [
      [170, '0.70e-4'],
      [200, '1.10e-4'],
      [210, '1.30e-4'],
      [230, '1.00e-4'],
      [280, '0.50e-4'],
    ]
    const histogram = bins.map(([upper, value]) => `<bin>${float(upper)}${float(value)}</bin>`).join('')
    const mean = (70 * 0.7e-4 + 30 * 1.1e-4 + 10 * 1.3e-4 + 20 * 1e-4 + 50 * 0.5e-4) / 180
    const found = await solved(lambda(`<histogram>${float(100)}${histogram}</histogram>`))
    expect(found).toBeCloseTo(1 - Math.exp(-100 * mean), 12)
    expect(found.toFixed(5)).toBe('0.00775')
  })

  it('converts no units, and says so where that would be wrong by a factor', async () => {
    expect(await solved(lambda(float('1e-4'), ' unit="hours-1"'))).toBeCloseTo(1 - Math.exp(-0.01), 12)
    expect(await told(lambda(float('0.5'), ' unit="years-1"'))).toEqual([
      'F607 `exponential` needs hours, but `lambda` is in `years-1`',
    ])
    const years = lambda(float('1e-4')).replace('<system-mission-time/>', '<system-mission-time unit="years"/>')
    expect(await told(years)).toEqual(['F607 `system-mission-time` is in `hours`, not in `years`'])
    expect(await told(lambda(float('1e-4'), ' unit="days"'))).toEqual(['F607 `unit` is `days`'])
  })

  it('has a modulo of whole numbers alone', async () => {
    const event = (x: number) =>
      model(
        `<model-data><define-basic-event name="x"><mod>${float(x)}${float(2)}</mod></define-basic-event></model-data>`,
      )
    expect(await solved(event(5))).toBe(1)
    expect(await told(event(5.5))).toEqual(['F618 `mod` cannot be computed: its arguments must be whole numbers'])
  })
})

describe('groups of common cause', () => {
  const members = ['A', 'B', 'C', 'D'].map(name => `<basic-event name="${name}"/>`).join('')
  const group = (kind: string, levels: readonly (readonly [number, number])[]) =>
    model(
      `<define-CCF-group name="pumps" model="${kind}"><members>${members}</members><factors>${levels.map(([level, value]) => `<factor level="${level}">${float(value)}</factor>`).join('')}</factors><distribution>${float(0.1)}</distribution></define-CCF-group>`,
      `<and>${members}</and>`,
    )

  it.each([
    [
      'MGL',
      [
        [2, 0.1],
        [3, 0.2],
        [4, 0.3],
      ],
    ],
    [
      'alpha-factor',
      [
        [1, 0.9],
        [2, 0.06],
        [3, 0.03],
        [4, 0.01],
      ],
    ],
    [
      'phi-factor',
      [
        [1, 0.9],
        [2, 0.06],
        [3, 0.03],
        [4, 0.01],
      ],
    ],
  ] as const)('of %s have their factors in any order', async (kind, levels) => {
    const inOrder = await solved(group(kind, levels))
    expect(inOrder).toBeGreaterThan(0)
    expect(await solved(group(kind, levels.toReversed()))).toBe(inOrder)
  })

  it('need each level once', async () => {
    expect(
      await told(
        group('MGL', [
          [4, 0.1],
          [2, 0.2],
        ]),
      ),
    ).toEqual(['F619 the factor of level `4` is not allowed here'])
    expect(
      await told(
        group('MGL', [
          [2, 0.1],
          [2, 0.2],
        ]),
      ),
    ).toEqual(['F619 the factor of level `2` is not allowed here'])
  })
})

describe('what is not solved is refused', () => {
  it('where a file has event trees and no gates', async () => {
    const events = '<define-initiating-event name="I"/><define-event-tree name="E"/>'
    expect(await told(`<opsa-mef>${events}</opsa-mef>`)).toEqual([
      'F622 the model defines no gates',
      'F631 `define-initiating-event` is ignored: only fault trees are solved',
      'F631 `define-event-tree` is ignored: only fault trees are solved',
    ])
  })

  it('where an element would be passed over', async () => {
    const x = `<model-data><define-basic-event name="x">${float(0.1)}</define-basic-event></model-data>`
    expect(await told(model(x, `<basic-event name="x">${float(0.5)}</basic-event>`))).toEqual([
      'F604 `basic-event` must not contain other elements',
    ])
    expect(await told(model(x.replace('name="x"', 'name="x" role="privat"')))).toEqual(['F607 `role` is `privat`'])
    expect(await told(model(`${x}<define-mission name="m"/>`))).toEqual(['F608 `define-mission` is not supported'])
  })
})
