import { sha256 } from '@noble/hashes/sha2.js'
import { version } from '../../index.js'
import type { Headline } from '../document/blocks.js'
import { badge, header } from '../document/html-elements.js'
import { type Content, dataBlock, html, trusted } from '../drawing/markup.js'
import { hatch, inPage, paletteStyle } from '../drawing/palette.js'
import { verdictOf } from '../format/expectation.js'
import { articleOf, nameOf, type PageEntry, type PageResult } from './articles.js'

/** The bundles of `app/studio`. */
export interface Assets {
  readonly style: string
  readonly script: string
  /** The script of web workers, deflated and in base 64; null in a light report. */
  readonly simulator: string | null
  /** Licences of the libraries in the scripts. */
  readonly licences: string
  /** Whether the script may send requests to the server of the page, as the studio does for its file. */
  readonly connects?: boolean
}

const hashOf = (text: string): string =>
  `'sha256-${btoa(String.fromCharCode(...sha256(new TextEncoder().encode(text))))}'`

/** One file whose content security policy allows its own style and script, and no request unless it `connects`. */
export function pageOf(
  title: string,
  body: Content,
  { style: own, script, simulator, licences, connects }: Assets,
): string {
  const style = paletteStyle() + own
  const policy = [
    ...["default-src 'none'", "base-uri 'none'", "form-action 'none'", 'img-src data:'],
    ...[`style-src ${hashOf(style)}`, `script-src ${hashOf(script)}`],
    ...(simulator === null ? [] : ['worker-src blob:']),
    ...(connects ? ["connect-src 'self'"] : []),
  ]
  const lines = [
    html`<!doctype html><html lang="en"><head><meta charset="utf-8">`,
    html`<meta http-equiv="Content-Security-Policy" content="${trusted(policy.join('; '))}">`,
    html`<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="generator" content="nines ${version}">`,
    html`<title>${title}</title><link rel="icon" href="data:,"><style>${trusted(style)}</style></head>`,
    html`<body><svg class="defs" aria-hidden="true">${hatch(inPage)}</svg>${body}`,
    html`${dataBlock('licences', licences)}${simulator !== null && dataBlock('simulator', simulator)}`,
    html`<script>${trusted(script)}</script></body></html>`,
  ]
  return lines.map(({ text }) => `${text}\n`).join('')
}

const OUTCOMES = { error: 'could not run', fail: 'failed', unknown: 'inconclusive', pass: 'passed' } as const

/** The worst verdict heads a page of several results, so that the first result does not speak for all. */
function totalOf(all: readonly PageEntry[], refused: number): Content {
  const count = (verdict: string): number =>
    verdict === 'error' ? refused : all.filter(({ result }) => verdictIn(result) === verdict).length
  const found = (['error', 'fail', 'unknown', 'pass'] as const).filter(verdict => count(verdict) > 0)
  const counts = found.map(verdict => `${count(verdict)} ${OUTCOMES[verdict]}`).join(', ')
  return header(found[0] ?? null, `${all.length + refused} results`, counts === '' ? '' : `${counts}.`)
}

/** Null for a result that had nothing to meet. */
function verdictIn(result: PageResult): Headline['verdict'] {
  if (result.format === 'nines.run/1' || result.format === 'nines.solve/1') return verdictOf(result)
  return 'verdict' in result ? result.verdict : null
}

/** A report of one or several results. `refused` are files that gave none. */
export function reportOf(
  all: readonly PageEntry[],
  assets: Assets,
  refused: readonly { readonly file: string; readonly why: string }[] = [],
): string {
  const entries = [
    ...all.map(({ result }, i) => {
      const verdict = verdictIn(result)
      return html`<li>${verdict !== null && badge(verdict)} <a href="#result-${i + 1}">${nameOf(result)}</a></li>`
    }),
    ...refused.map(({ file, why }) => html`<li>${badge('error')} ${file}: ${why}</li>`),
  ]
  const contents = entries.length > 1 && [
    totalOf(all, refused.length),
    html`<nav aria-label="Results"><ul class="plain">${entries}</ul></nav>`,
  ]
  const title = all.length === 1 ? nameOf(all[0].result) : `${all.length} results`
  return pageOf(title, html`<main>${contents}${all.map((one, i) => articleOf(one, i + 1))}</main>`, assets)
}
