version: 1
name: A pager that reads the values of a Helm chart
horizon: 90d
trials: 2
nodes:
  web: { mtbf: 5d, repair: { detect: pager, repair: 20m } }
services:
  shop: { on: web }
detectors:
  pager: { service: shop, prometheus: { rules: values.yaml } }
expect:
  - availability(shop) >= 99%
