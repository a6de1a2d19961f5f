//! What a talk begins with, and the built-in material that it can take.

use catalog::decks::{BuiltIn, COURSE};
use run_format::deck::{Content, Deck, NamedScenario, Slide};
use yew::{Callback, Html, Properties, function_component, html, use_memo};

use super::draft::describe;
use super::slide_sync::start_new_run;
use super::{DeckDraft, Form, tool_button};
use crate::ports::engine;
use crate::ports::storage::Store;
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::{DialogAction, Intent, TalkStart, ToolIntent};
use crate::ui::widgets::on_action;
use crate::workspace::Workspace;

impl<S: Store> DeckDraft<S> {
    /// Begins another talk. The present one stays in the storage, unless the user accepts its loss.
    pub(crate) fn start(&mut self, start: TalkStart, workspace: &mut Workspace, fx: &mut Effects) {
        let deck = match start {
            TalkStart::Lesson(lesson) => copy_of_lesson(lesson.deck()),
            TalkStart::Playground(_) | TalkStart::Empty => Deck::default(),
        };
        if !self.replace(deck, fx) {
            return;
        }
        if let TalkStart::Playground(system) = start {
            start_new_run(system, &Deck::default(), workspace, fx);
        } else {
            fx.push(Effect::FocusAfterRender("deck-add"));
            fx.push(Effect::FocusEditor("deck-title".to_owned()));
        }
    }

    /// Appends the scenario that has this index in the gallery.
    pub(crate) fn add_scenario(&mut self, index: usize, fx: &mut Effects) {
        let Some(scenario) = catalog::scenarios().nth(index) else { return };
        let named = NamedScenario { name: scenario.slug.to_owned(), ..NamedScenario::default() };
        self.add_found(Content::Scenario(named).into(), fx);
    }

    pub(crate) fn add_lesson_slide(&mut self, lesson: &BuiltIn, index: usize, fx: &mut Effects) {
        let Some(mut slide) = copy_of_lesson(lesson.deck()).slides.into_iter().nth(index) else {
            return;
        };
        if self.copy.deck.ids().contains(&slide.id) {
            slide.id.clear();
        }
        // The picture of a card is from another slide, which stays behind.
        if let Content::Card(card) = &mut slide.content {
            card.picture = None;
        }
        self.add_found(slide, fx);
    }

    fn add_found(&mut self, slide: Slide, fx: &mut Effects) {
        if let Some(number) = self.append(slide, fx) {
            fx.notify(format!("Added as slide {number}"));
        }
    }
}

/// A built-in deck as the user's own. Synod may write its stops again, and its code may run.
pub(crate) fn copy_of_lesson(mut deck: Deck) -> Deck {
    for run in deck.slides.iter_mut().flat_map(Slide::own_runs_mut) {
        run.mark_generated(&[]);
        run.program.iter().for_each(engine::allow);
    }
    deck
}

impl Form<'_> {
    /// The choice of what a new talk begins with.
    pub(super) fn start(&self) -> Html {
        let deck = &self.draft.copy.deck;
        let playgrounds = catalog::LISTINGS.iter().map(|system| {
            start_button(system.name, system.title, TalkStart::Playground(system.name), self.intent)
        });
        html! {
            <div class="talk-start">
                if !deck.slides.is_empty() {
                    <div class="button-row">
                        <button
                            type="button"
                            id="talk-continue"
                            class="button primary"
                            onclick={on_action(DialogAction::DeckEditor, self.intent)}
                        >
                            { format!("Continue {}", describe(deck)) }
                        </button>
                        <span>{ "If you start another, your work is kept as a draft." }</span>
                    </div>
                }
                <h3 class="gallery-heading">{ "Start with a copy of a lesson" }</h3>
                <Lessons intent={self.intent.clone()} />
                <h3 class="gallery-heading">{ "Start in a playground" }</h3>
                <p class="hint">{ "Break a cluster, and make that run your first slide." }</p>
                <div class="button-row">{ for playgrounds }</div>
                <h3 class="gallery-heading">{ "Start with nothing" }</h3>
                <p class="hint">{ "Then add title cards, scenarios and slides of lessons." }</p>
                { start_button("empty", "An empty talk", TalkStart::Empty, self.intent) }
                { self.other_drafts() }
            </div>
        }
    }
}

#[derive(Properties, PartialEq)]
struct LessonsProps {
    intent: Callback<Intent>,
}

/// A component, so that the lessons are read once for their titles.
#[function_component]
fn Lessons(LessonsProps { intent }: &LessonsProps) -> Html {
    let titles = use_memo((), |()| COURSE.iter().map(|it| it.outline().title).collect::<Vec<_>>());
    let buttons = COURSE.iter().zip(titles.iter()).map(|(lesson, title)| {
        start_button(&format!("lesson-{}", lesson.name), title, TalkStart::Lesson(lesson), intent)
    });
    html! { <div class="button-row talk-lessons">{ for buttons }</div> }
}

fn start_button(name: &str, label: &str, start: TalkStart, intent: &Callback<Intent>) -> Html {
    tool_button(format!("start-{name}"), label, ToolIntent::StartTalk(start), intent)
}
