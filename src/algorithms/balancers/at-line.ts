/** Runs `read`. If it throws, the message begins with the line number. */
export function atLine<T>(line: number, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw error instanceof Error ? new Error(`line ${line}: ${error.message}`) : error
  }
}
