//! The body of a link: a run in postcard format, with packed text and compressed times.
//!
//! Invariant: the order and meaning of the fields of [`Body`] never change. A new field needs a new
//! format version.

use std::borrow::Cow;
use std::fmt;
use std::marker::PhantomData;

use serde::de::{Deserializer, Error, SeqAccess, Visitor};
use serde::ser::Serializer;
use serde::{Deserialize, Serialize};
use sim::delay::Delay;

use super::names::StoredNames;
use super::presentation::Presentations;
use super::program::StoredProgram;
use super::solutions::Solutions;
use super::suspension::StoredSuspension;
use super::tasks::Tasks;
use super::teaching_fields::TeachingFields;
use super::{LinkError, Version};
use crate::check::{
    ACTIONS_MAX, RECORDED_DIGESTS_MAX, SETTINGS_MAX, clean_text, collapse_spaces, validate,
};
use crate::dictionary::{UnpackError, pack, unpack};
use crate::varint::{compress_us, expand_us};
use crate::{
    Action, ClockMode, Intervention, Network, RecordedDigest, SavedPosition, SavedRun, Setting,
    Trigger, old_data, old_words,
};

/// Serialises a run, and returns the format version that it needs.
pub(super) fn to_bytes(run: &SavedRun) -> (Version, Vec<u8>) {
    let (teaching_fields, presentations) = (TeachingFields::of(run), Presentations::of(run));
    let (solutions, tasks) = (Solutions::of(run), Tasks::of(run));
    let suspension = run.suspension.clone().map(StoredSuspension::from);
    let program = run.program.as_ref().map(StoredProgram::from);
    let problem = run.program.as_ref().and_then(|it| it.problem.as_deref());
    // The sections in order, each with its version and whether it is empty.
    let sections = [
        (Version::Plain, false, serialize(&Body::of(run))),
        (Version::Extended, teaching_fields.is_empty(), serialize(&teaching_fields)),
        (Version::Presentation, presentations.is_empty(), serialize(&presentations)),
        (Version::Presentation, solutions.is_empty(), serialize(&solutions)),
        (Version::Presentation, suspension.is_none(), serialize(&suspension)),
        (Version::Presentation, program.is_none(), serialize(&program)),
        (Version::Problem, problem.is_none(), serialize(&problem.unwrap_or_default())),
        (Version::Names, run.names.is_empty(), serialize(&StoredNames::of(run))),
        (Version::Tasks, tasks.is_empty(), serialize(&tasks)),
        (Version::Moves, !old_data::is_ambiguous(run), Vec::new()),
    ];
    let last = sections.iter().rposition(|(_, is_empty, _)| !is_empty).unwrap_or(0);
    (sections[last].0, sections.into_iter().take(last + 1).flat_map(|(.., bytes)| bytes).collect())
}

fn serialize(section: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(section).expect("a Vec takes any bytes, and every sequence has a length")
}

/// Deserialises a section, and removes it from `bytes`.
fn take<'a, T: Deserialize<'a>>(bytes: &mut &'a [u8]) -> Result<T, LinkError> {
    let (section, rest) = postcard::take_from_bytes(bytes).map_err(|_| LinkError::Malformed)?;
    *bytes = rest;
    Ok(section)
}

/// Deserialises, cleans and validates a run.
pub(super) fn from_bytes(version: Version, bytes: &[u8]) -> Result<SavedRun, LinkError> {
    let mut rest = bytes;
    let mut run = take::<Body<'_>>(&mut rest)?.into_run()?;
    if version != Version::Plain {
        take::<TeachingFields<'_>>(&mut rest)?.add_to(&mut run)?;
    }
    if Version::Presentation <= version {
        take::<Presentations>(&mut rest)?.add_to(&mut run)?;
        if !rest.is_empty() {
            take::<Solutions<'_>>(&mut rest)?.add_to(&mut run)?;
        }
        if !rest.is_empty() {
            run.suspension = take::<Option<StoredSuspension>>(&mut rest)?.map(Into::into);
        }
        if !rest.is_empty() {
            run.program = take::<Option<StoredProgram<'_>>>(&mut rest)?.map(Into::into);
        }
    }
    let mut problem = None;
    if Version::Problem <= version {
        problem = Some(take::<&str>(&mut rest)?);
    }
    if Version::Names <= version {
        let names = take::<StoredNames<'_>>(&mut rest)?;
        problem = problem.filter(|_| names.has_problem);
        names.add_to(&mut run)?;
    }
    if Version::Tasks <= version {
        take::<Tasks<'_>>(&mut rest)?.add_to(&mut run)?;
    }
    if let Some(problem) = problem {
        run.program.as_mut().ok_or(LinkError::Malformed)?.problem = Some(problem.to_owned());
    }
    if !rest.is_empty() {
        return Err(LinkError::Malformed);
    }
    old_words::translate(&mut run);
    validate(&run).map_err(LinkError::Invalid)?;
    Ok(run)
}

#[derive(Serialize, Deserialize)]
struct Body<'a> {
    #[serde(borrow)]
    system: PackedText<'a>,
    title: &'a str,
    about: &'a str,
    #[serde(borrow)]
    config: BoundedVec<(PackedText<'a>, PackedText<'a>), SETTINGS_MAX>,
    network_delay: CompactDelay,
    loss_permille: u16,
    fsync: CompactDelay,
    seed: u64,
    is_stopped: bool,
    until: u64,
    #[serde(borrow)]
    script: BoundedVec<(When<'a>, PackedText<'a>), ACTIONS_MAX>,
    /// The index and the caption of each action that has one.
    #[serde(borrow)]
    captions: BoundedVec<(u16, &'a str), ACTIONS_MAX>,
    /// The time since the previous intervention, the step within that instant, and the command.
    #[serde(borrow)]
    interventions: BoundedVec<(u64, u32, PackedText<'a>), ACTIONS_MAX>,
    digests: BoundedVec<(u16, u16), RECORDED_DIGESTS_MAX>,
    position: Option<(u64, u32, u16)>,
}

#[derive(Serialize, Deserialize)]
enum When<'a> {
    /// A delay after the previous timed action.
    After(u64),
    /// An absolute time, which is earlier than the previous timed action.
    At(u64),
    Condition(#[serde(borrow)] PackedText<'a>),
}

#[derive(Serialize, Deserialize)]
enum CompactDelay {
    Constant(u64),
    Uniform(u64, u64),
    Exponential(u64, u64),
}

impl<'a> Body<'a> {
    fn of(run: &'a SavedRun) -> Self {
        let setting =
            |setting: &Setting| (PackedText::of(&setting.key), PackedText::of(&setting.value));
        let recorded = |recorded: &RecordedDigest| (recorded.before, recorded.digest);
        Self {
            system: PackedText::of(&run.system),
            title: &run.title,
            about: &run.about,
            config: BoundedVec(run.config.iter().map(setting).collect()),
            network_delay: CompactDelay::of(run.network.delay),
            loss_permille: run.network.loss_permille,
            fsync: CompactDelay::of(run.fsync),
            seed: run.seed,
            is_stopped: run.clock == ClockMode::Stopped,
            until: compress_us(run.until_us),
            script: encode_script(&run.script),
            captions: encode_captions(&run.script),
            interventions: encode_interventions(&run.interventions),
            digests: BoundedVec(run.digests.iter().map(recorded).collect()),
            position: run.position.map(|it| (compress_us(it.at_us), it.nth, it.digest)),
        }
    }

    fn into_run(self) -> Result<SavedRun, LinkError> {
        let setting = |(key, value): (PackedText<'_>, PackedText<'_>)| {
            Ok(Setting { key: key.unpack()?, value: value.unpack()? })
        };
        let position = |(at, nth, digest)| {
            Ok::<_, LinkError>(SavedPosition { at_us: decode_us(at)?, nth, digest })
        };
        let recorded = |(before, digest)| RecordedDigest { before, digest };
        let mut script = decode_script(self.script.0)?;
        apply_captions(&mut script, self.captions.0)?;
        let clock = if self.is_stopped { ClockMode::Stopped } else { ClockMode::Running };
        let defaults = SavedRun::new(&self.system.unpack()?);
        Ok(SavedRun {
            title: clean_text(self.title),
            about: clean_text(self.about),
            config: self.config.0.into_iter().map(setting).collect::<Result<_, LinkError>>()?,
            network: Network {
                delay: self.network_delay.decode()?,
                loss_permille: self.loss_permille,
            },
            fsync: self.fsync.decode()?,
            seed: self.seed,
            clock,
            until_us: decode_us(self.until)?,
            script,
            interventions: decode_interventions(self.interventions.0)?,
            digests: self.digests.0.into_iter().map(recorded).collect(),
            position: self.position.map(position).transpose()?,
            ..defaults
        })
    }
}

fn encode_script(script: &[Action]) -> BoundedVec<(When<'_>, PackedText<'_>), ACTIONS_MAX> {
    let mut last_us = 0;
    let encode = |action: &Action| {
        let when = match &action.trigger {
            Trigger::When(condition) => When::Condition(PackedText::of(condition)),
            Trigger::At(us) => {
                let after = us.checked_sub(last_us);
                last_us = *us;
                after.map_or(When::At(compress_us(*us)), |after| When::After(compress_us(after)))
            }
        };
        (when, PackedText::of(&action.statement))
    };
    BoundedVec(script.iter().map(encode).collect())
}

fn decode_script(script: Vec<(When<'_>, PackedText<'_>)>) -> Result<Vec<Action>, LinkError> {
    let mut last_us: u64 = 0;
    let decode_action = |(when, text): (When<'_>, PackedText<'_>)| {
        let trigger = match when {
            When::Condition(condition) => Trigger::When(condition.unpack()?),
            When::At(encoded) => Trigger::At(decode_us(encoded)?),
            When::After(encoded) => {
                let us = last_us.checked_add(decode_us(encoded)?).ok_or(LinkError::Malformed)?;
                Trigger::At(us)
            }
        };
        if let Trigger::At(us) = trigger {
            last_us = us;
        }
        Ok(Action::new(trigger, &text.unpack()?, ""))
    };
    script.into_iter().map(decode_action).collect()
}

/// An index beyond 16 bits belongs to a script that is rejected for its length.
fn encode_captions(script: &[Action]) -> BoundedVec<(u16, &str), ACTIONS_MAX> {
    let captions = (0..=u16::MAX).zip(script.iter().map(|action| action.caption.as_str()));
    BoundedVec(captions.filter(|(_, caption)| !caption.is_empty()).collect())
}

fn apply_captions(script: &mut [Action], captions: Vec<(u16, &str)>) -> Result<(), LinkError> {
    for (index, caption) in captions {
        let action = script.get_mut(usize::from(index)).ok_or(LinkError::Malformed)?;
        if !action.caption.is_empty() {
            return Err(LinkError::Malformed);
        }
        action.caption = clean_text(caption);
    }
    Ok(())
}

/// Out-of-order interventions encode as a time beyond every limit, so decoding rejects them.
fn encode_interventions(
    interventions: &[Intervention],
) -> BoundedVec<(u64, u32, PackedText<'_>), ACTIONS_MAX> {
    let mut last_us = 0;
    let encode = |intervention: &Intervention| {
        let after = intervention.at_us.checked_sub(last_us).unwrap_or(u64::MAX);
        last_us = intervention.at_us;
        (compress_us(after), intervention.nth, PackedText::of(&intervention.command))
    };
    BoundedVec(interventions.iter().map(encode).collect())
}

fn decode_interventions(
    interventions: Vec<(u64, u32, PackedText<'_>)>,
) -> Result<Vec<Intervention>, LinkError> {
    let mut at_us: u64 = 0;
    let decode = |(after, nth, text): (u64, u32, PackedText<'_>)| {
        at_us = at_us.checked_add(decode_us(after)?).ok_or(LinkError::Malformed)?;
        Ok(Intervention { at_us, nth, command: text.unpack()? })
    };
    interventions.into_iter().map(decode).collect()
}

fn decode_us(encoded: u64) -> Result<u64, LinkError> {
    expand_us(encoded).ok_or(LinkError::Malformed)
}

impl CompactDelay {
    fn of(delay: Delay) -> Self {
        match delay {
            Delay::Constant { us } => Self::Constant(compress_us(us)),
            Delay::Uniform { min_us, max_us } => {
                Self::Uniform(compress_us(min_us), compress_us(max_us))
            }
            Delay::Exponential { min_us, mean_us } => {
                Self::Exponential(compress_us(min_us), compress_us(mean_us))
            }
        }
    }

    fn decode(self) -> Result<Delay, LinkError> {
        Ok(match self {
            Self::Constant(us) => Delay::Constant { us: decode_us(us)? },
            Self::Uniform(min, max) => {
                Delay::Uniform { min_us: decode_us(min)?, max_us: decode_us(max)? }
            }
            Self::Exponential(min, mean) => {
                Delay::Exponential { min_us: decode_us(min)?, mean_us: decode_us(mean)? }
            }
        })
    }
}

/// Dictionary-packed text: owned when encoding, and borrowed from the link when decoding.
struct PackedText<'a>(Cow<'a, [u8]>);

impl PackedText<'_> {
    fn of(text: &str) -> Self {
        Self(Cow::Owned(pack(text)))
    }

    fn unpack(&self) -> Result<String, LinkError> {
        match unpack(&self.0) {
            Ok(text) => Ok(collapse_spaces(&text)),
            Err(UnpackError::Unknown) => Err(LinkError::UnknownKeyword),
            Err(UnpackError::Malformed) => Err(LinkError::Malformed),
        }
    }
}

impl Serialize for PackedText<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(&self.0)
    }
}

impl<'de: 'a, 'a> Deserialize<'de> for PackedText<'a> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        <&[u8]>::deserialize(deserializer).map(|bytes| Self(Cow::Borrowed(bytes)))
    }
}

/// A sequence whose deserialiser checks the length against `MAX` before it allocates.
#[derive(Serialize)]
#[serde(transparent)]
pub(super) struct BoundedVec<T, const MAX: usize>(pub(super) Vec<T>);

impl<'de, T: Deserialize<'de>, const MAX: usize> Deserialize<'de> for BoundedVec<T, MAX> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_seq(BoundedVecVisitor::<T, MAX>(PhantomData)).map(Self)
    }
}

struct BoundedVecVisitor<T, const MAX: usize>(PhantomData<T>);

impl<'de, T: Deserialize<'de>, const MAX: usize> Visitor<'de> for BoundedVecVisitor<T, MAX> {
    type Value = Vec<T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "at most {MAX}")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut sequence: A) -> Result<Vec<T>, A::Error> {
        let length = sequence.size_hint().unwrap_or(0);
        if MAX < length {
            return Err(A::Error::custom("too many"));
        }
        let mut items = Vec::with_capacity(length);
        while let Some(item) = sequence.next_element()? {
            if items.len() == MAX {
                return Err(A::Error::custom("too many"));
            }
            items.push(item);
        }
        Ok(items)
    }
}
