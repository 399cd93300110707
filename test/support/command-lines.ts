/** The words of a command line. Those in single or double quotes stay whole. */
export const splitWords = (line: string): string[] =>
  [...line.matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g)].map(([, single, double, plain]) => single ?? double ?? plain)

/** Whether a line of output is a command to copy, which is never broken and so may have more than 80 columns. */
export const isCommandLine = (line: string): boolean => /(\$ | {2})nines [a-z]+ /.test(line)
