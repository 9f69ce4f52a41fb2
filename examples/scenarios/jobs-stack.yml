# A job that runs to completion, and a service that keeps running.
services:
  migrate:
    image: alpine
    command: sleep 10
    deploy: {mode: replicated-job, replicas: 3}
  web:
    image: nginx
