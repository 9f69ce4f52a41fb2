import type { EngineClient } from '../client/engine-client';
import { ClusterModel } from './model/cluster-model';
import type { Session } from './session';
import { TimeTravel } from './timeline/time-travel';

/** The current cluster, as the views need it. */
export interface ViewContext {
  readonly client: EngineClient;
  readonly model: ClusterModel;
  readonly travel: TimeTravel;
  /** The name of a real swarm; undefined for a simulation. */
  readonly real?: string | undefined;
}

/** Creates the model and time travel for a session. `labChanged` receives the path of each `/lab` write. */
export function createViewContext(session: Session, labChanged: (path: string) => void): ViewContext {
  const client = session.client();
  const model = new ClusterModel(client);
  session.onLabChange = (path) => {
    // Don't refresh a real swarm's model for changes by the simulation's terminals, which keep running while that swarm
    // is shown.
    if (model.state === 'running' && !model.simulated) return labChanged(path);
    if (/^\/lab\/(fork|rewind|reset|journal|branches)/.test(path)) void model.reload().catch(() => model.touchAll());
    else model.touchAll();
    labChanged(path);
  };
  const travel = new TimeTravel({
    session,
    client: session.client(undefined, { present: true }),
    refresh: async () => {
      if (session.listsOnly) return model.refreshLists();
      await model.refresh();
      labChanged('/lab/moment');
    },
    restart: () => model.reload(),
  });
  return { client, model, travel };
}
