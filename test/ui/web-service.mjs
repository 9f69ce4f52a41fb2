// Setup steps shared by several UI walks.

/** Creates an overlay network with the wizard, and waits for its row and its notification. */
export async function makeNetwork(workbench, name) {
  await workbench.runCommand('Swarmscope: Create Network…');
  await workbench.answer('Name of the network', name);
  await workbench.row('Networks', name);
  await workbench.notification(`Network ${name} created`);
}

/**
 * Creates a service from a name and an image. `settings` are entries of the *More…* menu, keyed by title. If `networks`
 * is set, the service joins exactly those.
 */
export async function createService(workbench, { name, image = 'nginx', networks, settings = {} }) {
  await workbench.runCommand('Swarmscope: Create Service…');
  await workbench.question('Type a service name and choose an image');
  await workbench.quickInput.fill(`${name} ${image}`);
  // Waits for the list to update, because the list for the empty input may have the same image in another row.
  await workbench.question(`--name ${name} `);
  await workbench.quickRow(image).waitFor();
  if (networks || Object.keys(settings).length > 0) {
    await openMore(workbench);
    await changeSettings(workbench, settings);
    if (networks) {
      await workbench.question('Press Enter to finish');
      await workbench.quickInput.fill('Networks');
      await workbench.quickRow('Networks').click();
      await workbench.question('Services on the same network');
      await workbench.check(networks);
    }
    await workbench.question('Press Enter to finish');
  }
  await workbench.press('Enter');
}

/** Opens the *More…* settings menu. */
export async function openMore(workbench) {
  await workbench.quickRow('More…').click();
  await workbench.question('Press Enter to finish');
}

/** Changes settings, keyed by title, in the open settings menu. */
export async function changeSettings(workbench, settings) {
  for (const [title, value] of Object.entries(settings)) {
    await workbench.question('Press Enter to finish');
    await workbench.quickInput.fill(title); // Filters the list, which is longer than the screen.
    await workbench.quickRow(title).click();
    await workbench.question(`: ${title}`);
    if (title === 'Environment' || title === 'Mounts') {
      await workbench.pick('Add an entry', 'Add…');
      await workbench.answer(`${title}: Add`, value);
      await workbench.pick('Add an entry', 'Done');
      continue;
    }
    const choice = workbench.quickRow(value);
    if ((await choice.count()) > 0) await choice.click();
    else await workbench.answer(`: ${title}`, value);
  }
}

/** Creates the service `web` with three tasks, optionally on a network, and waits until they run. */
export async function makeWeb(workbench, network) {
  const networks = network === undefined ? undefined : [network];
  await createService(workbench, { name: 'web', networks, settings: { Replicas: '3' } });
  await workbench.until(
    async () => (await workbench.rowTexts('Services')).some((row) => row.startsWith('web 3/3')),
    'web to run',
  );
}
