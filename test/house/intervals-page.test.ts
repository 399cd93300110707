import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { renderText } from '../../src/results/report/index.js'
import { loadScenario } from '../../src/scenario/index.js'
import { runStudy } from '../../src/simulate/study/index.js'

const page = new URL('../../docs/intervals.md', import.meta.url)

it('docs/intervals.md shows what is said of the rare outage in its scenario (UPDATE=1 rewrites it)', async () => {
  const text = readFileSync(page, 'utf8')
  const { scenario } = loadScenario(/```yaml\n([\s\S]*?)```/.exec(text)![1], 'site.yaml')
  const report = renderText(await runStudy(scenario!, { workers: 1, file: 'site.yaml' }))
  // Both paragraphs of the report that speak of the promise.
  const said = report.split('\n\n').filter(part => /^ {2}(\?|warning\[R413\])/.test(part))
  expect(said, 'needs a seed in which the site is not lost').toHaveLength(2)
  const block = `<!-- made: rare -->\n\n\`\`\`text\n${said.join('\n\n')}\n\`\`\`\n\n<!-- end -->`
  const made = text.replace(/<!-- made: rare -->[\s\S]*?<!-- end -->/, () => block)
  if (process.env['UPDATE'] === '1') writeFileSync(page, made)
  expect(readFileSync(page, 'utf8')).toBe(made)
})
