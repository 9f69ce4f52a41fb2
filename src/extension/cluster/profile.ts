import type { ProfileName } from '../../api';
import { profileFor } from '../../api';
import type { EngineClient } from '../../client/engine-client';

/** Returns the profile closest to the connected engine, so that a trial behaves like that engine. */
export async function profileOf(client: EngineClient): Promise<ProfileName> {
  const { Version } = await client.system.version();
  return profileFor(Version);
}
