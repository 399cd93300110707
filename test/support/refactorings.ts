import type { AnyProtocol } from '../../src/algorithms/protocols/index.js'
import type { Distribution } from '../../src/base/distributions/index.js'

const LONGER = 1.2
/** The token of the added writes, which no protocol uses. */
const ADDED = -1
const added = [{ kind: 'put', key: 'added', value: true }] as const

function longer(distribution: Distribution): Distribution {
  if (distribution.kind === 'constant') return { ...distribution, value: distribution.value * LONGER }
  if (distribution.kind === 'uniform')
    return { ...distribution, low: distribution.low * LONGER, high: distribution.high * LONGER }
  throw new Error(`a timer has the distribution ${distribution.kind}`)
}

const withLongerTimes = (protocol: AnyProtocol): AnyProtocol => ({
  ...protocol,
  step: (config, state, input, out) =>
    protocol.step(config, state, input, {
      ...out,
      after: (name, distribution) => out.after(name, longer(distribution)),
      every: (name, period) => out.every(name, period * LONGER),
      clock: () => out.clock() / LONGER,
    }),
  ...(protocol.aloneUntil && { aloneUntil: (config, state) => protocol.aloneUntil!(config, state) * LONGER }),
})

/** Neither words nor the choice of numbers stay as they were. */
const withOtherWords = (protocol: AnyProtocol): AnyProtocol => ({
  ...protocol,
  describe: message => `<${JSON.stringify(message).replaceAll('"', '').toUpperCase()}>`,
})

const withWriteAtStart = (protocol: AnyProtocol): AnyProtocol => ({
  ...protocol,
  step(config, state, input, out) {
    if (input.kind === 'start') out.persist(ADDED, added)
    if (input.kind !== 'stored' || input.token !== ADDED) protocol.step(config, state, input, out)
  },
})

const withWriteBeforeEach = (protocol: AnyProtocol): AnyProtocol => ({
  ...protocol,
  step(config, state, input, out) {
    if (input.kind === 'stored' && input.token === ADDED) return
    protocol.step(config, state, input, {
      ...out,
      persist(token, writes) {
        out.persist(ADDED, added)
        out.persist(token, writes)
      },
    })
  },
})

/** Changes of a protocol that neither repair a bug nor add one. */
export const refactorings: Readonly<Record<string, (protocol: AnyProtocol) => AnyProtocol>> = {
  'all times 20% longer': withLongerTimes,
  'messages reworded': withOtherWords,
  'one more write at each start': withWriteAtStart,
  'one more write before each write': withWriteBeforeEach,
  'the first three together': protocol => withLongerTimes(withOtherWords(withWriteAtStart(protocol))),
}

/** A counterexample as version 0.7.0 wrote it. */
export const withoutSendingTimes = (story: string): string => story.replace(/, sent: \w+/g, '')
