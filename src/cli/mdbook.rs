//! `conclave-cli mdbook`: turns the scenarios in a book's chapters into simulations. mdBook sends the whole book as
//! JSON and reads the result back.

use crate::code_fences::find_code_blocks;
use crate::html::embed_html;
use crate::input::{EXIT_BAD_INPUT, format_problem, report_errors};
use crate::output::{print_stderr, print_text};
use serde_json::Value;
use std::io;
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(after_help = "Examples:
  In book.toml, under [preprocessor.conclave]:  command = \"conclave-cli mdbook\"")]
pub struct MdBookArgs {
    #[command(subcommand)]
    command: Option<MdBookCommand>,
}

#[derive(clap::Subcommand)]
enum MdBookCommand {
    /// Exit with status 0 if the renderer is supported, or 1 if it is not.
    Supports { renderer: String },
}

pub fn mdbook(args: &MdBookArgs) -> ExitCode {
    if let Some(MdBookCommand::Supports { renderer }) = &args.command {
        return ExitCode::from(u8::from(renderer != "html"));
    }
    let (context, mut book): (Value, Value) = match serde_json::from_reader(io::stdin().lock()) {
        Ok(input) => input,
        Err(error) => {
            let hint = "add [preprocessor.conclave] to book.toml";
            return report_errors(&[format!("expected a book from mdBook on standard input; {hint} ({error})")]);
        }
    };
    let config = &context["config"];
    let string_or = |value: &Value, default: &str| value.as_str().unwrap_or(default).to_owned();
    let mut preprocessor = Preprocessor {
        source_dir: string_or(&config["book"]["src"], "src"),
        site: string_or(&config["preprocessor"]["conclave"]["site"], "conclave/"),
        is_ok: true,
    };
    // Before mdBook 0.5, `items` was called `sections`.
    for items in ["items", "sections"] {
        preprocessor.process_chapters(book.get_mut(items));
    }
    if preprocessor.is_ok { print_text(book.to_string()) } else { ExitCode::from(EXIT_BAD_INPUT) }
}

struct Preprocessor {
    /// The book's source directory.
    source_dir: String,
    /// URL of the web app, either absolute or relative to the book's root.
    site: String,
    is_ok: bool,
}

impl Preprocessor {
    fn process_chapters(&mut self, items: Option<&mut Value>) {
        let items = items.and_then(Value::as_array_mut);
        for chapter in items.into_iter().flatten().filter_map(|item| item.get_mut("Chapter")) {
            if let (Some(path), Some(markdown)) = (chapter["path"].as_str(), chapter["content"].as_str()) {
                let file = format!("{}/{}", self.source_dir, chapter["source_path"].as_str().unwrap_or(path));
                chapter["content"] = self.process_markdown(markdown, &file, path.matches('/').count()).into();
            }
            self.process_chapters(chapter.get_mut("sub_items"));
        }
    }

    /// Replaces each `conclave` code block in a chapter with an embedded simulation. `file` names the chapter in error
    /// messages, and `depth` is how many directories below the book's root it is.
    fn process_markdown(&mut self, markdown: &str, file: &str, depth: usize) -> String {
        let levels_up = if self.site.contains("://") || self.site.starts_with('/') { 0 } else { depth };
        let site = "../".repeat(levels_up) + &self.site;
        let lines: Vec<&str> = markdown.lines().collect();
        let mut out = String::new();
        let mut copied = 0;
        let copy = |from: usize, until: usize, out: &mut String| {
            lines[from..until].iter().for_each(|line| *out += &format!("{line}\n"));
        };
        for block in find_code_blocks(markdown, "conclave") {
            copy(copied, block.first_line, &mut out);
            let line_offset = block.first_line as u32 + 1;
            match embed_html(&block.text, file, line_offset, &site) {
                Ok(html) => {
                    let lines = format!("\n{html}\n");
                    lines.lines().for_each(|line| out += &format!("{}{line}\n", block.prefix));
                    out += &format!("{}\n", block.prefix);
                }
                Err(problems) => {
                    self.is_ok = false;
                    problems.iter().for_each(|problem| print_stderr(format_problem(file, line_offset, problem)));
                }
            }
            copied = block.first_line + block.line_count;
        }
        copy(copied, lines.len(), &mut out);
        out
    }
}
