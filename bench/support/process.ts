import { spawnSync } from 'node:child_process'
import { resolve } from 'node:path'

/** Node would read these certificates at its start. */
export const ENVIRONMENT = { ...process.env, NODE_EXTRA_CA_CERTS: undefined }

export interface Taken {
  /** Seconds. */
  readonly wall: number
  readonly cpu: number
  /** Bytes at the peak. */
  readonly memory: number
}

/** Runs a program in a process of its own. */
export function run(args: readonly string[], cwd?: string): Taken {
  const began = process.hrtime.bigint()
  const child = spawnSync(process.execPath, ['--require', resolve('bench/support/resources.cjs'), ...args], {
    cwd,
    encoding: 'utf8',
    env: ENVIRONMENT,
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  })
  const wall = Number(process.hrtime.bigint() - began) / 1e9
  // 1 and 3 are verdicts.
  if (![0, 1, 3].includes(child.status ?? -1)) throw new Error(`${args.join(' ')}: ${child.stderr}`)
  return { wall, ...JSON.parse(child.output[3] as string) }
}
