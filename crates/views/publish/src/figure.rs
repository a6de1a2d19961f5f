//! The figures of title cards: two sets of servers with their overlap, and the roles of Raft.

pub mod picture;
pub mod roles;
pub mod state;

use run_format::deck::ConceptFigure;

use self::state::FigureState;
use crate::player::PRINT_THEME;

/// A still picture of a figure, with what it shows.
pub struct Case {
    /// A standalone SVG document of the size [`picture::SIZE`].
    pub svg: String,
    /// Its point, in a sentence.
    pub conclusion: String,
    /// Why that is so.
    pub reason: String,
}

/// A figure for paper. One of quorums has the case that is safe, and then one that is not.
pub fn cases(figure: ConceptFigure) -> Vec<Case> {
    let Some(states) = FigureState::new(figure).zip(FigureState::counterexample(figure)) else {
        let svg = roles::document(&PRINT_THEME);
        return vec![Case { svg, conclusion: roles::CONCLUSION.to_owned(), reason: String::new() }];
    };
    let case = |state: FigureState| {
        let diagram = state.diagram();
        let svg = picture::document(&diagram, &PRINT_THEME);
        Case { svg, conclusion: diagram.conclusion, reason: diagram.reason }
    };
    <[FigureState; 2]>::from(states).map(case).into()
}
