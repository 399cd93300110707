import { FORMATS, server } from '../../support/traces.js'
import { imported } from './importing.js'

export const lines = FORMATS['OTLP lines']
export const draftOf = (spans, more = {}) => imported({ 'traces.json': lines(spans), ...more })

/** The dependencies of a route, each as `hard`, `soft` or a share. */
export const needsIn = ({ said }, route = 'get-cart') =>
  Object.assign(
    {},
    ...said.services[route]['depends-on'].map(need => (typeof need === 'string' ? { [need]: 'hard' } : need)),
  )
export const needsOf = async spans => needsIn(await draftOf(spans))
export const cart = (status, ...below) => server('web', '/cart', status, ...below)

/** A span with further attributes. */
export const having = (span, attributes) => ({ ...span, attributes: { ...span.attributes, ...attributes } })

/** The comment on the line of a hard dependency. */
export const remarkOn = ({ text }, part) => new RegExp(`^ +- ${part} +# (.*)`, 'm').exec(text)[1]
