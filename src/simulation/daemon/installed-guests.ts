// The guests installed in this thread. Without guests, a server only logs and serves the texts in its image's
// description.
import type { Applications, Guest, GuestServer } from './guest';
import type { Behaviour, ImageDefinition } from './images/definition';

const guests: Guest[] = [];
const servers = new Map<string | undefined, GuestServer>();
let installedApplications: Applications | undefined;

export function addGuest(guest: Guest): void {
  guests.push(guest);
  for (const [name, server] of Object.entries(guest.servers ?? {})) servers.set(name, server);
  installedApplications ??= guest.applications;
}

/** Asks each guest in turn, and returns the first answer. */
export function askGuests<Answer>(ask: (guest: Guest) => Answer | undefined): Answer | undefined {
  for (const guest of guests) {
    const answer = ask(guest);
    if (answer) return answer;
  }
  return undefined;
}

export const guestNamed = (name: string | undefined): GuestServer | undefined => servers.get(name);

export const guestOf = ({ site, server }: Behaviour): GuestServer | undefined => servers.get(site ?? server);

export const applications = (): Applications | undefined => installedApplications;

/** Gives an image the server of the guest that lists that image, if there is one. */
export function withGuest(image: ImageDefinition): ImageDefinition {
  const [site] = [...servers].find(([, { images }]) => images?.includes(image.name)) ?? [];
  return site ? { ...image, behaviour: { site, ...image.behaviour } } : image;
}
