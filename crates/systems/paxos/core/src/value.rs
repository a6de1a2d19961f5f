//! The values that clients propose.

/// A value: 1 to 8 bytes of printable ASCII without spaces.
pub type Value = protocol::ShortString<8>;

/// The default value of the nth client, counted from 0: x, y, z, a, b and so on.
pub(crate) fn default_value(nth: u8) -> Value {
    let letter = char::from(b'a' + (nth % 26 + 23) % 26);
    letter.to_string().parse().expect("a letter is a value")
}

#[cfg(test)]
mod tests {
    use protocol::ShortStringError;

    use super::*;

    #[test]
    fn a_value_has_at_most_eight_bytes() {
        assert_eq!("8letters".parse::<Value>().unwrap().as_str(), "8letters");
        assert_eq!("9-letters".parse::<Value>(), Err(ShortStringError::TooLong(8)));
    }

    #[test]
    fn default_values_are_x_y_z_then_a() {
        let letters: String = (0..5).map(|nth| default_value(nth).to_string()).collect();
        assert_eq!(letters, "xyzab");
    }
}
