version: 1
name: A lock server
seed: lock
horizon: 4s
nodes:
  server: {}
  worker: { count: 2, clock: { drift: 50ppm } }
services:
  lock:
    on: [server, worker]
    protocol: { own: { name: lock-server } }
schedule:
  version: 1
  service: lock
  breaks: one-at-a-time
  steps:
    - { at: 3s, on: worker-2, timer: ask }
    - { at: 3s, on: worker-1, timer: ask }
    - { at: 3s100ms, on: server, from: worker-1, receive: acquire, sent: 3s }
    - { at: 3s200ms, on: server, do: sync }
    - { at: 3s300ms, on: worker-1, from: server, receive: grant 1, sent: 3s200ms }
    - { at: 3s400ms, on: server, do: crash }
    - { at: 3s500ms, on: server, do: restart }
    - { at: 3s600ms, on: server, from: worker-2, receive: acquire, sent: 3s }
    - { at: 3s700ms, on: server, do: sync }
    - { at: 3s800ms, on: worker-2, from: server, receive: grant 2, sent: 3s700ms }
