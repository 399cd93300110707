"""scenarios/three-zones.yaml on SimPy, in hours. The argument is the number of trials; it prints the unavailability."""
import sys
from random import expovariate

import simpy

HORIZON = 8760


class Shop:
    def __init__(self):
        self.env = simpy.Environment()
        self.failed = [0] * 6  # for each server, its own failure and that of its zone
        self.downtime = self.since = 0.0
        for zone in range(3):
            self.env.process(self.failures((zone, zone + 3), 8760, 1))
        for server in range(6):
            self.env.process(self.failures((server,), 720, 1 / 3))

    def change(self, servers, step):
        if self.failed.count(0) < 5:
            self.downtime += self.env.now - self.since
        self.since = self.env.now
        for server in servers:
            self.failed[server] += step

    def failures(self, servers, mtbf, mttr):
        while True:
            for mean, step in (mtbf, 1), (mttr, -1):
                yield self.env.timeout(expovariate(1 / mean))
                self.change(servers, step)


trials, downtime = int(sys.argv[1]), 0.0
for _ in range(trials):
    shop = Shop()
    shop.env.run(HORIZON)
    shop.change((), 0)
    downtime += shop.downtime
print(downtime / trials / HORIZON)
