//! The two Lua scripts of a lock. They are recognized, not interpreted.

use sha1::{Digest, Sha1};

use crate::bytes::Bytes;

/// A script that `EVAL` can run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Script {
    /// Deletes the key if it has the given value.
    CompareAndDelete,
    /// Sets the TTL of the key if it has the given value.
    CompareAndExtend,
}

impl Script {
    /// The Lua source.
    pub const fn source(self) -> &'static str {
        match self {
            Self::CompareAndDelete => {
                "if redis.call('get',KEYS[1]) == ARGV[1] then \
                 return redis.call('del',KEYS[1]) else return 0 end"
            }
            Self::CompareAndExtend => {
                "if redis.call('get',KEYS[1]) == ARGV[1] then \
                 return redis.call('pexpire',KEYS[1],ARGV[2]) else return 0 end"
            }
        }
    }

    /// Identifies a script, ignoring spacing, semicolons, quote style and the case of Redis
    /// commands.
    pub(crate) fn recognize(source: &str) -> Option<Self> {
        let all = [Self::CompareAndDelete, Self::CompareAndExtend];
        let exact = all.into_iter().find(|script| script.source() == source);
        exact.or_else(|| all.into_iter().find(|script| tokens(script.source()) == tokens(source)))
    }

    /// The error of a script whose `redis.call` number `call`, counted from 0, has failed.
    pub(crate) fn failure(source: &Bytes, call: usize, error: &str) -> String {
        let sha: Vec<String> =
            Sha1::digest(&**source).iter().map(|it| format!("{it:02x}")).collect();
        let text = source.text();
        let newlines: usize =
            text.split("call").take(call + 1).map(|part| part.matches('\n').count()).sum();
        format!("{error} script: {}, on @user_script:{}.", sha.concat(), newlines + 1)
    }
}

fn tokens(source: &str) -> Vec<String> {
    let mut tokens = Vec::new();
    for (index, part) in source.split(['\'', '"']).enumerate() {
        if index % 2 == 1 {
            tokens.push(format!("'{}'", part.to_ascii_lowercase()));
        } else {
            let pad = |text: String, symbol| text.replace(symbol, &format!(" {symbol} "));
            let symbols = ["(", ")", "[", "]", ",", "=="];
            let spaced = symbols.into_iter().fold(part.replace(';', " "), pad);
            tokens.extend(spaced.split_whitespace().map(str::to_owned));
        }
    }
    tokens
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lua_script_matching_ignores_only_formatting() {
        let source = Script::CompareAndDelete.source();
        let loose =
            source.replace("'get',", "\"GET\", ").replace(" == ", "==").replace(" e", ";\ne");
        assert_eq!(Script::recognize(&loose), Some(Script::CompareAndDelete));
        for (from, to) in
            [("==", "~="), ("KEYS", "keys"), ("return 0", "return0"), ("'del'", "del")]
        {
            assert_eq!(Script::recognize(&source.replace(from, to)), None, "{to}");
        }
    }
}
