"""A printed procedure, and which of its lines the lab has followed."""
import re


def letters(text: str) -> str:
    """What is left of a line however it is laid out."""
    return ''.join(character for character in text if character not in ' \n`:')


class Instructions:
    def __init__(self, text: str, printed: list[str]) -> None:
        """Of the whole procedure, only the lines that the plan has printed can be followed."""
        self.lines, self.printed = text.splitlines(), printed
        self.followed: list[int] = []

    def follow(self, phrase: str) -> str:
        """Returns the only line with these words. Lines can be repeated, but not taken out of order."""
        found = [number for number, line in enumerate(self.lines) if phrase in line and line in self.printed]
        if len(found) != 1:
            raise LookupError(f'{len(found)} lines say "{phrase}"')
        [number] = found
        if number not in self.followed:
            if number < max(self.followed, default=0):
                raise LookupError(f'"{phrase}" is followed too late')
            self.followed.append(number)
        return self.lines[number]

    def says(self, phrase: str) -> bool:
        return any(phrase in line for line in self.printed)

    def command(self, phrase: str, **words: object) -> str:
        """Follows a line, and returns its command with the words in capitals filled in."""
        [command] = re.findall('`(.*?)`', self.follow(phrase))
        return re.sub(r'\b[A-Z]+\b', lambda word: str(words.get(word[0], word[0])), command)
