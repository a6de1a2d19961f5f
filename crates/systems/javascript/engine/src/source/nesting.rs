//! Bounds the depth of a file's syntax tree before boa, which recurses over it, sees the file.
//!
//! A bracket adds [`BRACKET`] to the depth, and each operator or keyword of a statement adds its [`weight`].

use super::tokens::{Kind, Tokens};

/// Boa's parser passes through all levels of precedence for each bracket.
const BRACKET: usize = 10;
const LIMIT: usize = 400;

pub(super) fn too_deep() -> String {
    let brackets = LIMIT / BRACKET;
    format!("the code is nested too deeply: the limit is {brackets} brackets or {LIMIT} operators")
}

/// The tokens between a pair of brackets.
#[derive(Default)]
struct Level {
    /// The depth of the bracket.
    base: usize,
    /// Whether commas separate siblings here, rather than being operators.
    is_list: bool,
    commas: usize,
    /// The operators since the last comma or statement.
    operators: usize,
    /// The height of the highest bracket since then.
    inner: usize,
    /// The greatest height so far.
    peak: usize,
}

/// The line at which the code is first nested too deeply.
pub(super) fn first_excess(tokens: &Tokens<'_>) -> Option<u32> {
    let mut outer: Vec<Level> = Vec::new();
    let mut level = Level::default();
    for (index, token) in tokens.all.iter().enumerate() {
        if begins_statement(tokens, index) {
            (level.commas, level.operators, level.inner) = (0, 0, 0);
        }
        match token.kind {
            Kind::Open => {
                level.operators += usize::from(tokens.ends_operand(index.wrapping_sub(1)));
                let base = level.base + level.commas + level.operators + BRACKET;
                let is_list = is_list(tokens, index, &level);
                outer.push(std::mem::replace(
                    &mut level,
                    Level { base, is_list, ..Level::default() },
                ));
            }
            Kind::Close if token.partner.is_some() => {
                let height = level.peak + BRACKET;
                level = outer.pop().expect("its partner has opened a level");
                level.inner = level.inner.max(height);
            }
            Kind::Operator if token.text == "," && level.is_list => {
                (level.operators, level.inner) = (0, 0);
            }
            Kind::Operator if token.text == "," => {
                level.commas += 1;
                level.inner = level.inner.max(std::mem::take(&mut level.operators));
            }
            Kind::Word if tokens.ends_operand(index) => {}
            Kind::Operator | Kind::Word => level.operators += weight(token.text),
            Kind::Property | Kind::Literal | Kind::Close => {}
        }
        level.peak = level.peak.max(level.commas + level.operators + level.inner);
        if level.base + level.peak > LIMIT {
            return Some(token.position.0);
        }
    }
    None
}

fn weight(operator: &str) -> usize {
    match operator {
        ";" => 0,
        // These take more of boa's stack.
        "=>" | "for" | "while" => 3,
        // It will become a call.
        "**" => BRACKET,
        _ => 1,
    }
}

fn begins_statement(tokens: &Tokens<'_>, index: usize) -> bool {
    let (previous, text) = (tokens.before(index), tokens.text(index));
    if matches!(text, "else" | "in" | "instanceof") {
        return false;
    }
    // Semicolons may be left out.
    let follows_end = previous == "}"
        || (tokens.begins_line(index) && tokens.ends_operand(index.wrapping_sub(1)));
    previous == ";" || text == "case" || (tokens.all[index].kind == Kind::Word && follows_end)
}

/// Whether the bracket begins an array, an object or a list of arguments.
fn is_list(tokens: &Tokens<'_>, index: usize, around: &Level) -> bool {
    let follows_operand = tokens.ends_operand(index.wrapping_sub(1));
    match (tokens.before(index), tokens.text(index)) {
        (_, "(") => follows_operand,
        (_, "[") => !follows_operand,
        (":", "{") => around.is_list,
        (previous, "{") => matches!(previous, "=" | "(" | "[" | "," | "?" | "return"),
        _ => false,
    }
}
