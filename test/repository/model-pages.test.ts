import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../support/sources.js'

/** `npm run docs` writes whatever the commands print. These are the findings on which the text around them relies. */
const findings: Readonly<Record<string, readonly RegExp[]>> = {
  'start/tutorial.md': [
    /one restore every .*RPO.*RTO/,
    /would help .* lb /,
    /^PASS .*\nwrote shop.html/m,
    /✓ request-availability.*\n.* requests failed in a month/,
  ],
  'model/nodes.md': [/caused by: rack-1 fails/, /2 of 3 meet 99.9%/],
  'model/services.md': [/^PASS +A shop/m, /^PASS +Orders through/m],
  'model/failover.md': [/^PASS +A cold standby/m, /caused by: hand-over after a false/],
  'model/providers.md': [/^FAIL .*availability\(site\) 99.927/m],
  'model/releases.md': [/caused by: release /, /caused by: rolling restart deploy/],
  'model/faults.md': [/^FAIL .*two-at-once/m, /^PASS .*unplanned/m],
  'model/on-call.md': [/^FAIL +Storage/m, /quiet-bug had no page/],
  'model/slos.md': [/^FAIL .*months-broken/m, /^FAIL .*good-minutes\(users, 1%\)/m],
  'model/replication.md': [/loses \d+ writes a year/, /only acks=1 meets/, /^FAIL .*conflicts.*caused by: link/m],
  'model/durability.md': [/^FAIL .*durability\(vault\)/m, /caused by: a rack fails/, /median RPO 12h .* RTO 4h/],
  'model/requests.md': [/caused by: web-1 /],
  'model/calls.md': [/^FAIL .*latency/m],
  'model/balancers.md': [/round-robin .*worse/],
  'systems/kubernetes.md': [/^FAIL .*mean-outage\(metrics\) 4h/m],
  'guides/ci.md': [/^PASS/m, /✗ difference/],
}

describe.each(Object.entries(findings))('docs/%s', (path, expected) => {
  const page = readFileSync(join(ROOT, 'docs', path), 'utf8')
  const output = page.match(/^```console\n[\s\S]*?^```$/gm)?.join('\n')

  it('shows what its text explains', () => {
    for (const finding of expected) expect(output).toMatch(finding)
  })

  it('has scenarios without warnings', () => {
    expect(output).not.toMatch(/(error|warning)\[S/)
  })
})
