// What a test may need and a system may lack. Each is tried, because it also depends on rights and on the file system.
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { lstatSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'vitest'

/** Windows requires a privilege, and Wine reports success without making a link. */
function makesSymbolicLinks(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'nines-'))
  try {
    symlinkSync('file', join(folder, 'link'))
    return lstatSync(join(folder, 'link')).isSymbolicLink()
  } catch {
    return false
  } finally {
    rmSync(folder, { recursive: true })
  }
}

export const hasSymbolicLinks = makesSymbolicLinks()

export function needSymbolicLinks({ skip }: TestContext): void {
  skip(!hasSymbolicLinks, 'this system makes no symbolic links')
}

export function needShell({ skip }: TestContext, shell: string): void {
  skip(spawnSync(shell, ['-c', 'exit 0']).status !== 0, `${shell} is not installed`)
}

/** Under Wine, `fetch` cannot connect. */
export async function needFetch({ skip }: TestContext): Promise<void> {
  const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const response = await fetch(`http://127.0.0.1:${server.address().port}`).catch(() => null)
  server.close()
  skip(response === null, '`fetch` cannot connect to the loopback on this system')
}
