# Faults between the nodes. All nodes stay Ready, and all tasks run.
cluster: {nodes: 3}
stacks: {app: links-stack.yml}

tests:
  port 4789 is closed:
    steps:
      - deploy: app
      - cut: {node: swarm-2, plane: data}
      - expect:
          resolves: {from: client, name: web, to: web, cause: data-port-closed}
          request: {from: client, url: "http://web", fails: true, cause: data-port-closed}
      - heal: all
      - expect: {request: {from: client, url: "http://web", cause: none}}

  port 7946 is closed:
    steps:
      - cut: {node: swarm-2, plane: gossip}
      - deploy: app
      - expect:
          node: {swarm-2: ready}
          resolves: {from: client, name: web, to: nothing, cause: gossip-port-closed}
      - heal: all
      - expect: {request: {from: client, url: "http://web", cause: none}}
        within: 1m

  ESP is blocked:
    steps:
      - deploy: app
      - cut: {node: swarm-2, plane: esp}
      - expect:
          request:
            - {from: client, url: "http://web", cause: none}
            - {from: client, url: "http://vault", fails: true, cause: esp-blocked}
      - heal: all
      - expect: {request: {from: client, url: "http://vault"}}

  the path drops large packets:
    steps:
      - deploy: app
      - mtu: {node: swarm-2, bytes: 1400}
      - expect:
          request:
            - {from: client, url: "http://web/"}
            - {from: client, url: "http://web/long", fails: true, cause: large-packets}
            - {from: client, url: "http://tuned/long", cause: none}

  a network card writes wrong checksums:
    steps:
      - deploy: app
      - offload: swarm-2
      - expect: {request: {from: client, url: "http://web", fails: true, cause: checksum-offload}}
      - heal: all
      - expect: {request: {from: client, url: "http://web"}}

  a node advertises an address behind NAT:
    steps:
      - deploy: app
      - advertise: {node: swarm-2, place: nat}
      - expect: {request: {from: client, url: "http://web", fails: true, cause: advertised-address}}
      - heal: all
      - expect: {request: {from: client, url: "http://web"}}

  a name keeps the address of a task that has gone:
    steps:
      - deploy: app
      - stale: {task: web.1, node: swarm-3}
      - wait: 1m
      - expect:
          running: {web: 1}
          resolves: {from: client, name: tasks.web, addresses: 2, cause: stale-record}
      # Every second request fails.
      - expect: {request: {from: client, url: "http://web", fails: true, cause: stale-record}}
        within: 1s
      - kill: swarm-3
      - start: swarm-3
      - expect: {resolves: {from: client, name: tasks.web, addresses: 1, cause: none}}
        within: 2m
