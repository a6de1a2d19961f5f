// The controls of the page that are behind a menu or the drawer.

/** Opens a tab of the Details drawer, such as `events` or `metrics`. */
export async function openTab(page, name) {
  if ((await page.locator(".drawer").count()) === 0) {
    await ((await page.isVisible("#do-details")) ? page.click("#do-details") : choose(page, "tools", "details"));
  }
  await page.click(`#tab-${name}`);
}

/** Chooses an action from the menu `tools`, `more` or `faults`. */
export async function choose(page, menu, action) {
  if (!(await page.isVisible(`#${menu}`))) {
    await page.click(`#${menu}-button`);
  }
  const item = `#${menu} [data-action=${action}]`;
  if ((await page.locator(`#${menu} details:not([open]) [data-action=${action}]`).count()) > 0) {
    await page.click("#advanced");
  }
  await page.click(item);
}

/** Chooses a system in the Settings tab. */
export async function selectSystem(page, name) {
  await openTab(page, "settings");
  await page.selectOption("#system-field", name);
}

/** Opens another system, and closes the drawer again. */
export async function chooseSystem(page, name) {
  await selectSystem(page, name);
  await page.click("#close-details");
}

/** Opens the list of exercises. */
export async function openExercises(page) {
  await ((await page.isVisible("#do-lessons")) ? page.click("#do-lessons") : choose(page, "tools", "lessons"));
  await page.click("dialog button:text-is('Exercises')");
}

/** Opens the menu `tools`, `more`, `faults` or `invariants`, calls `read`, and closes it again. */
export async function inMenu(page, menu, read) {
  await page.click(`#${menu}-button`);
  const result = await read();
  await page.keyboard.press("Escape");
  return result;
}

/** The name of the system on screen, from the header's link to its playground. */
export const shownSystem = async (page) => (await page.getAttribute(".header .to-playground", "href")).replace("#play=", "");
