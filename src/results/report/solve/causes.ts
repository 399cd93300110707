import type { ServiceResult, SolvedCause, SolvedService } from '../../index.js'
import { type Block, factsBlock } from '../document/blocks.js'
import { causeRanking } from '../run/cause-rankings.js'
import { withProviderRemark } from '../run/provider-remark.js'
import { groupName } from './facts.js'

/** The causes of a solved service in the form of a run's, so that they get the same words. Their downtime sums to 1. */
export function asCausesOfRun({
  causes,
  families = [],
}: Partial<Pick<SolvedService, 'causes' | 'families'>>): Pick<ServiceResult, 'causes' | 'equalCauses'> {
  const all = causes ?? fromFamilies(families)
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

/** For results of earlier versions. */
function fromFamilies(families: SolvedService['families']): SolvedCause[] {
  const whole = families.reduce((sum, { fussellVesely }) => sum + fussellVesely, 0)
  return families
    .filter(({ fussellVesely }) => fussellVesely > 0)
    .map(family => ({
      ids: [family.id],
      singlePoint: false,
      label: groupName(family),
      share: family.fussellVesely / whole,
      outagesPerYear: family.outagesPerYear,
    }))
}

const NOT_LISTED = 'not listed, because the system has too many services'

export function causesBlock(service: SolvedService, most: number): Block {
  if (service.listsOmitted) return factsBlock([{ label: 'caused by', value: NOT_LISTED }])
  const causes = { id: service.id, ...asCausesOfRun(service) }
  const { titles, rows, ...ranking } = withProviderRemark(causeRanking(causes, most), causes)
  return { kind: 'ranking', ...ranking, titles: titles.slice(0, 2), rows: rows.map(row => row.slice(0, 2)) }
}
