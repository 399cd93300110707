import { commentInJson, type SourceText, words } from '../../base/diagnostics/index.js'
import { Rejection, rejectTemplate } from './place.js'
import { at, documentsOf, itemsAt, type YamlField } from './yaml-fields.js'

export type Recognised =
  | { readonly kind: 'haproxy' | 'nginx' | 'compose'; readonly source: SourceText }
  | { readonly kind: 'kubernetes'; readonly source: SourceText; readonly documents: readonly YamlField[] }

const yamlStart = /^\s*(?:---|%YAML|\{\s*["\w]|\[\s*\{|(?:- +)?["']?[\w.-]+["']?[ \t]*:\s)/
const yamlKey = /^(?:apiVersion|kind|services):/m
const haproxySection = /^[ \t]*(?:(?:global|defaults)[ \t]*$|(?:defaults|frontend|backend|listen)[ \t]+\S[^;\n]*$)/m
const nginxBlock = /(?:^|[;{}])[ \t]*(?:(?:http|stream|events|server)\s*|(?:upstream|location)\s[^;{]{1,200})\{(?!\{)/m
const nginxDirective = /^[ \t]*(?:proxy_\w+|server|include|upstream)\s.*;[ \t]*$/m

/** Compose has `services` and `version` too, but none of these at its top. */
const OF_SCENARIOS =
  'extends nodes horizon kubernetes workload expect faults values operations zones regions domains variants trials'.split(
    ' ',
  )

/** The kind of a file by its content. YAML is tested first, because a ConfigMap may contain the other kinds. */
export function recognise(source: SourceText): Recognised {
  const comment = commentInJson(source.text)
  if (comment !== null) throw new Rejection('S271', { source, offset: comment.at }, words(comment.why), 'remove it')
  const text = source.text.replace(/(^|[ \t])#.*/gm, '')
  const reject = (message: string, help: string): Rejection =>
    new Rejection('S270', { source, offset: 0 }, words(message), help)
  if (yamlStart.test(text) || yamlKey.test(text)) {
    const documents = documentsOf(source).flatMap(one => (one.kind === 'list' ? one.inner : [one]))
    const has = (key: string): boolean => documents.some(one => at(one, key) !== undefined)
    if (has('kind')) return { kind: 'kubernetes', source, documents }
    const hasScenarioService = documents.some(one =>
      itemsAt(one, 'services').some(service => at(service, 'availability') ?? at(service, 'on')),
    )
    if ((hasScenarioService || OF_SCENARIOS.some(has)) && !documents.some(isFirstFormat))
      throw reject('this is a scenario already', '`nines run` simulates it, and `extends` adds it to another')
    if (has('replicaCount') || has('appVersion')) {
      throw reject('this is a part of a Helm chart', 'helm template CHART | nines init --import -')
    }
    const isCompose = (one: YamlField): boolean => at(one, 'services')?.kind === 'map' || isFirstFormat(one)
    if (has('include') || documents.some(isCompose)) return { kind: 'compose', source }
  } else if (nginxBlock.test(text)) {
    return { kind: 'nginx', source }
  } else if (haproxySection.test(text)) {
    return { kind: 'haproxy', source }
  } else if (nginxDirective.test(text)) {
    return { kind: 'nginx', source }
  }
  rejectTemplate(source)
  throw reject(
    text.trim() === '' ? 'this file is empty' : 'the kind of this file is not recognised',
    '--import reads lists of incidents, files of Kubernetes, Compose, HAProxy and nginx, and traces as OTLP, Jaeger or Zipkin JSON',
  )
}

/** Whether a file is one of a product. Incidents in JSON may have a `kind` too, but no `apiVersion` or `spec`. */
export function isConfiguration(source: SourceText): boolean {
  if (/^[\s{-]*["']?apiVersion["']?\s*:/m.test(source.text)) return true
  try {
    const found = recognise(source)
    return (
      found.kind !== 'kubernetes' ||
      found.documents.some(one => (at(one, 'apiVersion') ?? at(one, 'spec')) !== undefined)
    )
  } catch (error) {
    if (error instanceof Rejection) return false
    throw error
  }
}

/** The first format of Compose has its services at the top. */
export const isFirstFormat = (document: YamlField): boolean =>
  document.inner.length > 0 &&
  document.inner.every(one => at(one, 'image')?.kind === 'text' || at(one, 'build') || at(one, 'extends'))
