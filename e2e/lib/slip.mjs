// Makes every press of a test slip, as those of people do.

/** An init script. The slip is vertical, so that a press on the timeline keeps its time. */
export function slipOnPress() {
  addEventListener("pointerdown", (event) => {
    const { pointerId, pointerType, isPrimary, buttons, clientX } = event;
    const clientY = event.clientY + (pointerType === "touch" ? 10 : 3);
    const move = new PointerEvent("pointermove", { bubbles: true, pointerId, pointerType, isPrimary, buttons, clientX, clientY });
    event.target?.dispatchEvent(move);
  });
}
