//! JSON forms that have the same fields as the ledger's types. [`mirror!`] declares one together with its conversions, so the
//! compiler finds a field that is missing on either side.

use crate::field_error::FieldError;
use crate::number::Whole;
use syndic_types::codec::List;
use syndic_types::numbers::{Amount, Epoch, Timestamp};

/// The JSON form of a value.
pub trait Written<T> {
    /// Writes it.
    fn of(own: &T) -> Self;
}

/// A JSON form that can be read back.
pub trait Read<T> {
    /// Reads it. `field` is its name, for an error.
    ///
    /// # Errors
    /// It is beyond a bound of the ledger.
    fn read_as(&self, field: &'static str) -> Result<T, FieldError>;
}

macro_rules! same {
    ($($Json:ty: $Own:ty = $write:expr, $read:expr;)*) => {$(
        impl Written<$Own> for $Json {
            fn of(own: &$Own) -> Self {
                $write(own)
            }
        }

        impl Read<$Own> for $Json {
            fn read_as(&self, _: &'static str) -> Result<$Own, FieldError> {
                Ok($read(self))
            }
        }
    )*};
}

same! {
    bool: bool = Clone::clone, Clone::clone;
    u8: u8 = Clone::clone, Clone::clone;
    u16: u16 = Clone::clone, Clone::clone;
    i16: i16 = Clone::clone, Clone::clone;
    u32: u32 = Clone::clone, Clone::clone;
    Whole: u64 = |own: &u64| Whole(*own), |json: &Whole| json.0;
    Whole: Amount = |own: &Amount| Whole(own.get()), |json: &Whole| Amount::new(json.0);
    Whole: Epoch = |own: &Epoch| Whole(own.get()), |json: &Whole| Epoch::new(json.0);
    Whole: Timestamp = |own: &Timestamp| Whole(own.get()), |json: &Whole| Timestamp::new(json.0);
}

impl<T, J: Written<T>> Written<Option<T>> for Option<J> {
    fn of(own: &Option<T>) -> Self {
        own.as_ref().map(J::of)
    }
}

impl<T, J: Read<T>> Read<Option<T>> for Option<J> {
    fn read_as(&self, field: &'static str) -> Result<Option<T>, FieldError> {
        self.as_ref().map(|json| json.read_as(field)).transpose()
    }
}

impl<T, J: Written<T>, const MAX: usize> Written<List<T, MAX>> for Vec<J> {
    fn of(own: &List<T, MAX>) -> Self {
        own.iter().map(J::of).collect()
    }
}

impl<T, J: Read<T>, const MAX: usize> Read<List<T, MAX>> for Vec<J> {
    fn read_as(&self, field: &'static str) -> Result<List<T, MAX>, FieldError> {
        let items = self.iter().map(|json| json.read_as(field)).collect::<Result<Vec<_>, _>>()?;
        List::try_from(items).map_err(|reason| FieldError::Invalid { field, reason: reason.to_string() })
    }
}

/// Declares a JSON struct, a union with a `kind`, or a list of names, for the ledger's type after the `=`. After `out` it is
/// only written: it occurs in answers alone, so clients ignore fields that they do not know. The others occur in requests, and
/// refuse such fields.
macro_rules! mirror {
    (out $(#[$($attribute:tt)*])* struct $Name:ident = $Own:ident { $($(#[$($each:tt)*])* $field:ident: $Field:ty,)* }) => {
        #[syndic_api_schema_derive::json]
        $(#[$($attribute)*])*
        pub struct $Name {
            $($(#[$($each)*])* pub $field: $Field,)*
        }

        impl $crate::mirror::Written<$Own> for $Name {
            fn of(own: &$Own) -> Self {
                Self { $($field: $crate::mirror::Written::of(&own.$field),)* }
            }
        }
    };
    ($(#[$($attribute:tt)*])* struct $Name:ident = $Own:ident { $($(#[$($each:tt)*])* $field:ident: $Field:ty,)* }) => {
        $crate::mirror::mirror! {
            out $(#[$($attribute)*])* #[serde(deny_unknown_fields)]
            struct $Name = $Own { $($(#[$($each)*])* $field: $Field,)* }
        }

        impl $crate::mirror::Read<$Own> for $Name {
            fn read_as(&self, _: &'static str) -> Result<$Own, $crate::field_error::FieldError> {
                Ok($Own { $($field: $crate::mirror::Read::read_as(&self.$field, stringify!($field))?,)* })
            }
        }
    };
    (out $(#[$($attribute:tt)*])* enum $Name:ident = $Own:ident {
        $($(#[$($about:tt)*])* $kind:literal $Kind:ident { $($(#[$($each:tt)*])* $field:ident: $Field:ty,)* })*
    }) => {
        #[syndic_api_schema_derive::json]
        $(#[$($attribute)*])*
        #[serde(tag = "kind")]
        pub enum $Name {
            // utoipa does not see a literal that a macro passes to serde's attribute.
            $($(#[$($about)*])* #[serde(rename = $kind)] #[schema(rename = $kind)] $Kind { $($(#[$($each)*])* $field: $Field,)* },)*
        }

        impl $crate::mirror::Written<$Own> for $Name {
            fn of(own: &$Own) -> Self {
                match own {
                    $($Own::$Kind { $($field,)* } => Self::$Kind { $($field: $crate::mirror::Written::of($field),)* },)*
                }
            }
        }
    };
    ($(#[$($attribute:tt)*])* enum $Name:ident = $Own:ident {
        $($(#[$($about:tt)*])* $kind:literal $Kind:ident { $($(#[$($each:tt)*])* $field:ident: $Field:ty,)* })*
    }) => {
        $crate::mirror::mirror! {
            out $(#[$($attribute)*])* #[serde(deny_unknown_fields)]
            enum $Name = $Own { $($(#[$($about)*])* $kind $Kind { $($(#[$($each)*])* $field: $Field,)* })* }
        }

        impl $crate::mirror::Read<$Own> for $Name {
            fn read_as(&self, _: &'static str) -> Result<$Own, $crate::field_error::FieldError> {
                Ok(match self {
                    $(Self::$Kind { $($field,)* } => $Own::$Kind { $($field: $crate::mirror::Read::read_as($field, stringify!($field))?,)* },)*
                })
            }
        }
    };
    ($(#[$($attribute:tt)*])* names $Name:ident = $Own:ident { $($(#[$($about:tt)*])* $Kind:ident,)* }) => {
        #[syndic_api_schema_derive::json]
        $(#[$($attribute)*])*
        #[derive(Copy)]
        #[serde(rename_all = "kebab-case")]
        pub enum $Name {
            $($(#[$($about)*])* $Kind,)*
        }

        impl $crate::mirror::Written<$Own> for $Name {
            fn of(own: &$Own) -> Self {
                match own {
                    $($Own::$Kind => Self::$Kind,)*
                }
            }
        }

        impl $crate::mirror::Read<$Own> for $Name {
            fn read_as(&self, _: &'static str) -> Result<$Own, $crate::field_error::FieldError> {
                Ok(match self {
                    $(Self::$Kind => $Own::$Kind,)*
                })
            }
        }
    };
}
pub(crate) use mirror;

/// The items of `FamilyJson` that are the same for every family whose instructions and events are mirrored, or that has no
/// events. After `with repeats`, the family itself says which earlier transaction a refusal names.
macro_rules! mirrored_family {
    () => {
        $crate::mirror::mirrored_family!(@instructions);
        $crate::mirror::mirrored_family!(@no_repeats);

        fn event(event: &Event) -> Option<EventJson> {
            Some($crate::mirror::Written::of(event))
        }
    };
    (without events) => {
        $crate::mirror::mirrored_family!(without events, with repeats);
        $crate::mirror::mirrored_family!(@no_repeats);
    };
    (without events, with repeats) => {
        $crate::mirror::mirrored_family!(@instructions);

        fn event(_: &Event) -> Option<EventJson> {
            None
        }
    };
    (@instructions) => {
        type Instruction = Instruction;
        type Refusal = Refusal;
        type Event = Event;
        type EventJson = EventJson;

        fn read(&self) -> Result<Instruction, $crate::field_error::FieldError> {
            $crate::mirror::Read::read_as(self, "kind")
        }

        fn write(instruction: &Instruction) -> Self {
            $crate::mirror::Written::of(instruction)
        }
    };
    (@no_repeats) => {
        fn first_transaction(_: &Refusal) -> Option<syndic_types::transaction::TransactionId> {
            None
        }
    };
}
pub(crate) use mirrored_family;
