import path from 'node:path';
import { readShippedFile } from '../simulation/engine/listeners/shipped-files';

/** Returns the licences of the software in the program. The executable's copy also has its own and Node's. */
export const readLicences = (): string => String(readShippedFile(path.join(__dirname, 'ThirdPartyNotices.txt')));
