services:
  store:
    image: nginx:1.27
    networks: {default: {aliases: [files.corp.test]}}
  alpine: {image: "alpine:3.20", command: sleep 1d, dns_search: [corp.test]}
  debian: {image: "debian:12", command: sleep 1d, dns_search: [corp.test]}
