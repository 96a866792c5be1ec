/* messages - a constant for each row of messages.inc. The compiler checks them as formats. */
#ifndef BASE_MESSAGES_H
#define BASE_MESSAGES_H

#define MESSAGE(name, text) static const char name[] = text;
#define REWORDED(name, text, identity) MESSAGE(name, text)
#define IDENTITY(name, identity) MESSAGE(name, identity)
#include "base/messages.inc"
#undef MESSAGE
#undef REWORDED
#undef IDENTITY

/*
 * Returns the identity of a message, or of a part of one: its first released wording, which
 * fingerprints hash. That is `text` itself unless it has been reworded.
 */
const char *message_identity(const char *text);

#endif
