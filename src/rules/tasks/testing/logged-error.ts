// An error that a running task of `app` keeps logging, as the input of a table.
import type { ServiceFacts } from '../../../diagnosis/testing/timeline';
import { at, serviceOf, swarmAt, taskOf } from '../../../diagnosis/testing/timeline';
import { say } from '../../../formats/message';
import type { SwarmProblem } from '../../../observation/swarm-problem';
import type { Cause } from '../../cause';
import { describeSign } from './running-service';

export interface LoggedError {
  readonly service?: ServiceFacts;
  /** The second of its first line. */
  readonly since: number;
  readonly isSerious?: boolean;
  readonly isNew?: boolean;
  /** True if another problem says that the service's tasks fail. */
  readonly isFailing?: boolean;
}

export const inLogs =
  ({ inReport }: Cause) =>
  ({ service: facts, since, isSerious = false, isNew = false, isFailing }: LoggedError): string[] => {
    const service = serviceOf('app', facts);
    const task = taskOf(service, 'running', 0, 1);
    const quote = [say('{0}', 'no such table: orders')];
    const errors = [{ service, task, quote, pointers: [], count: 3, since: Date.parse(at(since)), isSerious, isNew }];
    const failures = new Map(isFailing ? [[service.ID, {} as SwarmProblem]] : []);

    const scope = { services: [service], tried: [], proxies: { containers: [], services: [] }, errors, failures };
    return (inReport?.(swarmAt(since + 100, [service], [task]), scope) ?? []).map(describeSign);
  };
