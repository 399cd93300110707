import type { Mutant } from '../../algorithms/protocols/mutants/index.js'
import { type MutantScore, type MutantsResult, version } from '../../results/index.js'
import type { Case } from './counterexample/counterexample.js'
import { findingOf } from './counterexample/finding.js'
import { matters, mutantsFor } from './mutants.js'
import { prepare } from './prepare.js'
import { advance } from './sampling.js'
import { Search, type SearchOptions } from './search/search.js'
import type { Resumption, Work } from './work.js'

/** Searches for every mutant of the protocols of some services of one scenario. */
export function* score(
  cases: readonly Case[],
  options: SearchOptions & { readonly file: string },
): Work<MutantsResult> {
  const homes = new Map<string, { readonly mutant: Mutant; readonly cases: Case[] }>()
  for (const of of cases) {
    const service = of.scenario.services[of.service]
    // Unless a module says otherwise, its traits claim a log.
    const { traits, behaviour } = prepare(of)
    for (const mutant of mutantsFor(of, { ...traits, keepsLog: behaviour.applies.includes(true) })) {
      const key = `${'name' in service.redundancy && service.redundancy.name} ${mutant.id}`
      if (!homes.has(key)) homes.set(key, { mutant, cases: [] })
      if (matters(mutant, of)) homes.get(key)!.cases.push({ ...of, mutant: mutant.id })
    }
  }
  const mutants: MutantScore[] = []
  for (const { mutant, cases } of homes.values()) {
    const { id, rule, needs } = mutant
    const outcome = cases.length === 0 ? 'unused' : mutants.some(one => one.outcome === 'untried') ? 'untried' : null
    const found = outcome === null ? yield* searchMutant(cases, options) : ({ outcome } as const)
    mutants.push({ id, rule, needs: needs?.text ?? '', service: '', property: '', runs: 0, steps: 0, ...found })
  }
  const used = mutants.filter(({ outcome }) => outcome !== 'unused')
  const verdict = used.length > 0 && used.every(({ outcome }) => outcome === 'found') ? 'pass' : 'unknown'
  const { file, seed, runs } = options
  return { format: 'nines.mutants/1', version, file, name: cases[0].scenario.name, seed, runs, verdict, mutants }
}

/** The services take turns, because a bug can be far easier to find with some settings. */
export function* searchMutant(
  cases: readonly Case[],
  options: SearchOptions,
): Work<Partial<MutantScore> & Pick<MutantScore, 'outcome'>> {
  const searches = cases.map(of => {
    const subject = prepare(of)
    return { of, subject, search: new Search(options, subject) }
  })
  const runs = (): number => searches.reduce((sum, { search }) => sum + search.runs, 0)
  let end: Resumption['end'] = null
  for (let turn = 0; end === null && !searches.at(-1)!.search.isOver; turn++) {
    const { of, subject, search } = searches[turn % searches.length]
    end = yield* advance(of, subject, search, turn === 0)
    if (search.failure === null) continue
    const { violation, timeline } = (yield* findingOf(of, subject, search.failure)).played
    return {
      outcome: 'found',
      service: of.scenario.services[of.service].id,
      property: violation!.property,
      runs: runs(),
      steps: timeline.steps.length,
    }
  }
  return { outcome: end === 'interrupt' ? 'untried' : 'missed', runs: runs() }
}
