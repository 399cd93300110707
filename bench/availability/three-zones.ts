// Nodes, zones and k of n, beside SimPy and a bare loop in C++.
import { execFileSync } from 'node:child_process'
import { nines, peer, race } from './against-simpy.js'

const LOOP = '.cache/bench/three-zones'
const measure = nines('bench/availability/three-zones.yaml')

const [zone, server] = [1 / 8761, 1 / 2161]
const exact = 1 - (1 - zone) ** 3 * ((1 - server) ** 6 + 6 * server * (1 - server) ** 5)

execFileSync('g++', ['-O3', '-std=c++17', '-o', LOOP, 'bench/availability/three-zones.cpp'])
const sides = [
  { name: 'SimPy', trials: 10_000, measure: peer('/usr/bin/python3', 'bench/availability/three_zones.py') },
  { name: '`nines run`', trials: 100_000, measure },
  { name: '`nines run`', trials: 1_000_000, measure },
  { name: 'a bare loop in C++', trials: 1_000_000, measure: peer(LOOP) },
]
race('three-zones', sides, 3, exact)
