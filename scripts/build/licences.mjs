import { readdirSync, readFileSync } from 'node:fs'

/** The licences of all packages in the output of the bundler. */
export function licencesOf(output, heading) {
  /** The files that were bundled, by the folder of their package. */
  const packages = new Map()
  for (const id of output.flatMap(file => (file.type === 'chunk' ? file.moduleIds : []))) {
    const folder = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(id)?.[0]
    if (folder !== undefined) packages.set(folder, [...(packages.get(folder) ?? []), id])
  }
  const notices = [...packages].sort(([a], [b]) => (a < b ? -1 : 1)).map(noticeOf)
  return `${[heading, ...notices].join(`\n\n${'-'.repeat(80)}\n\n`)}\n`
}

/** The licence of a package word for word, as licences ask: from its own file, or from its page and its source. */
function noticeOf([folder, files]) {
  const { name, version, license } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'))
  const own = readdirSync(folder).find(entry => /^licen[cs]e/i.test(entry))
  const texts =
    own === undefined
      ? [/^licen[cs]e.*/ims.exec(readFileSync(`${folder}/README.md`, 'utf8'))?.[0], ...files.map(copyrightIn)]
      : [readFileSync(`${folder}/${own}`, 'utf8')]
  const found = texts.filter(text => text !== undefined && /copyright/i.test(text))
  if (found.length === 0) throw new Error(`${name} does not tell its licence: leave it out of the bundle`)
  return [`${name} ${version} (${license})`, ...found.map(text => text.trim())].join('\n\n')
}

/** The comment at the head of a file that says whose it is. */
function copyrightIn(file) {
  const [head] = /^(\s*\/\/.*\n|\s*\n)*/.exec(readFileSync(file, 'utf8')) ?? ['']
  return /copyright/i.test(head) ? head.replace(/^\/\/ ?/gm, '') : undefined
}
