stacks:
  blog: {files: [blog/stack.yml]}
  proxy: {files: [proxy/stack.yml]}
  shop: {files: [shop/stack.yml, shop/prod.yml]}
  wiki: {files: [wiki/stack.yml]}
variables: common.env
