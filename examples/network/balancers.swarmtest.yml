# Virtual IPs and the routing mesh cause these problems, even in a healthy swarm.
cluster: {nodes: 3}
stacks: {app: balancers-stack.yml}

tests:
  a virtual IP drops an idle connection:
    steps:
      - deploy: app
      - expect:
          request:
            - {from: client, url: "http://db:5432", idle: 14m}
            - {from: client, url: "http://db:5432", idle: 16m, fails: true, cause: idle-timeout}
            - {from: client, url: "http://tasks.db:5432", idle: 16m, cause: none}
            - {from: client, url: "http://direct:5432", idle: 16m, cause: none}
            - {from: client, url: "http://probing:5432", idle: 16m, cause: none}
        within: 1m

  a node without IPVS refuses virtual IPs:
    steps:
      - deploy: app
      - no-ipvs: swarm-1
      - no-ipvs: swarm-2
      - no-ipvs: swarm-3
      - expect:
          request:
            - {from: client, url: "http://db:5432", fails: true, cause: no-ipvs}
            - {url: "http://swarm-1:8080", fails: true, cause: no-ipvs}
            - {from: client, url: "http://direct:5432", cause: none}
            - {url: "http://swarm-1:8081", cause: none}
        within: 1m

  the routing mesh hides the client and carries no IPv6:
    steps:
      - deploy: app
      - expect:
          request:
            - {url: "http://swarm-1:8080", cause: hidden-client}
            - {url: "http://[::1]:8080", fails: true, cause: mesh-without-ipv6}
            - {url: "http://swarm-1:8081", cause: none}
            - {url: "http://[::1]:8081", cause: none}
