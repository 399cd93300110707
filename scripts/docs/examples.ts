import { exampleQuestion } from '../../test/support/pinned.js'

/** The question of each scenario in the table. */
export function scenariosPage(page: string): string {
  const row = /^(\| \[([\w-]+)\]\(\2\.yaml\) \| ).*( \| \[`\w+`\]\(\.\.\/reports\/examples\/\2\.md\) \|)$/gm
  return page.replace(row, (_, before, name, after) => `${before}${exampleQuestion(name)}${after}`)
}
