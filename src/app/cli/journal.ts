import { commentInJson, escapeControls } from '../../base/diagnostics/index.js'
import { counted } from '../../results/report/index.js'
import type { ComparedFile } from '../../simulate/compare/index.js'
import type { TrialStore } from '../../simulate/study/index.js'
import { digestsOfReleases } from '../../stored/index.js'
import type { Environment } from './environment.js'
import { fileError, usageError } from './failure.js'
import { readBytes } from './input.js'
import { KnownTrials } from './known-trials.js'
import { checksumOf, objectIn } from './stored-file.js'

const FORMAT = 'nines.resume/1'
/** The file is read into one buffer. */
const MOST_BYTES = 2_000_000_000
const MOST_HEADER = 1_000_000
const NEWLINE = 0x0a
const RETURN = 0x0d

/**
 * Opens the file of `--resume`, or creates it. After a header, each line has a checksum, the digest of a scenario, the
 * number of a trial and its summary. Lines are only appended. One that a crash cut off fails its checksum, and its trial
 * runs again. A trial names the version that simulated it, unless that is the one in the header.
 *
 * @param seed the seed of all files, if it is not their own
 */
export async function openJournal(
  environment: Environment,
  file: string,
  files: readonly ComparedFile[],
  seed: string | undefined,
): Promise<TrialStore> {
  if (file === '-') throw usageError(environment, '--resume needs the name of a file')
  const studies = studiesOf(files, seed)
  const header = { format: FORMAT, version: environment.version, study: studies[0] }
  const append = (text: string): void => {
    try {
      environment.files.append(file, text)
    } catch (error) {
      throw fileError(environment, 'write', file, error)
    }
  }
  // Once the file has been read, it is refused as an output.
  append('')
  const read = await readBytes(environment, file, MOST_BYTES)
  const [first, ...lines] = linesOf(Buffer.from(read.buffer, read.byteOffset, read.length))
  const head = new TextDecoder().decode(read.subarray(0, MOST_HEADER))
  const found = first === undefined ? header : objectIn(head.split('\n', 1)[0])
  const refuse = (why: string) =>
    usageError(environment, `cannot resume from \`${file}\`: ${why}`, 'name another file to start again')
  if (found?.format !== FORMAT || typeof found.version !== 'string')
    throw refuse(commentInJson(head)?.why ?? '--resume did not write it')
  const isOwn = found.version === environment.version
  if (!(isOwn ? [header.study] : studies).some(study => study === found.study))
    throw refuse('it belongs to another scenario or seed')
  append(first === undefined ? `${JSON.stringify(header)}\n` : read.at(-1) === NEWLINE ? '' : '\n')
  const known = new KnownTrials(found.version, environment.version)
  let damaged = 0
  for (const line of lines) if (line.length > 0 && !addEntry(line, known)) damaged++
  if (damaged > 0)
    environment.stderr.write(`note: ${counted(damaged, 'damaged line')} of the file of --resume cannot be used\n`)
  const origin = isOwn ? '' : `, from a file that nines ${escapeControls(found.version)} began`
  if (known.size > 0) environment.stderr.write(`resuming with ${known.size} finished trials${origin}\n`)
  return {
    get: (digest, trial, scenario) => known.get(digest, trial, scenario),
    put(digest, trials) {
      const signed = isOwn ? trials : trials.map(summary => ({ ...summary, simulatedBy: environment.version }))
      const entries = signed.map(summary => `${digest} ${summary.trial} ${JSON.stringify(summary)}`)
      append(entries.map(entry => `${checksumOf(entry)} ${entry}\n`).join(''))
    },
  }
}

/** The checksum of the seeds and scenarios, and then those that earlier releases gave the same files. */
function studiesOf(files: readonly ComparedFile[], seed: string | undefined): string[] {
  const digests = files.map(({ scenario }) => digestsOfReleases(scenario))
  return digests[0].map((_, release) =>
    checksumOf(JSON.stringify(files.map(({ scenario }, f) => [seed ?? scenario.seed, digests[f][release]]))),
  )
}

function* linesOf(bytes: Buffer): Generator<Buffer> {
  for (let start = 0; start < bytes.length;) {
    const found = bytes.indexOf(NEWLINE, start)
    const end = found < 0 ? bytes.length : found
    // Git and editors on Windows may change the line breaks.
    yield bytes.subarray(start, bytes[end - 1] === RETURN ? end - 1 : end)
    start = end + 1
  }
}

/** Returns whether the line is intact. */
function addEntry(line: Buffer, known: KnownTrials): boolean {
  const [head, checksum, digest, trial] = /^(\w+) (\w+) (\d+) /.exec(line.toString('latin1', 0, 100)) ?? []
  if (head === undefined || checksum !== checksumOf(line.subarray(checksum.length + 1))) return false
  known.add(digest, Number(trial), line.subarray(head.length))
  return true
}
