# A task starts only on a node that has enough unreserved memory for its reservation.
services:
  cache:
    image: redis
    deploy:
      replicas: 3
      resources: {reservations: {memory: 3G}}
