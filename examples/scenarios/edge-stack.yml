# A proxy on every node that publishes its port directly, without the routing mesh.
services:
  edge:
    image: nginx
    ports: [{target: 80, published: 80, mode: host}]
    networks: [public]
    deploy: {mode: global}
  app:
    image: nginx
    networks: [public]
    deploy: {replicas: 2}
networks: {public: {}}
