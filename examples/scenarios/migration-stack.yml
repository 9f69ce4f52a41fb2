# Two versions of one service run side by side, each with its own network alias.
services:
  blue:
    image: vfarcic/go-demo:1.0
    networks: {app: {aliases: [live]}}
    deploy: {replicas: 2}
  green:
    image: vfarcic/go-demo:1.1
    networks: {app: {aliases: [next]}}
    deploy: {replicas: 2}
  proxy:
    image: nginx
    networks: [app]
networks: {app: {}}
