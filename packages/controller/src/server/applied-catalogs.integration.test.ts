import { LiveController } from '../testing/live-controller.ts';

test('the applied catalogs are refused without a host certificate', async () => {
  const live = await LiveController.open();
  try {
    expect(await live.ask('GET', '/applied-catalogs')).toMatchObject({ status: 403 });
  } finally {
    await live.close();
  }
});
