import { expect, it } from 'vitest'
import { isPair, parseDocument, visit } from 'yaml'
import { placeAfter } from '../../../src/app/studio/editor/key-path.js'
import { helpAt } from '../../../src/scenario/index.js'
import { costly } from '../../support/costly.js'
import { pinnedNames, pinnedText } from '../../support/pinned.js'

costly.each(pinnedNames)('every key of %s is found where the YAML parser finds it', name => {
  const text = pinnedText(name)
  visit(parseDocument(text), {
    Pair(_, { key }, parents) {
      const path = parents.filter(isPair).map(pair => pair.key.source)
      expect(placeAfter(text.slice(0, key.range[0]))).toEqual({ path, isValue: false })
      expect(placeAfter(text.slice(0, key.range[1] + 1))).toEqual({ path: [...path, key.source], isValue: true })
    },
  })
})

it('nothing is offered in a comment or a block of text', () => {
  expect(placeAfter('nodes: # a')).toBeNull()
  expect(placeAfter('description: |\n  note: ')).toBeNull()
})

it('the schema gives keys, values and meanings, also below names that the author chose', () => {
  expect(helpAt(['services', 'constructor', 'protocol', 'raft']).keys.map(({ key }) => key)).toContain(
    'election-timeout',
  )
  expect(helpAt(['nodes', 'web', 'aging'])).toMatchObject({
    values: ['while-up', 'always'],
    description: expect.stringContaining('default: while-up'),
  })
  expect(helpAt(['nothing'])).toEqual({ description: '', keys: [], values: [] })
})
