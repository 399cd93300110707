// Starts the OpenTelemetry SDK. Its detectors read only this machine; those of clouds would call metadata addresses.
const { OTLPTraceExporter } = require('@opentelemetry/exporter-trace-otlp-http')
const { registerInstrumentations } = require('@opentelemetry/instrumentation')
const { GraphQLInstrumentation } = require('@opentelemetry/instrumentation-graphql')
const { HttpInstrumentation } = require('@opentelemetry/instrumentation-http')
const { PgInstrumentation } = require('@opentelemetry/instrumentation-pg')
const resources = require('@opentelemetry/resources')
const { BatchSpanProcessor, NodeTracerProvider } = require('@opentelemetry/sdk-trace-node')
const { PORTS } = require('./layout.cjs')

// Stacks and the other attributes of the detectors would put paths and ids of this machine into the recording.
Error.stackTraceLimit = 0
const KEPT = ['host.name', 'process.pid', 'service.instance.id']

exports.startTracing = name => {
  const detectors = [resources.hostDetector, resources.processDetector, resources.serviceInstanceIdDetector]
  const detected = resources.detectResources({ detectors }).attributes
  const attributes = { 'service.name': name, ...Object.fromEntries(KEPT.map(key => [key, detected[key]])) }
  const exporter = new OTLPTraceExporter({ url: `http://127.0.0.1:${PORTS.collector}/v1/traces` })
  new NodeTracerProvider({
    resource: resources.resourceFromAttributes(attributes),
    spanProcessors: [new BatchSpanProcessor(exporter, { scheduledDelayMillis: 500 })],
  }).register()
  registerInstrumentations({
    instrumentations: [new HttpInstrumentation(), new PgInstrumentation(), new GraphQLInstrumentation()],
  })
}
