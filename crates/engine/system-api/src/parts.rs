//! The points at which the release page is split into *parts*: Wasm modules that it fetches later.

/// The value of an expression whose code is in a part: `None` until that part has loaded.
///
/// Everything that only the expression refers to moves into the part with it. The name of the
/// function must be unique. In a crate without the feature `split`, the value is always there.
#[macro_export]
macro_rules! in_part {
    ($part:ident, fn $name:ident() -> $type:ty { $value:expr }) => {{
        #[cfg(feature = "split")]
        let value = {
            #[wasm_split_helpers::wasm_split($part, fallible)]
            fn $name() -> Result<$type, wasm_split_helpers::SplitLoaderError> {
                Ok($value)
            }
            $crate::without_waiting($name()).and_then(Result::ok)
        };
        #[cfg(not(feature = "split"))]
        let value = Some::<$type>($value);
        value
    }};
}

/// The result of a split function. The page's loader (`web/shell/parts.js`) fetches nothing, and
/// reports at once whether the part is there: the first poll asks it, and the second has the reply.
#[cfg(feature = "split")]
pub fn without_waiting<T>(call: impl Future<Output = T>) -> Option<T> {
    use std::task::{Context, Poll, Waker};

    let (mut call, mut context) = (std::pin::pin!(call), Context::from_waker(Waker::noop()));
    (0..2).find_map(|_| match call.as_mut().poll(&mut context) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    })
}
