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
  await page.click(`#${menu} [data-action=${action}]`);
}

/** Opens the menu `tools`, `more`, `faults` or `invariants`, calls `read`, and closes it again. */
export async function inMenu(page, menu, read) {
  await page.click(`#${menu}-button`);
  const result = await read();
  await page.keyboard.press("Escape");
  return result;
}
