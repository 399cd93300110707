import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** CI installs promtool, so there its absence is a failure. */
export const lacksPromtool = !process.env.CI && spawnSync('promtool', ['--version']).error !== undefined

/** Runs commands of promtool in a new folder with these files. Returns the output of the last, and throws if one fails. */
export function promtool(files: Record<string, string>, ...commands: string[]): string {
  const cwd = mkdtempSync(join(tmpdir(), 'nines-promtool-'))
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
    return commands.reduce((_, command) => {
      const { status, stdout, stderr, error } = spawnSync('promtool', command.split(' '), {
        cwd,
        encoding: 'utf8',
        maxBuffer: 1e8,
      })
      if (status !== 0) throw error ?? new Error(`promtool ${command}\n${(stdout + stderr).slice(0, 3000)}`)
      return stdout
    }, '')
  } finally {
    rmSync(cwd, { recursive: true })
  }
}
