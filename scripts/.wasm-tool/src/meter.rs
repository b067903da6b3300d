//! Adds a fuel counter to QuickJS. QuickJS doesn't poll its interrupt handler inside most built-in functions, and a
//! browser can't preempt the main thread, so only the module itself can stop a slow built-in.

use anyhow::{Result, bail};
use std::path::Path;
use walrus::ir::{BinaryOp, Instr, InstrSeqId, Value, Visitor, dfs_in_order};
use walrus::{ConstExpr, GlobalId, InstrSeqBuilder, LocalFunction, LocalId, Module, ModuleConfig, ValType};

/// Copying or filling memory costs one unit of fuel per 2^3 bytes.
const BYTES_PER_UNIT_LOG2: i32 = 3;

/// Charges one unit per function call and loop iteration, and traps when the exported global `fuel` is negative. Also
/// exports `stackPointer`, which the host must reset after a trap.
pub fn meter(input: &Path, output: &Path) -> Result<()> {
    let mut module = Module::from_file_with_config(input, ModuleConfig::new().generate_producers_section(false))?;
    let [stack_pointer] = module.globals.iter().map(walrus::Global::id).collect::<Vec<_>>()[..] else {
        bail!("expected the stack pointer to be QuickJS's only global");
    };
    let fuel = module.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(i32::MAX)));
    module.exports.add("fuel", fuel);
    module.exports.add("stackPointer", stack_pointer);
    for (_, function) in module.funcs.iter_local_mut() {
        meter_function(function, fuel, module.locals.add(ValType::I32));
    }
    module.emit_wasm_file(output)
}

/// The instruction sequences of a function, and those among them that are loop bodies.
#[derive(Default)]
struct Sequences {
    all: Vec<InstrSeqId>,
    loops: Vec<InstrSeqId>,
}

impl<'a> Visitor<'a> for Sequences {
    fn start_instr_seq(&mut self, sequence: &'a walrus::ir::InstrSeq) {
        self.all.push(sequence.id());
    }

    fn visit_loop(&mut self, instruction: &walrus::ir::Loop) {
        self.loops.push(instruction.seq);
    }
}

fn meter_function(function: &mut LocalFunction, fuel: GlobalId, length: LocalId) {
    let entry = function.entry_block();
    let mut sequences = Sequences::default();
    dfs_in_order(&mut sequences, function, entry);
    for id in sequences.all {
        let original = std::mem::take(&mut function.block_mut(id).instrs);
        let mut code = function.builder_mut().instr_seq(id);
        if id == entry || sequences.loops.contains(&id) {
            code.global_get(fuel).i32_const(1);
            subtract_or_trap(&mut code, fuel);
        }
        for (instruction, _) in original {
            if matches!(instruction, Instr::MemoryCopy(_) | Instr::MemoryFill(_)) {
                // The length is the last operand.
                code.local_tee(length).global_get(fuel).local_get(length);
                code.i32_const(BYTES_PER_UNIT_LOG2).binop(BinaryOp::I32ShrU);
                subtract_or_trap(&mut code, fuel);
            }
            code.instr(instruction);
        }
    }
}

/// Expects the fuel and the charge on the stack.
fn subtract_or_trap(code: &mut InstrSeqBuilder<'_>, fuel: GlobalId) {
    code.binop(BinaryOp::I32Sub).global_set(fuel);
    code.global_get(fuel).i32_const(0).binop(BinaryOp::I32LtS);
    code.if_else(
        None,
        |exhausted| {
            exhausted.unreachable();
        },
        |_| {},
    );
}
