import { EngineClient } from '../client/engine-client';
import type { NodeEngines } from '../client/engines/node-engines';
import { RealEngines } from '../client/engines/real-engines';
import { realTransport } from '../client/node/real-transport';
import { ReadOnlyTransport } from '../client/read-only-transport';
import type { Transport } from '../client/transport';
import { escapeCiCommands, oneLine } from '../formats/one-line';
import type { Access, SwarmChoice } from './choose-swarm';
import { chooseSwarm } from './choose-swarm';

export interface SwarmLocation extends SwarmChoice {
  /** True if the command names its swarm, also where that is no surprise. */
  readonly namesSwarm?: boolean;
  /** True if ssh may jump through the manager to the other nodes. */
  readonly 'via-manager'?: boolean;
  /**
   * True if the command will run the doctor's probe. The probe cleans up after Ctrl-C, so its connections must stay
   * open.
   */
  readonly probe?: boolean;
}

/** `engines` has the same access as `client`, and connects to a node only when it is asked for it. */
type SwarmAction<T> = (client: EngineClient, engines: NodeEngines) => Promise<T>;

/** Calls `act` with a read-only client for the swarm that `chooseSwarm` takes. Throws if there is no such swarm. */
export function withSwarm<T>(place: SwarmLocation, act: SwarmAction<T>): Promise<T> {
  return connect(place, 'read', act);
}

/** Like `withSwarm`, but the client can write. Only `deploy`, `exec` and the doctor's probe write. */
export function withWritableSwarm<T>(place: SwarmLocation, act: SwarmAction<T>, access: Access = 'write'): Promise<T> {
  return connect(place, access, act);
}

/** A command may connect several times. */
const announced = new WeakSet<SwarmLocation>();

async function connect<T>(place: SwarmLocation, access: Access, act: SwarmAction<T>): Promise<T> {
  const { endpoint: manager, name, reason } = await chooseSwarm(place, access);
  if ((reason || place.namesSwarm) && !announced.has(place)) {
    announced.add(place);
    process.stderr.write(escapeCiCommands(`${oneLine(`Swarm: ${name}${reason ? `, ${reason}` : ''}`)}\n`));
  }

  const restrict = (transport: Transport) => (access === 'read' ? new ReadOnlyTransport(transport) : transport);
  if (place.probe) (await import('../client/node/ssh-agent')).keepSshThroughSignals();
  const version = process.env.DOCKER_API_VERSION;
  const swarm = new EngineClient(restrict(await realTransport(manager.host, manager.tls, { version })));
  const engines = new RealEngines({ swarm, manager, restrict, mayJump: () => place['via-manager'] === true });
  swarm.engines = engines;

  try {
    return await act(swarm, engines);
  } finally {
    engines.close();
    swarm.transport.close();
  }
}
