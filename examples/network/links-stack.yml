services:
  client:
    image: alpine
    command: sleep 1d
    networks: [default, secure, narrow]
    deploy: {placement: {constraints: [node.hostname==swarm-3]}}
  web: &web
    image: nginx:1.27
    # Any file that needs more than one packet will do.
    configs: [{source: long, target: /usr/share/nginx/html/long}]
    deploy: {placement: {constraints: [node.hostname==swarm-2]}}
  vault: {<<: *web, networks: [secure]}
  tuned: {<<: *web, networks: [narrow]}
networks:
  secure: {driver_opts: {encrypted: ""}}
  narrow: {driver_opts: {com.docker.network.driver.mtu: "1400"}}
configs:
  long: {file: links.swarmtest.yml}
