// Operates controls: with the mouse, or on a device that was opened with `keyboardOnly`, with the keyboard.
import assert from 'node:assert/strict';
import type { BrowserContext, Locator } from 'playwright-core';
import { focusAsTabWould, reportPointerUse } from './in-browser.ts';
import { checkIfNew, eventually } from './screen.ts';

const keyboardOnly = new WeakSet<BrowserContext>();

export async function removeMouse(context: BrowserContext): Promise<void> {
  keyboardOnly.add(context);
  await context.addInitScript(reportPointerUse);
}

/** Returns whether the device has only a keyboard. The control then has the focus. */
async function approach(control: Locator): Promise<boolean> {
  const isKeyboardOnly = keyboardOnly.has(control.page().context());
  if (isKeyboardOnly) {
    await eventually(async () => {
      const obstacle = await control.evaluate(focusAsTabWould);
      assert.ok(obstacle === undefined, `the keyboard cannot reach ${String(obstacle)}`);
    });
  }
  await checkIfNew(control.page(), control);
  return isKeyboardOnly;
}

/** Presses a button, or follows a link. */
export async function activate(control: Locator): Promise<void> {
  await ((await approach(control)) ? control.press('Enter') : control.click());
}

/** Presses a button twice in quick succession. The second press goes to whatever is there by then. */
export async function activateTwice(control: Locator): Promise<void> {
  if (!(await approach(control))) return control.dblclick();
  await control.press('Enter');
  await control.page().keyboard.press('Enter');
}

export async function tick(checkbox: Locator): Promise<void> {
  if (!(await approach(checkbox))) return checkbox.check();
  if (!(await checkbox.isChecked())) await checkbox.press('Space');
  await eventually(async () => assert.ok(await checkbox.isChecked(), 'Space did not tick the checkbox'));
}

/** Replaces a field's text. */
export async function enterText(field: Locator, text: string): Promise<void> {
  await approach(field);
  await field.fill(text);
}

export async function chooseFile(field: Locator, file: Parameters<Locator['setInputFiles']>[0]): Promise<void> {
  if (!keyboardOnly.has(field.page().context())) return field.setInputFiles(file);
  const [chooser] = await Promise.all([
    field.page().waitForEvent('filechooser'),
    approach(field).then(() => field.press('Space')),
  ]);
  await chooser.setFiles(file);
}
