// Plans a release in the trials' thread.
import { EngineClient } from '../../../../client/engine-client';
import type { History } from '../../../../deploy/history';
import { withUnwritten } from '../../../../deploy/plan';
import { LogReader } from '../../../../observation/logs';
import { addHostsInUse } from '../../../../trials/analysis/hosts-in-use';
import { planForPage } from '../../../analysis/model/plan';
import type { EditorInputs } from '../../../analysis/model/request';
import type { LentTransport } from '../../../thread/lent-transport';
import { borrowTransport } from '../../../thread/lent-transport';

/** What only the real swarm adds to a plan. */
interface RealFacts {
  readonly transport: LentTransport;
  readonly unwritten: History['unwritten'];
  /** The addresses of the user's sites. */
  readonly urls: readonly string[];
}

export async function planRelease(inputs: EditorInputs, { transport, unwritten, urls }: RealFacts) {
  const cluster = withUnwritten(inputs.cluster ?? {}, unwritten);
  const readLogs = new LogReader(new EngineClient(borrowTransport(transport))).readAll;
  return addHostsInUse(await planForPage({ ...inputs, cluster }), { cluster, urls, readLogs });
}
