import { helpOf, messageOf, type Problem } from '../../../base/diagnostics/index.js'

/** The fields that stand for these options in a page. */
const FIELDS: Readonly<Record<string, string>> = { '--vary': 'Vary', '--by': 'by', '--target': 'to reach' }

/** A text about options, for a reader who has typed into fields. */
export const inWordsOfFields = (text: string): string =>
  text.replace(/`?(--vary|--by|--target)\b`?/g, (_, option: string) => `“${FIELDS[option]}”`)

/** The errors in what was typed into fields, a line for each. A command line would show the option around it. */
export const describeFieldErrors = (problems: readonly Problem[]): string =>
  problems
    .filter(({ severity }) => severity === 'error')
    .map(one => inWordsOfFields([messageOf(one), ...helpOf(one)].join('; ')))
    .join('\n')
