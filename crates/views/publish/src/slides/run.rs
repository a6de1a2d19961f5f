//! The pages of a slide with a run: its stops, its answers, and the outcomes of its slider.

use catalog::decks::slider::SliderRuns;
use catalog::decks::stops::{Counter, Stop};
use catalog::decks::{self, seek_time};
use run_format::Action;
use run_format::deck::{START_US_MAX, ShownCode, Slide};
use run_format::solution::{last_question, reveal_point};
use scene::geometry::to_f64;

use super::layout::{self, Row};
use super::page::{Page, Paragraph, Role, Style};
use crate::listing::Excerpt;
use crate::player::{SlidePlayer, slider_strips};
use crate::rules::ShownRule;

/// A run that is being played from stop to stop.
pub(super) struct RunPages {
    slide: Slide,
    /// The number of the slide, unless it is the only one.
    number: Option<usize>,
    link: Option<String>,
    player: SlidePlayer,
    counter: Counter,
    /// The stop at the playhead, which has no page yet.
    next: Option<Stop>,
    /// Each page, with the number of its stop.
    pages: Vec<(usize, Page)>,
    /// The question whose answer is still to come.
    open_question: Option<Action>,
}

impl RunPages {
    pub(super) fn new(
        slide: Slide,
        mut player: SlidePlayer,
        number: Option<usize>,
        link: Option<String>,
    ) -> Self {
        player.add_implied_strip(&slide);
        let (counter, next) = player.first_stop(slide.start_us);
        let (pages, open_question) = Default::default();
        Self { slide, number, link, player, counter, next, pages, open_question }
    }

    pub(super) const fn page_count(&self) -> usize {
        self.pages.len()
    }

    /// The part of the stops that have their page.
    pub(super) fn progress(&self) -> f64 {
        let (_, count) = self.counter.read(&self.player.walk.frame());
        (to_f64(self.pages.len()) / to_f64(count + 1)).min(1.0)
    }

    /// Lays out the stop at the playhead, and returns whether the run has reached another.
    pub(super) fn step(&mut self) -> bool {
        let Some(stop) = self.next.take() else { return false };
        if stop.action.question.is_empty() {
            self.add_caption(&stop);
        } else {
            self.add_question(&stop);
        }
        self.next = self.player.walk.next_stop();
        self.next.is_some()
    }

    fn add_question(&mut self, Stop { index, action, .. }: &Stop) {
        // With a number in front, “1. 50” would read as a decimal.
        let choices = action.solution.choices.iter().zip('A'..);
        let choices = choices
            .map(|(choice, letter)| Paragraph::new(format!("{letter}. {choice}"), Style::Plain));
        let mut row: Row = choices.map(|choice| (Role::Choice, vec![choice])).collect();
        // Code needs half of the row, so the choices then share one box.
        if !row.is_empty() && self.code().is_some() {
            row = vec![(Role::Choice, row.into_iter().flat_map(|(_, text)| text).collect())];
        }
        // A rule would give the answer away.
        self.push_page(Paragraph::new(action.shown_question(), Style::Marked), self.code(), row);
        // After a suspension, the script's answer may be about another run.
        if let Some((_, page)) =
            self.pages.last_mut().filter(|_| !self.player.runs.has_suspension())
        {
            page.notes = speaker_answer(action);
        }
        let reveal = index.and_then(|index| reveal_point(&self.player.runs.first.script, index));
        self.open_question = None;
        if reveal.is_some() && reveal != *index {
            self.open_question = Some(action.clone());
        } else if action.solution.explanation().is_some() {
            self.add_answer(action);
        }
    }

    fn add_caption(&mut self, Stop { index, action, .. }: &Stop) {
        let script = &self.player.runs.first.script;
        let question = index.and_then(|index| last_question(script, index));
        let answered = question.filter(|question| reveal_point(script, *question) == *index);
        let Some(question) = answered.map(|question| script[question].clone()) else {
            let caption = match action.caption.as_str() {
                "" => self.player.walk.frame().narration.headline.to_string(),
                caption => caption.to_owned(),
            };
            return self.add_page(Paragraph::new(caption, Style::Strong), Row::new());
        };
        self.open_question = None;
        if action.caption.is_empty() {
            return self.add_answer(&question);
        }
        let mut text = vec![Paragraph::new(question.shown_question(), Style::Soft)];
        text.extend(answer(&question));
        let row = vec![(Role::Answer, text)];
        self.add_page(Paragraph::new(&action.caption, Style::Strong), row);
    }

    /// A page that repeats a question, with its answer.
    fn add_answer(&mut self, question: &Action) {
        let title = Paragraph::new(question.shown_question(), Style::Strong);
        let row = vec![(Role::Answer, answer(question))];
        let solved = if question.is_task() { SlidePlayer::solved(&self.slide) } else { None };
        let Some(mut solved) = solved else { return self.add_page(title, row) };
        // No link leads to the goal, so the page belongs to the stop of the task.
        let (stop, task) = self.pages.last().expect("the task has its page");
        let page = Page { link: task.link.clone(), ..layout::stop("", title, row, &mut solved) };
        self.pages.push((*stop, page));
    }

    fn add_page(&mut self, title: Paragraph, row: Row) {
        let code = self.code().or_else(|| self.rule());
        self.push_page(title, code, row);
    }

    fn push_page(&mut self, title: Paragraph, code: Option<Vec<Paragraph>>, row: Row) {
        let (stop, _) = self.counter.read(&self.player.walk.frame());
        let code = code.map(|lines| (Role::Code, lines));
        let row = code.into_iter().chain(row).collect();
        let premise = if self.pages.is_empty() { decks::premise(&self.slide) } else { "" };
        let page = layout::stop(premise, title, row, &mut self.player);
        let link = self.link.as_ref().map(|link| format!("{link}&stop={stop}"));
        self.pages.push((stop, Page { link, ..page }));
    }

    /// The lines of the program that the slide shows at the playhead.
    fn code(&self) -> Option<Vec<Paragraph>> {
        let shown = self.slide.code.as_ref().filter(|shown| **shown != ShownCode::None)?;
        let program = self.player.runs.first.program.as_ref()?;
        let Excerpt { lines, marked, .. } =
            Excerpt::new(program, shown, &self.player.walk.frame().running_lines)?;
        let paragraphs = lines.into_iter().map(|line| match &marked {
            Some((number, node)) if *number == line.number => {
                Paragraph::new(format!("{}  ← {node}", line.text), Style::Marked)
            }
            Some(_) | None => Paragraph::new(line.text, Style::Plain),
        });
        Some(paragraphs.collect())
    }

    /// The lines of the rule that the slide shows at the playhead.
    fn rule(&mut self) -> Option<Vec<Paragraph>> {
        let shown = ShownRule::at_playhead(&self.slide, self.player.simulation())?;
        let style = |is_lit| if is_lit { Style::Marked } else { Style::Plain };
        Some(shown.lines().map(|(text, is_lit)| Paragraph::new(text, style(is_lit))).collect())
    }

    /// All pages, with their footers and notes.
    pub(super) fn finish(mut self) -> Vec<Page> {
        let title = decks::title(&self.slide);
        if self.pages.is_empty() {
            // Without a stop, the moment that tells most is that of the user's last fault.
            let faults = self.player.runs.first.interventions.iter().map(|fault| fault.at_us + 1);
            let at_us = faults.fold(self.slide.start_us, u64::max).min(START_US_MAX);
            seek_time(self.player.simulation(), at_us);
            self.add_page(Paragraph::new(&title, Style::Strong), Row::new());
        }
        if let Some(question) = self.open_question.take()
            && !self.player.runs.has_suspension()
        {
            self.add_answer(&question);
        }
        let outcomes =
            outcomes(&self.slide).map(|page| (0, Page { link: self.link.clone(), ..page }));
        let subtitle = decks::subtitle(&self.slide);
        let has_title = !self.player.runs.first.title.is_empty();
        let mut pages = Vec::new();
        for (index, (stop, mut page)) in self.pages.into_iter().chain(outcomes).enumerate() {
            let numbers = self.number.into_iter().chain((0 < stop).then_some(stop));
            let place = numbers.map(|number| number.to_string()).collect::<Vec<_>>().join(".");
            let shown_title = if has_title { title.as_str() } else { "" };
            let footer = join(&[&place, shown_title], " · ");
            page.texts.extend((!footer.is_empty()).then(|| layout::footer(footer)));
            // The speaker sets the scene once, and has the slide's notes at every stop.
            let scene = if index == 0 { join(&[&title, &subtitle], "\n") } else { String::new() };
            page.notes = join(&[&scene, &page.notes, &self.slide.notes], "\n\n");
            pages.push(page);
        }
        pages
    }
}

/// The correct choice, and the reason.
fn answer(question: &Action) -> Vec<Paragraph> {
    let solution = &question.solution;
    let heading = match solution.correct_choice() {
        Some(choice) => format!("Answer: {choice}"),
        None if question.is_task() => "A solution".to_owned(),
        None => "Answer".to_owned(),
    };
    let reason =
        (!solution.answer.is_empty()).then(|| Paragraph::new(&solution.answer, Style::Plain));
    std::iter::once(Paragraph::new(heading, Style::Strong)).chain(reason).collect()
}

/// What the speaker window shows at a question.
fn speaker_answer(question: &Action) -> String {
    let mut lines: Vec<String> =
        question.solution.hints.iter().map(|hint| format!("Hint: {hint}")).collect();
    if question.solution.explanation().is_some() {
        lines.extend(answer(question).into_iter().map(|paragraph| paragraph.text));
    }
    lines.join("\n")
}

/// The outcome of each value of a slide's slider.
fn outcomes(slide: &Slide) -> Option<Page> {
    let slider = SliderRuns::of(slide).ok()??;
    let range_us = slide.start_us..slider.end_us();
    let mut items = Vec::new();
    for (index, outcome) in slider.outcomes().iter().enumerate() {
        let text = format!("{}: {}", slider.values[index].label, outcome.text());
        let runs = slider.replay(index, outcome);
        let strips = slider_strips(&runs, outcome, &range_us, layout::ITEM_PICTURE_WIDTH);
        items.push((Paragraph::new(text, Style::Plain), strips));
    }
    Some(layout::illustrated_list(
        &format!("{}: the same run with each value", slider.label),
        items,
    ))
}

/// The texts that are not empty, with a separator.
fn join(texts: &[&str], separator: &str) -> String {
    let texts: Vec<&str> = texts.iter().copied().filter(|text| !text.is_empty()).collect();
    texts.join(separator)
}
