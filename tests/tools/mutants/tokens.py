"""Reads just enough of C to find functions, and the operands of an operator."""
import re
from collections.abc import Iterator, Set

TOKEN = re.compile(r"""/\*.*?\*/|//[^\n]*|^[ \t]*\#(?:\\\n|[^\n])*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'"""
                   r"""|\w+|<<=?|>>=?|->|&&|\|\||[-+*/|&^%<>=!]=|\S""", re.S | re.M)
OPENING, CLOSING = {"(", "[", "{"}, {")", "]", "}"}
ASSIGNMENTS = {"=", "+=", "-=", "|=", "&=", "*=", "/=", "%=", "^=", "<<=", ">>="}
# What ends an operand of ||, of && and of a comparison
ENDS_EXPRESSION = ASSIGNMENTS | {";", ",", "?", ":", "return", "else", "do"}
ENDS_OR = ENDS_EXPRESSION | {"||"}
ENDS_AND = ENDS_OR | {"&&"}
ENDS_COMPARISON = ENDS_AND | {"==", "!=", "|", "^", "&"}

Span = tuple[int, int]  # offsets in the text, without the end


class Tokens:
    """The tokens of a file, without comments and directives. Methods take and return their indexes."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.matches = [match for match in TOKEN.finditer(text) if not match[0].lstrip().startswith(("/*", "//", "#"))]
        self.words = [match[0] for match in self.matches]
        self.partner: dict[int, int] = {}  # of each bracket
        unclosed = []
        for at, word in enumerate(self.words):
            if word in OPENING:
                unclosed.append(at)
            elif word in CLOSING and unclosed:
                self.partner[at] = unclosed.pop()
                self.partner[self.partner[at]] = at

    def span(self, first: int, last: int) -> Span:
        return self.matches[first].start(), self.matches[last].end()

    def functions(self) -> Iterator[tuple[str, range]]:
        """Yields the name and the body of each function."""
        at = 0
        while at < len(self.words):
            end = max(at, self.partner.get(at, at))
            if self.words[at] == "{" and self.words[at - 1] == ")":
                name = self.words[self.partner[at - 1] - 1]
                if name.isidentifier():
                    yield name, range(at + 1, end)
            at = end + 1

    def _is_address_of(self, at: int) -> bool:
        before = self.words[at - 1]
        return self.words[at] == "&" and before not in CLOSING and not before[-1].isalnum()

    def reach(self, at: int, step: int, ends: Set[str]) -> int:
        """Returns the farthest token of the operand before `at` (step -1), or after it (step 1)."""
        outward = CLOSING if step > 0 else OPENING | {"}"}
        while True:
            following = at + step
            word = self.words[following]
            if word == "}" and step < 0 and self._ends_compound_literal(following):
                at = self.partner[following]
            elif word in outward or (word in ends and not self._is_address_of(following)):
                return at
            else:
                at = self.partner.get(following, following)

    def _ends_compound_literal(self, at: int) -> bool:
        before = self.partner[at] - 1
        return self.words[before] == ")" and not self.words[self.partner[before] - 1].isidentifier()

    def around(self, at: int, ends: Set[str]) -> tuple[int, int]:
        """Returns the first and last token of the expression around `at`."""
        return self.reach(at, -1, ends), self.reach(at, 1, ends)
