import { describe, expect, it } from 'vitest';
import type { Problem } from '../../problems/problem';
import { refusalProblem } from '../../rules/syntax/refused';
import { gateMessages } from './gate-messages';
import { judge } from './judge';
import { gateAt } from './testing/asking';
import { crash, dataLoss, failedLookup } from './testing/problems';

const messages = (problems: Problem[], gate = gateAt('harm')) => gateMessages(judge(problems, { gate }), gate);

describe('the gate', () => {
  it('names each reason once, the worst first', () => {
    const problems = [dataLoss({ level: 'doubt', clause: 'data may stay behind' }), failedLookup(), failedLookup()];
    expect(messages(problems, gateAt('doubt'))).toEqual([
      '--fail-on doubt: a connection would fail; data may stay behind',
    ]);
  });

  it('says nothing if it stops nothing', () => {
    expect(messages([dataLoss()], gateAt('failure'))).toEqual([]);
  });

  it('gives reasons only for the stacks that don’t fail anyway', () => {
    expect(messages([crash(), dataLoss()])).toEqual([]);
    expect(messages([crash({ stack: 'blog' }), dataLoss()])).toEqual(['--fail-on harm: data stays behind']);
  });
});

describe('a value of --accept', () => {
  it('gets no warning if it matches a new problem', () => {
    expect(messages([failedLookup()], gateAt('harm', 'broken-connection'))).toEqual([]);
  });

  it.each<[string, Problem]>([
    ['an old problem', failedLookup({ before: 'fails' })],
    ['a note', dataLoss({ level: 'note' })],
    ['a refusal', refusalProblem('No.')],
  ])('gets a warning if it matches only %s', (_, problem) => {
    expect(messages([problem], gateAt('harm', problem.code))).toEqual([`--accept ${problem.code} matches no problem`]);
  });
});
