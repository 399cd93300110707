// Runs the commands of a page as a reader would, in an empty folder.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { splitWords } from '../../test/support/command-lines.js'

const NINES = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url))
const REFUSED = '  # refused\n'
const BLOCK = /(?:<!-- (file|same as): (\S+) -->\n+)?^```(\w*)\n([\s\S]*?)^```$/gm

/**
 * In a block of the language `console`, each line `$ nines …` gets what the command prints. A block below
 * `<!-- file: NAME -->` is saved under that name first, and a block of the language `diff` changes that file. A block
 * below `<!-- same as: NAME -->` gets the text of that file. Each SVG
 * file that the commands write and the page shows is a picture of the manual.
 */
export function withConsoleOutput(page: string, savePicture: (name: string, svg: string) => void): string {
  if (!page.includes('```console')) return page
  const folder = mkdtempSync(join(tmpdir(), 'nines-page-'))
  try {
    const text = page.replace(BLOCK, (whole, use: string, file: string | undefined, language: string, body: string) => {
      if (use === 'same as')
        return `<!-- same as: ${file} -->\n\n\`\`\`${language}\n${readFileSync(join(folder, file!), 'utf8')}\`\`\``
      if (file !== undefined) {
        const path = join(folder, file)
        writeFileSync(path, language === 'diff' ? patched(readFileSync(path, 'utf8'), body) : body)
      }
      if (language !== 'console') return whole
      const commands = body.match(/^\$ .*\n/gm) ?? []
      return `\`\`\`console\n${commands.map(command => command + outputOf(command, folder)).join('\n')}\`\`\``
    })
    for (const name of readdirSync(folder))
      if (name.endsWith('.svg') && page.includes(`pictures/${name})`))
        savePicture(name, readFileSync(join(folder, name), 'utf8'))
    return text
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Parts of a diff are separated by lines `@@`. The old lines of each must occur once. */
function patched(text: string, diff: string): string {
  return diff.split(/^@@.*\n/m).reduce((result, hunk) => {
    const without = (sign: string): string =>
      hunk.replace(new RegExp(`^\\${sign}.*\\n`, 'gm'), '').replace(/^[-+ ]/gm, '')
    assert.equal(`\n${result}`.split(`\n${without('+')}`).length, 2, `the file needs one place for\n${hunk}`)
    return `\n${result}`.replace(`\n${without('+')}`, () => `\n${without('-')}`).slice(1)
  }, text)
}

function outputOf(command: string, folder: string): string {
  // Without this mark a broken example could pass for one that shows an error.
  const isRefused = command.endsWith(REFUSED)
  const words = splitWords(command.replace(REFUSED, ''))
  const [program, ...args] = words.slice(words[1] === 'npx' ? 2 : 1)
  assert.equal(program, 'nines', command)
  const env = { LANG: 'C.UTF-8', NO_COLOR: '1' }
  const { status, stdout, stderr } = spawnSync(process.execPath, [NINES, ...args], {
    cwd: folder,
    env,
    encoding: 'utf8',
  })
  assert.ok(isRefused ? status === 2 : [0, 1, 3].includes(status ?? -1), `${command}${stderr}`)
  return stderr.replace(OF_CLOCK, '') + stdout
}

/** Progress, stages and estimates of time depend on the machine. */
const OF_CLOCK = /^(\d+s {2}|[\d,]+\/\S+ trials|note: .* will take ).*\n/gm
