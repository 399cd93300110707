import { type CodePage, type Example, errorPage, notePage, warningPage } from './page.js'

const web = (values: string, mttr = '$restart'): string =>
  `values: { ${values} }\nnodes: { web: { mtbf: 60d, mttr: ${mttr} } }`
const extending = (name: string): Example => ({
  text: `extends: ./base.yaml\nvalues: { ${name}: 1h }`,
  files: { './base.yaml': `version: 1\nname: base\nhorizon: 1y\n${web('restart: 10m')}\n` },
  whole: true,
})
const lossy = (detector: string): string =>
  `horizon: 2h\ntrials: 4\nnetwork: { default: { latency: 1ms..5ms, loss: 3% } }\nnodes: { db: { count: 2 } }\nservices:\n  orders: { on: db, standby: { heartbeat: 1s, detector: { ${detector} }, promotion: 10s } }`

/** Problems of named values, of ranges, and of a model beside its record. */
export const valuePages: readonly CodePage[] = [
  errorPage(
    'S180',
    'a name without a value',
    'In a file with `values`, a whole value of the form `$name` stands for that entry. The entry may come from a file that this one extends, from one that extends it, or from a variant.',
    web('restart: 10m', '$restrat'),
    web('restart: 10m'),
  ),
  errorPage(
    'S181',
    'a value that names another',
    'Names are replaced once, so an entry of `values` cannot contain a `$name`. Where two places must have the same figure, use the same name in both.',
    web('boot: 10m, restart: $boot'),
    web('restart: 10m'),
  ),
  errorPage(
    'S182',
    'a name inside a range',
    'A named range is drawn once for all its uses. So the whole `{ uncertain: … }` belongs under `values`.',
    web('restart: 10m..1h', '{ uncertain: $restart }'),
    web('restart: { uncertain: 10m..1h }'),
  ),
  warningPage(
    'S183',
    'remark',
    'a value that nothing uses',
    'No `$name` refers to this entry of `values`, so it changes nothing. In a file that extends a draft, the last import may no longer have the part that used it.',
    web('restart: 10m, boot: 1m'),
    web('restart: 10m'),
  ),
  errorPage(
    'S184',
    'a certainty that cannot decide',
    '`certainty` is the share of the values in the ranges that must meet a target for a PASS, or miss it for a FAIL. Below 50% both could hold. The share is estimated from a sample, which cannot show 100%.',
    'certainty: 100%',
    'certainty: 90%',
  ),
  errorPage(
    'S185',
    'a misspelt name of a value',
    'Nothing uses this entry of `values`, and a file that this one extends has a similar name. The figure of that file would decide in place of yours.',
    extending('restrat'),
    extending('restart'),
  ),
  warningPage(
    'R561',
    'doubt',
    'a comparison does not apply `certainty`',
    'A comparison uses the middle of each range. With `certainty`, that is not enough to pass or fail a target on availability or downtime, so these stay inconclusive. `nines run FILE --variant NAME` judges one variant by its ranges.',
  ),
  notePage(
    'R562',
    'remark',
    'inputs that the metric does not depend on',
    'These inputs change only nodes, services or faults that the measured service does not need, such as a soft dependency. `--by` names another metric.',
  ),
  warningPage(
    'R563',
    'doubt',
    'the record is worse than the model allows',
    'The record of `--against` has more outages or more downtime than nearly all simulated periods of its length. A right model has that in at most 2.5% of records. So no target of that service passes. Compare the causes of the real incidents with those of the report: a cause may be missing, or a rate or a repair time may be too good.',
  ),
  notePage(
    'R564',
    'remark',
    'the record is better than the model allows',
    'The record of `--against` has fewer outages or less downtime than nearly all simulated periods of its length. The rates may be too pessimistic. But people also leave outages out of their lists, so no verdict changes.',
  ),
  warningPage(
    'R570',
    'remark',
    'the record has time without data',
    'The log of `--against` has pauses in its checks, or states that are neither up nor down. That time is left out, and the model is simulated for the rest. A record that agrees says nothing about the missing time. If an outage stopped the checks, the record is too good.',
  ),
  notePage(
    'R571',
    'remark',
    'jitter decides a suspicion',
    'The detector waits for a whole number of heartbeats and no longer. After one lost heartbeat fewer than that, the next one is due just when the wait ends, and it is late half of the time. With 1% loss that makes false suspicions 50 times as frequent. Give `missed` a `grace` above the jitter, or add half a heartbeat to a `timeout`.',
    lossy('missed: 3'),
    lossy('missed: 3, grace: 500ms'),
  ),
]
