//! `conclave-cli mdbook`: turns the scenarios in a book's chapters into simulations. mdBook sends the whole book as
//! JSON and reads the result back.

use crate::code_fences::{CodeBlock, find_code_blocks, mdbook_extensions};
use crate::input::{format_problem, format_warning};
use crate::mdbook_includes::SourceText;
use crate::output::{print_stderr, print_text, report_errors};
use conclave_formats::document::DocumentError;
use conclave_output::embed::{Block, OPTIONS_LINE};
use pulldown_cmark::Options;
use serde_json::Value;
use std::io;
use std::path::{Path, PathBuf};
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
    let settings = &context["config"]["preprocessor"]["conclave"];
    let lists = |list: &Value, name: &str| list.as_array().is_some_and(|list| list.iter().any(|item| item == name));
    let mut preprocessor = Preprocessor {
        root: context["root"].as_str().unwrap_or(".").into(),
        source_dir: context["config"]["book"]["src"].as_str().unwrap_or("src").into(),
        site: settings["site"].as_str().unwrap_or("conclave/").into(),
        book_url: context["config"]["output"]["html"]["site-url"].as_str().map(Into::into),
        extensions: mdbook_extensions(context["mdbook_version"].as_str().unwrap_or_default()),
        runs_after_links: lists(&settings["after"], "links")
            || lists(&context["config"]["preprocessor"]["links"]["before"], "conclave"),
        errors: Vec::new(),
    };
    // Before mdBook 0.5, `items` was called `sections`.
    for items in ["items", "sections"] {
        preprocessor.process_chapters(book.get_mut(items));
    }
    if preprocessor.errors.is_empty() { print_text(book.to_string()) } else { report_errors(&preprocessor.errors) }
}

struct Preprocessor {
    /// The directory that contains `book.toml`.
    root: PathBuf,
    /// The book's source directory, relative to `root`.
    source_dir: PathBuf,
    /// URL of the web app, either absolute or relative to the book's root.
    site: String,
    /// The book's `site-url`, until the first chapter takes it.
    book_url: Option<String>,
    extensions: Options,
    /// Whether mdBook has already expanded the includes. If so, any that remain were escaped by the author.
    runs_after_links: bool,
    /// The messages for standard error. Any entry fails the build.
    errors: Vec<String>,
}

impl Preprocessor {
    fn process_chapters(&mut self, items: Option<&mut Value>) {
        let items = items.and_then(Value::as_array_mut);
        for chapter in items.into_iter().flatten().filter_map(|item| item.get_mut("Chapter")) {
            if let (Some(path), Some(markdown)) = (chapter["path"].as_str(), chapter["content"].as_str()) {
                let file = self.source_dir.join(chapter["source_path"].as_str().unwrap_or(path));
                let depth = Path::new(path).iter().skip_while(|&part| part == ".").skip(1).count();
                let site = self.site_for_next_chapter(depth);
                chapter["content"] = self.process_markdown(markdown, &file, &site).into();
            }
            self.process_chapters(chapter.get_mut("sub_items"));
        }
    }

    /// The URL of the web app for a chapter that is `depth` directories below the book's root.
    fn site_for_next_chapter(&mut self, depth: usize) -> String {
        match self.book_url.take() {
            _ if self.site.is_empty() || self.site.contains("://") || self.site.starts_with('/') => self.site.clone(),
            // mdBook copies the first chapter to `index.html`, and no relative URL works from both directories.
            Some(book) if depth > 0 => format!("{}/{}", book.trim_end_matches('/'), self.site),
            _ => "../".repeat(depth) + &self.site,
        }
    }

    /// Replaces each `conclave` code block in a chapter with an embedded simulation.
    fn process_markdown(&mut self, markdown: &str, file: &Path, site: &str) -> String {
        let mut chapter = SourceText::new(markdown, file);
        if !self.runs_after_links {
            chapter = chapter.expand_if(&self.root, &|text| !find_code_blocks(text, self.extensions).is_empty());
        }
        let markdown = &chapter.text;
        let mut out = String::new();
        let mut copied = 0;
        for block in find_code_blocks(markdown, self.extensions) {
            let Some(html) = self.render(&chapter, &block, site) else { continue };
            out += &chapter.relative_to(file, copied..block.range.start);
            out += &block.replacement(markdown, &html);
            copied = block.range.end;
        }
        out + &chapter.relative_to(file, copied..markdown.len())
    }

    /// The HTML for the scenario in one code block. Returns `None` after adding to `errors` if it is invalid.
    fn render(&mut self, chapter: &SourceText, block: &CodeBlock, site: &str) -> Option<String> {
        let scenario = chapter.code_block(block.range.start, &block.text);
        let scenario = scenario.expand_all(&self.root).map_err(|error| self.errors.push(error.to_string())).ok()?;
        let describe = |problem: DocumentError, format: fn(&str, u32, &DocumentError) -> String| {
            let location = match problem.line {
                OPTIONS_LINE => chapter.location(chapter.line_at(block.range.start)),
                line => scenario.location(line as usize - 1),
            };
            format(&location.file.to_string_lossy(), 0, &DocumentError { line: location.line, ..problem })
        };
        match (Block { text: &scenario.text, options: &block.options }).html(site) {
            Ok((html, warnings)) => {
                warnings.into_iter().for_each(|warning| print_stderr(describe(warning, format_warning)));
                Some(html)
            }
            Err(problems) => {
                self.errors.extend(problems.into_iter().map(|problem| describe(problem, format_problem)));
                None
            }
        }
    }
}
