import { loadScenario } from '../../src/scenario/index.js'

export const ratio = (window: string): string =>
  `sum(rate(requests_total{code=~"5.."}[${window}])) / sum(rate(requests_total[${window}]))`

export const alert = (expr: string, more = '', name = 'Errors'): string =>
  `{ alert: ${name}, expr: '${expr}'${more && `, ${more}`} }`

/** A burn rate of 14.4 over an hour and over five minutes. */
export const burning = alert(`${ratio('1h')} > 14.4 * 0.001 and ${ratio('5m')} > 14.4 * 0.001`)

const USUAL = { horizon: '1d', nodes: '{ web: { count: 2 } }', services: '{ shop: { on: web, needs: 1 } }' }

/** A shop with the detector `pager`. `more` has further top-level keys, which replace the usual ones. */
export function pagedText(rules: string, settings = '', more = '', ofDetector = ''): string {
  const usual = Object.entries(USUAL).filter(([key]) => !new RegExp(`^${key}:`, 'm').test(more))
  const prometheus = `{ rules: [${rules}]${settings && `, ${settings}`} }`
  return `version: 1
name: Paged
${usual.map(([key, value]) => `${key}: ${value}`).join('\n')}
detectors: { pager: { service: shop, prometheus: ${prometheus}${ofDetector && `, ${ofDetector}`} } }
${more}
`
}

export function paged(...parts: Parameters<typeof pagedText>) {
  const { scenario, problems } = loadScenario(pagedText(...parts), 'shop.yaml')
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario
}
