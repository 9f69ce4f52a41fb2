# migration-stack.yml after the switch: green now has the alias "live", which clients use.
services:
  blue:
    image: vfarcic/go-demo:1.0
    networks: {app: {aliases: [old]}}
    deploy: {replicas: 2}
  green:
    image: vfarcic/go-demo:1.1
    networks: {app: {aliases: [live]}}
    deploy: {replicas: 2}
  proxy:
    image: nginx
    networks: [app]
networks: {app: {}}
