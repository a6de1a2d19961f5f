//! The subcommands of `SENTINEL`.

use crate::bytes::Bytes;

/// A `SENTINEL` command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subcommand {
    MasterAddress,
    Master,
    Masters,
    Replicas,
    Sentinels,
    Failover,
}

impl Subcommand {
    /// The subcommand, and the name of the master if it takes one.
    pub(super) fn parse(name: &Bytes, args: &[Bytes]) -> Result<(Self, Option<Bytes>), String> {
        let keyword = name.keyword();
        let subcommand = match keyword.as_str() {
            "get-master-addr-by-name" => Self::MasterAddress,
            "master" => Self::Master,
            "masters" => Self::Masters,
            "replicas" | "slaves" => Self::Replicas,
            "sentinels" => Self::Sentinels,
            "failover" => Self::Failover,
            "monitor" | "set" | "remove" | "config" => {
                let settings = "quorum, down-after and failover-timeout";
                return Err(format!("ERR Synod configures Sentinels by the settings {settings}"));
            }
            _ => {
                return Err(format!(
                    "ERR Synod does not simulate SENTINEL {name}. Enter get-master-addr-by-name, \
                     master, masters, replicas, sentinels or failover"
                ));
            }
        };
        if args.len() != usize::from(subcommand != Self::Masters) {
            return Err(format!("ERR wrong number of arguments for 'sentinel|{keyword}' command"));
        }
        Ok((subcommand, args.first().cloned()))
    }
}
