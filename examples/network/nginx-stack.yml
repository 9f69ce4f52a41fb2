services:
  edge:
    image: nginx:1.27
    ports: [{published: 80, target: 80, mode: host}]
    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
    deploy: {placement: {constraints: [node.role==manager]}}
  web:
    image: traefik/whoami:v1.10
    deploy: {endpoint_mode: dnsrr}
configs:
  site: {file: nginx.conf}
