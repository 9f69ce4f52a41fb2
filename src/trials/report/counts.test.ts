import { expect, it } from 'vitest';
import type { Assumption, AssumptionKind } from '../complete/fitting/assumption';
import { assumptionSentences, connectionCount, withFirstStacks } from './counts';

const works = { result: 'works' } as const;
const fails = { result: 'fails' } as const;

it.each([
  [undefined, []],
  ['1 connection works.', [works]],
  ['2 connections fail.', [fails, fails]],
  ['Of 4 connections, 1 fails, 2 work and 1 is partly checked.', [works, { ...works, isPartial: true }, works, fails]],
])('counts connections as %s', (text, connections) => {
  expect(connectionCount(connections)).toBe(text);
});

const assumed = (kind: AssumptionKind, name: string): Assumption => ({ kind, name, line: name });

it.each([
  [
    '2 variables and the network edge',
    [assumed('variable', 'A'), assumed('variable', 'B'), assumed('network', 'edge')],
  ],
  ['1 secret and 2 networks', [assumed('secret', 'key'), assumed('network', 'edge'), assumed('network', 'back')]],
  ['1 prerequisite', [assumed('node', 'gpu')]],
  ['1 volume and 1 other prerequisite', [assumed('node', 'gpu'), assumed('volume', 'data')]],
])('counts assumptions as "%s"', (text, assumptions) => {
  expect(assumptionSentences(assumptions)).toEqual([expect.stringContaining(`Assumed: ${text}. --verbose`)]);
});

it('names an assumed proxy once, in a sentence of its own', () => {
  const proxy = { ...assumed('proxy', 'traefik'), text: 'Swarmscope assumes a Traefik.' };
  expect(assumptionSentences([proxy, proxy])).toEqual([proxy.text]);
});

it('folds a list of stacks only if that saves a line', () => {
  const basis = (length: number) => ({ swarm: [], stacks: Array(length).fill({ stack: 'shop', files: [] }) });
  expect(withFirstStacks(basis(7))).toEqual(basis(7));
  expect(withFirstStacks(basis(8))).toEqual({ ...basis(6), moreStacks: 'and 2 more, which --verbose lists' });
});
