import { describe, expect, it } from 'vitest'
import { call, many, query } from '../../support/traces.js'
import { cart, draftOf, needsIn, needsOf, remarkOn } from './traced.js'

const db = (error = undefined) => query('postgresql', 'db', 'SELECT', error)
const absorbed = cart(200, db(), call('tips', 503))
const inTurn = (...roots) => many(6 * roots.length, i => roots[i % roots.length])

describe('a dependency whose failures are absorbed', () => {
  it('is soft although it failed in requests that a needed call had already failed', async () => {
    const draft = await draftOf(inTurn(absorbed, cart(500, db('EOF'), call('tips', 503))))
    expect(needsIn(draft)).toMatchObject({ tips: 'soft', db: 'hard' })
    expect(remarkOn(draft, 'db')).toContain('FILL IN')
  })

  it('is soft beside a culprit that was absorbed once', async () => {
    const alone = many(20, () => cart(500, call('tips'), call('stock', 503)))
    const once = many(1, () => cart(200, call('tips'), call('stock', 503)))
    const others = inTurn(cart(200, call('tips', 503), call('stock')), cart(500, call('tips', 503), call('stock', 503)))
    expect(await needsOf([...alone, ...once, ...others])).toMatchObject({ tips: 'soft', stock: 'hard' })
  })

  it.each([
    ['the other call failed later', [cart(500, call('tips', 503), db('EOF'))]],
    [
      'the other call is absorbed too',
      [cart(200, call('ads', 503), call('tips')), cart(500, call('ads', 503), call('tips', 503))],
    ],
    ['a service on the way absorbed the other failure', [cart(500, call('stock', 200, db('EOF')), call('tips', 503))]],
    ['it also fails requests alone', [cart(500, db('EOF'), call('tips', 503)), cart(500, db(), call('tips', 503))]],
  ])('stays hard if %s', async (_, roots) => expect((await needsOf(inTurn(absorbed, ...roots))).tips).toBe('hard'))
})
