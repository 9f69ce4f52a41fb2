# Drains the nodes one after the other, as for a kernel upgrade.
cluster: {nodes: 4, managers: 1}
stacks: {app: maintenance-stack.yml}

tests:
  the site answers while nodes are emptied one by one:
    always:
      - running: {web: ">= 1"}
      - request: http://swarm-1/
    steps:
      - deploy: app
      - drain: swarm-2
      - expect: {running: {web: 3, batch: 1}}
        within: 1m
      - activate: swarm-2
      - drain: swarm-3
      - expect: {running: {web: 3, batch: 1}}
        within: 1m
      - activate: swarm-3
      - drain: swarm-4
      - expect: {running: {web: 3, batch: 1}}
        within: 1m

  tasks do not come back by themselves:
    steps:
      - deploy: app
      - drain: [swarm-2, swarm-3, swarm-4]
      - expect: {running: {web: 3}, nodes: {web: 1}}
        within: 1m
      - activate: [swarm-2, swarm-3, swarm-4]
      - expect: {nodes: {web: 1}}
        for: 5m
