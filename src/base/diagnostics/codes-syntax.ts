import { type CodePage, errorPage as page, warningPage } from './page.js'

const whole = (text: string) => ({ text, whole: true })
const minimal = 'version: 1\nname: pair\nhorizon: 1y\nnodes: { web: { mtbf: 60d, mttr: 5m } }'
const schedule = (step: string): string =>
  `nodes: { db: { count: 3 } }\nservices: { store: { on: db, protocol: raft } }\nschedule: { version: 1, service: store, steps: [{ ${step} }] }`

/** S1xx: errors in the text of a scenario file. */
export const syntaxPages: readonly CodePage[] = [
  page(
    'S100',
    'the file is not valid YAML',
    'Scenario files are YAML 1.2. Brackets, braces and quotes must be closed, the keys of a map must begin in the same column, and indentation must consist of spaces.',
    'zones: { a: { mtbf: 2y, mttr: 45m }',
    'zones: { a: { mtbf: 2y, mttr: 45m } }',
  ),
  page(
    'S101',
    'unknown key',
    'Every map has a fixed set of keys, so a misspelt key is an error. A key that is close to a known one is read as that key, so that the rest of the file can be checked.',
    'nodes: { web: { mtfb: 60d, mttr: 5m } }',
    'nodes: { web: { mtbf: 60d, mttr: 5m } }',
  ),
  page(
    'S102',
    'missing key',
    'Some keys have no default, and some need another key: a part with an `mtbf` needs an `mttr` or a `repair`.',
    'nodes: { web: { mtbf: 60d } }',
    'nodes: { web: { mtbf: 60d, mttr: 5m } }',
  ),
  page(
    'S103',
    'a value of the wrong kind',
    'The value must be of another kind, for example a text instead of a map, or it is missing. A key without a value does not have its default: leave out the key instead.',
    'nodes: [web, db]',
    'nodes: { web: { mtbf: 60d, mttr: 5m }, db: { mtbf: 90d, mttr: 20m } }',
  ),
  page(
    'S104',
    'a duplicate key',
    'YAML parsers differ in which of the two values they use, so `nines` accepts neither. A key and its other name (`sync` and `fsync`) count as the same.',
    'zones:\n  a: { mtbf: 2y, mttr: 45m }\n  a: { mtbf: 1y, mttr: 45m }',
    'zones:\n  a: { mtbf: 2y, mttr: 45m }\n  b: { mtbf: 1y, mttr: 45m }',
  ),
  page(
    'S105',
    'a number without a unit',
    'Durations and rates need a unit: `250us`, `5ms`, `30s`, `5m`, `12h`, `30d`, `2w`, `1y`, `200/s`. `m` is a minute; there is no month.',
    'nodes: { web: { mtbf: 60d, mttr: 300 } }',
    'nodes: { web: { mtbf: 60d, mttr: 300s } }',
  ),
  page(
    'S106',
    'a quantity that cannot be read',
    'The units of time are us, ms, s, m, h, d, w and y, by any of their names: `5m` is `5 min`. `5 M` may be minutes or months. Durations are whole microseconds and never negative. Shares are written `99.95%` or `0.9995`.',
    'nodes: { web: { mtbf: 60d, mttr: 5 M } }',
    'nodes: { web: { mtbf: 60d, mttr: 5m } }',
  ),
  page(
    'S107',
    'a number out of range',
    'Counts must be whole numbers within limits, a mean time to failure must be above zero, and a factor must be positive and finite.',
    'trials: 0',
    'trials: 200',
  ),
  page(
    'S108',
    'unknown word',
    'This key accepts only certain words. The help lists them.',
    'start: stedy',
    'start: steady',
  ),
  page(
    'S109',
    'unknown version of the scenario language',
    'The key `version` names the version of the scenario language. This program reads version 1.',
    whole(minimal.replace('version: 1', 'version: 2')),
    whole(minimal),
  ),
  page(
    'S110',
    'keys that exclude each other',
    'A fault has one effect and one timing, a detector has one rule, and a distribution has one kind. A service has one of `needs`, `standby` and `protocol`.',
    'detectors: { watch: { on: web, heartbeat: 1s, timeout: 5s, missed: 3 } }',
    'detectors: { watch: { on: web, heartbeat: 1s, timeout: 5s } }',
  ),
  page(
    'S111',
    'values are nested too deep',
    'The maximum is 64 levels.',
    `zones: ${'['.repeat(70)}${']'.repeat(70)}`,
    'zones: { a: { racks: { r: { mtbf: 5y, mttr: 2h } } } }',
  ),
  page(
    'S112',
    'aliases or parts beyond the limits',
    'An alias (`*name`) repeats what an anchor (`&name`) marked above, in the same file. Aliases must not expand to more than 100,000 values, and an anchor must not contain itself.',
    'zones: { a: &zone { mtbf: 2y, mttr: 45m }, b: *zoen }',
    'zones: { a: &zone { mtbf: 2y, mttr: 45m }, b: *zone }',
  ),
  page(
    'S113',
    'not a text file',
    'Files are UTF-8, or UTF-16 with a byte-order mark. A byte that is not valid there may stand only in a comment. Save a file in an old code page as UTF-8.',
    { text: `${minimal}\0`, whole: true, inWords: '(a file with a byte 0 in it, such as a picture or an archive)' },
    whole(minimal),
  ),
  page(
    'S114',
    'the file is too large',
    'The maximum size is two mebibytes. Write many nodes of one kind as a group with a `count`, and put measured values into a CSV file: `{ empirical: { csv: … } }`.',
    { text: `${minimal}\n#${' '.repeat(2 ** 21)}`, whole: true, inWords: '(a file of more than two mebibytes)' },
    whole(minimal),
  ),
  page(
    'S115',
    'the file is empty',
    '`nines init` writes a scenario to start from.',
    whole('# nothing yet'),
    whole(minimal),
  ),
  page(
    'S116',
    'several documents in one file',
    'A line `---` begins another YAML document. A scenario file must have only one.',
    whole(`${minimal}\n---\n${minimal}`),
    whole(minimal),
  ),
  page(
    'S117',
    'not a name',
    'Names have up to 64 letters, digits, `-`, `_` and `.`, and begin with a letter or a digit. `clients` is reserved for the clients outside the cluster.',
    'nodes: { web server: { mtbf: 60d, mttr: 5m } }',
    'nodes: { web-server: { mtbf: 60d, mttr: 5m } }',
  ),
  page(
    'S118',
    'invalid parameters of a distribution',
    'Means and shapes must be above zero, a p99 must be above the median, the ends of a range must be in order, and weights must sum to 100%.',
    'nodes: { web: { mtbf: 60d, mttr: { lognormal: { median: 1h, p99: 5m } } } }',
    'nodes: { web: { mtbf: 60d, mttr: { lognormal: { median: 5m, p99: 1h } } } }',
  ),
  page(
    'S119',
    'not a target',
    'A target has the form `metric(subject) >= value`, with `>=`, `<=`, `>` or `<`. Quantiles are written `metric(subject, p99)`. `at 99%` sets the confidence level, whose default is 95%.',
    'services: { shop: { on: web } }\nexpect:\n  - availability of shop is 99.95%',
    'services: { shop: { on: web } }\nexpect:\n  - availability(shop) >= 99.95%',
  ),
  page(
    'S120',
    'YAML beyond what scenarios use',
    'Tags (`!!int`, `!secret`) and directives (`%YAML 1.1`) are not supported. The key determines the type of its value.',
    'trials: !!float 200',
    'trials: 200',
  ),
  page(
    'S121',
    'another file cannot be read',
    '`extends` and `csv` name files relative to the file that contains the key.',
    'extends: ./bse.yaml',
    { text: 'extends: ./base.yaml', files: { './base.yaml': 'zones: { a: { mtbf: 2y, mttr: 45m } }' } },
  ),
  page(
    'S122',
    'files extend each other in a circle',
    'A file cannot extend itself, directly or through other files.',
    { text: 'extends: ./base.yaml', files: { './base.yaml': 'extends: ./base.yaml' } },
    { text: 'extends: ./base.yaml', files: { './base.yaml': 'zones: { a: { mtbf: 2y, mttr: 45m } }' } },
  ),
  page(
    'S123',
    'a CSV file without usable values',
    'The header names the columns, and a title may precede it. Cells are separated by commas, semicolons or tabs. The column must contain numbers in the given `unit` (default: seconds), or durations such as `1h 30m` and `0:42:00`. The row in the message is the line in the file.',
    {
      text: 'nodes: { web: { mtbf: 60d, mttr: { empirical: { csv: ./repairs.csv, column: minuts, unit: m } } } }',
      files: { './repairs.csv': 'ticket,minutes\n1,5\n2,7.5\n' },
    },
    {
      text: 'nodes: { web: { mtbf: 60d, mttr: { empirical: { csv: ./repairs.csv, column: minutes, unit: m } } } }',
      files: { './repairs.csv': 'ticket,minutes\n1,5\n2,7.5\n' },
    },
  ),
  page(
    'S124',
    'an ambiguous CSV value',
    '`1.234` is slightly more than one, or in Germany more than a thousand. `0:42` may be minutes or seconds, and `03/04/2025` may be in March or April. An unambiguous cell in the same column decides, such as `0.5`. Otherwise set `format`.',
    {
      text: 'nodes: { web: { mtbf: 60d, mttr: { empirical: { csv: ./repairs.csv } } } }',
      files: { './repairs.csv': 'repair\n0:42\n1:15\n' },
    },
    {
      text: "nodes: { web: { mtbf: 60d, mttr: { empirical: { csv: ./repairs.csv, format: 'h:mm' } } } }",
      files: { './repairs.csv': 'repair\n0:42\n1:15\n' },
    },
  ),
  warningPage(
    'S127',
    'doubt',
    'requests from a file begin late',
    'Numbers in a file count from the start of measuring. With seconds since 1970, or the day numbers of spreadsheets, the first request comes too late. Dates count from the first one in the file.',
    {
      text: 'services: { shop: { on: web } }\nworkload: { users: { to: shop, arrivals: { replay: { csv: ./requests.csv } } } }',
      files: { './requests.csv': 'at\n1734711480\n1734711482\n' },
    },
    {
      text: 'services: { shop: { on: web } }\nworkload: { users: { to: shop, arrivals: { replay: { csv: ./requests.csv } } } }',
      files: { './requests.csv': 'at\n2024-12-20 16:18:00\n2024-12-20 16:18:02\n' },
    },
  ),
  page(
    'S128',
    'a file of another kind',
    'The file belongs to another tool or has another format: OpenSLO, Kubernetes, Compose, Prometheus, HAProxy, nginx, a table or a fault tree. The message names the right command or tool.',
    whole('apiVersion: openslo/v1\nkind: SLO\nmetadata: { name: answers }'),
    whole(minimal),
  ),
  warningPage(
    'S129',
    'doubt',
    'rows of a CSV file without a value',
    'Rows with an empty cell are left out of measured durations. They are often incidents that were still open at the export, and those tend to be the long ones. Without them repairs look faster than they are. Write at least the duration so far, or remove rows that are no incidents. Requests with an empty `key` all share one key.',
    {
      text: 'nodes: { web: { mtbf: 60d, mttr: { empirical: { csv: ./repairs.csv, column: took } } } }',
      files: { './repairs.csv': 'state,took\nclosed,5m\nopen,\n' },
    },
    {
      text: 'nodes: { web: { mtbf: 60d, mttr: { empirical: { csv: ./repairs.csv, column: took } } } }',
      files: { './repairs.csv': 'state,took\nclosed,5m\nopen,9h\n' },
    },
  ),
  page(
    'S130',
    'an unknown key in a schedule',
    '`nines check` writes schedules, and a later version may add keys to them. Without such a key, the steps might play differently. Use the version that wrote the file, or remove the key. A key that resembles a known one is an error (S101).',
    schedule('at: 1s, on: db-1, do: crash, weather: fine'),
    schedule('at: 1s, on: db-1, do: crash'),
  ),
]
