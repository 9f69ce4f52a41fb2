# A proxy keeps its own connections and addresses, which can differ from the swarm's current tasks.
cluster: {nodes: 3}
stacks: {app: traefik-stack.yml, site: nginx-stack.yml}

tests:
  keep-alive feeds one replica:
    steps:
      - deploy: {stack: app, env: {VIRTUAL_IP: "true"}}
      - expect: {request: {url: "http://swarm-1", cause: kept-connection}}
        within: 20s
      - deploy: app
      - expect: {request: {url: "http://swarm-1", cause: none}}
        within: 20s
        for: 2s

  requests fail during an update:
    steps:
      - deploy: app
      - wait: 20s
      - update: {service: web, force: true, detach: true}
      - expect: {request: {url: "http://swarm-1", status: 502, cause: outdated-task-list}}
        within: 1m

  no request fails through the virtual IP:
    always: {request: "http://swarm-1"}
    steps:
      - deploy: {stack: app, env: {VIRTUAL_IP: "true"}}
      - update: {service: web, force: true}

  the proxy picks a network that it isn't on:
    steps:
      - deploy: {stack: app, env: {NETWORK: ""}}
      - expect: {request: {url: "http://swarm-1", status: 504, cause: wrong-network}}
        within: 2m
      - deploy: app
      - wait: 15s
      - expect: {request: "http://swarm-1"}
        for: 30s

  nginx keeps an address that has gone:
    steps:
      - deploy: site
      - expect: {request: "http://swarm-1/once"}
        within: 1m
      - update: {service: web, force: true}
      - expect:
          request:
            - {url: "http://swarm-1/once", status: 502, cause: cached-address}
            - {url: "http://swarm-1/always", cause: none}
