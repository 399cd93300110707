import { type FaultCoverage, presetFaults } from '../../src/scenario/index.js'
import { withBlocks } from './blocks.js'

const listed = (kinds: readonly string[]): string => kinds.map(kind => `\`${kind}\``).join(', ') || 'none'

function faultTable(): string {
  const rows = Object.entries(presetFaults).map(([name, row]) => {
    const kindsWith = (coverage: FaultCoverage): string =>
      listed(Object.entries(row).flatMap(([kind, cell]) => (cell === coverage ? [kind] : [])))
    return `| \`${name}\` | ${kindsWith('recorded')} | ${kindsWith('not-modelled')} |`
  })
  const others = `A fault that a row does not name follows the source. The kinds are ${listed(Object.keys(presetFaults.etcd))}.`
  return ['| preset | recorded | not modelled |', '| --- | --- | --- |', ...rows, '', others].join('\n')
}

export const presetsPage = (page: string): Promise<string> => withBlocks(page, { faults: faultTable })
