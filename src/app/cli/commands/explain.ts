import { explain as pageOf, pages, renderPage, suggest } from '../../../base/diagnostics/index.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { EXIT } from '../io.js'

/** Prints the meaning of a code with a wrong and a right example, or the list of all codes. */
export function explain(code: string | undefined, environment: Environment): number {
  if (code === undefined) {
    environment.stdout.write(pages.map(page => `${page.code}  ${page.severity.padEnd(7)}  ${page.title}\n`).join(''))
    return EXIT.ok
  }
  const page = pageOf(code)
  if (page === null) {
    const meant = suggest(
      code.toUpperCase(),
      pages.map(each => each.code),
    )
    throw usageError(
      environment,
      `there is no code \`${code}\``,
      meant === null ? 'nines explain lists them' : `did you mean ${meant}?`,
    )
  }
  environment.stdout.write(renderPage(page))
  return EXIT.ok
}
