import { expect, it } from 'vitest';
import type { Service } from '../../../api';
import { imageLabel, stackLabel } from '../../../stack/convert/namespace';
import { SourceDocument } from '../../../stack/yaml/source';
import { fileRating } from './own-file';

const service = (stack: string, name: string, image: string, Env: string[] = []) =>
  ({
    Spec: {
      Name: `${stack}_${name}`,
      Labels: { [stackLabel]: stack, [imageLabel]: image },
      TaskTemplate: { ContainerSpec: { Image: image, Env } },
    },
  }) as unknown as Service;
const running = [
  service('shop', 'web', 'nginx:1.27', ['SITE=store']),
  service('shop', 'db', 'postgres:16'),
  service('blog', 'web', 'nginx:1.27'),
];

/** Returns the files that may define the stack `shop`, the most likely one first. */
function offered(files: Record<string, string>): string[] {
  const rate = fileRating('shop', running);
  return Object.entries(files)
    .map(([name, text]) => ({
      name,
      rating: rate(`/project/${name}`, new SourceDocument(`services: {${text}}`).value),
    }))
    .filter(({ rating }) => rating > 0)
    .sort((a, b) => b.rating - a.rating)
    .map(({ name }) => name);
}
const own = 'web: {image: "nginx:1.28", environment: {SITE: store}}, db: {image: "postgres:$V"}';

it("the search for a stack's file ranks the best match first, ahead of similar and override files", () => {
  const files = { 'a.yml': own.replace('store', 'news'), 'b.yml': 'web: {user: me}, db: {user: me}', 'z.yaml': own };
  expect(offered(files)).toEqual(['z.yaml', 'a.yml', 'b.yml']);
});

it("the search for a stack's file prefers a path with the stack's name, and skips other stacks' files", () => {
  const others = { 'blog-stack.yml': own, 'c.yml': 'web: {image: httpd}, db: {image: mysql}', 'shop.yml': 'x: {}' };
  expect(offered({ ...others, 'a.yml': own, 'shop/stack.yml': own })).toEqual(['shop/stack.yml', 'a.yml']);
});
