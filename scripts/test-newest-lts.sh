#!/usr/bin/env bash
# Runs the quick tests at their usual size on the newest Node with long-term support. Arguments go to vitest.
set -euo pipefail
cd "$(dirname "$0")/.."
source scripts/node-binary.sh

use_newest_lts
NINES_FULL_SIZE=0 NINES_ALL=1 npm test -- "$@"
