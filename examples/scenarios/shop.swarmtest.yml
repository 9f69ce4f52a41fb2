# Run it in the Testing view, or with: swarmscope test examples/scenarios/shop.swarmtest.yml
cluster: {nodes: 3, managers: 1}
stacks: {shop: shop-stack.yml}

tests:
  a rolling update is not noticed:
    always:
      - running: {web: ">= 3"}
      - request: http://swarm-2:8080/
    steps:
      - deploy: shop
      - update: {service: web, image: nginx:1.28}
      - expect: {update: {web: completed}}

  a lost node is made up for:
    steps:
      - deploy: shop
      - kill: swarm-3
      - expect: {running: {web: 3, api: 2}, nodes: {web: 2}}
        within: 1m
      - start: swarm-3
      - expect: {pending: 0}
        for: 1m

  names are found where they are needed, and nowhere else:
    steps:
      - deploy: shop
      - expect:
          resolves:
            - {from: api, name: db, to: db}
            - {from: web, name: api, to: api}
            - {from: web, name: db, to: nothing}
