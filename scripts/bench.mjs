// Compiles bench/ and runs one benchmark: npm run bench -- NAME [ARGUMENT…]
import { compile, runNode } from './run-node.mjs'

/** The folders of bench/, each with the names of its files that are benchmarks. */
const BENCHMARKS = {
  availability: [
    ['ordinary', '', 'a shop with a standby and releases, against SimPy'],
    ['three-zones', '', 'nodes, zones and k of n, against SimPy and C++'],
    ['many-nines', 'SEEDS', 'importance sampling, against exact answers'],
    ['forecast', 'FOLDER', 'the forecast of calc history, against real years'],
    ['fault-trees', 'FOLDER', 'fault trees, against SCRAM'],
  ],
  commands: [
    ['company', '', 'whole commands on 10, 100 and 300 services'],
    ['decisions', '', 'a baseline, advice and a load limit on requests'],
    ['examples', '[NAME…]', 'the command of each shipped scenario'],
    ['jobs', '', 'processor time and memory of whole commands'],
    ['traces', '', 'the import of a million spans'],
    ['threads', '', 'two threads, against one'],
    ['compare', '', 'nines compare, against separate runs'],
    ['pages', '', 'HTML reports and the simulator in Chromium'],
  ],
  traffic: [['traffic', '', 'requests, against SimPy']],
  protocols: [
    ['raft', '', "the Raft core, against a port of etcd's Raft"],
    ['check', '', 'schedules and states of searches'],
    ['check-loop', '', 'the search, against a plain random loop'],
    ['check-mutants', '', 'runs and time until planted bugs are found'],
    ['check-planted', '[FOLDER]', 'the same in small protocols, also for another checkout'],
    ['check-counterexamples', '[NTH]', 'kept counterexamples after changes of the protocol'],
    ['judge', '', 'the linearizability checker on generated histories'],
  ],
  kernel: [['kernel', '', 'the event queue, against C++']],
}

const lines = Object.entries(BENCHMARKS).flatMap(([folder, benchmarks]) => [
  `\n${folder}`,
  ...benchmarks.map(([name, args, about]) => `  ${`${name} ${args}`.padEnd(29)}${about}`),
])
const usage = ['usage: npm run bench -- NAME [ARGUMENT…]', ...lines].join('\n')

const [name, ...args] = process.argv.slice(2)
const folder = Object.keys(BENCHMARKS).find(one => BENCHMARKS[one].some(([known]) => known === name))
if (name === undefined) {
  console.log(usage)
} else if (folder === undefined) {
  console.error(`There is no benchmark "${name}".\n\n${usage}`)
  process.exitCode = 2
} else {
  runNode('scripts/build.mjs')
  compile('bench')
  runNode(`.cache/bench/bench/${folder}/${name}.js`, ...args)
}
