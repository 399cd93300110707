import { execFileSync } from 'node:child_process'

/** Each block that starts with a command gets what the command prints. */
export function comparePage(page: string): string {
  return page.replace(/^\$ nines (.*)\n[\s\S]*?^```$/gm, (_, line: string) => {
    const args = ['dist/cli/main.js', ...line.split(' '), '--color', 'never']
    return `$ nines ${line}\n${execFileSync(process.execPath, args, { encoding: 'utf8' })}\`\`\``
  })
}
