//! The bytecode and its interpreter. Each instruction (`Instruction`) computes one value and stores it in a
//! cell of its own, so after a call the cells hold the value of every subexpression, which the editor
//! displays.
//!
//! Jumps only go forward, so a call executes each instruction at most once and always terminates.

/// The maximum list length. Functions do not see any items beyond it.
pub const LIST_MAX: usize = 1_000;

/// An argument value. A record is passed as one argument per field.
#[derive(Clone, Copy, Debug)]
pub enum Argument<'a> {
    /// Also used for `true` (1) and `false` (0).
    Number(i64),
    List(&'a [i64]),
}

/// The index of a cell. The arguments occupy the first cells, followed by one per instruction. Every
/// cell holds an `i64`: `true` is 1, a word is its index in the signature's word list, and a list is its
/// argument index, with the `SORTED` bit set if it is sorted.
pub(crate) type Cell = u16;

const SORTED: i64 = 1 << 32;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Instruction {
    Constant(i64),
    Copy(Cell),
    Or(Cell, Cell),
    And(Cell, Cell),
    Not(Cell),
    Equal(Cell, Cell),
    NotEqual(Cell, Cell),
    Less(Cell, Cell),
    LessOrEqual(Cell, Cell),
    Plus(Cell, Cell),
    Minus(Cell, Cell),
    Times(Cell, Cell),
    Divide(Cell, Cell),
    DivideDown(Cell, Cell),
    DivideUp(Cell, Cell),
    Remainder(Cell, Cell),
    Min(Cell, Cell),
    Max(Cell, Cell),
    Sorted(Cell),
    Len(Cell),
    Contains(Cell, Cell),
    Item(Cell, Cell),
    /// Jumps to the instruction `otherwise` if the condition is false.
    Branch {
        condition: Cell,
        otherwise: u16,
    },
    /// Ends a branch: copies `value` to `to`, the cell of the whole `if`, and jumps to `next`.
    EndBranch {
        value: Cell,
        to: Cell,
        next: u16,
    },
    Return(Cell),
}

#[derive(Debug, Default)]
pub(crate) struct Bytecode {
    pub argument_count: usize,
    pub steps: Vec<Instruction>,
}

impl Bytecode {
    pub(crate) fn cells(&self) -> usize {
        self.argument_count + self.steps.len()
    }

    /// Executes the function and returns its result. `cells` must be zeroed and have at least
    /// `self.cells()` elements.
    pub(crate) fn run(&self, args: &[Argument], cells: &mut [i64]) -> i64 {
        for nth in 0..self.argument_count.min(args.len()) {
            cells[nth] = if let Argument::Number(number) = args[nth] { number } else { nth as i64 };
        }
        let mut at = 0;
        while let Some(step) = self.steps.get(at) {
            let cell = |cell: Cell| cells[usize::from(cell)];
            let value = match *step {
                Instruction::Constant(number) => number,
                Instruction::Copy(a) => cell(a),
                Instruction::Or(a, b) => cell(a) | cell(b),
                Instruction::And(a, b) => cell(a) & cell(b),
                Instruction::Not(a) => cell(a) ^ 1,
                Instruction::Equal(a, b) => i64::from(cell(a) == cell(b)),
                Instruction::NotEqual(a, b) => i64::from(cell(a) != cell(b)),
                Instruction::Less(a, b) => i64::from(cell(a) < cell(b)),
                Instruction::LessOrEqual(a, b) => i64::from(cell(a) <= cell(b)),
                Instruction::Plus(a, b) => cell(a).saturating_add(cell(b)),
                Instruction::Minus(a, b) => cell(a).saturating_sub(cell(b)),
                Instruction::Times(a, b) => cell(a).saturating_mul(cell(b)),
                Instruction::Divide(a, b) => divided(cell(a), cell(b)),
                Instruction::DivideDown(a, b) => {
                    divided(cell(a), cell(b)) + remainder_sign(cell(a), cell(b)).min(0)
                }
                Instruction::DivideUp(a, b) => {
                    divided(cell(a), cell(b)) + remainder_sign(cell(a), cell(b)).max(0)
                }
                Instruction::Remainder(a, b) => cell(a).checked_rem(cell(b)).unwrap_or(0),
                Instruction::Min(a, b) => cell(a).min(cell(b)),
                Instruction::Max(a, b) => cell(a).max(cell(b)),
                Instruction::Sorted(list) => cell(list) | SORTED,
                Instruction::Len(list) => items(args, cell(list)).len() as i64,
                Instruction::Contains(list, item) => i64::from(items(args, cell(list)).contains(&cell(item))),
                Instruction::Item(list, nth) => item(args, cell(list), cell(nth)),
                Instruction::Branch { condition, otherwise } => {
                    at = if cell(condition) == 0 { usize::from(otherwise) } else { at + 1 };
                    continue;
                }
                Instruction::EndBranch { value, to, next } => {
                    cells[usize::from(to)] = cell(value);
                    at = usize::from(next);
                    continue;
                }
                Instruction::Return(a) => return cell(a),
            };
            cells[self.argument_count + at] = value;
            at += 1;
        }
        0
    }

    /// Which instructions a call executed, reconstructed from the cells that it left behind.
    pub(crate) fn reached(&self, cells: &[i64]) -> Vec<bool> {
        let (mut reached, mut at) = (vec![false; self.steps.len()], 0);
        while let Some(step) = self.steps.get(at) {
            reached[at] = true;
            at = match *step {
                Instruction::Branch { condition, otherwise } if cells[usize::from(condition)] == 0 => {
                    otherwise.into()
                }
                Instruction::EndBranch { next, .. } => next.into(),
                Instruction::Return(_) => break,
                _ => at + 1,
            };
        }
        reached
    }
}

fn divided(a: i64, b: i64) -> i64 {
    if b == 0 { 0 } else { a.saturating_div(b) }
}

/// The sign of the fraction that `divided` drops.
fn remainder_sign(a: i64, b: i64) -> i64 {
    a.checked_rem(b).unwrap_or(0).signum() * b.signum()
}

fn items<'a>(args: &[Argument<'a>], list: i64) -> &'a [i64] {
    match args.get((list & !SORTED) as usize) {
        Some(Argument::List(items)) => &items[..items.len().min(LIST_MAX)],
        _ => &[],
    }
}

/// The list item at an index, or 0 if the index is out of range.
fn item(args: &[Argument], list: i64, nth: i64) -> i64 {
    let items = items(args, list);
    match usize::try_from(nth) {
        Ok(nth) if nth >= items.len() => 0,
        Ok(nth) if list & SORTED != 0 => nth_smallest(items, nth),
        Ok(nth) => items[nth],
        Err(_) => 0,
    }
}

/// The item that would be at this index if the list were sorted. Uses a binary search over the range of
/// values, to avoid copying the list.
fn nth_smallest(items: &[i64], nth: usize) -> i64 {
    let mut least = items.iter().copied().min().unwrap_or(0);
    let mut most = items.iter().copied().max().unwrap_or(0);
    while least < most {
        // The midpoint, rounded down, computed without overflow.
        let middle = (least & most) + ((least ^ most) >> 1);
        if items.iter().filter(|item| **item <= middle).count() > nth {
            most = middle;
        } else {
            least = middle + 1;
        }
    }
    least
}

/// The items of a list for display, sorted if its `SORTED` bit is set.
pub(crate) fn display_items(args: &[Argument], list: i64) -> Vec<i64> {
    let mut shown = items(args, list).to_vec();
    if list & SORTED != 0 {
        shown.sort_unstable();
    }
    shown
}
