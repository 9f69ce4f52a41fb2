# Three managers survive the loss of one.
cluster: {nodes: 5, managers: 3}
stacks: {app: managers-stack.yml}

tests:
  one manager less, and the swarm still heals itself:
    steps:
      - deploy: app
      - kill: swarm-3
      - wait: 30s
      - kill: web.1
      - expect: {running: {web: 3}}
        within: 1m

  without a majority what runs goes on running:
    steps:
      - deploy: app
      - kill: [swarm-2, swarm-3]
      # Until the nodes notice that their neighbours are gone, every second request still goes to a dead task.
      - wait: 30s
      - expect: {request: http://swarm-5/}
        for: 10s
