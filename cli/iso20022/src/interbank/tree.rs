//! A bounded part of a message as a tree, and its one XML text: without prefixes, comments or indentation.

use super::Fault;
use crate::reading::Element;
use quick_xml::escape::{escape, partial_escape};

/// The longest XML text of a tree, in bytes.
pub(super) const BYTES_MAX: usize = 16 * 1024;

/// An element with a text or with children.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Node {
    pub(super) name: String,
    /// Only inside an envelope of supplementary data. Everything else is in the namespace of its message.
    namespace: Option<String>,
    pub(super) attributes: Vec<(String, String)>,
    pub(super) text: String,
    pub(super) children: Vec<Node>,
}

impl Node {
    pub(super) fn leaf(name: &str, text: &str) -> Self {
        Self { name: name.to_owned(), text: text.to_owned(), ..Self::default() }
    }

    pub(super) fn parent(name: &str, children: Vec<Self>) -> Self {
        Self { children, ..Self::leaf(name, "") }
    }

    /// The first element with a path below this one.
    pub(super) fn find(&self, path: &str) -> Option<&Self> {
        path.split('/').try_fold(self, |node, name| node.children.iter().find(|child| child.name == name))
    }

    /// The path and the text of every element below this one that has no children.
    pub(super) fn leaves(&self) -> Vec<(String, &str)> {
        let mut leaves = Vec::new();
        for child in &self.children {
            if child.children.is_empty() {
                leaves.push((child.name.clone(), child.text.trim()));
            }
            leaves.extend(child.leaves().into_iter().map(|(path, text)| (format!("{}/{path}", child.name), text)));
        }
        leaves
    }

    pub(super) fn to_xml(&self) -> String {
        let mut xml = String::new();
        self.write(&mut xml, None);
        xml
    }

    fn write(&self, xml: &mut String, inherited: Option<&str>) {
        let (name, namespace) = (self.name.as_str(), self.namespace.as_deref());
        xml.extend(["<", name]);
        let declared = namespace.filter(|_| namespace != inherited).map(|own| ("xmlns", own));
        for (key, value) in self.attributes.iter().map(|(key, value)| (key.as_str(), value.as_str())).chain(declared) {
            xml.extend([" ", key, "=\"", &*escape(value), "\""]);
        }
        xml.push('>');
        xml.push_str(&partial_escape(self.text.as_str()).replace('\r', "&#13;"));
        self.children.iter().for_each(|child| child.write(xml, namespace));
        xml.extend(["</", name, ">"]);
    }

    fn of(element: &Element<'_>, children: Vec<Self>) -> Result<Self, Fault> {
        let fault = |code, reason| Err(Fault::new(code, element.fault(reason).to_string()));
        let name = element.path.rsplit('/').next().unwrap_or_default();
        let mut attributes = element.tag.attributes.clone();
        attributes.retain(|(key, _)| key.split(':').next() != Some("xmlns"));
        let namespace = element.path.contains("/Envlp/").then(|| element.namespace().to_owned());
        let is_reserved = |own: &String| own.starts_with("http://www.w3.org/XML/") || own.ends_with("/2000/xmlns/");
        if !is_name(name) || !attributes.iter().all(|(key, _)| is_name(key)) || namespace.iter().any(is_reserved) {
            return fault("CH17", "its name, its namespace or one of its attributes is not supported");
        }
        if element.tag.is_mixed || !(children.is_empty() || element.text.is_empty()) {
            return fault("CH16", "it contains both a text and other elements");
        }
        let text = if children.is_empty() { element.untrimmed } else { "" };
        let values = attributes.iter().map(|(_, value)| value).chain(&namespace).map(String::as_str);
        if values.chain(text.split(['\n', '\r', '\t'])).any(|text| text.contains(is_forbidden)) {
            return fault("CH16", "it contains a control character");
        }
        Ok(Self { name: name.to_owned(), namespace, attributes, text: text.to_owned(), children })
    }
}

pub(super) fn is_forbidden(character: char) -> bool {
    character.is_control() || matches!(character, '\u{fffe}' | '\u{ffff}')
}

fn is_name(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_alphabetic() || first == '_')
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte))
}

pub(super) fn too_long() -> Fault {
    Fault::new("CH15", format!("the transaction has more than {BYTES_MAX} bytes of XML, not counting indentation"))
}

/// Builds trees from elements in the order in which they end.
#[derive(Default)]
pub(super) struct Builder {
    /// The elements whose parents have not ended, each with its depth.
    ended: Vec<(usize, Node)>,
    /// The size of what was taken, which bounds the memory.
    bytes: usize,
    fault: Option<Fault>,
}

impl Builder {
    pub(super) fn take(&mut self, element: &Element<'_>) {
        if self.fault.is_none() {
            self.fault = self.add(element).err();
        }
    }

    fn add(&mut self, element: &Element<'_>) -> Result<(), Fault> {
        let depth = element.path.split('/').count();
        let first = self.ended.partition_point(|(own, _)| *own <= depth);
        let node = Node::of(element, self.ended.drain(first..).map(|(_, child)| child).collect())?;
        let attributes: usize = node.attributes.iter().map(|(key, value)| key.len() + value.len()).sum();
        self.bytes += size_of::<Node>() + node.name.len() + node.text.len() + attributes;
        self.bytes += node.namespace.as_ref().map_or(0, String::len);
        self.ended.push((depth, node));
        if self.bytes > 32 * BYTES_MAX { Err(too_long()) } else { Ok(()) }
    }

    /// The outermost elements that were taken.
    pub(super) fn finish(self) -> Result<Vec<Node>, Fault> {
        self.fault.map_or_else(|| Ok(self.ended.into_iter().map(|(_, node)| node).collect()), Err)
    }
}
