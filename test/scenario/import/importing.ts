import { expect } from 'vitest'
import { parse } from 'yaml'
import { fake, nines } from '../../app/cli/fake-environment.js'

type Files = Readonly<Record<string, string>>

/** Runs `nines init` on the files that are `given`. Those `beside` them may be included. */
export async function tried(given: Files, beside: Files = {}) {
  const on = fake({ files: { ...given, ...beside } })
  const code = await nines(['init -', ...Object.keys(given)].join(' --import '), on)
  return { code, text: on.out(), err: on.err() }
}

/** The scenario as text and as data, its comments in one line, and its entries under `not-modelled`. The command validates what it writes.
 * Only `ofRequests` has the calls and the concurrency of services without a balancer. */
export async function imported(given: Files, beside: Files = {}) {
  const { code, text, err } = await tried(given, beside)
  expect(code, err).toBe(0)
  const said = withValuesWrittenOut(parse(text))
  const facts: string[] = Object.values<string[]>(said['not-modelled'] ?? {}).flat()
  const ofRequests = structuredClone(said.services)
  for (const service of Object.values<Record<string, unknown>>(said.services).filter(({ balancer }) => !balancer)) {
    delete service.calls
    delete service.concurrency
  }
  return { text, err, said, ofRequests, facts, comments: text.replace(/\n *# +/g, ' ') }
}

const withValuesWrittenOut = ({ values = {}, ...draft }) =>
  JSON.parse(JSON.stringify(draft), (_, value) =>
    typeof value === 'string' && value[0] === '$'
      ? (values[value.slice(1)].placeholder ?? values[value.slice(1)])
      : value,
  )

/** A Deployment `web`, with further keys of its specification, of its pod and of its container. */
export const deployment = (spec = '', pod = '', container = ''): string => `---
kind: Deployment
metadata: { name: web }
spec:
  ${spec}
  template:
    metadata: { labels: { app: web } }
    spec:
      ${pod}
      containers:
        - { name: main, ${container} }
`
