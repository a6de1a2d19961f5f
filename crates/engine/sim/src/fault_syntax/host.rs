//! The syntax of clock, CPU and disk stall faults.

use super::{Lookup, ParseFaultError, distribution, duration, number, parse_node};
use crate::duration::show_us;
use crate::fault::Fault;

pub(super) fn skew(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [name, "normal"] => Ok(Fault::Skew(parse_node(name, node)?, 0)),
        [name, us] => Ok(Fault::Skew(parse_node(name, node)?, signed(us)?)),
        _ => Err(ParseFaultError::Usage("skew s1 10min, skew s1 -10min, skew s1 normal")),
    }
}

pub(super) fn jump(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [name, us] => Ok(Fault::Jump(parse_node(name, node)?, signed(us)?)),
        _ => Err(ParseFaultError::Usage("jump s1 10min, jump s1 -10min")),
    }
}

pub(super) fn drift(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [name, "normal"] => Ok(Fault::Drift(parse_node(name, node)?, 0)),
        [name, ppm] => Ok(Fault::Drift(parse_node(name, node)?, number(ppm)?)),
        _ => Err(ParseFaultError::Usage(
            "drift s1 50000 (parts per million), drift s1 -50000, drift s1 normal",
        )),
    }
}

pub(super) fn cpu(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [name, "normal"] => Ok(Fault::Cpu(parse_node(name, node)?, None)),
        [name, factor] => Ok(Fault::Cpu(parse_node(name, node)?, Some(number(factor)?))),
        _ => Err(ParseFaultError::Usage("cpu s1 100, cpu s1 normal")),
    }
}

pub(super) fn disk_stall(rest: &[&str], node: Lookup<'_>) -> Result<Fault, ParseFaultError> {
    match rest {
        [name, "normal"] => Ok(Fault::DiskStall(parse_node(name, node)?, None)),
        [name, delay @ ..] => {
            Ok(Fault::DiskStall(parse_node(name, node)?, Some(distribution(delay)?)))
        }
        [] => Err(ParseFaultError::Usage("stall s1 constant 1s, stall s1 normal")),
    }
}

fn signed(text: &str) -> Result<i64, ParseFaultError> {
    let invalid = || ParseFaultError::Duration(text.to_owned());
    let (sign, rest) = text.strip_prefix('-').map_or((1, text), |rest| (-1, rest));
    let us = i64::try_from(duration(rest).map_err(|_| invalid())?.0).map_err(|_| invalid())?;
    Ok(sign * us)
}

pub(super) fn show_signed(us: i64) -> String {
    let sign = if us < 0 { "-" } else { "" };
    format!("{sign}{}", show_us(us.unsigned_abs()))
}
