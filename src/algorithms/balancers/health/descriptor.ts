import { choice, time, whole } from '../../../base/options/index.js'
import type { Description, PlainDescription } from '../description.js'
import type { HealthCheck } from './contract.js'
import { type EnvoyCheckConfig, envoyCheck } from './envoy-check.js'
import { type HaproxyCheckConfig, haproxyCheck } from './haproxy-check.js'
import { type ReadinessProbeConfig, readinessProbe, type TargetGroupConfig, targetGroupCheck } from './thresholds.js'

const server = (keyword: string) => `HAProxy 2.6, configuration.txt, ${keyword}`
const envoy = (field: string) => `envoy.config.core.v3.HealthCheck, ${field}`
const probe = (field: string) => `Kubernetes, Probe v1 core, ${field}`
const guide = 'Elastic Load Balancing, health checks for target groups'

const describedHaproxyCheck: Description<HaproxyCheckConfig> = {
  name: 'haproxy',
  about: 'the checks of HAProxy',
  source: 'HAProxy 2.6, src/check.c',
  options: {
    inter: time(2_000_000, 'the time between checks', server('inter')),
    fastinter: time(
      null,
      'the time between checks while a server is between up and down; by default `inter`',
      server('fastinter'),
    ),
    downinter: time(null, 'the time between checks of a server that is down; by default `inter`', server('downinter')),
    fall: whole('1', [1, null], 3, 'consecutive failures after which a server is down', server('fall')),
    rise: whole('1', [1, null], 2, 'consecutive successes after which it is up again', server('rise')),
    spread: whole('%', [0, 50], 0, 'the random variation of an interval, as a part of it', server('spread-checks')),
    timeout: time(
      null,
      'time limit of the answer after the connection; by default connection and answer together are limited by `inter`',
      server('timeout check'),
    ),
    connectTimeout: time(null, 'time limit of the connection, with `timeout`', server('timeout connect')),
    observe: choice(
      ['layer4', 'layer7'],
      null,
      'whether failed connections of requests count against a server, or also timeouts and errors; by default neither',
      server('observe'),
    ),
    errorLimit: whole(
      '1',
      [1, null],
      null,
      'with `observe`: consecutive failed requests that trigger `on-error`; by default 10',
      server('error-limit'),
    ),
    onError: choice(
      ['fastinter', 'fail-check', 'sudden-death', 'mark-down'],
      null,
      'with `observe`: check sooner, count a failed check (the default), let one more failed check suffice, or mark it down',
      server('on-error'),
    ),
  },
  server: null,
}

const describedEnvoyCheck: Description<EnvoyCheckConfig> = {
  name: 'envoy',
  about: 'active health checks of Envoy',
  source: 'Envoy, source/extensions/health_checkers',
  options: {
    interval: time(5_000_000, 'between checks; Envoy has no default', envoy('interval')),
    timeout: time(1_000_000, 'how long a check may take; Envoy has no default', envoy('timeout')),
    unhealthyThreshold: whole(
      '1',
      [1, null],
      3,
      'consecutive failures after which a host is unhealthy; Envoy has no default',
      envoy('unhealthy_threshold'),
    ),
    healthyThreshold: whole(
      '1',
      [1, null],
      2,
      'consecutive successes after which it is healthy again; Envoy has no default',
      envoy('healthy_threshold'),
    ),
    unhealthyInterval: time(
      null,
      'the time between checks of an unhealthy host; by default `interval`',
      envoy('unhealthy_interval'),
    ),
    unhealthyEdgeInterval: time(
      null,
      'the time to the first check after a host becomes unhealthy; by default `unhealthy-interval`',
      envoy('unhealthy_edge_interval'),
    ),
    healthyEdgeInterval: time(
      null,
      'the time to the first check after a host becomes healthy; by default `interval`',
      envoy('healthy_edge_interval'),
    ),
    jitter: whole('µs', [0, null], 0, 'the maximum random addition to an interval', envoy('interval_jitter')),
    initialJitter: whole(
      'µs',
      [0, null],
      0,
      'the maximum random delay of a host’s first check',
      envoy('initial_jitter'),
    ),
  },
  server: null,
}

const describedReadinessProbe: Description<ReadinessProbeConfig> = {
  name: 'kubernetes',
  about: 'a readiness probe of the kubelet',
  source: 'Kubernetes, pkg/kubelet/prober/worker.go',
  options: {
    initialDelay: whole('µs', [0, null], 0, 'before the first probe', probe('initialDelaySeconds')),
    period: time(10_000_000, 'between probes', probe('periodSeconds')),
    timeout: time(1_000_000, 'how long a probe may take', probe('timeoutSeconds')),
    successThreshold: whole(
      '1',
      [1, null],
      1,
      'consecutive successes after which a pod is ready',
      probe('successThreshold'),
    ),
    failureThreshold: whole(
      '1',
      [1, null],
      3,
      'consecutive failures after which it is not ready',
      probe('failureThreshold'),
    ),
  },
  server: null,
}

const describedTargetGroup: Description<TargetGroupConfig> = {
  name: 'aws-alb',
  about: 'a target group of an AWS application load balancer; all targets are used while none is healthy',
  source: guide,
  options: {
    interval: time(30_000_000, 'between checks', guide),
    timeout: time(5_000_000, 'how long a check may take', guide),
    healthyThreshold: whole('1', [2, 10], 5, 'consecutive successes after which a target is healthy', guide),
    unhealthyThreshold: whole('1', [2, 10], 2, 'consecutive failures after which it is unhealthy', guide),
  },
  server: null,
}

/** A health check and its options. */
export interface DescribedCheck {
  readonly description: Omit<PlainDescription, 'server'>
  readonly check: HealthCheck<object, object>
}

/** All health checks, by their names in a scenario. */
export const healthChecks: readonly DescribedCheck[] = [
  of(haproxyCheck, describedHaproxyCheck),
  of(envoyCheck, describedEnvoyCheck),
  of(readinessProbe, describedReadinessProbe),
  of(targetGroupCheck, describedTargetGroup),
]

/** The health check of that name, or null. */
export function healthCheckNamed(name: string): DescribedCheck | null {
  return healthChecks.find(({ description }) => description.name === name) ?? null
}

function of<C extends object, S>(check: HealthCheck<C, S>, description: Description<C>): DescribedCheck {
  // A configuration that is made from the description fits the health check.
  return {
    check: check as unknown as HealthCheck<object, object>,
    description: description as unknown as PlainDescription,
  }
}
