//! A link as a QR code, which fills the screen.

use std::fmt::Write;

use qrcodegen::{QrCode, QrCodeEcc};
use yew::{Html, html};

use super::frame::Content;

/// The light margin that scanners need, in modules.
const QUIET_ZONE: i32 = 4;
/// A link up to this long is also shown as text, so that it can be typed.
const PRINTED_LINK_MAX: usize = 100;
/// A longer link needs modules that are too small to scan from the back of a room.
const SCANNABLE_LENGTH_MAX: usize = 858;
const TOO_DENSE: &str = "This code is too dense for a room, and scans only from nearby. \
    Send the link from Share instead.";

pub(super) fn content(link: Option<&str>) -> Content {
    let (class, body) = match link.map(|link| (link, encode(link))) {
        Some((link, Some(code))) => ("qr", html! { <>{ picture(&code) }{ notes(link) }</> }),
        Some((link, None)) => {
            let message = format!(
                "This link has {} characters, and a QR code holds 2,953. Share the link or the file instead.",
                link.len()
            );
            ("", alert(&message))
        }
        None => ("", alert("This is too long for a link. Share it as a file instead.")),
    };
    Content { title: "Continue on your phone".to_owned(), class, body }
}

fn encode(link: &str) -> Option<QrCode> {
    QrCode::encode_binary(link.as_bytes(), QrCodeEcc::Low).ok()
}

fn alert(message: &str) -> Html {
    html! { <p class="dialog-notice" role="alert">{ message.to_owned() }</p> }
}

fn picture(code: &QrCode) -> Html {
    let mut path = String::new();
    for (x, y) in (0..code.size()).flat_map(|y| (0..code.size()).map(move |x| (x, y))) {
        if code.get_module(x, y) {
            write!(path, "M{} {}h1v1h-1z", x + QUIET_ZONE, y + QUIET_ZONE)
                .expect("writing to a String cannot fail");
        }
    }
    let side = code.size() + 2 * QUIET_ZONE;
    html! {
        <svg
            class="qr-code"
            viewBox={format!("0 0 {side} {side}")}
            role="img"
            aria-label="QR code of the link"
        >
            <rect width={side.to_string()} height={side.to_string()} />
            <path d={path} />
        </svg>
    }
}

fn notes(link: &str) -> Html {
    html! {
        <div class="qr-notes">
            if link.len() <= PRINTED_LINK_MAX { <p class="qr-link">{ link.to_owned() }</p> }
            if SCANNABLE_LENGTH_MAX < link.len() { { alert(TOO_DENSE) } }
            if catalog::links::is_local(link) {
                <p class="hint">
                    { "Phones cannot reach this local page. Present from a published one." }
                </p>
            }
        </div>
    }
}
