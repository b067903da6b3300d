//! Finds fenced code blocks in Markdown.

/// A fenced code block, including its opening and closing fence lines.
pub struct CodeBlock<'a> {
    /// Zero-based line number of the opening fence.
    pub first_line: usize,
    pub line_count: usize,
    /// The text before the opening fence: indentation in a list, or `> ` in a block quote.
    pub prefix: &'a str,
    pub text: String,
}

pub fn find_code_blocks<'a>(markdown: &'a str, language: &str) -> Vec<CodeBlock<'a>> {
    let mut blocks = Vec::new();
    let mut lines = markdown.lines().enumerate();
    while let Some((first_line, line)) = lines.next() {
        let fence = line.trim_start_matches([' ', '\t', '>']);
        let prefix = &line[..line.len() - fence.len()];
        let marker = fence_marker(fence);
        if marker.len() < 3 {
            continue;
        }
        let block_language = fence[marker.len()..].trim_start().split([' ', '\t', ',', '{']).next().unwrap_or("");
        let mut text = String::new();
        let mut line_count = 1;
        for (_, line) in lines.by_ref() {
            line_count += 1;
            let content = strip_line_prefix(line, prefix);
            let end = content.trim();
            if end.starts_with(marker) && fence_marker(end) == end {
                break;
            }
            text.push_str(content);
            text.push('\n');
        }
        if block_language == language {
            blocks.push(CodeBlock { first_line, line_count, prefix, text });
        }
    }
    blocks
}

/// The run of backticks or tildes at the start of a line.
fn fence_marker(line: &str) -> &str {
    let mark = line.chars().next().filter(|mark| ['`', '~'].contains(mark));
    let rest = mark.map_or(line, |mark| line.trim_start_matches(mark));
    &line[..line.len() - rest.len()]
}

/// Strips leading indentation and `>` characters, up to the length of `prefix`.
fn strip_line_prefix<'a>(line: &'a str, prefix: &str) -> &'a str {
    let is_prefix = |&(at, c): &(usize, char)| at < prefix.len() && [' ', '\t', '>'].contains(&c);
    let end = line.char_indices().take_while(is_prefix).last().map_or(0, |(at, c)| at + c.len_utf8());
    &line[end..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_only_blocks_in_the_given_language() {
        let text = "a\n```conclave\nx: 1\n\n  y\n```\n````md\n```conclave\nno\n```\n````\n- b\n\n  ~~~ conclave\n  z\n  ~~~\n> ```conclave\n> q\n> ```\n";
        let blocks: Vec<(usize, usize, &str, String)> = find_code_blocks(text, "conclave")
            .into_iter()
            .map(|block| (block.first_line, block.line_count, block.prefix, block.text))
            .collect();
        assert_eq!(
            blocks,
            [(1, 5, "", "x: 1\n\n  y\n".into()), (13, 3, "  ", "z\n".into()), (16, 3, "> ", "q\n".into())]
        );
    }
}
