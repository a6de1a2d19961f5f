//! The interface of a node at a glance, and what the workload asks of it.

use catalog::user_node::Workload;
use yew::{Html, Properties, function_component, html};

use super::super::code_editor;
use super::task::inline;

/// Code, and what it does.
type Rows = &'static [(&'static str, &'static str)];

const SECTIONS: [(&str, Rows); 4] = [
    (
        "Functions that you write; all are optional",
        &[
            ("onStart(node)", "At every start, also after a crash."),
            ("onMessage(node, from, message)", "Another server has sent a message."),
            ("onTimer(node, name)", "A timer has expired."),
            ("onRequest(node, request)", "A client asks for something."),
            (
                "report(node)",
                "Returns what to draw and check: `role`, `term`, `leader`, `votedFor`, `log`, `commitIndex`, `decided`, or keys of your own.",
            ),
        ],
    ),
    (
        "What a node has",
        &[
            (
                "node.id, node.peers, node.all",
                "Its name, such as `\"s1\"`; the other servers; all of them.",
            ),
            ("node.state", "An object for your data. A crash empties it."),
            ("node.send(to, { type, … })", "Sends JSON, which may be lost, delayed or duplicated."),
            (
                "node.reply(request, { … })",
                "Answers a client. To refuse: `{ type: \"error\", code: 11 }`.",
            ),
            (
                "node.setTimer(name, ms, maxMs)",
                "Starts or restarts a timer; with `maxMs`, for a random time. `\"election\"` is drawn as a countdown.",
            ),
            ("node.clearTimer(name)", "Cancels it."),
            ("node.random(), node.now()", "A seeded number from 0 to 1; the time in milliseconds."),
            ("node.parameters", "The setting `parameters`, such as `{ r: 2 }`."),
            (
                "node.say(text), node.label(text)",
                "Narrates this step: `\"votes yes\"`; labels it in the sequence diagram.",
            ),
            (
                "node.say(text, { rank })",
                "Also lets an outcome quote it. The highest rank, up to 9, wins.",
            ),
            (
                "node.show({ … }, colour)",
                "Sets its row in the table, and may colour it `\"good\"`, `\"warning\"` or `\"bad\"`.",
            ),
            ("console.log(…)", "Prints under Console."),
        ],
    ),
    (
        "Its disk",
        &[
            ("node.disk.write(key, value)", "A crash may lose the write until it is synced."),
            ("node.disk.sync()", "Later messages leave only once the writes are durable."),
            ("node.disk.read(key)", "The value, or `undefined`."),
        ],
    ),
    (
        "Keys of the editor; on a Mac, Cmd for Ctrl",
        &[
            ("Ctrl+Enter, Ctrl+S", "Runs the checks; saves all files."),
            ("Ctrl+Z, Ctrl+Shift+Z", "Undoes an edit of this file; redoes it."),
            ("Ctrl+F", "Finds and replaces text. Aa matches its case."),
            ("Ctrl+/", "Turns the selected lines into comments, or back."),
            ("Enter or Tab, after node.", "Takes the selected completion."),
        ],
    ),
];

/// The requests of a workload, and the replies that it expects.
const fn requests(workload: Workload) -> Rows {
    match workload {
        Workload::Election => &[(
            "{ role, term, leader }",
            "There are no clients. Report these: one `\"leader\"` at most in each term, and one after faults end.",
        )],
        Workload::Consensus => &[(
            "{ type: \"propose\", value }",
            "Reply `{ value }` with the decided value, which is the same everywhere.",
        )],
        Workload::Echo => &[("{ type: \"echo\", echo }", "Reply `{ echo }`.")],
        Workload::UniqueIds => {
            &[("{ type: \"generate\" }", "Reply `{ id }`, never the same twice.")]
        }
        Workload::Broadcast => &[
            ("{ type: \"topology\", topology }", "Suggests neighbours. Reply `{}`."),
            ("{ type: \"broadcast\", message }", "Reply `{}`. It must reach every server."),
            ("{ type: \"read\" }", "Reply `{ messages }` with all that this server has."),
        ],
        Workload::GSet => &[
            ("{ type: \"add\", element }", "Reply `{}`. It must reach every server."),
            ("{ type: \"read\" }", "Reply `{ value }` with an array of the elements."),
        ],
        Workload::PnCounter | Workload::GCounter => &[
            ("{ type: \"add\", delta }", "Reply `{}`. In the end every server must count it once."),
            ("{ type: \"read\" }", "Reply `{ value }` with the sum."),
        ],
        Workload::LinKv => &[
            ("{ type: \"write\", key, value }", "Reply `{}`."),
            ("{ type: \"read\", key }", "Reply `{ value }`, or error 20 if there is none."),
            (
                "{ type: \"cas\", key, from, to }",
                "Reply `{}`, error 20, or error 22 if the value is not `from`.",
            ),
        ],
        Workload::Register => requests(Workload::LinKv).split_at(2).0,
        Workload::Custom => &[(
            "{ type, … }",
            "The problem makes the requests, and judges the replies and the reports.",
        )],
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct InterfaceProps {
    /// The name of the run's workload.
    pub(super) workload: String,
    /// The code of the run's problem.
    pub(super) problem: Option<String>,
}

#[function_component]
pub(super) fn Interface(InterfaceProps { workload, problem }: &InterfaceProps) -> Html {
    let section = |title: &str, rows: Rows| {
        html! {
            <>
                <h2 class="panel-title">{ title }</h2>
                <dl>
                    { for rows.iter().map(|(code, text)| html! {
                        <div>
                            <dt><code translate="no">{ *code }</code></dt><dd>{ inline(text) }</dd>
                        </div>
                    }) }
                </dl>
            </>
        }
    };
    let requests = Workload::from_name(workload).map_or_default(requests);
    html! {
        <section class="workbench-text interface" aria-label="Interface" tabindex="0">
            { section(&format!("The workload {workload}"), requests) }
            if let Some(problem) = problem {
                <details class="problem-code">
                    <summary>{ "The problem that checks your code" }</summary>
                    { code_editor::read_only(problem) }
                </details>
            }
            { for SECTIONS.map(|(title, rows)| section(title, rows)) }
        </section>
    }
}
