//! A link as a QR code, large enough for a lecture hall.

use std::fmt::Write;

use qrcodegen::{QrCode, QrCodeEcc};
use yew::{Html, html};

/// The light margin that scanners need, in modules.
const QUIET_ZONE: i32 = 4;
/// A link up to this long is also shown as text, so that it can be typed.
const PRINTED_LINK_MAX: usize = 100;
/// A longer link needs modules that are too small to scan from the back of a room.
const SCANNABLE_LENGTH_MAX: usize = 858;

pub(crate) fn qr_code(link: Option<&str>) -> Html {
    let Some(link) = link else {
        let message = "This is too long for a link. Share it as a file instead.";
        return html! { <p class="dialog-notice" role="alert">{ message }</p> };
    };
    let Ok(code) = QrCode::encode_binary(link.as_bytes(), QrCodeEcc::Low) else {
        let message = format!(
            "This link has {} characters, and a QR code holds 2,953. Share the link or the file instead.",
            link.len()
        );
        return html! { <p class="dialog-notice" role="alert">{ message }</p> };
    };
    let mut path = String::new();
    for (x, y) in (0..code.size()).flat_map(|y| (0..code.size()).map(move |x| (x, y))) {
        if code.get_module(x, y) {
            write!(path, "M{} {}h1v1h-1z", x + QUIET_ZONE, y + QUIET_ZONE)
                .expect("writing to a String cannot fail");
        }
    }
    let side = code.size() + 2 * QUIET_ZONE;
    html! {
        <>
            <svg
                class="qr-code"
                viewBox={format!("0 0 {side} {side}")}
                role="img"
                aria-label="QR code of the link"
            >
                <path d={path} />
            </svg>
            if link.len() <= PRINTED_LINK_MAX { <p class="qr-link">{ link.to_owned() }</p> }
            if catalog::links::is_local(link) {
                <p class="hint">
                    { "Phones cannot reach this local page. Present from a published one." }
                </p>
            } else if SCANNABLE_LENGTH_MAX < link.len() {
                <p class="hint">{ "The link is long, so this code scans only from nearby." }</p>
            }
        </>
    }
}
