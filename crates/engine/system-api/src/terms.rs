//! Standard terms for facts whose wording is fixed by the trace format.

use view_model::FactGroup;

/// How the inspector shows a fact that has another label in traces.
#[derive(Clone, Copy, Debug)]
pub struct InspectorTerm {
    traced: &'static str,
    shown: &'static str,
    phrases: &'static [(&'static str, &'static str)],
}

impl InspectorTerm {
    /// Shows the fact with the label `traced` under the label `shown`.
    pub const fn new(traced: &'static str, shown: &'static str) -> Self {
        Self { traced, shown, phrases: &[] }
    }

    /// Also replaces whole words in its value. Each pair is a traced phrase and the one to show.
    #[must_use]
    pub const fn with_phrases(self, phrases: &'static [(&'static str, &'static str)]) -> Self {
        Self { phrases, ..self }
    }

    fn value(&self, traced: &str) -> String {
        let padded = self.phrases.iter().fold(format!(" {traced} "), |value, (traced, shown)| {
            value.replace(&format!(" {traced} "), &format!(" {shown} "))
        });
        padded.trim().to_owned()
    }
}

/// Rewords every fact that has a term.
pub(super) fn reword(groups: &mut [FactGroup], terms: &[InspectorTerm]) {
    for fact in groups.iter_mut().flat_map(|group| &mut group.facts) {
        if let Some(term) = terms.iter().find(|term| term.traced == fact.label) {
            (fact.label, fact.value) = (term.shown.to_owned(), term.value(&fact.value));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts;

    #[test]
    fn replaces_label_and_whole_words() {
        let group = |fields: [(&'static str, &str); 3]| {
            [facts("Disk", fields.map(|(label, value)| (label, value.to_owned())).to_vec())]
        };
        let mut groups = group([("Got", "nothing"), ("Got", "nothing2"), ("Other", "nothing")]);
        let term = InspectorTerm::new("Got", "Value").with_phrases(&[("nothing", "none")]);
        reword(&mut groups, &[term]);
        assert_eq!(groups, group([("Value", "none"), ("Value", "nothing2"), ("Other", "nothing")]));
    }
}
