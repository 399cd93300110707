import { type CodePage, errorPage } from './page.js'

/** S27x: files that `nines init --import` rejects. */
export const importingPages: readonly CodePage[] = [
  errorPage(
    'S270',
    'a file that cannot be imported',
    '`nines init --import` reads lists of incidents, Kubernetes manifests, Compose files, configurations of HAProxy and nginx, and traces. It recognises them by their content, not by their names. This file is none of them.',
  ),
  errorPage(
    'S271',
    'a syntax error in an imported file',
    'The file does not follow the syntax of its product, or it refers to a part of itself that does not exist. The message gives line and column. It does not quote the line, which may contain a password.',
  ),
  errorPage(
    'S272',
    'an invalid value in an imported file',
    'A setting that the scenario needs has a value of the wrong type, such as `replicas: three`, or a value outside the supported range. Settings that the scenario does not need are not checked.',
  ),
  errorPage(
    'S273',
    'a template instead of a configuration',
    'The file is a template of Helm, Jinja or a similar tool. Its names and numbers are known only after rendering. Render it, and import the result: `helm template ./chart | nines init --import -`.',
  ),
  errorPage(
    'S274',
    'nothing to import',
    'The files describe nothing that keeps running: no workload of Kubernetes, no service of Compose, and no backend or upstream with a server. Add the files that do, each with its own `--import`. Or a record of incidents gives no fault, for example because it has no downtime.',
  ),
  errorPage(
    'S279',
    'no traces to import',
    'A route is found by following whole traces from span to span. A graph of services, the metrics of a mesh and a search result have no such traces. Export them as OTLP JSON, Jaeger JSON or Zipkin v2 JSON: at most 3 million spans, in batches of at most 128 MiB.',
  ),
]
