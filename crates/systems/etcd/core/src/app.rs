//! The application on a client node: recipes and an `etcdctl` console, sharing one [`Client`].
//!
//! The recipes are lock, election, service registration and discovery; at most one of each runs at
//! a time. A recipe is a state machine that sends commands to the client through a [`Context`], and
//! matches the outputs by their [`CallId`](crate::CallId).

mod action;
mod cache;
mod config;
mod console;
mod contender;
mod context;
mod note;
mod queue;
mod registration;
mod session;

use std::rc::Rc;

use mvcc::{Bytes, KeyRange};
use protocol::{Effects, Input, Nested, NodeId, Now, Process, Span};

pub use action::Action;
pub use cache::Cache;
pub use config::{AppConfig, Form, Recipe};
pub use console::{Exchange, Line};
pub use contender::{Contender, Contest, Phase, Purpose};
pub use note::{AppNote, Ending, Milestone};
pub use registration::Registration;

use self::cache::Subject;
use self::console::Console;
use self::context::{Context, Signal};
use crate::client::{Client, ClientCommand, ClientOutput};
use crate::config::Config;
use crate::message::Message;
use crate::node::{Node, Output, Timer, narrow};

/// A timer of the recipes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AppTimer {
    /// Starts or restarts the configured recipe.
    Start,
    /// The holder finishes its work.
    Work,
    /// A write to the storage node times out.
    Write,
    /// The holder sends a health report.
    Report,
}

/// A client node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct App {
    config: Rc<Config>,
    id: NodeId,
    client: Client,
    calls: u64,
    console: Console,
    queue: std::collections::VecDeque<Rc<Action>>,
    contender: Option<Contender>,
    ending: Option<Ending>,
    observer: Option<Cache>,
    registration: Option<Registration>,
    discovery: Option<Cache>,
}

impl App {
    pub(crate) fn boot(config: &Config, id: NodeId, incarnation: u32) -> Self {
        let first = config.first_endpoint(id);
        Self {
            config: Rc::new(config.clone()),
            id,
            client: Client::boot(Rc::clone(&config.client), id, first, incarnation),
            calls: 0,
            console: Console::default(),
            queue: std::collections::VecDeque::new(),
            contender: None,
            ending: None,
            observer: None,
            registration: None,
            discovery: None,
        }
    }

    /// The etcd client.
    pub const fn client(&self) -> &Client {
        &self.client
    }

    /// The current attempt to acquire a lock or win an election.
    pub const fn contender(&self) -> Option<&Contender> {
        self.contender.as_ref()
    }

    /// Why the last attempt ended. It is cleared when the next one starts.
    pub const fn ending(&self) -> Option<Ending> {
        self.ending
    }

    /// The cached keys of the observed election. [`Cache::oldest`] is the leader.
    pub const fn observer(&self) -> Option<&Cache> {
        self.observer.as_ref()
    }

    /// The client's entry in the service directory.
    pub const fn registration(&self) -> Option<&Registration> {
        self.registration.as_ref()
    }

    /// The cached service directory.
    pub const fn discovery(&self) -> Option<&Cache> {
        self.discovery.as_ref()
    }

    /// The most recent `etcdctl` commands, oldest first.
    pub fn console(&self) -> impl DoubleEndedIterator<Item = &Exchange> {
        self.console.exchanges()
    }

    pub(crate) fn step(&mut self, now: Now, input: Input<Node>, out: &mut impl Effects<Node>) {
        let config = Rc::clone(&self.config);
        let mut cx = Context::new(&config, self.id, now.monotonic, self.calls, out);
        let input = match input {
            Input::Command(action) => {
                if self.refusal(&action).is_none() {
                    if action == Action::Interrupt {
                        self.queue.clear();
                    }
                    self.act(action, &mut cx);
                }
                None
            }
            Input::Timer(Timer::App(timer)) => {
                self.take_timer(timer, &mut cx);
                None
            }
            Input::Message { message: Message::Written(write, outcome), .. } => {
                self.contender.iter_mut().for_each(|it| it.take_written(write, outcome, &mut cx));
                None
            }
            Input::Start => {
                Self::start_later(&mut cx);
                Some(Input::Start)
            }
            Input::Message { from, message } => {
                self.console.take_message(&message, &self.client, &mut cx);
                Some(Input::Message { from, message })
            }
            other @ (Input::Timer(_) | Input::Synced(_) | Input::Closed { .. }) => {
                narrow(other, |timer| if let Timer::Client(it) = timer { Some(it) } else { None })
            }
        };
        input.into_iter().for_each(|input| self.step_client(now, input, &mut cx));
        while let Some(signal) = cx.next_signal().or_else(|| self.run_queued(&mut cx)) {
            match signal {
                Signal::Command(command) => self.step_client(now, Input::Command(command), &mut cx),
                Signal::Milestone(milestone) => self.take_milestone(&milestone, &mut cx),
                Signal::Leader(revision, kv) => self.console.show_leader(revision, kv, &mut cx),
            }
        }
        self.contender.take_if(|contender| contender.is_finished());
        self.calls = cx.calls();
    }

    fn step_client(
        &mut self,
        now: Now,
        input: Input<Client>,
        cx: &mut Context<'_, impl Effects<Node>>,
    ) {
        let mut inner = Nested::within(cx.out);
        self.client.step(now, input, &mut inner);
        for output in inner.into_outputs() {
            cx.out.output(Output::Client(output.clone()));
            self.take_output(&output, cx);
        }
    }

    fn take_output(&mut self, output: &ClientOutput, cx: &mut Context<'_, impl Effects<Node>>) {
        self.contender.iter_mut().for_each(|it| it.take(output, cx));
        self.registration.iter_mut().for_each(|it| it.take(output, cx));
        self.observer.iter_mut().chain(&mut self.discovery).for_each(|it| it.take(output, cx));
        self.console.take(output, &self.client, cx);
    }

    fn take_milestone(&mut self, milestone: &Milestone, cx: &mut Context<'_, impl Effects<Node>>) {
        match milestone {
            Milestone::Requested => self.ending = None,
            Milestone::Acquired { .. } => {}
            Milestone::Ended(ending) => {
                self.ending = Some(*ending);
                if cx.app().recipe != Some(Recipe::Discovery) {
                    Self::start_later(cx);
                }
            }
        }
        self.console.take_milestone(milestone, cx);
    }

    fn start_later(cx: &mut Context<'_, impl Effects<Node>>) {
        let AppConfig { recipe, think, .. } = *cx.app();
        if recipe.is_some() {
            let max = protocol::Micros(2 * think.0);
            cx.out.set_timer(Timer::App(AppTimer::Start), Span { min: think, max });
        }
    }

    fn take_timer(&mut self, timer: AppTimer, cx: &mut Context<'_, impl Effects<Node>>) {
        if timer != AppTimer::Start {
            return self.contender.iter_mut().for_each(|it| it.take_timer(timer, cx));
        }
        let action = match cx.app().recipe {
            None => return,
            Some(Recipe::Lock) => Action::Acquire,
            Some(Recipe::Election) => Action::Campaign,
            Some(Recipe::Discovery) if self.config.client_place(self.id) == 0 => {
                Action::Discover(AppConfig::SERVICES.into())
            }
            Some(Recipe::Discovery) => Action::Register(None),
        };
        if self.refusal(&action).is_none() {
            self.act(action, cx);
        } else if self.contender.as_ref().is_some_and(|it| *it.phase() == Phase::Releasing) {
            Self::start_later(cx);
        }
    }

    fn act(&mut self, action: Action, cx: &mut Context<'_, impl Effects<Node>>) {
        let (name, ttl) = (cx.name(), cx.app().ttl);
        let contest =
            |purpose, of: &str| Contest { purpose, name: of.into(), value: name.clone(), ttl };
        match action {
            Action::Acquire => self.contend(contest(Purpose::Lock, AppConfig::LOCK), cx),
            Action::Campaign => self.contend(contest(Purpose::Election, AppConfig::ELECTION), cx),
            Action::Write => self.contender.iter_mut().for_each(|it| it.write(cx)),
            Action::Proclaim(value) => {
                self.contender.iter_mut().for_each(|it| it.proclaim(value.clone(), cx));
            }
            Action::Release => {
                self.contender.iter_mut().for_each(|it| it.end(Ending::Released, cx));
            }
            Action::Observe => self.observe(&AppConfig::ELECTION.into(), cx),
            Action::Register(entry) => {
                let own = || {
                    (format!("{}{name}", AppConfig::SERVICES).into(), format!("{name}:80").into())
                };
                let (key, value) = entry.unwrap_or_else(own);
                self.registration = Some(Registration::start(key, value, cx));
            }
            Action::Deregister => self.registration.take().into_iter().for_each(|it| it.stop(cx)),
            Action::Discover(prefix) => {
                self.discovery.take().into_iter().for_each(|it| it.stop(cx));
                self.discovery =
                    Some(Cache::start(Subject::Directory, KeyRange::prefix(prefix), cx));
            }
            Action::Connect(member) => cx.command(ClientCommand::Connect(member)),
            Action::Interrupt => self.interrupt(cx),
            Action::Queued(action) => self.queue.push_back(action),
            Action::Console(line) => {
                if let Some(contest) = line.contest() {
                    line.connect(cx);
                    self.contend(contest, cx);
                } else if let Some(election) = line.observed() {
                    line.connect(cx);
                    self.observe(election, cx);
                }
                self.console.run(&line, cx);
            }
        }
    }

    fn contend(&mut self, contest: Contest, cx: &mut Context<'_, impl Effects<Node>>) {
        self.contender = Some(Contender::start(contest, cx));
    }

    fn observe(&mut self, election: &Bytes, cx: &mut Context<'_, impl Effects<Node>>) {
        self.observer = Some(Cache::start(Subject::Election, cx.app().form.keys(election), cx));
    }

    /// Stops the newest running console command, or else the election observer or discovery.
    fn interrupt(&mut self, cx: &mut Context<'_, impl Effects<Node>>) {
        let cache = match self.console.interrupt(cx) {
            Some(line) if line.contest().is_some() => return self.act(Action::Release, cx),
            Some(line) => self.observer.take_if(|_| line.observed().is_some()),
            None => self.observer.take().or_else(|| self.discovery.take()),
        };
        cache.into_iter().for_each(|it| it.stop(cx));
    }
}
