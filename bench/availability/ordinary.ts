// A shop with a standby, a provider and weekly releases, beside SimPy.
import { readFileSync, writeFileSync } from 'node:fs'
import { nines, peer, race, type Side } from './against-simpy.js'

const FILE = 'bench/availability/ordinary.yaml'
const simpy = peer('/usr/bin/python3', 'bench/availability/ordinary.py')

function changed(name: string, trials: number, edit: (text: string) => string): Side {
  const path = `.cache/bench/${name.replaceAll(' ', '-')}.yaml`
  writeFileSync(path, edit(readFileSync(FILE, 'utf8')))
  return { name: `the same with ${name}`, trials, measure: nines(path), differs: true }
}

const sides = [
  { name: 'SimPy', trials: 5000, measure: simpy },
  { name: '`nines run`', trials: 20_000, measure: nines(FILE) },
  { name: '`nines run`', trials: 100_000, measure: nines(FILE) },
  changed('a failback', 5000, text => text.replace('standby: {', 'standby: { failback: true,')),
  changed('three Raft members', 5000, text =>
    text.replace('db: { count: 2', 'db: { count: 3').replace(/standby: .*/, 'protocol: raft }'),
  ),
  changed(
    'a crew',
    5000,
    text => `${text.replace('60d,', '60d, crew: ops,')}crews: { ops: { count: 1, response: 30m } }\n`,
  ),
]
race('ordinary', sides, 3, simpy('5000').unavailability)
