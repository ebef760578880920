//! The TLA+ operators that a module defines only if its protocol needs them.

/// Declares [`Definition`] from rows of the form `Name => "source"`, so that no operator can lack
/// its source.
macro_rules! definitions {
    ($($name:ident => $source:literal,)+) => {
        /// An optional operator. A variant has the name of its operator, and modules define them in
        /// the order of the variants.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Definition {
            $($name,)+
        }

        impl Definition {
            /// The names of all optional operators.
            pub const NAMES: &[&str] = &[$(stringify!($name),)+];

            /// Returns the name of the operator in TLA+.
            pub fn name(self) -> &'static str {
                Self::NAMES[self as usize]
            }

            /// Returns the TLA+ source, with placeholders: `NONE` for the model value of `none`,
            /// `ROLES` for the sequence of role names, and `EVERYBODY` for the set of all actors.
            pub fn source(self) -> &'static str {
                match self {
                    $(Definition::$name => $source,)+
                }
            }
        }
    };
}

// TLA+ requires an operator to be defined before it is used, so the order of the rows matters.
definitions! {
    Number => "Number(a) == a[2]\n",
    Numbered => "Numbered(n, all) == CHOOSE a \\in all : Number(a) = n\n",
    After =>
        "\n\\* The neighbours of an actor in the ring of its role.\n\
         After(a) ==\n    IF <<a[1], a[2] + 1>> \\in EVERYBODY THEN <<a[1], a[2] + 1>> \
         ELSE <<a[1], 1>>\n",
    Before => "Before(a) == CHOOSE b \\in EVERYBODY : After(b) = a\n",
    Somebody =>
        "\\* `none` is nobody: then there is nothing to choose.\n\
         Somebody(a) == CHOOSE b \\in EVERYBODY : b = a\n",
    Majority => "\n\\* More than half of all.\nMajority(all) == Cardinality(all) \\div 2 + 1\n",
    Max => "\nMax(a, b) == IF a > b THEN a ELSE b\n",
    Min => "\nMin(a, b) == IF a < b THEN a ELSE b\n",
    Item =>
        "\n\\* Where a list has nothing there is `NONE`.\n\
         Item(list, n) == IF n \\in DOMAIN list THEN list[n] ELSE NONE\n",
    Div =>
        "\n\\* Rounded down, whatever the signs.\n\
         Div(a, b) == IF b > 0 THEN a \\div b ELSE (-a) \\div (-b)\n",
    Mod => "Mod(a, b) == a - b * Div(a, b)\n",
    Agree =>
        "\n\\* One list begins with the other.\n\
         Agree(a, b) == \\A n \\in 1 .. Len(a) : n > Len(b) \\/ a[n] = b[n]\n",
    Put =>
        "\n\\* A list with another value at a place.\n\
         Put(list, at, value) ==\n    [n \\in 1 .. Max(at, Len(list)) |-> \
         IF n = at THEN value ELSE Item(list, n)]\n",
    Field =>
        "\n\\* Where there is no record, its fields are `NONE`.\n\
         Field(record, name) == IF record = NONE THEN NONE ELSE record[name]\n",
    Total =>
        "\n\\* What the values of a function come to together.\n\
         Total(f) ==\n    LET Of[all \\in SUBSET DOMAIN f] ==\n        \
         IF all = {} THEN 0\n        \
         ELSE LET one == CHOOSE a \\in all : TRUE IN f[one] + Of[all \\ {one}]\n    \
         IN Of[DOMAIN f]\n",
    Place =>
        "\n\\* Actors have an order: that of their roles, and then that of their numbers.\n\
         Place(a) == a[2] + 100 * (CHOOSE n \\in DOMAIN ROLES : ROLES[n] = a[1])\n",
    Least =>
        "\n\\* Where a function has its smallest value; of several places, the first one.\n\
         Least(f, At(_)) ==\n    IF DOMAIN f = {} THEN NONE\n    \
         ELSE CHOOSE a \\in DOMAIN f : \\A b \\in DOMAIN f :\n        \
         f[a] < f[b] \\/ (f[a] = f[b] /\\ At(a) =< At(b))\n",
}
