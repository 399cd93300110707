const REGIONS = { 'between-regions': { latency: '40ms' } }

const valuesOf = map => Object.values(map ?? {})

/**
 * The maps of a file that may have a key, each with the manual's starting value. They are changed in place. `boot` is left
 * out: its starting value is for a loss of power alone, and the key would also lengthen every repair.
 */
function placesIn(file) {
  const { deployments, 'stateful-sets': statefulSets, 'replica-sets': replicaSets } = file.kubernetes ?? {}
  const each = (maps, key: string, value) => maps.filter(Boolean).map(map => ({ map, key, value }))
  const services = valuesOf(file.services)
  const restarts = valuesOf(file.operations).map(({ restart }) => restart)
  const checks = services.map(({ balancer }) => balancer?.['health-check']).filter(check => check?.haproxy)
  const connections = valuesOf(file.workload).map(one => one.connections?.count && one.connections)
  const zoned = valuesOf(statefulSets).filter(set => set.volume === 'zonal' || set.volume === 'regional')
  return [
    ...each(
      services.map(({ standby }) => standby),
      'promotion',
      '60s..120s',
    ),
    ...each(
      valuesOf(file.nodes).map(({ process }) => process),
      'start',
      '5s',
    ),
    ...each([deployments, statefulSets, replicaSets].flatMap(valuesOf), 'start', '5s'),
    ...each(zoned, 'volume', 'zonal'),
    ...each(
      restarts.filter(restart => !restart?.['endpoint-lag'] && !restart?.['pre-stop']),
      'drain',
      false,
    ),
    ...each(checks, 'connect-only', true),
    ...each(connections, 'dead-after', 'never'),
    ...each(
      services.filter(({ availability }) => availability),
      'mttr',
      '2h20m',
    ),
    ...each([file.regions && file], 'network', REGIONS),
  ]
}

/** The file without these keys, and the same with their starting values; null if it has no place for any. */
function formsOf(file) {
  const [bare, filled] = [structuredClone(file), structuredClone(file)]
  for (const { map, key } of placesIn(bare)) delete map[key]
  const places = placesIn(filled)
  for (const { map, key, value } of places) map[key] = value
  return places.length === 0 ? null : { bare, filled }
}

/** Targets that the figures meet with a little, some and much to spare. */
function targetsMetBy({ services, workloads }) {
  const each = (metric: string, id: string, { high }) =>
    [1.3, 3, 20]
      .map(factor => factor * high)
      .filter(allowed => allowed > 1e-9 && allowed < 1)
      .map(allowed => `${metric}(${id}) >= ${(100 - 100 * allowed).toFixed(10)}%`)
  return [
    ...services
      .filter(({ id, readsOf }) => readsOf === undefined && !id.includes(' '))
      .flatMap(({ id, unavailability }) => each('availability', id, unavailability)),
    ...workloads.flatMap(({ id, unavailability }) => each('request-availability', id, unavailability)),
  ]
}

/** A target that passes without a key is not missed with the starting value of that key. */
export async function startingValuesHold(subject) {
  const forms = formsOf(subject.file)
  if (forms === null) return []
  const [bare, filled] = [forms.bare, forms.filled].map(subject.withFile)
  if (bare.loaded().scenario === null || filled.loaded().scenario === null) return null
  const figures = await bare.longRun()
  const expect = targetsMetBy(figures)
  if (expect.length === 0) return null
  // Without a stop after the last trial, the study with the starting values runs too.
  const request = { trials: figures.trials.done, seed: 'long', stop: { requested: false } }
  const { expectations } = await bare.run({ ...bare.file, expect }, request)
  const passed = expect.filter((_, t) => expectations[t].verdict === 'pass')
  if (passed.length === 0) return []
  const confirming = await filled.confirmingRun(passed)
  return passed
    .filter((_, t) => confirming.expectations[t].verdict === 'fail')
    .map(text => `${text} passes, and is missed with the starting values of the keys that the file does not state`)
}
