import { scenarioDigest } from './digest.js'
import type { Scenario } from './scenario.js'

/**
 * Parts and files of `--resume` name a scenario by its digest, and the latter do not contain it. So a release that
 * resolves a file differently adds a function at the top of this list, which undoes its change. A new field that is
 * absent unless the file has its key needs none. `test/released/stored.test.ts` fails where one is missing.
 */
const UNDO: readonly ((scenario: Scenario) => Scenario)[] = []

/** The digest of a scenario, and then those that earlier releases gave the same file, the latest first. */
export function digestsOfReleases(scenario: Scenario): string[] {
  const forms = [scenario]
  for (const undo of UNDO) forms.push(undo(forms[forms.length - 1]))
  return forms.map(scenarioDigest)
}
