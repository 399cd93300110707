/** Runs of small files with requests, as the command makes them. */
import { folder } from './comparing.js'
import { fileOf } from './durability.js'

export const withFile = (text: string) => folder({ 'a.yaml': fileOf(text) })

export const runOf = (text: string, flags = '') => withFile(text).json(`run a.yaml ${flags}`)

export const verdictOf = async (text: string): Promise<string> => (await runOf(text)).expectations[0].verdict

export const codesOf = ({ notes }): string[] => notes.map(({ code }) => code)

export function failedShareOf({ workloads: [{ failed, requests }] }): number {
  return failed / requests
}

/** The ids of the causes of the first workload's failed requests. */
export const blamedIn = ({ workloads: [{ charges }] }): string[] => charges.map(({ id }) => id)

/** All that a command prints, on one line. */
export async function printedBy(line: string, text: string): Promise<string> {
  const { out, err } = await withFile(text).nines(line)
  return `${out} ${err}`.replace(/\s+/g, ' ')
}
