version: 1
name: An array with a backup
horizon: 1y
trials: 4
nodes:
  disk: { count: 4, mtbf: 1y, mttr: 2d, effect: erase, unreadable: 8% }
services:
  files: { on: disk, needs: 3, backup: { every: 1d, restore: 4h, fails: 10%, writes: 5/s } }
  payments: { availability: 99.9%, mttr: 20m }
  shop: { depends-on: [files, payments] }
faults:
  dropped-table: { mtbf: 60d, for: 1m, erase: disk }
expect:
  - availability(shop) >= 90%
  - durability(files) <= 90%
  - data-loss(files, p50) <= 3d
