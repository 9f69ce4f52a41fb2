services:
  client: {image: alpine, command: sleep 1d}
  web:
    image: nginx:1.27
    ports: ["8080:80"]
    deploy: {replicas: "${REPLICAS:-1}"}
networks:
  default:
    ipam: {config: [{subnet: "${SUBNET:-10.20.0.0/24}"}]}
