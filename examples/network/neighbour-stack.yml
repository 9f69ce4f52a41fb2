services:
  store: {image: "nginx:1.27"}
networks:
  default: {name: shop_default, external: true}
