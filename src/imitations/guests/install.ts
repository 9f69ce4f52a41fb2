// Importing this file once registers all guests with a program's clusters and shells.

import { addGuest } from '../../simulation/daemon/installed-guests';
import { installPrograms } from '../../simulation/unix';
import * as all from '.';

const guests = Object.values(all);
for (const guest of guests) addGuest(guest);
installPrograms(guests);
