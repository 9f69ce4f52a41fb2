# Only the simulated swarm gets this file, so no plan knows that the second release crashes.
images:
  - name: acme/web:2
    behaviour: {runsFor: 20s, exitCode: 1}
