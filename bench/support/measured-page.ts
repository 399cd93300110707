import { readFileSync, writeFileSync } from 'node:fs'

/** Writes a page of reports/measured, with the version that was measured below its title. */
export function writeMeasuredPage(name: string, text: string): void {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string }
  writeFileSync(`reports/measured/${name}.md`, text.replace('\n\n', `\n\nMeasured with version ${version}.\n\n`))
}
