/** The name of standard input in diagnostics. */
export const STDIN = '<stdin>'
