import type { Page } from 'playwright-core';

export const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();

/** Waits until a field is invalid and focused, and returns the error that describes it. */
export async function errorOf(page: Page, label: string): Promise<string | null> {
  const field = page.getByLabel(label, { exact: true }).and(page.locator('[aria-invalid="true"]:focus'));
  return page.locator(`[id="${await field.getAttribute('aria-describedby')}"]`).textContent();
}

/** Opens a button's dialog, fills in fields by label, submits it and waits for it to close. */
export async function inDialog(
  page: Page,
  button: string,
  values: Readonly<Record<string, string>> = {},
  submit = button,
): Promise<void> {
  await press(page, `${button}…`);
  const dialog = page.getByRole('dialog');
  for (const [label, value] of Object.entries(values)) await dialog.getByLabel(label, { exact: true }).fill(value);
  await press(page, submit);
  await dialog.waitFor({ state: 'detached' });
}

/** Waits until the run on the page has finished. @throws Error with the page's text if the outcome is another */
export async function runEndsAs(page: Page, outcome: string): Promise<void> {
  await page.getByText('Took', { exact: true }).waitFor({ timeout: 300_000 });
  if ((await page.locator('.run-facts .state').textContent()) !== outcome)
    throw new Error(`Expected ${outcome}: ${await page.locator('main').textContent()}`);
}
