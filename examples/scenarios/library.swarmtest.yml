# Networks decide which services find each other.
stacks: {library: library-stack.yml}

tests:
  only the catalogue finds the database:
    steps:
      - deploy: library
      - expect:
          resolves:
            - {from: web, name: catalogue, to: catalogue}
            - {from: catalogue, name: books, to: books}
            - {from: web, name: books, to: nothing}
            - {from: books, name: web, to: nothing}

  the database stays where its data is:
    steps:
      - deploy: library
      - kill: books.1
      - expect: {running: {books: 1}}
        within: 30s
      - drain: swarm-1
      - wait: 10s
      - expect: {running: {books: 0}, pending: {books: 1}}
      - activate: swarm-1
      - expect: {running: {books: 1}}
        within: 30s
