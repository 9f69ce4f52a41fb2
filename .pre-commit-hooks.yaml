- id: swarmscope-check
  name: swarmscope check
  description: Finds problems in the repository's Docker Swarm stack files.
  entry: swarmscope check
  language: node
  files: (\.ya?ml|\.env)$
  # The program finds the stacks itself, because most YAML files aren't stack files.
  pass_filenames: false
