import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { loadStack } from '../../compose/load';
import { checkStacks } from '../check';
import { english } from '../diagnostic';
import { composeRecipe } from './file';

/** A file as Compose 5.5 prints it, with every construct that `docker stack deploy` refuses. */
const printed = `name: shop
services:
  web:
    profiles:
      - debug
    depends_on:
      db:
        condition: service_started
    deploy:
      resources:
        limits:
          cpus: 0.5
    environment:
      mode: "0644"
      size: "012"
    image: nginx
    ports:
      - target: 80
        published: "8080"
    volumes:
      - type: tmpfs
        target: /t
        tmpfs:
          size: "67108864"
`;
const load = (text: string) => loadStack({ files: [{ name: 'compose.yml', text }], folder: '/', env: {} });

it('check suggests the same Compose conversion command as the manual', () => {
  const manual = fs.readFileSync(new URL('../../../../docs/stack-files.md', import.meta.url), 'utf8');
  expect(manual.replace(/\s*\\?\r?\n {6}(?=-e|docker)/g, ' ')).toContain(composeRecipe.replaceAll('NAME', 'shop'));
  const found = checkStacks([{ stack: load('include: [a.yml]\nservices: {}') }]);
  expect(english(found[0]!.message)).toContain(composeRecipe);
});

it.skipIf(process.platform === 'win32')(
  'the Compose conversion command fixes what Docker refuses, and keeps the environment (needs sed)',
  () => {
    const sed = composeRecipe.slice(composeRecipe.indexOf('sed'), composeRecipe.lastIndexOf('|'));
    const { refusal, config } = load(execFileSync('sh', ['-c', sed], { input: printed, encoding: 'utf8' }));
    expect(load(printed).refusal).toBeDefined();
    expect(refusal).toBeUndefined();
    expect(config.services.web?.environment).toEqual({ mode: '0644', size: '012' });
  },
);
