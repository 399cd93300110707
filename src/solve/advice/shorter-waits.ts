/** Changes of the crews and spares that repairs and manual failovers wait for. */
import { constant, mean } from '../../base/distributions/index.js'
import { formatRounded, MINUTE, printDuration } from '../../base/units/index.js'
import type { Crew, RepairNeeds, Scenario, SpareStock } from '../../scenario/index.js'
import type { LazyChanges, SolvedDesign } from './design.js'
import { further, halved } from './instructions.js'
import { lazySetting, type Setting } from './settings.js'

export function shorterWaits({ design, model, topEvent, unavailability }: SolvedDesign, s: number): LazyChanges[] {
  const { crews = [], spares = [], nodes, domains, faults, services } = design.scenario
  if (crews.length + spares.length === 0) return []
  const needs: RepairNeeds[] = [
    ...model.needed(s).flatMap(n => services[n].manual ?? []),
    ...topEvent.components.flatMap((c): readonly RepairNeeds[] => {
      const { kind, index } = model.components[c].part
      return kind === 'fault' ? [faults[index]] : (kind === 'node' ? nodes : domains)[index].failures
    }),
  ]
  return waitSettings(design.scenario, needs).map(setting => lazySetting(design, setting, unavailability))
}

export function waitSettings({ crews = [], spares = [] }: Scenario, needs: readonly RepairNeeds[]): Setting[] {
  const usedCrews = new Set(needs.map(one => one.crew))
  const usedSpares = new Set(needs.map(one => one.spares))
  return [
    ...crews.filter((_, c) => usedCrews.has(c)).flatMap(ofCrew),
    ...spares.filter((_, k) => usedSpares.has(k)).flatMap(ofStock),
  ]
}

/** The time in which a person on call is commonly expected to answer a page. */
const PAGER = 15 * MINUTE
const NO_TIME = constant(0)
const DAYS_A_WEEK = 7

function ofCrew({ id, count, hours, response, onCall }: Crew): Setting[] {
  const setTo = (key: string, value: string | null): Pick<Setting, 'names' | 'edits'> => ({
    names: [id],
    edits: () => [{ path: ['crews', id, key], value }],
  })
  const settings: Setting[] = [
    {
      kind: 'crew',
      what: `${id}: a crew of ${count + 1}`,
      ...setTo('count', `${count + 1}`),
      instruction: `Add ${further(count + 1)} person to ${id}`,
      repeated: times => `Add ${times} people to ${id} (${count + times} in all)`,
    },
  ]
  if (hours !== undefined) {
    const instruction = `Let ${id} work around the clock`
    settings.push({ kind: 'hours', what: `${id}: around the clock`, instruction, ...setTo('hours', null) })
    // Hours with several times of the day have no obvious extension.
    const [, times] = /^[a-z][a-z ,-]* (\d[^,;a-z]*)$/i.exec(hours.text) ?? []
    if (times !== undefined && hours.windows.length < DAYS_A_WEEK) {
      const instruction = `Let ${id} work every day, ${times}`
      settings.push({ kind: 'days', what: `${id}: every day`, instruction, ...setTo('hours', `Mon-Sun ${times}`) })
    }
  }
  const isSlowAtNight = onCall === undefined ? hours !== undefined : mean(onCall.outside) > 2 * PAGER
  if (isSlowAtNight) {
    // A pager is not answered sooner at night than by day.
    const answer = Math.max(PAGER, Math.round(mean(onCall?.within ?? response ?? NO_TIME)))
    const instruction =
      onCall === undefined
        ? `Page ${id} outside its hours, with an answer in ${formatRounded(answer)}`
        : `Let ${id} answer in ${formatRounded(answer)} instead of ${formatRounded(mean(onCall.outside))} outside its hours`
    settings.push({
      kind: 'pager',
      what: `${id}: a pager`,
      ...setTo('off-hours', printDuration(answer)),
      instruction,
    })
  }
  if (response !== undefined && Number.isFinite(mean(response)) && !(isSlowAtNight && onCall)) {
    settings.push({
      kind: 'delay',
      what: `${id}: response in half the time`,
      names: [id],
      instruction: `Let ${id} respond ${halved(mean(onCall?.outside ?? response))}${onCall ? ' outside its hours' : ''}`,
      edits: draft => draft.scaling([['crews', id, onCall ? 'off-hours' : 'response']], 0.5),
    })
  }
  return settings
}

function ofStock({ id, count, restock }: SpareStock): Setting[] {
  const path = ['nodes', id, 'spares']
  const more: Setting = {
    kind: 'spare',
    what: `${id}: a stock of ${count + 1}`,
    names: [id],
    instruction: count === 0 ? `Keep a spare for ${id}` : `Keep ${further(count + 1)} spare for ${id}`,
    repeated: times => `Keep ${count + times} spares for ${id} instead of ${count || 'none'}`,
    edits: () => [{ path: [...path, 'count'], value: `${count + 1}` }],
  }
  const sooner = (length: number): Setting => ({
    kind: 'delay',
    what: `${id}: restocked in half the time`,
    names: [id],
    instruction: `Restock ${id} ${halved(length)}`,
    edits: draft => draft.scaling([[...path, 'restock']], 0.5),
  })
  return mean(restock) > 0 && Number.isFinite(mean(restock)) ? [more, sooner(mean(restock))] : [more]
}
