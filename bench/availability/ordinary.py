"""scenarios/ordinary.yaml on SimPy, in hours. A failover is one wait. The argument is the number of trials."""
import random
import sys

import simpy

YEAR = 8760
# (mtbf, mttr) of two zones, two balancers, four web servers, two database nodes and the provider
PARTS = [(YEAR, 2)] * 2 + [(4320, 0.25)] * 2 + [(720, 0.5)] * 4 + [(1440, 2)] * 2 + [(2160, 0.5)]


def trial():
    env = simpy.Environment()
    up = [1] * len(PARTS)
    down, last, share, primary, failover = 0.0, 0.0, 0.0, 0, None

    def alive(i):
        return up[i] & up[i % 2]

    def account():
        nonlocal down, last
        works = up[10] and primary is not None and alive(2) | alive(3) and sum(map(alive, range(4, 8))) >= 2
        down += (env.now - last) * (share if works else 1)
        last = env.now

    def promote():
        nonlocal primary, failover
        yield env.timeout(5.5 / 60)
        account()
        primary, failover = next((i for i in (0, 1) if alive(8 + i)), None), None

    def changed():
        nonlocal primary, failover
        if primary is not None and not alive(8 + primary):
            primary = None
        if primary is None and failover is None and alive(8) | alive(9):
            failover = env.process(promote())

    def part(i, mtbf, mttr):
        while True:
            for mean, state in ((mtbf, 0), (mttr, 1)):
                yield env.timeout(random.expovariate(1 / mean))
                account()
                up[i] = state
                changed()

    def releases():
        nonlocal share
        for start in range(34, YEAR, 168):
            yield env.timeout(start - env.now)
            if random.random() < 0.05:
                account()
                share = 0.5
                yield env.timeout(1 / 3)
                account()
                share = 0.0

    for i, times in enumerate(PARTS):
        env.process(part(i, *times))
    env.process(releases())
    env.run(YEAR)
    account()
    return down


trials = int(sys.argv[1])
print(sum(trial() for _ in range(trials)) / trials / YEAR)
