//! The exercises that the page knows: the built-in ones, and those that the user has opened.

use std::rc::Rc;

use catalog::exercises::{self, BUILT_IN, Exercise, Step};
use run_format::{Program, SavedRun, SourceFile};

use super::files::{decode, encode};
use super::is_exercise;
use crate::ports::storage::{Store, hex_hash};

const KEY_PREFIX: &str = "synod.exercise/";

/// An exercise with its origin.
pub(super) struct Entry {
    pub(super) exercise: Exercise,
    /// Whether it is part of the page. Only then does its code run without asking.
    pub(super) is_built_in: bool,
    /// The name under which it is listed and stored. That is its id, unless another exercise has
    /// taken that over.
    pub(super) name: String,
}

impl Entry {
    fn built_in(exercise: Exercise) -> Self {
        Self { name: exercise.id.clone(), exercise, is_built_in: true }
    }

    /// Whether it can be opened only by bringing it back.
    pub(super) fn is_replaced(&self) -> bool {
        self.name != self.exercise.id
    }
}

/// A step of an exercise.
#[derive(Clone)]
pub(super) struct Place {
    pub(super) entry: Rc<Entry>,
    pub(super) index: usize,
}

impl Place {
    pub(super) fn step(&self) -> &Step {
        &self.entry.exercise.steps[self.index]
    }

    /// The run that is shown while the user edits.
    pub(super) fn run_with(&self, program: &Program) -> SavedRun {
        SavedRun { title: self.entry.exercise.title.clone(), ..self.step().run_with(program) }
    }

    pub(super) fn next(&self) -> Option<&Step> {
        self.entry.exercise.steps.get(self.index + 1)
    }
}

impl PartialEq for Place {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.entry, &other.entry) && self.index == other.index
    }
}

/// All exercises. One from a file precedes, and so hides, a built-in one with the same id.
#[derive(Clone)]
pub(super) struct Library(pub(super) Vec<Rc<Entry>>);

impl Library {
    pub(super) fn load(store: &impl Store) -> Self {
        let opened = store.keys(KEY_PREFIX).into_iter().filter_map(|key| {
            let exercise = read(&decode(&store.read(&key)?)?).ok()?;
            Some(Entry { exercise, is_built_in: false, name: key[KEY_PREFIX.len()..].to_owned() })
        });
        let built_in = BUILT_IN.iter().map(|it| Entry::built_in(it.read()));
        Self(opened.chain(built_in).map(Rc::new).collect())
    }

    /// Adds the exercise of a lesson in JavaScript, if this is one of its keys and it has loaded.
    pub(super) fn add_lesson(&mut self, key: &str) {
        let id = key.split('/').next().unwrap_or_default();
        if self.0.iter().all(|it| !it.is_built_in || it.exercise.id != id) {
            self.0.extend(catalog::lessons::exercise(id).map(Entry::built_in).map(Rc::new));
        }
    }

    /// The exercise that the page opens by this id.
    pub(super) fn get(&self, id: &str) -> Option<&Rc<Entry>> {
        self.0.iter().find(|it| it.name == id)
    }

    /// Adds the exercise among these files, and returns its id.
    pub(super) fn add(
        &mut self,
        files: &[SourceFile],
        store: &impl Store,
    ) -> Result<String, String> {
        let exercise = read(files)?;
        let id = exercise.id.clone();
        let stored = encode(files);
        self.set_aside_for(&exercise, store);
        self.remove(&id, store);
        self.remove(&replaced_name(&id, &stored), store);
        store.write(&format!("{KEY_PREFIX}{id}"), &stored);
        self.0.insert(0, Rc::new(Entry { exercise, is_built_in: false, name: id.clone() }));
        Ok(id)
    }

    /// Keeps the exercise whose id a new one takes over, as two courses may each have a “Lab 1”. One
    /// that shares a task with the new one is only its earlier version.
    fn set_aside_for(&mut self, new: &Exercise, store: &impl Store) {
        let Some(old) = self.get(&new.id).map(|entry| entry.exercise.clone()) else { return };
        let is_shared = |step: &Step| new.steps.iter().any(|other| other.task == step.task);
        if !old.steps.iter().any(is_shared)
            && let Some(stored) = store.read(&format!("{KEY_PREFIX}{}", old.id))
        {
            let name = replaced_name(&old.id, &stored);
            store.write(&format!("{KEY_PREFIX}{name}"), &stored);
            self.0.insert(0, Rc::new(Entry { exercise: old, is_built_in: false, name }));
        }
    }

    /// The files of the exercise that is listed under this name, if another has replaced it.
    pub(super) fn replaced_files(&self, name: &str, store: &impl Store) -> Option<Vec<SourceFile>> {
        self.get(name).filter(|entry| entry.is_replaced())?;
        decode(&store.read(&format!("{KEY_PREFIX}{name}"))?)
    }

    /// Removes an exercise that came from a file. The drafts for it stay.
    pub(super) fn remove(&mut self, id: &str, store: &impl Store) {
        store.remove(&format!("{KEY_PREFIX}{id}"));
        self.0.retain(|it| it.is_built_in || it.name != id);
    }

    /// The step with this key. For the id of an exercise, its first step that is not yet passed.
    pub(super) fn find(&self, key: &str, passed: &[String]) -> Result<Place, String> {
        let (id, step) = key.split_once('/').unwrap_or((key, ""));
        let entry = self.get(id).ok_or_else(|| {
            format!("Unknown exercise “{id}”. Choose one under Exercises, or open its link or file")
        })?;
        let steps = &entry.exercise.steps;
        let index = if step.is_empty() {
            steps.iter().position(|it| !passed.contains(&it.key))
        } else {
            let step = entry.exercise.step(step)?;
            steps.iter().position(|it| it.key == step.key)
        };
        Ok(Place { entry: Rc::clone(entry), index: index.unwrap_or(0) })
    }
}

fn replaced_name(id: &str, stored: &str) -> String {
    format!("{id}.{}", hex_hash(stored))
}

/// Reads the exercise among these files. The others hold the code that it names.
fn read(files: &[SourceFile]) -> Result<Exercise, String> {
    let text = files.iter().find(|it| is_exercise(it)).map(|it| it.text.as_str());
    let named = |name: &str| {
        let file = files.iter().find(|it| name.rsplit('/').next() == Some(&it.name));
        let missing = || "select or drop it together with the exercise".to_owned();
        file.map(|it| it.text.clone()).ok_or_else(missing)
    };
    exercises::read(text.unwrap_or_default(), &named)
        .map_err(|error| format!("This exercise could not be opened. {error}"))
}
