// scenarios/three-zones.yaml as a bare loop, in hours. The argument is the number of trials; it prints the unavailability.
#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <cstdlib>

constexpr double HORIZON = 8760;
// Three zones, then six servers; the mean time up, and the mean time down.
constexpr int PARTS = 9;
constexpr double MEANS[2][2] = {{8760, 1}, {720, 1.0 / 3}};

static double draw(int part, bool down) {
  static uint64_t state = 1;
  state = state * 6364136223846793005u + 1442695040888963407u;
  return -MEANS[part >= 3][down] * std::log(((state >> 11) + 0.5) * 0x1p-53);
}

static double downtimeOfTrial() {
  double next[PARTS], now = 0, downtime = 0;
  bool down[PARTS] = {};
  for (int part = 0; part < PARTS; part++) next[part] = draw(part, false);
  for (;;) {
    int up = 0;
    for (int server = 0; server < 6; server++) up += !down[3 + server] && !down[server % 3];
    int part = std::min_element(next, next + PARTS) - next;
    if (up < 5) downtime += std::min(next[part], HORIZON) - now;
    now = next[part];
    if (now >= HORIZON) return downtime;
    down[part] = !down[part];
    next[part] += draw(part, down[part]);
  }
}

int main(int, char** arguments) {
  long trials = std::atol(arguments[1]);
  double downtime = 0;
  for (long trial = 0; trial < trials; trial++) downtime += downtimeOfTrial();
  std::printf("%g\n", downtime / trials / HORIZON);
}
