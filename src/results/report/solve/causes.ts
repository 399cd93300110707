import type { ServiceResult, SolvedService } from '../../index.js'
import { type Block, factsBlock } from '../document/blocks.js'
import { causeRanking } from '../run/cause-rankings.js'
import { withProviderRemark } from '../run/provider-remark.js'

/** The causes of a solved service in the form of a run's, so that they get the same words. Their downtime sums to 1. */
export function asCausesOfRun({
  causes: all = [],
}: Pick<SolvedService, 'causes'>): Pick<ServiceResult, 'causes' | 'equalCauses'> {
  return {
    causes: all.map(({ ids, label, share, outagesPerYear, planned }) => ({
      ...(planned && { planned }),
      id: ids[0],
      label,
      downtime: share,
      outages: outagesPerYear,
    })),
    equalCauses: all,
  }
}

const NOT_LISTED = 'not listed, because the system has too many services'

export function causesBlock(service: SolvedService, most: number): Block {
  if (service.listsOmitted) return factsBlock([{ label: 'caused by', value: NOT_LISTED }])
  const causes = { id: service.id, ...asCausesOfRun(service) }
  const { titles, rows, ...ranking } = withProviderRemark(causeRanking(causes, most), causes)
  return { kind: 'ranking', ...ranking, titles: titles.slice(0, 2), rows: rows.map(row => row.slice(0, 2)) }
}
