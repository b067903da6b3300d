//! Every pattern's sample message means the same in every line layout.

use crate::recorded::{NOW_US, parse_files};
use conclave_logs::SystemId;
use conclave_logs::samples::{SampleTable, Template, first_match, sample_tables};
use conclave_logs::split::strip_prefixes;
use conclave_test_support::sweep;
use std::collections::BTreeSet;

/// December 18, 2026, at 10:00:00.250.
const TIME: i64 = 1_797_588_000_250_000;

/// In a layout, `~` stands for the minutes and seconds. `MSG` is the message and `STR` the message as a string literal.
/// `KV` is the fields as `key=value`, `:KV` the same after a colon, `JSON` the fields as further object members, and
/// `OBJ` the fields as an object after a tab.
const LAYOUTS: &[&str] = &[
    // No header
    "2026-12-18T10:~.250Z MSG KV",
    // log4j and logback
    "2026-12-18 10:~,250 - INFO  [main:Server@1430] - MSG KV",
    "2026-12-18 10:~,250 [x:] - WARN  [Peer[id=1](plain=[0:0:0:0:0:0:0:0]:2181):o.a.Server$Worker@12] - MSG KV",
    "[2026-12-18 10:~,250] INFO MSG KV (org.example.app.Server)",
    "[2026-12-18 10:~,250] INFO MSG KV (org.example.app.Server:66)",
    "2026-12-18 10:~,250 INFO MSG KV (org.example.app.Server) [Worker[id=1]/0.0.0.0:2181]",
    "2026-12-18 10:~.250 [Thread 12] INFO  o.e.a.Server - MSG KV",
    "2026-12-18T10:~,250+0000 [main] INFO  org.example.app.Server - MSG KV",
    "2026-12-18 10:~,250 INFO org.example.app.Server: MSG KV",
    "2026-12-18 10:~,250 INFO  [main] app.Server: MSG KV",
    "2026-12-18 10:~.250 INFO  [main] Server:123 - MSG KV",
    "2026-12-18 10:~.250  INFO 4711 --- [           main] o.e.a.Server   : MSG KV",
    "2026-12-18 10:~,250 | INFO  | main | Server | MSG KV",
    "2026-12-18 10:~.250  [ :Server:main:120285 ] - [ INFO ]   MSG KV",
    "INFO  [main] 2026-12-18 10:~,250 Server.java:12 - MSG KV",
    "26/12/18 10:~.250 INFO AppServer: MSG KV",
    r#"{"@timestamp":"2026-12-18T10:~.250Z","message":STR,"logger_name":"org.example.Server","level":"INFO"JSON}"#,
    // Python
    "2026-12-18 10:~,250 INFO: MSG KV",
    "2026-12-18 10:~,250 - app.main - INFO - MSG KV",
    "2026-12-18 10:~,250 INFO:root:MSG KV",
    // klog
    "I1218 10:~.250000       1 server.go:257] MSG KV",
    "W1218 10:~.250000       1 server.go:257] STR KV",
    r#"I1218 10:~.250000       1 server.go:257] "level"=0 "msg"=STR KV"#,
    r#"I1218 10:~.250000       1 server.go:257] app/leader "msg"=STR KV"#,
    "2026-12-18 10:~.250 [INFO][1] server.go 257: MSG KV",
    // zap
    "2026-12-18T10:~.250Z\tINFO\tsetup\tapp/main.go:12\tMSGOBJ",
    "2026-12-18T10:~.250Z\tinfo\tMSGOBJ",
    "2026-12-18T10:~.250Z    info    app/main.go:12    MSG KV",
    r#"{"level":"info","ts":"2026-12-18T10:~.250Z","other":{"msg":"x","term":99,"ts":1.5},"msg":STRJSON}"#,
    r#"{"L":"INFO","T":"2026-12-18T10:~.250Z","M":STRJSON}"#,
    // capnslog, hclog, logrus and slog
    "2026-12-18 10:~.250000 I | app: MSG KV",
    "2026-12-18T11:~.250+0100 [INFO]  app.server: MSG:KV",
    "    2026/12/18 10:~.250000 [WARN] app: MSG:KV",
    "2026-12-18T10:~.250Z [INFO ] app: serf: MSG:KV",
    r#"{"@level":"info","@message":STR,"@module":"app","@timestamp":"2026-12-18T10:~.250000Z"JSON}"#,
    r#"time="2026-12-18T10:~.250Z" level=info msg=STR KV"#,
    "INFO[2026-12-18T10:~.250Z] MSG KV",
    // NATS, Redis and PostgreSQL
    "[7] 2026/12/18 10:~.250000 [INF] MSG KV",
    "[7] 18 Dec 10:~.250 # MSG KV",
    "2026-12-18 10:~.250 CET [1491] app@db LOG:  MSG KV",
    // journald
    "Dec 18 10:~.250000 node-1 app[900]: MSG KV",
    "déc. 18 10:~.250000 node-1 app[900]: MSG KV",
    "Dec 18 10:~.250000 node-1 daemon.info app[900]: MSG KV",
    "2026-12-18 10:~.250 warning app[900]: MSG KV",
];

/// Layouts that no rule describes, so that only the known messages reveal where the header ends.
const UNKNOWN_LAYOUTS: &[&str] = &[
    "[INFO] 2026-12-18 10:~,250 [main] org.example.app.Server runLoop - MSG KV",
    "[7] 2026/12/18 10:~.250000 <notice> STREAM: app: MSG KV",
    "2026-12-18T10:~.250Z LEVEL(-2) tid=17 (server.c:88) => MSG KV",
    "[2026-12-18 10:~.250 INFO app::server] MSG KV",
    "2026-12-18 10:~.250 +08 {main} #4711 MSG KV",
    "image/app:1.2|app|0a82c6[1079]:     2026/12/18 10:~.250 [INFO] app: MSG KV",
    "{env=prod, job=\"db\"} 2026-12-18 10:~,250 INFO MSG KV",
];

/// What tools and people put around a line, with the name that each gives the writer. `LINE` is the line.
const WRAPPERS: &[(&str, Option<&str>)] = &[
    ("LINE", None),
    ("> > LINE", None),
    ("- `LINE`", None),
    ("\tLINE", None),
    ("1207:LINE", None),
    ("    12\tLINE", None),
    ("logs/n1.log:12:LINE", Some("n1")),
    ("n1/server.log:LINE", Some("n1")),
    ("namespaces/ops/pods/db-0/main/main/logs/current.log:LINE", Some("db-0")),
    ("<30>Dec 18 10:00:01 node-1 app[900]: LINE", None),
    ("n1.log.2:LINE", Some("n1")),
    ("n1.log-12-LINE", Some("n1")),
    ("n1    | LINE", Some("n1")),
    ("shop_n1.1.x8s7d6@host-2    | LINE", Some("shop_n1.1")),
    ("[pod/db-0/main] LINE", Some("db-0")),
    ("db-0 main LINE", Some("db-0")),
    ("[db-0 main] LINE", Some("db-0")),
    ("alpha LINE", Some("alpha")),
    ("Node1: LINE", Some("Node1")),
    ("10.0.0.7 LINE", Some("10.0.0.7")),
    ("MASTER1 - LINE", Some("MASTER1")),
    ("(member-2) (19803): LINE", Some("member-2")),
    ("2026-12-18T10:00:01.000000001Z stderr F LINE", None),
    ("n1 | 2026-12-18T10:00:01.5Z LINE", Some("n1")),
    ("<pre><code>LINE<br/>", None),
    ("**Server logs:** LINE", None),
    ("12/18/2026 2:00:01 AM LINE", None),
    ("12/18/2026 7:00:01 PMLINE", None),
    ("Dec 18 10:00:01 node-1 app[900]: LINE", None),
    ("Dec 18 10:00:01 node-1 docker: LINE", None),
    ("/var/log/syslog.1:Dec 18 10:00:01 node-1 app[900]: LINE", None),
];

fn quote(text: &str) -> String {
    serde_json::to_string(text).expect("a string")
}

/// The template's sample in `layout`, logged `second` seconds after `TIME`.
fn render(layout: &str, template: &Template, second: usize) -> String {
    let fields = |format: fn(&str, &str) -> String| -> String {
        template.sample_fields.iter().map(|(name, value)| format(name, value)).collect()
    };
    let pairs = fields(|name, value| format!(" {name}={}", quote(value)));
    let members = fields(|name, value| format!(",{}:{}", quote(name), quote(value)));
    let (colon, object) = match members.strip_prefix(',') {
        Some(members) => (":", format!("\t{{{members}}}")),
        None => ("", String::new()),
    };
    let layout = layout.replace('~', &format!("{:02}:{:02}", second / 60, second % 60));
    let (before, after, message) = match layout.split_once("MSG") {
        Some((before, after)) => (before, after, template.sample.to_owned()),
        None => layout.split_once("STR").map(|(before, after)| (before, after, quote(template.sample))).expect("STR"),
    };
    let placeholders = [(":KV", format!("{colon}{pairs}")), (" KV", pairs), ("JSON", members), ("OBJ", object)];
    let (name, text) = placeholders.iter().find(|(name, _)| after.contains(name)).expect("a place for the fields");
    format!("{before}{message}{}", after.replace(name, text))
}

#[test]
fn each_sample_matches_its_own_pattern_in_every_layout_and_wrapper() {
    let (mut failures, mut reported) = (Vec::new(), BTreeSet::new());
    for SampleTable { templates, .. } in sample_tables() {
        for (index, template) in templates.iter().enumerate() {
            let expected = first_match(templates.iter(), template.sample);
            if expected.map(|(index, _)| index) != Some(index) {
                failures.push(format!("another pattern or none matches the sample of {}", template.text));
                continue;
            }
            let formats = LAYOUTS.iter().flat_map(|layout| WRAPPERS.iter().map(move |wrapper| (layout, wrapper)));
            // Each sample starts at another format, so that together they still use all of them.
            for (layout, (wrapper, writer)) in sweep::sample(formats.skip(sweep::size(index % 41, 0)), 41) {
                let text = wrapper.replace("LINE", &render(layout, template, 0));
                let line = strip_prefixes(&text, NOW_US);
                let message = line.message();
                let has_fields =
                    template.sample_fields.iter().all(|(name, value)| line.field(name).as_deref() == Some(value));
                let is_right = (line.at, line.container) == (Some(TIME), *writer)
                    && (!line.is_continuation || template.sample.starts_with("java."))
                    && first_match(templates.iter(), &message) == expected
                    && has_fields;
                // A fault in a layout or a wrapper would otherwise be reported for every sample.
                if !is_right && reported.insert((layout, wrapper)) {
                    failures.push(format!("{text}\n    {:?} {:?} {message}", line.at, line.container));
                    break;
                }
            }
        }
    }
    assert!(failures.is_empty(), "{} samples were misread:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn a_twelve_hour_prefix_dates_a_line_that_has_no_timestamp() {
    let hours = |prefix: &str| {
        let text = format!("{prefix}raft: election won");
        strip_prefixes(&text, NOW_US).at.map(|at| (at - TIME + 250_000) / 3_600_000_000 + 10)
    };
    assert_eq!(hours("12/18/2026 12:00:00 AM"), Some(0));
    assert_eq!(hours("12/18/2026 9:00:00 AM "), Some(9));
    assert_eq!(hours("12/18/2026 12:00:00 PM"), Some(12));
    assert_eq!(hours("12/18/2026 9:00:00 PM "), Some(21));
    assert_eq!(hours("12/18/2026 13:00:00 PM "), None);
}

/// The system and the events found in a log that holds all samples of a table.
fn read_samples(templates: &[Template], layout: &str) -> (&'static str, Vec<String>) {
    let lines = templates.iter().enumerate().map(|(second, template)| render(layout, template, second) + "\n");
    let text: String = lines.collect();
    let log = parse_files(&[("n1.log", text.as_bytes())]).unwrap_or_else(|error| panic!("{error:?}:\n{text}"));
    let events = log.events.iter().map(|event| format!("{} {} {:?}", event.at, log.name(event.member), event.kind));
    (log.system.id.as_str(), events.collect())
}

#[test]
fn each_system_is_recognized_and_yields_the_same_events_in_every_layout() {
    let mut failures = Vec::new();
    for table in sample_tables() {
        let Some(system) = table.system.map(SystemId::as_str) else { continue };
        let (_, events) = read_samples(&table.templates, LAYOUTS[0]);
        assert!(events.len() > 3, "{system}: {events:?}");
        // Nearly all lease patterns match behind any header, so nothing reveals that the others need a search.
        let unknown = if system == "kubernetes-lease" { &[] } else { UNKNOWN_LAYOUTS };
        for layout in sweep::sample(LAYOUTS.iter().chain(unknown), 9) {
            let (found, read) = read_samples(&table.templates, layout);
            if (found, &read) != (system, &events) {
                let difference = events.iter().zip(&read).find(|(expected, read)| expected != read);
                failures.push(format!("{system} in {layout}: {found}, {difference:?}"));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
