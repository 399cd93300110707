/**
 * An edit of advice that makes a file invalid is dropped, so a user never sees it. That would also hide a remedy which a
 * new key has broken. Tests therefore watch these edits.
 */
import type { Problem } from '../base/diagnostics/index.js'
import type { ScenarioEdit } from '../results/index.js'

type Watcher = (edits: readonly ScenarioEdit[], errors: readonly Problem[]) => void

let watcher: Watcher | null = null

export function watchRefusedEdits(next: Watcher | null): void {
  watcher = next
}

/** Whether the problems of an edited file have an error. */
export function isRefused(edits: readonly ScenarioEdit[], problems: readonly Problem[]): boolean {
  const errors = problems.filter(({ severity }) => severity === 'error')
  if (errors.length > 0) watcher?.(edits, errors)
  return errors.length > 0
}
