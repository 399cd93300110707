import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { needShell } from '../../support/abilities.js'
import { fake, nines } from './fake-environment.js'

/** Words of a command line up to the one that is completed, and some of what must be offered. */
const CASES: readonly (readonly [line: string, offered: readonly string[], not?: readonly string[]])[] = [
  ['nines ', ['run', 'calc', 'completion', 'help'], ['pair', '--help']],
  ['nines ru', ['run'], ['calc']],
  ['nines run ', ['pair', "shop's best.yaml"]],
  ['nines run --f', ['--format', '--fidelity'], ['--seed']],
  ['nines run --format ', ['text', 'json', 'markdown', 'junit'], ['github']],
  ['nines validate --format ', ['github'], ['junit']],
  ['nines run --col', ['--color']],
  ['nines --color never solve pa', ['pair']],
  ['nines run --seed ', [], ['pair']],
  ['nines run -o shop', ["shop's best.yaml"]],
  ['nines calc ', ['budget', 'erlang-b']],
  ['nines calc budget --e', ['--errors', '--elapsed'], ['--calendar']],
  ['nines explain S10', ['S101', 'S102'], ['S201']],
  ['nines init --from ', ['pair'], ["shop's best.yaml"]],
  ['nines completion ', ['bash', 'zsh', 'fish']],
]

let dir = ''
const scripts: { [shell: string]: string } = {}

beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), 'nines-'))
  writeFileSync(join(dir, "shop's best.yaml"), '')
  for (const shell of ['bash', 'zsh', 'fish']) {
    const on = fake({ files: { '/nines/scenarios/pair.yaml': `question: "Is it one's or 'two': which?"\n` } })
    expect(await nines(`completion ${shell}`, on)).toBe(0)
    scripts[shell] = on.out()
    writeFileSync(join(dir, `${shell}.script`), on.out())
  }
})

afterAll(() => rmSync(dir, { recursive: true, force: true }))

/** What a shell offers for each line: one call for all, with a line of `==` before each answer. */
function offeredBy(shell: string, program: string, args: readonly string[]): string[][] {
  const run = spawnSync(shell, ['-c', program, ...args], { cwd: dir, encoding: 'utf8' })
  expect(run.stderr).toBe('')
  const blocks = run.stdout.split('==\n').slice(1)
  return blocks.map(block => block.split('\n').filter(line => line !== ''))
}

function holds(offered: readonly string[][]): void {
  expect(offered).toHaveLength(CASES.length)
  for (const [i, [line, wanted, unwanted = []]] of CASES.entries()) {
    expect(offered[i], line).toEqual(expect.arrayContaining([...wanted]))
    for (const word of unwanted) expect(offered[i], line).not.toContain(word)
  }
}

const lines = CASES.map(([line]) => line)

describe('nines completion', () => {
  it('prints a script that names every command and flag of the help', async () => {
    const on = fake()
    await nines('run --help', on)
    const flags = [...on.out().matchAll(/^ {2}(?:-\w, )?--([\w-]+)/gm)].map(([, flag]) => flag)
    expect(flags.length).toBeGreaterThan(10)
    for (const flag of flags) {
      expect(scripts['bash']).toContain(`--${flag}`)
      expect(scripts['zsh']).toContain(`'--${flag}:`)
      expect(scripts['fish']).toContain(`-l ${flag}`)
    }
  })

  it('names the shipped scenarios', () => {
    for (const script of Object.values(scripts)) expect(script).toContain('pair')
  })

  it('takes the shells it knows', async () => {
    const on = fake()
    expect(await nines('completion tcsh', on)).toBe(2)
    expect(on.err()).toContain('Allowed choices are bash, zsh, fish')
  })

  it('completes in bash', context => {
    needShell(context, 'bash')
    const program = `source bash.script
for line in "$@"; do
  read -ra COMP_WORDS <<< "$line"
  [[ $line == *' ' ]] && COMP_WORDS+=('')
  COMP_CWORD=$((\${#COMP_WORDS[@]} - 1))
  _nines 2>/dev/null
  echo ==
  printf '%s\\n' "\${COMPREPLY[@]}"
done`
    holds(offeredBy('bash', program, ['bash', ...lines]))
  })

  it('completes in zsh', context => {
    needShell(context, 'zsh')
    // The functions of the completion system that the script calls, which answer a terminal alone.
    const program = `compdef() { :; }
_describe() { local each; for each in \${(P)2}; do each=\${each%%:*}; [[ $each == $words[CURRENT]* ]] && print -r -- $each; done; }
_files() { print -rl -- *; }
source ./zsh.script
for line in "$@"; do
  words=(\${(z)line})
  [[ $line == *' ' ]] && words+=('')
  CURRENT=\${#words}
  print '=='
  _nines
done
exit 0`
    holds(offeredBy('zsh', program, ['zsh', ...lines]))
  })

  it('completes in fish', context => {
    needShell(context, 'fish')
    const program = `source fish.script; for line in $argv; echo ==; complete -C $line | string split -f 1 \\t; end`
    const unquoted = offeredBy('fish', program, lines).map(words => words.map(word => word.replaceAll('\\', '')))
    holds(unquoted)
  })
})
