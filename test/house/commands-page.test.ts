import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { EXIT } from '../../src/app/cli/io.js'
import { main } from '../../src/app/cli/program.js'
import { fake } from '../app/cli/fake-environment.js'

/** Rewritten by `UPDATE=1 npx vitest run test/house/commands-page.test.ts`. */
const FILE = new URL('../../docs/commands.md', import.meta.url)

async function helpOf(words: readonly string[]): Promise<string> {
  const { environment, out } = fake()
  expect(await main([...words, '--help'], environment)).toBe(EXIT.ok)
  return out().trimEnd()
}

/** The names in the list of commands that a help text ends with. */
const commandsIn = (help: string): string[] =>
  [...(/^Commands:\n([\s\S]*?)(?=\n\n|$(?![\s\S]))/m.exec(help)?.[1] ?? '').matchAll(/^ {2}(\S+)/gm)]
    .map(([, name]) => name)
    .filter(name => name !== 'help')

it('docs/commands.md lists every command, option and exit code', async () => {
  const page = readFileSync(FILE, 'utf8')
  const names = commandsIn(await helpOf([]))
  expect(names.length).toBeGreaterThan(8)
  const sections: string[] = []
  for (const name of names) {
    expect(page).toContain(`(#nines-${name})`)
    sections.push(`### nines ${name}\n\n\`\`\`text\n${await helpOf([name])}\n\`\`\``)
  }
  const made = page.replace(
    /(<!-- made: help -->\n\n)[\s\S]*?(<!-- end -->)/,
    (_, before, after) => `${before}${sections.join('\n\n')}\n\n${after}`,
  )
  if (process.env['UPDATE'] === '1') writeFileSync(FILE, made)
  expect(readFileSync(FILE, 'utf8')).toBe(made)
  for (const code of Object.values(EXIT)) expect(page).toContain(`| ${code} |`)
})
