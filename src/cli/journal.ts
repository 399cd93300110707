import type { ComparedFile } from '../comparison/index.js'
import type { TrialStore } from '../experiments/index.js'
import { scenarioDigest } from '../scenario/index.js'
import { fileError, usageError } from './failure.js'
import { readBytes } from './input.js'
import { checksumOf, objectIn } from './stored-file.js'
import type { World } from './world.js'

const FORMAT = 'nines.resume/1'
/** The file is read into one buffer. */
const MOST_BYTES = 2_000_000_000
const NEWLINE = 0x0a

/**
 * Opens the file of `--resume`, or creates it. After a header, each line has a checksum, the digest of a scenario, the
 * number of a trial and its summary. Lines are only appended. One that a crash cut off fails its checksum, and its trial
 * runs again.
 *
 * @param seed the seed of all files, if it is not their own
 */
export async function openJournal(
  world: World,
  file: string,
  files: readonly ComparedFile[],
  seed: string | undefined,
): Promise<TrialStore> {
  if (file === '-') throw usageError(world, '--resume needs the name of a file')
  const study = files.map(({ scenario }) => [seed ?? scenario.seed, scenarioDigest(scenario)])
  const header = { format: FORMAT, version: world.version, study: checksumOf(JSON.stringify(study)) }
  const append = (text: string): void => {
    try {
      world.files.append(file, text)
    } catch (error) {
      throw fileError(world, 'write', file, error)
    }
  }
  // Once the file has been read, it is refused as an output.
  append('')
  const read = await readBytes(world, file, MOST_BYTES)
  const [first, ...lines] = linesOf(Buffer.from(read.buffer, read.byteOffset, read.length))
  const found = first === undefined ? header : objectIn(first.toString('utf8', 0, 1000))
  const refuse = (why: string) =>
    usageError(world, `cannot resume from \`${file}\`: ${why}`, 'name another file to start again')
  if (found?.format !== FORMAT) throw refuse('--resume did not write it')
  if (found.version !== header.version) throw refuse(`it was written by nines ${found.version}`)
  if (found.study !== header.study) throw refuse('it belongs to another scenario or seed')
  append(first === undefined ? `${JSON.stringify(header)}\n` : read.at(-1) === NEWLINE ? '' : '\n')
  const known = new Map(lines.flatMap(entryIn))
  if (known.size > 0) world.stderr.write(`resuming with ${known.size} finished trials\n`)
  return {
    get(digest, trial) {
      const summary = known.get(`${digest} ${trial}`)
      return summary && JSON.parse(summary.toString())
    },
    put(digest, trials) {
      const entries = trials.map(summary => `${digest} ${summary.trial} ${JSON.stringify(summary)}`)
      append(entries.map(entry => `${checksumOf(entry)} ${entry}\n`).join(''))
    },
  }
}

function* linesOf(bytes: Buffer): Generator<Buffer> {
  for (let start = 0; start < bytes.length; ) {
    const found = bytes.indexOf(NEWLINE, start)
    const end = found < 0 ? bytes.length : found
    yield bytes.subarray(start, end)
    start = end + 1
  }
}

function entryIn(line: Buffer): [key: string, summary: Buffer][] {
  const [head, checksum, key] = /^(\w+) (\w+ \d+) /.exec(line.toString('latin1', 0, 100)) ?? []
  if (head === undefined || checksum !== checksumOf(line.subarray(checksum.length + 1))) return []
  return [[key, line.subarray(head.length)]]
}
