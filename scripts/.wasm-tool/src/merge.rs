//! Merges pieces from the splitter into one module.
//!
//! All pieces have the same types. They import only the main module's memory, table and globals, and call each other
//! through that table, so merging them only renumbers functions and globals.

use anyhow::{Result, bail, ensure};
use std::convert::Infallible;
use std::fs;
use std::path::Path;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    CodeSection, DataSection, ElementSection, FunctionSection, ImportSection, Module, NameMap, NameSection, TypeSection,
};
use wasmparser::{DataKind, KnownCustom, Name, NameSectionReader, Parser, Payload, TypeRef};

pub fn merge(output: &Path, pieces: &[&str], keeps_names: bool) -> Result<()> {
    let mut merged = Merged::default();
    for piece in pieces {
        merged.append(&fs::read(piece)?)?;
    }
    let mut module = Module::new();
    module.section(&merged.types).section(&merged.imports).section(&merged.functions);
    module.section(&merged.elements).section(&merged.code).section(&merged.data);
    if keeps_names {
        let mut names = NameSection::new();
        names.functions(&merged.function_names);
        module.section(&names);
    }
    Ok(fs::write(output, module.finish())?)
}

#[derive(Default)]
struct Merged {
    types: TypeSection,
    imports: ImportSection,
    functions: FunctionSection,
    elements: ElementSection,
    code: CodeSection,
    data: DataSection,
    function_names: NameMap,
    import_names: Vec<String>,
    /// The names of the imported globals, by index.
    globals: Vec<String>,
}

/// Maps one piece's indices to those of the merged module.
struct Renumbering {
    first_function: u32,
    globals: Vec<u32>,
}

impl Reencode for Renumbering {
    type Error = Infallible;

    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.first_function + index)
    }

    fn global_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.globals[index as usize])
    }
}

impl Merged {
    fn append(&mut self, piece: &[u8]) -> Result<()> {
        let mut renumbering = Renumbering { first_function: self.functions.len(), globals: Vec::new() };
        for payload in Parser::new(0).parse_all(piece) {
            match payload? {
                Payload::TypeSection(types) if self.types.is_empty() => {
                    renumbering.parse_type_section(&mut self.types, types)?;
                }
                Payload::TypeSection(types) => ensure!(types.count() == self.types.len(), "the pieces' types differ"),
                Payload::ImportSection(imports) => {
                    for import in imports.into_imports() {
                        self.add_import(import?, &mut renumbering)?;
                    }
                }
                Payload::FunctionSection(functions) => {
                    renumbering.parse_function_section(&mut self.functions, functions)?;
                }
                Payload::ElementSection(elements) => renumbering.parse_element_section(&mut self.elements, elements)?,
                Payload::CodeSectionEntry(body) => renumbering.parse_function_body(&mut self.code, body)?,
                Payload::DataSection(segments) => {
                    for segment in segments {
                        let segment = segment?;
                        ensure!(matches!(segment.kind, DataKind::Active { .. }), "a piece has a passive data segment");
                        if !segment.data.is_empty() {
                            renumbering.parse_data(&mut self.data, segment)?;
                        }
                    }
                }
                Payload::CustomSection(section) if let KnownCustom::Name(names) = section.as_known() => {
                    self.add_names(names, &renumbering)?;
                }
                Payload::ExportSection(exports) if exports.count() == 0 => {}
                Payload::Version { .. }
                | Payload::CodeSectionStart { .. }
                | Payload::DataCountSection { .. }
                | Payload::CustomSection(_)
                | Payload::End(_) => {}
                other => bail!("unexpected section in a piece: {other:?}"),
            }
        }
        Ok(())
    }

    fn add_names(&mut self, names: NameSectionReader<'_>, renumbering: &Renumbering) -> Result<()> {
        for subsection in names {
            let Name::Function(functions) = subsection? else { continue };
            for function in functions {
                let function = function?;
                // A shim for a call to another piece is named after its target. Unnamed, the shims sort together.
                if !function.name.ends_with(" indirect_call_shim") {
                    self.function_names.append(renumbering.first_function + function.index, function.name);
                }
            }
        }
        Ok(())
    }

    fn add_import(&mut self, import: wasmparser::Import<'_>, renumbering: &mut Renumbering) -> Result<()> {
        let name = import.name.to_owned();
        if !self.import_names.contains(&name) {
            self.imports.import(import.module, import.name, renumbering.entity_type(import.ty)?);
            self.import_names.push(name.clone());
        }
        match import.ty {
            TypeRef::Global(_) => {
                let index = self.globals.iter().position(|known| *known == name).unwrap_or(self.globals.len());
                if index == self.globals.len() {
                    self.globals.push(name);
                }
                renumbering.globals.push(u32::try_from(index)?);
            }
            TypeRef::Memory(_) | TypeRef::Table(_) => {}
            _ => bail!("unexpected import in a piece: {name}"),
        }
        Ok(())
    }
}
