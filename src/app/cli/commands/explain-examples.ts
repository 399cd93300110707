/** Finds a shipped scenario that shows a key, or the subject of a section of the manual. */
import { dirname, join } from 'node:path'
import { topics } from '../../../base/diagnostics/index.js'
import { type KeyUse, usesKey } from '../../../scenario/index.js'
import type { Environment } from '../environment.js'
import { shippedScenarios } from '../shipped.js'
import { textOf } from './init-shipped.js'

export const exampleLine = (name: string | undefined): string =>
  name ? `    example: nines init --from ${name}\n` : ''

/** The shortest scenario that has the key, because it is the quickest to read. */
export async function exampleWithKey(environment: Environment, { path }: KeyUse): Promise<string | undefined> {
  // The others are made for `check`.
  const folder = join(environment.home, 'scenarios')
  const forRun = (await shippedScenarios(environment)).filter(({ path }) => dirname(path) === folder)
  const all = forRun.map(({ name, path }) => ({ name, text: textOf(environment, path) }))
  return all.sort((a, b) => a.text.length - b.text.length).find(({ text }) => usesKey(text, path))?.name
}

/**
 * The first scenario that a section names, or else one that its page names or that a topic of its page has.
 *
 * @param page its path from the folder `docs`
 */
export function exampleOfSection(section: string, wholePage: string, page: string): string | undefined {
  const named = (text: string): string | undefined =>
    /scenarios\/(?:check\/)?([\w-]+)\.yaml|--from ([a-z][\w-]+)/.exec(text)?.slice(1).find(Boolean)
  const ofTopic = topics.find(topic => topic.example !== '' && topic.page.split('#')[0] === page)
  return named(section) ?? named(wholePage) ?? ofTopic?.example
}
