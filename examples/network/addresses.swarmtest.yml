# Problems with subnets, service names and registry logins.
cluster: {nodes: 3}
stacks: {app: subnet-stack.yml, shop: names-stack.yml, blog: neighbour-stack.yml, private: registry-stack.yml}

tests:
  a subnet hides the LAN:
    steps:
      - deploy: {stack: app, env: {SUBNET: 192.168.99.0/24}}
      - expect: {request: {from: client, url: "http://192.168.99.102:8080", fails: true, cause: subnet-hides-address}}

  a subnet meets a node's bridge:
    steps:
      - deploy: {stack: app, env: {SUBNET: 172.17.0.0/24}, detach: true}
      - expect: {request: {url: "http://swarm-1:8080", fails: true, cause: subnet-overlap}}
        within: 1m

  a subnet is full:
    steps:
      - deploy: {stack: app, env: {SUBNET: 10.20.0.0/28}}
      - deploy: {stack: app, env: {SUBNET: 10.20.0.0/28, REPLICAS: 14}, detach: true}
      - wait: 30s
      - expect:
          pending: {web: ">= 1"}
          resolves: {from: client, name: tasks.web, cause: subnet-full}

  a large, unused subnet has none of these troubles:
    steps:
      - deploy: {stack: app, env: {REPLICAS: 14}}
      - expect:
          resolves: {from: client, name: tasks.web, addresses: 14, cause: none}
          request: {from: client, url: "http://192.168.99.102:8080"}

  two stacks share a short name:
    steps:
      - deploy: shop
      - deploy: blog
      - expect:
          resolves:
            - {from: debian, name: store, addresses: 2, cause: ambiguous-name}
            - {from: debian, name: shop_store, to: shop_store, cause: none}

  Alpine skips search domains:
    steps:
      - deploy: shop
      - expect:
          request:
            - {from: debian, url: "http://files"}
            - {from: alpine, url: "http://files", fails: true, cause: search-skipped}
            - {from: alpine, url: "http://files.corp.test"}

  nodes have no login for the registry:
    steps:
      - deploy: private
      - deploy: {stack: private, env: {REPLICAS: 1}, detach: true}
      - expect: {request: {url: "http://swarm-1:8080", fails: true, cause: no-registry-auth}}
        within: 1m
