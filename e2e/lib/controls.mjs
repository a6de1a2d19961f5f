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
  await page.click("#do-lessons");
  await page.click("#shelf-exercises");
}

/** Presses a button of the dock or beside it, and first opens More if it is there. */
export async function pressInDock(page, selector) {
  if (!(await page.isVisible(selector))) {
    await page.click("#dock-more-button");
  }
  await page.click(selector);
}

/** Opens Set up, unless it is open. */
export async function openSetUp(page) {
  if (!(await page.isVisible("#set-up"))) {
    await pressInDock(page, "#set-up-button");
  }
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
